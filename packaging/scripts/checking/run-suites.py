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

from deadline import gated, read_backlog, write_backlog
from suites import SETTINGS, Suite, suites_of

# The first line of a failure in Qt Test, unittest and Node.js, with those that belong to it. The
# names of tests are left out: many of them have words such as "lost".
FAILURE = re.compile(r"^(?:(?:FAIL!|QFATAL) *: \S+|[\w.]*(?:Error|Stuck)\b|FAIL: (?!test)| *error:)"
                     r"(.*(?:\n(?!\S+ *: |={9}|-{9}|Totals|# |ok |not ok ).*)*)", re.MULTILINE)


def run(report: Path, names: list[str], arguments: list[str]) -> int:
    """The report keeps all output, for the list of skips."""
    report.unlink(missing_ok=True)
    command = ["ctest", "--no-tests=error", "--no-label-summary",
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


def source(options: argparse.Namespace, suites: list[Suite], backlog: dict[str, str]) -> list[str]:
    """The arguments that tell ctest where the suites are declared."""
    if options.deadline:
        return gated(options.build, suites, options.deadline, backlog)
    return ["--preset", options.build.name]


def passes_alone(options: argparse.Namespace, suite: Suite, output: str) -> bool:
    """Repeats a suite that failed with this output, if that is allowed."""
    name = suite.name
    if why := objection(suite, output):
        print(f"\n{name} has failed and is not repeated: {why}.", flush=True)
        return False
    print(f"\n{name} has failed, and runs once more, alone.", flush=True)
    report = options.report.with_name(f"repeated-{name}.xml")
    if run(report, [name], source(options, [suite], {name: "failed"})) != 0:
        return False
    first = FAILURE.search(output)
    with options.flaky.open("a") as file:
        print(f"- {name}: {first[0].splitlines()[0] if first else 'see above'}", file=file)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="build/PRESET")
    parser.add_argument("report", type=Path)
    parser.add_argument("names", nargs="+")
    parser.add_argument("--flaky", type=Path, metavar="FILE")
    parser.add_argument("--deadline", type=int, metavar="TIME", help="seconds since the epoch")
    parser.add_argument("--backlog", type=Path, metavar="FILE", help="see deadline.py")
    parser.add_argument("--ctest", nargs=argparse.REMAINDER, default=[])
    options = parser.parse_args()
    # Most suites wait for elections most of the time. One more job is for those that compute.
    jobs = ["-j", str(2 * len(os.sched_getaffinity(0)) + 1)]
    suites = {suite.name: suite for suite in suites_of(options.build, [])}
    backlog = read_backlog(options.backlog) if options.backlog else {}
    arguments = source(options, list(suites.values()), backlog) + jobs + options.ctest
    code = run(options.report, options.names, arguments)
    if not options.report.exists():
        return code
    failures = failures_in(options.report) if code != 0 else {}
    failed = [name for name, output in failures.items()
              if not (options.flaky and passes_alone(options, suites[name], output))]
    if options.backlog:
        write_backlog(options.backlog, options.report, failed)
    return 0 if failures and not failed else code


if __name__ == "__main__":
    sys.exit(main())
