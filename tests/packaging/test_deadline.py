# SPDX-License-Identifier: GPL-3.0-or-later
"""./test.sh --deadline in a small project, whose suites set the clock."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[2]
DEADLINE = 1000
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(small NONE)
enable_testing()
file(MAKE_DIRECTORY ${{CMAKE_BINARY_DIR}}/python)
file(CREATE_LINK {sys.executable} ${{CMAKE_BINARY_DIR}}/python/python3 SYMBOLIC)
"""


class Deadline(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.backlog = self.tree / "state/dsmsg/suite-backlog"
        shutil.copytree(ROOT / "packaging/scripts", self.tree / "packaging/scripts")
        (self.tree / "tests").mkdir()
        for name in ("test.sh", "CMakePresets.json", "tests/suites.toml"):
            shutil.copy(ROOT / name, self.tree / name)
        (self.tree / "packaging/scripts/install.sh").write_text("install_packages() { :; }\n")
        (self.tree / "date").write_text(f"#!/bin/sh\ncat {self.tree}/clock\n")
        (self.tree / "date").chmod(0o700)
        self.suites = {}
        self.add("quick", folder="raft")

    def add(self, name, script=":", folder="cluster", cost=1, serial=True):
        self.suites[name] = (
            f'add_test(NAME {name} COMMAND sh -c "echo {name} >>ran; {script}")\n'
            f"set_tests_properties({name} PROPERTIES LABELS in:{folder} COST {cost} "
            f"RUN_SERIAL {serial} WORKING_DIRECTORY {self.tree})\n")

    def ran(self, code, now, *names, options=("--ci", "--deadline", str(DEADLINE))):
        """The suites that began, in their order. Each run has a new build, as in CI."""
        shutil.rmtree(self.tree / "build", ignore_errors=True)
        (self.tree / "CMakeLists.txt").write_text(PROJECT + "".join(self.suites.values()))
        (self.tree / "clock").write_text(str(now))
        (self.tree / "ran").write_text("")
        environment = {"PATH": f"{self.tree}:{os.environ['PATH']}",
                       "XDG_STATE_HOME": str(self.tree / "state")}
        run = subprocess.run([self.tree / "test.sh", *options, *names], env=environment, text=True,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(run.returncode, code, run.stdout)
        self.output = run.stdout
        return (self.tree / "ran").read_text().split()

    def test_late_suites_are_listed_and_run_first_next_time_even_if_not_chosen(self):
        self.add("long", f"echo {DEADLINE} >clock", cost=9)
        self.add("parallel", cost=5, serial=False)
        self.add("serial")
        self.add("removed")
        self.assertEqual(self.ran(0, 0, "*"), ["long", "quick"])
        self.assertCountEqual(self.output.splitlines()[-3:],
                              ["parallel postponed", "serial postponed", "removed postponed"])
        del self.suites["removed"]
        self.assertEqual(self.ran(0, DEADLINE + 9999), ["quick"])
        self.assertEqual(self.ran(0, 0, "long"), ["serial", "parallel", "long"])
        self.assertEqual(self.backlog.read_text(), "")

    def test_a_failed_suite_is_not_postponed_until_it_has_passed(self):
        self.add("broken", f"echo {DEADLINE} >clock; false", cost=9)
        self.add("late")
        self.assertEqual(self.ran(8, 0, "cluster"), ["broken", "broken"])
        self.assertEqual(self.ran(8, DEADLINE), ["broken", "quick", "broken"])
        self.add("broken")
        self.assertEqual(self.ran(0, DEADLINE), ["broken", "quick"])
        self.assertEqual(self.backlog.read_text(), "late postponed\n")

    def test_a_flaky_suite_is_repeated_after_the_deadline(self):
        self.add("flaky", f"grep {DEADLINE} clock || ! echo {DEADLINE} >clock")
        self.assertEqual(self.ran(0, 0, "flaky"), ["flaky", "flaky"])
        self.assertEqual(self.backlog.read_text(), "")

    def test_a_suite_is_ended_half_an_hour_after_the_deadline(self):
        self.add("hanging", f"echo {DEADLINE + 1800} >clock; false")
        self.assertEqual(self.ran(8, 0, "hanging"), ["hanging"])
        self.add("hanging", "sleep 100")
        self.ran(8, DEADLINE + 1799)
        self.assertIn("timeout: sending signal TERM", self.output)

    def test_a_forbidden_skip_keeps_a_suite_in_the_backlog(self):
        self.add("skipping", "echo Left out: no server")
        self.ran(0, DEADLINE, "skipping")
        self.assertEqual(self.ran(1, 0), ["skipping", "quick"])
        self.assertEqual(self.backlog.read_text(), "skipping postponed\n")

    def test_other_runs_have_neither_deadline_nor_backlog(self):
        self.add("late")
        self.add("other")
        self.ran(0, DEADLINE, "late")
        self.assertEqual(self.ran(0, DEADLINE, "other", options=()), ["other"])
        self.assertEqual(self.backlog.read_text(), "late postponed\n")
