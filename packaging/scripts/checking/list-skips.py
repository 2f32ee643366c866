#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists what runs of ctest skipped, by reason; the end of test.sh.

ctest counts a suite as passed when parts of it were skipped, so the output of each suite is read.
Exit codes: 0, or with --strict 1 if tests/suites.toml does not allow one of the reasons.
"""

import argparse
import re
import sys
import textwrap
from collections import Counter, defaultdict
from pathlib import Path
from xml.etree import ElementTree

from suites import SETTINGS

NAMES_MAX = 6
QT_FUNCTION = r"[\w:]+\((?:(?:\([^()\n]*\)|[^()\n])*|.*?)\)"  # a row of data may have brackets
SKIPS = [re.compile(pattern, re.MULTILINE) for pattern in (
    rf"^SKIP +: {QT_FUNCTION}(?: |$)(?P<reason>.*)",  # Qt Test
    r"(?:\.\.\. |^)skipped (['\"])(?P<reason>.*)\1$",  # unittest -v
    r"^ *ok \d+ .* # SKIP ?(?P<reason>.*)",  # Node.js up to 22
    r"^ *\ufe63 .* # (?P<reason>.*)",  # Node.js from 23 on
    rf"^(?:Q(?:INFO|WARN) +: {QT_FUNCTION} )?[Ll]eft out: (?P<reason>.*)",  # a part of any test
)]


def reasons_of(test: ElementTree.Element) -> list[str]:
    output = test.findtext("system-out") or ""
    reasons = [skip["reason"] for pattern in SKIPS for skip in pattern.finditer(output)]
    if test.get("status") == "disabled":
        return ["disabled in its CMakeLists.txt"]
    if not reasons and (skipped := test.find("skipped")) is not None:
        return [f"ctest did not run it: {skipped.get('message')}"]
    return [reason.rstrip(". ") or "no reason is given" for reason in reasons]


def skips_in(reports: list[Path]) -> dict[str, Counter[str]]:
    """For each reason the suites, and how often each gives it."""
    suites = {(report.parent.name, test.attrib["name"]): reasons_of(test)
              for report in reports if report.is_file()
              for test in ElementTree.parse(report).iter("testcase")}
    skips: dict[str, Counter[str]] = defaultdict(Counter)
    for (preset, suite), reasons in suites.items():
        for reason in reasons:
            if preset in ("release", "dev"):
                skips[reason][suite] += 1
            elif reason not in suites.get(("release", suite), ()):
                skips[reason][f"{suite} in {preset}"] += 1
    return skips


def describe(suites: Counter[str]) -> str:
    names = [name + (f" ({count} times)" if count > 1 else "")
             for name, count in sorted(suites.items())]
    more = len(names) - NAMES_MAX
    return ", ".join(names[:NAMES_MAX]) + (f" and {more} more" if more > 0 else "")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("reports", nargs="*", type=Path, metavar="build/PRESET/REPORT",
                        help="of ctest --output-junit; the last run of a suite in a preset counts")
    parser.add_argument("--also", nargs=2, action="append", default=[], metavar=("WHY", "WHAT"))
    parser.add_argument("--strict", action="store_true")
    options = parser.parse_args()
    entries = [(why, describe(suites)) for why, suites in sorted(skips_in(options.reports).items())]
    for why, what in entries + options.also:
        print(f"- {why}:\n{textwrap.indent(textwrap.fill(what, 110), '    ')}")
    if not entries and not options.also:
        print("Nothing.")
    allowed = "|".join(SETTINGS["allowed_skips"])
    refused = [why for why, _ in entries if options.strict and not re.search(allowed, why)]
    for why in refused:
        print(f"CI allows no skip for this reason: {why}. Add what is missing to "
              "packaging/packages, or the reason to tests/suites.toml.")
    return 1 if refused else 0


if __name__ == "__main__":
    sys.exit(main())
