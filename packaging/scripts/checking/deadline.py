# SPDX-License-Identifier: GPL-3.0-or-later
"""Postpones the suites that would begin after a deadline; a part of run-suites.py.

The backlog is a file that outlives the clone. It has a line `NAME postponed` or `NAME failed` for
each suite that the next run begins with. A failed suite is never postponed: a slow run would
otherwise pass with a known failure.

ctest's own --stop-time would also end the running suites, and leave out the quick ones. So ctest
reads the suites through a file that puts deadline-gate.sh before their commands.
"""

import sys
from pathlib import Path
from xml.etree import ElementTree

from suites import Suite

GATE = Path(__file__).resolve().with_name("deadline-gate.sh")
POSTPONED = "Left out: postponed to the next run"  # printed by the gate
GRACE_SECONDS = 30 * 60  # after the deadline, for running suites and for repeats
GATED_ADD_TEST = """function(add_test name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "")
  _add_test(${name} ${gate_${name}} ${ARG_UNPARSED_ARGUMENTS})
endfunction()"""


def read_backlog(file: Path) -> dict[str, str]:
    """The state of each suite, oldest first. The first line of a suite counts."""
    backlog: dict[str, str] = {}
    for line in file.read_text().splitlines() if file.exists() else ():
        name, _, state = line.partition(" ")
        backlog.setdefault(name, state)
    return backlog


def write_backlog(file: Path, report: Path, failed: list[str]) -> None:
    states = {test.attrib["name"]: "postponed"
              for test in ElementTree.parse(report).iter("testcase")
              if (test.findtext("system-out") or "").startswith(POSTPONED)}
    states |= dict.fromkeys(failed, "failed")
    file.parent.mkdir(parents=True, exist_ok=True)
    written = file.with_suffix(".new")
    written.write_text("".join(f"{name} {states[name]}\n"
                               for name in read_backlog(file) | states if name in states))
    written.replace(file)


def gated(build: Path, suites: list[Suite], deadline: int, backlog: dict[str, str]) -> list[str]:
    """Writes that file, and returns the arguments with which ctest reads it."""
    lines = [GATED_ADD_TEST]
    slow = [suite.name for suite in suites if not suite.is_quick()]
    for name in slow:
        start_by = sys.maxsize if backlog.get(name) == "failed" else deadline
        lines.append(f'set(gate_{name} "{GATE}" {start_by} {deadline + GRACE_SECONDS})')
    lines.append(f'subdirs("{build.resolve()}")')
    lines += [f'set_tests_properties({name} PROPERTIES SKIP_REGULAR_EXPRESSION "^{POSTPONED}")'
              for name in slow]
    # ctest begins with the highest cost, but passes over a serial suite while any other one runs.
    serial = {suite.name: suite.is_serial for suite in suites}
    first = sorted((name for name in backlog if name in serial), key=lambda name: not serial[name])
    lines += [f"set_tests_properties({name} PROPERTIES COST {1_000_000 - place})"
              for place, name in enumerate(first)]
    (folder := build.resolve() / "gated").mkdir(exist_ok=True)
    (folder / "CTestTestfile.cmake").write_text("\n".join(lines) + "\n")
    (folder / "Testing/Temporary/CTestCostData.txt").unlink(missing_ok=True)  # it would reorder
    return ["--test-dir", str(folder), "--output-on-failure"]  # --preset would override it
