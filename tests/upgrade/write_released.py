#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Has a release write released/RELEASE.tar.xz: a data directory, a backup, and what it showed."""

import argparse
import json
import sys
import tarfile
import tempfile
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
sys.path.append(str(Path(__file__).resolve().parents[1] / "teams"))
from cluster import await_that  # noqa: E402
from contents import RELEASES, fill, past_of  # noqa: E402
from nodes import Node, dsmsg, older_programs  # noqa: E402


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("release", choices=RELEASES)
    parser.add_argument("--older", type=Path, default="build/older", help="where it is built")
    options = parser.parse_args()
    programs = older_programs(RELEASES[options.release], options.older)
    with tempfile.TemporaryDirectory() as name, Node("a", Path(name), programs) as node:
        node.start()
        await_that(node.is_leader)
        written: dict[str, Any] = {"url": node.url, "shown": fill(node, options.release)}
        if options.release >= "1.2":
            await_that(lambda: "lost_messages" in past_of(node), "the history stays empty")
            written["past"] = past_of(node)
        (node.folder / "written.json").write_text(json.dumps(written))
        dsmsg(programs, "backup", node.folder / "backup", "--node", node.url)
        node.terminate()
        target = Path(__file__).with_name("released") / f"{options.release}.tar.xz"
        with tarfile.open(target, "w:xz") as archive:
            for part in ("a", "backup", "written.json"):
                archive.add(node.folder / part, part)


if __name__ == "__main__":
    main()
