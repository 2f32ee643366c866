# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards of tests/budget fail when they should."""

import contextlib
import importlib.util
import io
import unittest
from pathlib import Path
from unittest import mock

CHECK = Path(__file__).resolve().parents[1] / "budget/check.py"


class TestBudget(unittest.TestCase):
    def outcome(self, guard, *runs):
        """Whether a budget of 10 holds, and how many of the runs were needed."""
        spec = importlib.util.spec_from_file_location("check", CHECK)
        check = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(check)
        check.counts_of = mock.Mock(side_effect=[{"job": job, "lone": lone} for job, lone in runs])
        with contextlib.redirect_stdout(io.StringIO()):
            return check.holds(guard, {"job": 10, "lone": 10}, Path()), check.counts_of.call_count

    def test_a_guard_that_cannot_run_or_counts_nothing_fails(self):
        self.assertFalse(self.outcome("bytes_written")[0])
        self.assertFalse(self.outcome("bytes_written", (0, 9))[0])

    def test_only_what_is_over_in_every_run_fails(self):
        self.assertEqual(self.outcome("instructions", (10, 9)), (True, 1))
        self.assertEqual(self.outcome("instructions", (11, 9), (9, 11)), (True, 2))
        self.assertEqual(self.outcome("instructions", *[(11, 9)] * 9), (False, 4))
        self.assertEqual(self.outcome("bytes_written", (11, 9), (9, 9)), (False, 1))
