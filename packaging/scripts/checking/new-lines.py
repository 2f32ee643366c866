#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: new-lines.py BASE

Prints the lines of C++ that are new since the commit BASE: for each file its path, a tab, and
ranges such as `3:7 12:12`. The file that was changed last comes first.

A moved line is not new, whether its whole file was renamed or a block went to another file. Git
tells the latter only by colour, so the diff is read in colour.
"""

import re
import subprocess
import sys

PATHS = ("--", "*.cpp", "*.h")
ADDED = "\x1b[32m+"
COLOURS = {"new": "green", "newMoved": "blue", "meta": "normal", "frag": "normal"}


def git(*arguments: str) -> list[str]:
    colours = [f"color.diff.{part}={colour}" for part, colour in COLOURS.items()]
    settings = [word for setting in (*colours, "core.quotePath=false") for word in ("-c", setting)]
    output = subprocess.check_output(["git", *settings, *arguments, *PATHS])
    return output.decode(errors="replace").split("\n")


def new_lines(base: str) -> dict[str, list[int]]:
    found: dict[str, list[int]] = {}
    path, number, remaining = "", 0, 0
    for coloured in git("diff", "-U0", "-M", "-l0", "--no-prefix", "--no-ext-diff", "--color",
                        "--color-moved=blocks", "--color-moved-ws=no", base):
        line = re.sub(r"\x1b\[[0-9;]*m", "", coloured)
        if remaining and line.startswith("+"):
            if coloured.startswith(ADDED):
                found.setdefault(path, []).append(number)
            number, remaining = number + 1, remaining - 1
        elif line.startswith("+++ "):
            path = line[4:].rstrip("\t")
        elif hunk := re.match(r"@@ \S+ \+(\d+)(?:,(\d+))? @@", line):
            number, remaining = int(hunk[1]), int(hunk[2] or 1)
    return found


def ranges(numbers: list[int]) -> str:
    known = set(numbers)
    firsts = [number for number in numbers if number - 1 not in known]
    lasts = [number for number in numbers if number + 1 not in known]
    return " ".join(f"{first}:{last}" for first, last in zip(firsts, lasts))


def main(base: str) -> None:
    found = new_lines(base)
    uncommitted = git("diff", "--name-only", "HEAD")
    committed = git("log", "--name-only", "--format=", f"{base}..HEAD")
    for path in dict.fromkeys([*uncommitted, *committed, *found]):
        if path in found:
            print(f"{path}\t{ranges(found[path])}")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    main(sys.argv[1])
