# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs with names through the client and the command line, at a follower."""

import asyncio
from urllib.request import urlopen

from cluster import PROGRAMS, await_that
from dsmsg import AsyncClient, Client, Dead, Draft, JobFailed, Refused
from own_cluster import ClusterTest
from processes import run


def refuse(_):
    raise Dead("no")


class TestNames(ClusterTest):
    def setUp(self):
        super().setUp()
        self.follower = self.cluster.nodes[self.cluster.leader() - 1]
        self.client = self.enterContext(Client(self.follower.url))
        self.queue = self.client.queue("q")

    def send(self, *names):
        self.client.send_many(Draft(number, "q", job={"name": name, "ref": number})
                              for number, name in enumerate(names))

    def dsmsg(self, *words, code=0):
        ran = run(PROGRAMS / "dsmsg", *words, "--nodes", self.follower.url, code=code)
        return ran.stdout + ran.stderr

    def settle(self, **action):
        (job,) = self.client.request("POST", "/queue/q/take", {"worker": "w"})["messages"]
        body = {"results": [{"lease": job["lease"], **action}]}
        return self.client.request("POST", "/queue/q/settle", body)["results"][0]

    def test_names_are_routed_counted_and_changed(self):
        self.send("resize", "mail", "other", "mail", "")
        seen = []
        self.client.work("q", {"resize": seen.append, "mail": refuse}, drain=True)
        self.assertEqual([job.job for job in seen], [{"name": "resize", "ref": "0"}])
        self.assertIn("no handler for the name 'other'", self.queue.job(2).reason)
        self.assertIn("a job without a name", self.queue.job(4).reason)
        self.cluster.kill(self.cluster.leader())
        names = {one.name: one for one in self.queue.names()}
        self.assertEqual((names["mail"].dead, names["resize"].running["count"]), (2, 1))
        self.assertEqual([job.payload for job in self.queue.jobs(name="mail")], [1, 3])
        self.assertEqual(self.queue.revive(name="resize"), 0)
        self.assertEqual(self.queue.rerun_all(ref=3), 1)
        self.assertEqual(self.queue.purge_dead(name="mail"), 1)
        self.assertEqual(self.queue.cancel_all(name="other"), 1)
        self.assertEqual(self.queue.job(2).state, "cancelled")

    def test_coroutines_and_a_handler_for_all_other_names(self):
        seen = []

        async def note(job):
            seen.append(job.payload)

        async def work(others):
            self.send("a", "b")
            async with AsyncClient(self.follower.url) as client:
                await client.work("q", {"a": note, "*": others}, drain=True)

        asyncio.run(work(note))
        asyncio.run(work(lambda job: seen.append("other")))
        self.assertEqual(seen, [0, 1, 0, "other"])
        for wrong in ({}, {"a": 1}, {1: print}):
            self.assertRaises(TypeError, self.client.work, "q", wrong)

    def test_a_failed_job_fails_its_waits_and_shows_in_the_metrics(self):
        self.send('a "b"')
        self.assertEqual(self.settle(do="fail", reason="why", result=7, ran=0)["state"], "done")
        with self.assertRaisesRegex(JobFailed, "has failed: why") as raised:
            self.queue.wait(0)
        self.assertEqual((raised.exception.job.state, raised.exception.job.result), ("done", 7))
        self.assertRegex(self.dsmsg("job", "q", "0", "--wait", "1", code=1), "state +failed")
        self.assertRegex(self.dsmsg("job", "list", "q"), 'a "b" +0 +failed')
        with urlopen(self.cluster.urls[self.cluster.leader()] + "/metrics") as answer:
            metrics = answer.read().decode()
        for line in (r'dsmsg_named_jobs_total{queue="q",name="a \"b\"",event="failed"} 1',
                     r'dsmsg_named_job_run_seconds_bucket{queue="q",name="a \"b\"",le="0.01"} 1',
                     'dsmsg_queue_wait_seconds_count{queue="q"} 1',
                     'dsmsg_queue_jobs_total{queue="q",event="done"} 0'):
            self.assertIn(line + "\n", metrics)

    def test_the_command_line(self):
        self.dsmsg("send", "--to", "q", "--name", "resize", "--ref", "7", "--summary", "a cat", "x")
        said = self.dsmsg("work", "q", "--drain", "--exec", 'echo "$DSMSG_JOB_NAME $DSMSG_JOB_REF"')
        self.assertIn("resize 7\n", said)
        self.assertRegex(self.dsmsg("job", "q", "--ref", "7"), "resize +7 +done +1 +a cat")
        self.assertRegex(self.dsmsg("queue", "q"), r"(?s)resize +0 +0 +0 +0 +0 +1 +0 +0 .* idle")
        self.assertRegex(self.dsmsg("queue", "--workers"), r" q +.* ago +0 +idle")
        self.assertEqual(self.dsmsg("job", "rerun", "q", "--all", "--ref", "7", "--state", "done"),
                         "1 job is run again\n")
        self.assertEqual(self.dsmsg("job", "cancel", "q", "--all", "--name", "resize", "--yes"),
                         "1 job is cancelled\n")
        self.send("held")
        self.client.request("POST", "/queue/q/take")
        self.assertIn("--state leased", self.dsmsg("job", "cancel", "q", "--all", "--name", "held"))
        self.assertIn("need --name", self.dsmsg("job", "cancel", "q", "--all", code=2))
        self.assertIn("takes a text", self.dsmsg("job", "cancel", "q", "--all", "--name=", code=2))

    def test_a_selection_of_nothing_and_labels_that_are_too_long_are_refused(self):
        self.client.send(1, "q", job={"name": "n" * 256, "ref": "r" * 256, "summary": "s" * 1024})
        wrong = [
            lambda: self.client.send(1, "q", job={"name": "n" * 257}),
            lambda: self.client.send(1, "q", job={"summary": "s" * 1025}),
            self.queue.cancel_all, self.queue.rerun_all, lambda: list(self.queue.jobs()),
            lambda: self.queue.cancel_all(name=""), lambda: self.queue.purge_dead(name=""),
            lambda: self.queue.cancel_all(name="n", state="done"),
            lambda: self.client.request("DELETE", "/queue/q?name=n"),
        ]
        for number, call in enumerate(wrong):
            with self.subTest(number), self.assertRaises(Refused) as raised:
                call()
            self.assertIn(raised.exception.status, (400, 413))
        self.assertEqual(self.queue.numbers().ready, 1)

    def test_a_schedule_names_its_jobs(self):
        self.send("first")
        self.settle(do="done")
        self.queue.schedule("tick", 1, job={"name": "digest"})
        taken = await_that(lambda: self.client.request("POST", "/queue/q/take", {"wait": 5}))
        self.assertEqual(taken["messages"][0]["job"], {"name": "digest"})
        self.assertEqual(taken["release"], "2.0")
