#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses suites of a configured build by tests/suites.toml; a part of test.sh.

Prints a line for each: its name, and the targets that must be built for it.
Exit codes: 0 some are chosen, 2 none is, or a name means none.
"""

import argparse
import difflib
import subprocess
import sys
import zlib
from pathlib import Path

from deadline import read_backlog
from suites import SETTINGS, Suite, suites_of


def near_changes(suites: list[Suite], base: str) -> set[Suite]:
    command = ["git", "diff", "--name-only", "--no-renames", "-z", base]
    paths = [Path(path) for path in subprocess.check_output(command, text=True).split("\0")]
    places = {str(place) for path in paths for place in (path, *path.parents)}
    names = [name for place in places for name in SETTINGS["changed"].get(place, ())]
    # A file of tests/client/python concerns the suites of that folder, not those of tests/client.
    folders = {Path("tests", suite.folder) for suite in suites}
    nearest = {next((place for place in path.parents if place in folders), None) for path in paths}
    return {suite for suite in suites
            if suite.is_among(names) or Path("tests", suite.folder) in nearest}


def share_of(suites: list[Suite], share: str) -> set[Suite]:
    """By the name, so that a new suite moves no other one into a share that has just run."""
    number, shares = map(int, share.split("/"))
    return {suite for suite in suites
            if zlib.crc32(suite.name.encode()) % shares == number % shares}


def named(suites: list[Suite], name: str) -> set[Suite]:
    """`name` is as in suites.toml, but a folder needs no slash and may begin with tests/."""
    folder = name.removeprefix("tests/").rstrip("/") + "/"
    if found := {suite for suite in suites if suite.is_among([name, folder])}:
        return found
    known = {word for suite in suites for word in (suite.name, suite.folder)}
    similar = " or ".join(difflib.get_close_matches(name, known))
    print(f"No suite and no folder of tests is called '{name}'. "
          + (f"Did you mean {similar}?" if similar else "--all --list names them."),
          file=sys.stderr)
    sys.exit(2)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("--quick", action="store_true")
    parser.add_argument("--named", action="append", default=[], metavar="NAME")
    parser.add_argument("--since", metavar="COMMIT", help="those near what has changed")
    parser.add_argument("--share", metavar="K/N")
    parser.add_argument("--backlog", type=Path, metavar="FILE", help="see deadline.py")
    parser.add_argument("--ctest", nargs=argparse.REMAINDER, default=[], help="narrows the choice")
    options = parser.parse_args()

    suites = suites_of(options.build, [])
    chosen = {suite for suite in suites if options.quick and suite.is_quick()}
    for name in options.named:
        chosen |= named(suites, name)
    if options.since:
        chosen |= near_changes(suites, options.since)
    if options.share:
        chosen |= share_of(suites, options.share)
    if options.backlog:
        backlog = read_backlog(options.backlog)
        chosen |= {suite for suite in suites if suite.name in backlog}
    if options.ctest:
        chosen &= set(suites_of(options.build, options.ctest))
    for suite in sorted(chosen):
        print(suite.name, *suite.needs)
    if not chosen:
        print("The arguments for ctest leave no suite.", file=sys.stderr)
    return 0 if chosen else 2


if __name__ == "__main__":
    sys.exit(main())
