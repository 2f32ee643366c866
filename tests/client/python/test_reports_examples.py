# SPDX-License-Identifier: GPL-3.0-or-later
"""examples/reports, outside the checkout and on the installed client."""

import importlib.util
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from own_cluster import ClusterTest
from processes import spawn

SOURCES = Path(__file__).parents[3]
NEEDED = ("pip", "setuptools", "wheel", "pytest", "freezegun")


@unittest.skipUnless(all(map(importlib.util.find_spec, NEEDED)), f"it needs {NEEDED}")
class TestReports(ClusterTest):
    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.folder = shutil.copytree(SOURCES / "examples/reports", folder / "reports")
        source = shutil.copytree(SOURCES / "core/client/python", folder / "source")
        offline = ("--no-index", "--no-build-isolation", "--no-cache-dir")
        pip = (sys.executable, "-I", "-m", "pip", "install", *offline)
        subprocess.run([*pip, "--target", folder / "site", source], capture_output=True, check=True)

    def start(self, *words):
        environment = os.environ | {
            "DSMSG_NODES": self.cluster.addresses, "PYTHONPATH": str(self.folder.parent / "site")
        }
        return spawn(self, sys.executable, *words, cwd=self.folder, env=environment, text=True,
                     stdout=subprocess.PIPE)

    def test_its_own_tests_pass_and_leave_the_cluster_alone(self):
        self.assertIn("3 passed", self.start("-m", "pytest").communicate()[0])
        self.assertEqual(self.stored("reports"), [])

    def test_a_report_is_made_once_through_the_death_of_the_leader(self):
        first = self.start("reports.py", "show", "anna")
        self.assertEqual(first.stdout.readline(), "it is ordered\n")
        second = self.start("reports.py", "show", "anna")
        self.assertEqual(second.stdout.readline(), "it is being made already\n")
        worker = self.start("reports.py", "work")
        self.assertIn("percent", first.stdout.readline())
        self.cluster.kill(self.cluster.leader())
        for asker in first, second:
            self.assertIn("'total': 40", asker.stdout.readlines()[-1])
        (job,) = self.client.queue("reports").jobs("done")
        self.assertEqual((job.attempts, len(self.stored("reports"))), (1, 1))
        worker.terminate()
        self.assertEqual(worker.wait(), 0)
