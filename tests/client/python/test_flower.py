# SPDX-License-Identifier: GPL-3.0-or-later
"""A stock Flower, which imports nothing of ours, counts the tasks as the cluster does."""

import json
import subprocess
from collections import Counter
from contextlib import suppress
from urllib.request import urlopen

import test_celery_outcomes
from cluster import await_that
from ports import free_port


class TestFlower(test_celery_outcomes.WatchedCeleryTest):
    version = "watched"

    def start_flower(self):
        port = free_port()
        self.flower = f"http://127.0.0.1:{port}"
        with (self.folder / "w0.log").open("w") as log:
            flower = subprocess.Popen(
                [self.installed.python, "-m", "celery", "-b", self.url, "flower",
                 "--address=127.0.0.1", f"--port={port}"],
                env=self.environment() | {"FLOWER_UNAUTHENTICATED_API": "true"}, cwd=self.folder,
                stdout=log, stderr=log, process_group=0)
        self.addCleanup(self.kill, flower)

    def ask_flower(self, path):
        with suppress(OSError), urlopen(self.flower + path, timeout=10) as answer:
            return json.load(answer)
        return {}

    def counts_of_flower(self):
        tasks = self.ask_flower("/api/tasks?limit=10000").values()
        ends = ((task["name"], task["state"]) for task in tasks)
        return Counter(end for end in ends if end[1] in ("SUCCESS", "FAILURE"))

    def counts_of_cluster(self):
        words = {"SUCCESS": "done", "FAILURE": "failed"}
        return +Counter({(one.name, state): one.totals[total]
                         for one in self.queue.names() for state, total in words.items()})

    def test_both_agree_after_retries_and_a_killed_worker(self):
        self.queue.configure(lease=1, backoff=[0])
        self.start_flower()
        victim = self.start_worker("-E")
        await_that(lambda: self.ask_flower("/workers?json=1").get("data"), self.logs)
        self.evaluate("[hold.delay('late').id, hold_early.delay('early').id]")
        self.await_runs(2)
        await_that(lambda: len(self.ask_flower("/api/tasks?state=STARTED")) == 2, self.logs)
        self.kill(victim)
        self.release("late")
        self.start_worker("-E")
        self.evaluate("""
            works = [add.s(1, 2), fail.s(), flaky.s(), hopeless.s()] * 10 + [crash.s()]
            [one.delay().id for one in works]
        """)
        ends = {"add SUCCESS": 10, "fail FAILURE": 10, "flaky SUCCESS": 10, "hopeless FAILURE": 10,
                "crash FAILURE": 1, "hold SUCCESS": 1}
        wanted = {tuple(f"celery_app.{end}".split()): count for end, count in ends.items()}
        await_that(lambda: self.counts_of_flower() == self.counts_of_cluster() == wanted,
                   lambda: f"{self.counts_of_flower()}\n{self.counts_of_cluster()}\n{self.logs()}")
        await_that(lambda: [job.job["name"] for job in self.queue.jobs("dead")]
                   == ["celery_app.hold_early"])
