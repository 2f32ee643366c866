#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the named suites with ctest; a part of test.sh.

With --flaky, a suite that failed runs once more, alone, unless tests/suites.toml forbids it. If it
passes then, it is written to that file and does not fail the run.
Exit codes: 0 all passed, else that of ctest.
"""

import argparse
import os
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

from suites import SETTINGS, Suite, suites_of

# The first line of a failure in Qt Test, unittest and Node.js, with those that belong to it. The
# names of tests are left out: many of them have words such as "lost".
FAILURE = re.compile(r"^(?:(?:FAIL!|QFATAL) *: \S+|[\w.]*(?:Error|Stuck)\b|FAIL: (?!test)| *error:)"
                     r"(.*(?:\n(?!\S+ *: |={9}|-{9}|Totals|# |ok |not ok ).*)*)", re.MULTILINE)


def run(build: Path, report: Path, names: list[str], arguments: list[str]) -> int:
    """The report keeps all output, for the list of skips."""
    report.unlink(missing_ok=True)
    command = ["ctest", "--preset", build.name, "--no-tests=error", "--no-label-summary",
               "--output-junit", str(report.resolve()), "--test-output-size-passed", "100000000",
               "--test-output-size-failed", "100000000", *arguments,
               "-R", f"^({'|'.join(map(re.escape, names))})$"]
    return subprocess.run(command).returncode


def failures_in(report: Path) -> dict[str, str]:
    """The output of each suite that failed, or whose program could not be started."""
    def failed(test: ElementTree.Element) -> bool:
        skipped = test.find("skipped")
        return test.get("status") == "fail" or (
            skipped is not None and not skipped.get("message", "").startswith("SKIP_"))

    return {test.attrib["name"]: test.findtext("system-out") or ""
            for test in ElementTree.parse(report).iter("testcase") if failed(test)}


def objection(suite: Suite, output: str) -> str:
    """Why a second run may not excuse this failure; empty if it may."""
    if suite.is_among(SETTINGS["never_repeated"]):
        return "it judges what a cluster keeps"
    failures = "\n".join(FAILURE.findall(output))
    found = (re.search("|".join(SETTINGS["never_repeated_with"]), output)
             or re.search("|".join(SETTINGS["never_repeated_after"]), failures))
    return f"its failure says '{found[0].strip()}'" if found else ""


def repeat(build: Path, report: Path, flaky: Path) -> bool:
    """Whether every failure is excused."""
    failures = failures_in(report)
    suites = {suite.name: suite for suite in suites_of(build, [])}
    excused = bool(failures)
    for name, output in failures.items():
        if why := objection(suites[name], output):
            print(f"\n{name} has failed and is not repeated: {why}.", flush=True)
            excused = False
            continue
        print(f"\n{name} has failed, and runs once more, alone.", flush=True)
        if run(build, report.with_name(f"repeated-{name}.xml"), [name], []) != 0:
            excused = False
            continue
        first = FAILURE.search(output)
        with flaky.open("a") as file:
            print(f"- {name}: {first[0].splitlines()[0] if first else 'see above'}", file=file)
    return excused


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="build/PRESET")
    parser.add_argument("report", type=Path)
    parser.add_argument("names", nargs="+")
    parser.add_argument("--flaky", type=Path, metavar="FILE")
    parser.add_argument("--ctest", nargs=argparse.REMAINDER, default=[])
    options = parser.parse_args()
    # Most suites wait for elections most of the time. One more place is for those that compute.
    jobs = ["-j", str(2 * len(os.sched_getaffinity(0)) + 1)]
    code = run(options.build, options.report, options.names, jobs + options.ctest)
    if code != 0 and options.flaky and options.report.exists():
        return 0 if repeat(options.build, options.report, options.flaky) else code
    return code


if __name__ == "__main__":
    sys.exit(main())
