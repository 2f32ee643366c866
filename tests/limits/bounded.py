# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of limits share: a cluster, many requests at once, and following advice."""

import contextlib
import os
import re
import shutil
import unittest

from cluster import Cluster, await_that
from links import Link
from processes import run_cli

FULL = os.environ.get("DSMSG_TEST_FULL") == "1"
big = unittest.skipUnless(FULL, "takes minutes; set DSMSG_TEST_FULL=1")
TIMEOUT_SECONDS = 600
PIPELINED = 64


def final_answer(ask):
    """Repeats `ask` until its answer is not "try again"."""

    def final():
        with contextlib.suppress(ConnectionError):  # a node closes an idle connection
            answer = ask()
            return answer.status != 503 and answer

    return await_that(final)


class LimitTest(unittest.TestCase):
    """Each test starts a cluster of its own, whose leader a busy machine does not depose."""

    token = ""

    def start(self, *options):
        timeouts = ("--election-timeout-min", "1500", "--election-timeout-max", "2500")
        self.cluster = Cluster("--on-follower", "forward", *timeouts, *options, token=self.token)
        self.addCleanup(self.cluster.stop)
        self.find_leader()

    def find_leader(self):
        self.leader = self.cluster.leader()
        self.followers = [number for number in range(3) if number != self.leader]

    def link(self, node=None, token=None):
        token = self.token if token is None else token
        shown = {"Authorization": f"Bearer {token}"} if token else {}
        port = self.cluster.nodes[self.leader if node is None else node].port
        return Link(port, {"Prefer": "return=minimal", **shown}, TIMEOUT_SECONDS)

    def held(self, **how):
        """A connection that stays until it is closed, or the test ends."""
        return self.enterContext(contextlib.closing(self.link(**how)))

    def once(self, *request, **how):
        with contextlib.closing(self.link(**how)) as link:
            return link.ask(*request)

    def ask(self, *request, **how):
        return final_answer(lambda: self.once(*request, **how))

    def ok(self, *request, **how):
        answer = self.ask(*request, **how)
        self.assertEqual(answer.status, 200, answer.text)
        return answer.body if "json" in answer.headers.get("Content-Type", "") else answer.text

    def refused(self, status, *request, **how):
        """Expects a refusal with `status`, and returns its reason."""
        answer = (self.once if status == 503 else self.ask)(*request, **how)
        self.assertEqual(answer.status, status, answer.text)
        return answer.reason

    def all_ok(self, requests):
        """Pipelines the requests, and expects 200 for each. They must be idempotent."""
        requests = list(requests)
        with contextlib.ExitStack() as stack:
            links = [stack.enter_context(contextlib.closing(self.link())) for _ in range(8)]
            while requests:
                parts = [requests[n * PIPELINED:(n + 1) * PIPELINED] for n in range(len(links))]
                del requests[:PIPELINED * len(links)]
                for link, part in zip(links, parts):
                    for request in part:
                        link.begin(*request)
                for link, part in zip(links, parts):
                    for request in part:
                        if link.answer().status != 200:
                            self.ok(*request)

    def metric(self, name, **how):
        text = self.ok("GET", "/metrics", **how)
        return float(re.search(rf"^{re.escape(name)} (\S+)$", text, re.M)[1])

    def dsmsg(self, *words):
        """Runs `dsmsg`, and returns its output."""
        return run_cli(self.cluster.folder, *words, "--timeout", TIMEOUT_SECONDS, timeout=None,
                       nodes=self.cluster.addresses, token=self.token).stdout

    def follow(self, reason, command, name, *more):
        """Runs the command, which the reason of a refusal must advise."""
        for word in command.split():
            self.assertIn(word, reason.replace(name, "NAME") + " NAME")
        words = (name if word == "NAME" else word for word in command.split()[1:])
        return self.dsmsg(*words, *more)

    def take(self, queue, **asked):
        return self.ok("POST", f"/queue/{queue}/take", {"lease": 3600, **asked})["messages"]

    def settle(self, queue, jobs, do="done", **more):
        results = [{"lease": job["lease"], "do": do, **more} for job in jobs]
        return self.ok("POST", f"/queue/{queue}/settle", {"results": results})

    def check_work(self, queue):
        """A job goes through the queue, in which no other one may be ready."""
        name = os.urandom(8).hex()
        self.ok("POST", "/send", {"recipient": queue, "msg_id": name})
        jobs = await_that(lambda: self.take(queue, wait=5, take_id=name))
        self.assertEqual([job["msg_id"] for job in jobs], [name])
        self.settle(queue, jobs)

    def restart_all(self):
        self.cluster.restart(0, 1, 2)
        self.find_leader()

    def hand_over(self, to):
        self.ok("POST", "/cluster/transfer", {"to": f"n{to}"})
        self.find_leader()

    def refill_follower(self):
        """Empties a follower, which then needs a snapshot. Returns it when it has the state."""
        emptied = self.followers[0]
        self.cluster.kill(emptied)
        shutil.rmtree(self.cluster.nodes[emptied].data)
        for number in (self.leader, self.followers[1]):
            self.ok("POST", "/cluster/snapshot", {}, node=number)
        self.cluster.restart(emptied)

        def is_filled():
            own, leader = self.ok("GET", "/status", node=emptied), self.ok("GET", "/status")
            return own["membership"] == "member" and own["state_hash"] == leader["state_hash"]

        await_that(is_filled, seconds=TIMEOUT_SECONDS)
        return emptied
