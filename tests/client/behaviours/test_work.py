# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs are done whichever process dies, and their follow-up messages are stored once."""

import os
import re
import subprocess
import sys
from socket import gethostname

from cluster import SANITIZED, TIMEOUT_SECONDS, await_that
from dsmsg import Draft, Refused
from processes import spawn
from rows import Rows
from scene import DRIVERS


class TestWork(Rows):
    def start_packer(self):
        program, file = self.either((sys.executable, "packer.py"), ("node", "packer.mjs"))
        environment = {**os.environ, "DSMSG_NODES": self.cluster.addresses}
        worker = spawn(self, program, DRIVERS / file, env=environment, stdout=subprocess.PIPE)
        self.assertEqual(worker.stdout.readline(), b"started\n")
        return worker

    def await_parcels(self, count):
        await_that(lambda: len(self.stored("parcels")) >= count, seconds=600 if SANITIZED else 60)

    def row_workers_and_leader_are_killed(self):
        names, queue = ["anna", "ben", "cleo"], self.client.queue("orders")
        jobs = [Draft(n, "orders", key=name) for n in range(150) for name in names]
        self.client.send_many(jobs + [Draft(one, "orders") for one in ("poison", "paper", "long")])
        workers = [self.start_packer() for _ in range(2)]
        for kills in range(4):
            self.await_parcels(min(len(self.stored("parcels")) + 20, len(jobs)))
            workers.pop(0).kill()
            if kills == 1:
                self.cluster.restart(self.cluster.leader())
            workers.append(self.start_packer())
        self.await_parcels(len(jobs) + 2)
        await_that(lambda: not any(getattr(queue.numbers(), state)
                                   for state in ("ready", "leased", "delayed", "blocked")))
        for worker in workers:
            worker.terminate()
            self.assertEqual(worker.wait(TIMEOUT_SECONDS), 0)
        packed = [(one.get("key"), *one["payload"]) for one in self.stored("parcels")]
        for name in names:
            self.assertEqual([n for key, n, _ in packed if key == name], list(range(150)))
        self.assertCountEqual([what for key, what, _ in packed if not key], ["paper", "long"])
        self.assertGreater(max(attempt for *_, attempt in packed), 1)
        self.assertEqual([job.reason for job in queue.jobs("dead")], ["nobody can pack this"])

    def row_a_refused_follow_up_fails_its_job(self):
        self.client.queue("jobs").configure(attempts=1)
        refused = {"ttl must be a positive number": Draft("a", "out", ttl=-1),
                   "recipient is longer than 256": Draft("a", "x" * 300)}
        self.client.send_many([Draft(reason, "jobs") for reason in refused])
        self.work_on(2, lambda job: refused[job.payload])
        for reason, dead in zip(refused, self.messages("GET", "/queue/jobs/dead"), strict=True):
            self.assertIn(reason, dead.dead_reason)
        self.assertRaises(Refused, self.client.work, "q" * 300, self.fail)

    def row_a_follow_up_that_cannot_be_stored_fails_only_its_job(self):
        queue = self.client.queue("jobs")
        queue.configure(attempts=1)
        self.client.send("first", "out", msg_id="taken")
        returned = {
            "taken": Draft("other", "out", msg_id="taken"),
            "recipient": {"payload": 1},
            "a recipient": {"payload": 1, "recipient": ""},
            "needs a recipient|payload and a recipient": {"payload": 1, "recipient": None},
            "body": {"body": 1, "recipient": "out"},
            "jobId": {"payload": 1, "recipient": "out", "job": {"jobId": 1}},
            "priority": {"payload": 1, "recipient": "out", "priority": "9"},
        }
        self.client.send_many([Draft(reason, "jobs") for reason in (*returned, "fine")])
        self.work_on(len(returned) + 1, lambda job: returned.get(job.payload, Draft(2, "out")))
        reasons = {dead.payload: dead.reason for dead in queue.jobs("dead")}
        for pattern, reason in reasons.items():
            self.assertRegex(reason, pattern)
        self.assertCountEqual(reasons, returned)
        self.assertEqual([one["payload"] for one in self.stored("out")], ["first", 2])

    def row_lease_is_extended_while_the_handler_runs(self):
        def handler(job):  # another worker gets nothing meanwhile
            taken.append(self.messages("POST", "/queue/jobs/take", body={"wait": 3}))
            workers.extend(one["worker"] for one in queue.numbers().workers)

        queue, taken, workers = self.client.queue("jobs"), [], []
        receipt = self.client.send("long", "jobs")
        self.work_on(1, handler, lease=1)
        self.assertEqual((taken, queue.job(receipt).state, len(workers)), ([[]], "done", 1))
        host = self.either(re.escape(gethostname()), ".+")
        self.assertRegex(workers[0], rf"^{host}-{self.pid}-\w{{6}}$")

    def row_handler_learns_that_max_time_is_over(self):
        def handler(job):  # another worker gets the job, and finishes it first
            workers.append(queue.job("slow").worker)
            await_that(lambda: job.lost)
            self.work_on(1, lambda job: workers.append(queue.job("slow").worker), worker="hare")
            return Draft("late", "out")

        queue, workers = self.client.queue("jobs"), []
        queue.configure(max_time=1, backoff=[0.1])
        self.client.send(1, "jobs", msg_id="slow")
        with self.assertLogs("dsmsg") as logs:
            self.work_on(1, handler, lease=3600, worker="snail")
        self.assertEqual(workers, ["snail", "hare"])
        self.assertIn("slow was stopped: the attempt reached its max_time", logs.output[0])
        self.assertIn("the result of job slow does not count", logs.output[-1])
        self.assertEqual((queue.job("slow").state, self.stored("out")), ("done", []))
