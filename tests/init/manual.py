# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of the manual, for tests that type them."""

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def documented(page, heading):
    """The first shell block below that heading."""
    section = (ROOT / "docs" / page).read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    return section.split("```sh\n")[1].split("```")[0]
