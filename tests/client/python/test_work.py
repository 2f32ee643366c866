# SPDX-License-Identifier: GPL-3.0-or-later
"""The exceptions of handlers. ../behaviours/test_work.py has the other tests of workers."""

import sys
import time

from dsmsg import Client, Dead, Draft, Retry
from own_cluster import ClusterTest


class TestWork(ClusterTest):
    def work(self, handler):
        """Runs a worker until it gets the message "end"."""

        def handle(job):
            if job.payload == "end":
                sys.exit()
            return handler(job)

        with self.assertRaises(SystemExit):
            self.client.work("jobs", handle)

    def test_what_the_handler_says(self):
        attempts = []

        def handler(job):
            attempts.append((job.payload, job.attempt))
            if job.payload == "later" and job.attempt == 1:
                raise Retry("no paper", after=0.1)
            if job.payload == "never":
                raise Dead("no such order")
            if job.payload == "broken":
                return Draft({1, 2}, "out")
            return [Draft("a", "out"), Draft("b", "out"), Draft("c", "out", msg_id="mine")]

        self.client.request("PUT", "/queue/jobs", {"attempts": 2, "backoff": [0.1]})
        self.client.send_many([Draft(what, "jobs") for what in ("later", "never", "broken")])
        self.client.send("end", "jobs", delay=2)
        with self.assertLogs("dsmsg"):
            self.work(handler)
        self.assertEqual(
            sorted(attempts),
            [("broken", 1), ("broken", 2), ("later", 1), ("later", 2), ("never", 1)],
        )
        dead = self.client.request("GET", "/queue/jobs/dead")["messages"]
        reasons = {message["payload"]: message["dead_reason"] for message in dead}
        self.assertEqual(reasons["never"], "no such order")
        self.assertIn("set is not JSON serializable", reasons["broken"])
        out = self.stored("out")
        self.assertEqual([m["payload"] for m in out], ["a", "b", "c"])
        self.assertEqual(out[-1]["msg_id"], "mine")

    def test_reason_has_both_ends_of_the_traceback(self):
        def handler(job):
            if job.payload == "long":
                raise ValueError("\ud800" + "é" * 2_000_000 + " the end")
            return {}[job.payload]

        queue = self.client.queue("jobs")
        queue.configure(attempts=1)
        self.client.send_many([Draft(what, "jobs", msg_id=what) for what in ("a", "long", "end")])
        with self.assertLogs("dsmsg"):
            self.work(handler)
        traceback = r"(?s)^KeyError\('a'\)\nTraceback.*in handler.*KeyError: 'a'$"
        self.assertRegex(queue.job("a").reason, traceback)
        self.assertRegex(queue.job("long").reason, "(?s)^ValueError.*é the end$")

    def test_interrupted_job_goes_to_the_next_worker(self):
        self.client.send("end", "jobs")
        self.work(lambda job: None)
        begin = time.monotonic()
        jobs = []

        def handler(job):
            jobs.append(job)
            sys.exit()

        with self.assertRaises(SystemExit):
            Client(self.cluster.addresses).work("jobs", handler, jobs=3)
        self.assertEqual((jobs[0].payload, jobs[0].attempt), ("end", 1))
        self.assertLess(time.monotonic() - begin, 15)  # not only when the lease had ended
