# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards of tests/budget fail when they should, in a small project."""

import contextlib
import importlib.util
import io
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

CHECK = Path(__file__).resolve().parents[1] / "budget/check.py"
PROJECT = """cmake_minimum_required(VERSION 3.25)
project(small CXX)
add_library(dsmsg-node node.cpp)
add_custom_target(dsmsg)
"""
SOURCE = "#include <vector>\nint first(const std::vector<int>& numbers) { return numbers[0]; }\n"


class TestBudget(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.budget = self.tree / "budget.toml"
        (self.tree / "CMakeLists.txt").write_text(PROJECT)
        (self.tree / "node.cpp").write_text(SOURCE)
        self.command(0, "cmake", "-B", "build", "-G", "Ninja")
        self.budget.write_text("[first_message]\nsource_read_kb = 1000000\ncode_kb = 1\n")

    def command(self, code, *words):
        ran = subprocess.run(words, cwd=self.tree, text=True, capture_output=True)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stdout

    def check(self, code):
        return self.command(code, sys.executable, "-B", CHECK, "build", "--budget", self.budget)

    def check_with(self, code, source):
        (self.tree / "node.cpp").write_text(source)
        self.command(0, "ninja", "-C", "build")
        return self.check(code)

    def test_a_heavy_header_and_much_code_each_exceed_their_budget(self):
        read = int(re.search(r"source_read_kb: (\d+)", self.check_with(0, SOURCE))[1])
        self.budget.write_text(self.budget.read_text().replace("1000000", str(read + 1)))
        self.check(0)
        self.assertRegex(self.check_with(1, "#include <regex>\n" + SOURCE), "source_read_kb.*OVER")
        grows = "void grow(std::vector<int>& numbers) { numbers.resize(9); }\n"
        self.assertRegex(self.check_with(1, SOURCE + grows), "code_kb.*OVER")

    def test_a_guard_that_cannot_run_fails(self):
        self.assertIn("is not built", self.check(1))
        self.budget.write_text("[first_message]\nmisspelt = 1\n")
        self.assertIn("nothing was counted", self.check_with(1, SOURCE))


class TestSlowRuns(unittest.TestCase):
    def outcome(self, guard, *runs):
        """Whether a budget of 10 holds, and how many of the runs were needed."""
        spec = importlib.util.spec_from_file_location("check", CHECK)
        check = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(check)
        check.counts_of = mock.Mock(side_effect=[{"job": job, "lone": lone} for job, lone in runs])
        with contextlib.redirect_stdout(io.StringIO()):
            return check.holds(guard, {"job": 10, "lone": 10}, Path()), check.counts_of.call_count

    def test_only_what_is_over_in_every_run_fails(self):
        self.assertEqual(self.outcome("instructions", (10, 9)), (True, 1))
        self.assertEqual(self.outcome("instructions", (11, 9), (9, 11)), (True, 2))
        self.assertEqual(self.outcome("instructions", *[(11, 9)] * 9), (False, 4))
        self.assertEqual(self.outcome("bytes_written", (11, 9), (9, 9)), (False, 1))
