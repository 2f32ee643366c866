# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs are done whichever process dies, and their follow-up messages are stored once."""

import os
import subprocess
import sys
import time
import unittest
from pathlib import Path
from socket import gethostname

from cluster import SANITIZED, await_that
from dsmsg import Client, Dead, Draft, Retry
from own_cluster import ClusterTest

WORKER = Path(__file__).with_name("worker.py")


class TestWork(ClusterTest):
    def start_worker(self):
        environment = {**os.environ, "DSMSG_NODES": self.cluster.addresses}
        worker = subprocess.Popen([sys.executable, WORKER], env=environment)
        self.addCleanup(worker.wait)
        self.addCleanup(worker.kill)
        return worker

    def await_results(self, count):
        await_that(lambda: len(self.stored("done")) >= count, seconds=600 if SANITIZED else 60)

    def work(self, handler, **options):
        """Until the handler has seen a message "end"."""

        def handle(job):
            if job.payload == "end":
                sys.exit()
            return handler(job)

        with self.assertRaises(SystemExit):
            self.client.work("jobs", handle, **options)

    def test_workers_and_leader_are_killed(self):
        names = ["anna", "ben", "cleo"]
        jobs = [Draft([name, n], "jobs", key=name) for n in range(150) for name in names]
        self.client.send_many(jobs)
        workers = [self.start_worker() for _ in range(2)]
        for turn in range(4):
            self.await_results(min(len(self.stored("done")) + 20, len(jobs)))
            workers[turn % 2].kill()
            workers[turn % 2].wait()
            if turn == 1:
                leader = self.cluster.leader()
                self.cluster.restart(leader)
            workers[turn % 2] = self.start_worker()
        self.await_results(len(jobs))
        for worker in workers:
            worker.kill()
            worker.wait()
        done = [m["payload"] for m in self.stored("done")]
        for name in names:
            self.assertEqual([n for who, n in done if who == name], list(range(150)))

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
        later = self.stored("jobs")[0]["msg_id"]
        ids = [f"out:out:{later}", f"out2:out:{later}", "mine"]
        self.assertEqual([m["msg_id"] for m in out], ids)

    def test_successor_that_is_refused(self):
        self.client.request("PUT", "/queue/jobs", {"attempts": 1})
        self.client.send("a", "jobs")
        self.client.send("end", "jobs", delay=1)
        self.work(lambda job: Draft("a", "out", ttl=-1))
        dead = self.client.request("GET", "/queue/jobs/dead")["messages"]
        self.assertIn("ttl must be a positive number", dead[0]["dead_reason"])

    def test_lease_is_extended_while_the_handler_runs(self):
        self.client.send("long", "jobs")
        self.client.send("end", "jobs", delay=4)
        taken = []
        workers = []

        def handler(job):  # another worker gets nothing meanwhile
            path, asked = "/queue/jobs/take", {"wait": 3}
            taken.append(self.client.request("POST", path, asked)["messages"])
            workers.extend(self.client.request("GET", "/queue/jobs")["workers"])

        self.work(handler, lease=1)
        self.assertEqual(taken, [[]])
        (name,) = [worker["worker"] for worker in workers]
        self.assertEqual(name.rpartition("-")[0], f"{gethostname()}-{os.getpid()}")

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

    def test_handler_learns_that_max_time_is_over(self):
        queue = self.client.queue("jobs")
        queue.configure(max_time=1, backoff=[0.1])
        for what in ("slow", "end"):
            self.client.send(what, "jobs", msg_id=what, key="k")

        def handler(job):  # another worker gets the job, and finishes it first
            self.assertEqual(queue.job("slow").worker, "snail")
            await_that(lambda: job.lost)
            await_that(lambda: queue.job("slow").state == "ready")
            taken = self.client.request("POST", "/queue/jobs/take", {"take_id": "other"})
            results = [{"lease": taken["messages"][0]["lease"], "do": "done"}]
            self.client.request("POST", "/queue/jobs/settle", {"results": results})
            return Draft("late", "out")

        with self.assertLogs("dsmsg") as logs:
            self.work(handler, lease=3600, worker="snail")
        self.assertIn("slow is stopped: its lease has ended at its max_time", logs.output[0])
        self.assertIn("the result of message slow does not count", logs.output[-1])
        self.assertEqual((queue.job("slow").state, self.stored("out")), ("done", []))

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


if __name__ == "__main__":
    unittest.main()
