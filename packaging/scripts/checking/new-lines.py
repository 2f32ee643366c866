#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""usage: new-lines.py BASE [--code]

Prints the lines of C++ that are new since the commit BASE: for each file its path, a tab, and
ranges such as `3:7 12:12`. The file that was changed last comes first.

A moved line is not new, whether its whole file was renamed or a block went to another file. Git
tells the latter only by colour, so the diff is read in colour.

With --code, a line is not new either if only the comment at its end has changed, unless that
comment was a NOLINT.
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


def code_of(diff_line: str) -> str:
    """Slashes before a quote may be in a string, so they begin no comment here."""
    return re.sub(r'\s*//[^"]*$', "", diff_line[1:])


def new_lines(base: str, code_only: bool) -> dict[str, list[int]]:
    found: dict[str, list[int]] = {}
    path, number, remaining = "", 0, 0
    replaced: set[str] = set()  # the code that the hunk removes
    for coloured in git("diff", "-U0", "-M", "-l0", "--no-prefix", "--no-ext-diff", "--color",
                        "--color-moved=blocks", "--color-moved-ws=no", base):
        line = re.sub(r"\x1b\[[0-9;]*m", "", coloured)
        if remaining and line.startswith("+"):
            if coloured.startswith(ADDED) and code_of(line) not in replaced:
                found.setdefault(path, []).append(number)
            number, remaining = number + 1, remaining - 1
        elif line.startswith("+++ "):
            path = line[4:].rstrip("\t")
        elif hunk := re.match(r"@@ \S+ \+(\d+)(?:,(\d+))? @@", line):
            number, remaining = int(hunk[1]), int(hunk[2] or 1)
            replaced.clear()
        elif code_only and line.startswith("-") and "NOLINT" not in line:
            replaced.add(code_of(line))
    return found


def ranges(numbers: list[int]) -> str:
    known = set(numbers)
    firsts = [number for number in numbers if number - 1 not in known]
    lasts = [number for number in numbers if number + 1 not in known]
    return " ".join(f"{first}:{last}" for first, last in zip(firsts, lasts))


def main(base: str, code_only: bool) -> None:
    found = new_lines(base, code_only)
    uncommitted = git("diff", "--name-only", "HEAD")
    committed = git("log", "--name-only", "--format=", f"{base}..HEAD")
    for path in dict.fromkeys([*uncommitted, *committed, *found]):
        if path in found:
            print(f"{path}\t{ranges(found[path])}")


if __name__ == "__main__":
    if len(sys.argv) < 2 or sys.argv[2:] not in ([], ["--code"]):
        sys.exit(__doc__)
    main(sys.argv[1], code_only="--code" in sys.argv)
