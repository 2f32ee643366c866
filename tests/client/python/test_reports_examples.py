# SPDX-License-Identifier: GPL-3.0-or-later
"""examples/reports, outside the checkout and on the installed client."""

import importlib.util
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from cluster import await_that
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

    def test_a_report_is_made_once_through_the_death_of_the_leader_and_of_a_worker(self):
        queue = self.client.queue("reports")
        first = self.start("reports.py", "show", "anna")
        self.assertEqual(first.stdout.readline(), "it is ordered\n")
        second = self.start("reports.py", "show", "anna")
        self.assertEqual(second.stdout.readline(), "it is being made already\n")
        doomed = self.start("reports.py", "work")

        def caught_in_a_week():
            """The worker stays frozen if it has a week that it cannot have finished."""
            doomed.send_signal(signal.SIGSTOP)
            weeks = [queue.job(job) for job in queue.jobs("leased", name="week")]
            if not (begun := [job for job in weeks if job.progress and job.progress["days"] < 4]):
                doomed.send_signal(signal.SIGCONT)
                time.sleep(0.1)
            return begun

        interrupted = await_that(caught_in_a_week)[0]
        doomed.kill()
        worker = self.start("reports.py", "work")
        self.assertIn("of 4 weeks are counted", first.stdout.readline())
        self.cluster.kill(self.cluster.leader())
        for asker in first, second:
            self.assertIn("[56, 84, 112, 140], 'total': 392", asker.stdout.readlines()[-1])
        jobs = list(queue.jobs("done"))
        self.assertEqual([job.job["name"] for job in jobs], ["plan", *["week"] * 4, "sum"])
        self.assertEqual(len(self.stored("reports")), 6)
        self.assertEqual(queue.job(interrupted).history[0]["outcome"], "lease_ended")
        worker.terminate()
        self.assertEqual(worker.wait(), 0)
