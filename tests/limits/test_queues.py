# SPDX-License-Identifier: GPL-3.0-or-later
"""Queues with a long backlog of delayed or dead jobs. The big tests print their figures."""

import concurrent.futures
import contextlib
import hashlib
import pathlib
import re
import statistics
import threading
import time

from bounded import TIMEOUT_SECONDS, LimitTest, big
from cluster import SANITIZED, await_that

BATCH = 10_000
DAY = 86400
MEGABYTES_MAX = 200


class Backlog(LimitTest):
    def fill(self, count, **members):
        """Each job has a key of its own, and the keys are in no order."""
        for first in range(0, count, BATCH):
            messages = [
                {"recipient": "long", "msg_id": f"m{n}", **members,
                 "key": hashlib.md5(str(n).encode()).hexdigest()[:16]}
                for n in range(first, min(first + BATCH, count))]
            while messages:
                results = self.ok("POST", "/send/batch", {"messages": messages})["results"]
                messages = [one for one, got in zip(messages, results) if got["status"] != "ok"]

    def numbers(self):
        """After a snapshot, a node needs about a minute for each million jobs."""
        queue = await_that(
            lambda: (got := self.ok("GET", "/queue/long"))["ready_counted"] and got,
            seconds=TIMEOUT_SECONDS)
        return {name: queue[name] for name in ("ready", "leased", "delayed", "blocked", "dead")}

    def expect(self, **numbers):
        nothing = dict.fromkeys(("ready", "leased", "delayed", "blocked", "dead"), 0)
        self.assertEqual(self.numbers(), nothing | numbers)

    def time_take(self, before=lambda: None):
        """Milliseconds until a job that waits behind the backlog is handed out."""
        name = f"now{time.monotonic_ns()}"
        self.ok("POST", "/send", {"recipient": "long", "msg_id": name})
        before()
        began = time.monotonic()
        jobs = await_that(lambda: self.take("long", take_id=name))
        took = (time.monotonic() - began) * 1000
        self.assertEqual([job["msg_id"] for job in jobs], [name])
        self.settle("long", jobs)
        return took

    def usual_take(self):
        return statistics.median(self.time_take() for _ in range(21))

    def megabytes(self):
        """The highest peak of resident memory among the nodes."""
        statuses = [pathlib.Path(f"/proc/{node.process.pid}/status").read_text()
                    for node in self.cluster.nodes]
        return max(int(re.search(r"VmHWM:\s*(\d+)", status)[1]) for status in statuses) // 1024

    def check_memory(self):
        if not SANITIZED:
            self.assertLess(self.megabytes(), MEGABYTES_MAX)

    @contextlib.contextmanager
    def traffic(self):
        """Jobs go through another queue meanwhile."""
        over = threading.Event()

        def work():
            jobs = 0
            while not over.is_set():
                self.check_work("other")
                jobs += 1
            return jobs

        with concurrent.futures.ThreadPoolExecutor() as pool:
            worked = pool.submit(work)
            try:
                yield
            finally:
                over.set()
            self.assertGreater(worked.result(), 0)

    def move_by_snapshot(self):
        """The emptied node leads afterwards. Returns the seconds until it had the state."""
        began = time.monotonic()
        with self.traffic():
            emptied = self.refill_follower()
        took = time.monotonic() - began
        self.hand_over(emptied)
        return took

    def measure_delayed(self, count):
        self.start()
        began = time.monotonic()
        self.fill(count, delay=DAY)
        figures = {"jobs": count, "sent a second": count / (time.monotonic() - began)}
        self.expect(delayed=count)
        figures["take right after sending ms"] = self.usual_take()
        figures["take after an election ms"] = self.time_take(
            lambda: self.hand_over(self.followers[0]))
        self.expect(delayed=count)
        figures["snapshot s"] = self.move_by_snapshot()
        began = time.monotonic()
        self.expect(delayed=count)
        figures["then counted after s"] = time.monotonic() - began
        figures["MB"] = self.megabytes()
        self.check_memory()
        figures["take after a restart ms"] = self.time_take(self.restart_all)
        figures["take ms"] = self.usual_take()
        self.expect(delayed=count)
        print(", ".join(f"{name} {value:.1f}" for name, value in figures.items()), flush=True)
        self.assertEqual(self.ok("DELETE", "/queue/long")["settled"], count)
        self.expect()
        return figures

    def check_dead(self, count):
        self.start()
        self.fill(count)
        for first in range(0, count, 1000):
            jobs = self.take("long", max=1000, take_id=str(first))
            self.settle("long", jobs, "dead", reason="x" * 200 + ("Typo" if first else "Timeout"))
        self.move_by_snapshot()
        self.expect(dead=count)
        self.check_memory()
        last = self.ok("GET", f"/queue/long/job?id=m{count - 1}")["job"]
        self.assertEqual((last["state"], last["reason"]), ("dead", "x" * 200 + "Typo"))
        self.restart_all()
        purged = self.ok("DELETE", "/queue/long?only=dead&reason=Timeout")
        self.assertEqual(purged["settled"], 1000)
        self.assertEqual(self.ok("POST", "/queue/long/revive", {})["revived"], count - 1000)
        self.expect(ready=count - 1000)

    def test_some_dead(self):
        self.check_dead(10_000)

    @big
    def test_many_dead(self):
        self.check_dead(1_000_000)

    @big
    def test_ten_times_the_delayed_cost_a_take_nothing(self):
        small = self.measure_delayed(200_000)
        self.doCleanups()
        large = self.measure_delayed(2_000_000)
        self.assertLess(large["take ms"], 3 * small["take ms"] + 5)
        self.assertLess(large["take after an election ms"], 1000)
