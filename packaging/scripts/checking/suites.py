# SPDX-License-Identifier: GPL-3.0-or-later
"""The suites of a configured build, and what tests/suites.toml says of them."""

import json
import subprocess
import sys
import tomllib
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[3]
SETTINGS = tomllib.loads((ROOT / "tests/suites.toml").read_text())


class Suite(NamedTuple):
    name: str
    folder: str  # under tests/
    needs: tuple[str, ...]  # targets
    is_serial: bool  # no other suite runs beside it

    def is_among(self, names: Iterable[str]) -> bool:
        return any(f"{self.folder}/".startswith(name) if name.endswith("/")
                   else fnmatchcase(self.name, name) for name in names)

    def is_quick(self) -> bool:
        return self.name in SETTINGS["quick"] or (
            self.is_among(SETTINGS["quick"]) and not self.is_among(SETTINGS["not_quick"]))


def suites_of(build: Path, ctest_arguments: list[str]) -> list[Suite]:
    """Reads the labels that dsmsg_suite() gives (packaging/cmake/DsmsgTest.cmake)."""
    listed = subprocess.run(["ctest", *ctest_arguments, "--show-only=json-v1"], cwd=build,
                            capture_output=True, text=True)
    if listed.returncode != 0 or not listed.stdout.startswith("{"):
        print(listed.stdout + listed.stderr, end="", file=sys.stderr)
        sys.exit(2)
    suites = []
    for test in json.loads(listed.stdout)["tests"]:
        properties = {one["name"]: one["value"] for one in test.get("properties", ())}
        labels = [label.partition(":") for label in properties.get("LABELS", ())]
        folders = [value for kind, _, value in labels if kind == "in"]
        if not folders:
            sys.exit(f"The suite {test['name']} is in no tier: declare it by dsmsg_suite().")
        needs = tuple(value for kind, _, value in labels if kind == "needs")
        suites.append(Suite(test["name"], folders[0], needs, properties.get("RUN_SERIAL", False)))
    return suites
