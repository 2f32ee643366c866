# SPDX-License-Identifier: GPL-3.0-or-later
"""Celery while its cluster cannot be reached, or is full."""

import os
import shutil
import signal
from uuid import uuid4

from celery_shop import CeleryTest
from cluster import Cluster, await_that
from dsmsg import Client, Draft, Unavailable


class TestCeleryOutages(CeleryTest):
    def setUp(self):
        super().setUp()
        self.cluster = self.enterContext(Cluster(size=1))
        self.cluster.leader()
        self.use(self.cluster)
        self.client = self.enterContext(Client(self.cluster.addresses))
        self.queue = self.client.queue(f"{self.namespace}.celery")

    def test_beat_goes_on_after_it_has_failed_to_send(self):
        self.url += "?timeout=1"
        self.settings = {
            "beat_schedule": {"tick": {"task": "celery_app.add", "args": [1, 1], "schedule": 0.5}},
            "broker_connection_timeout": 1, "task_publish_retry_policy": {"max_retries": 1},
        }
        self.start("beat", "-l", "info")
        await_that(lambda: self.queue.numbers().ready, self.logs)
        self.cluster.kill(0)
        await_that(lambda: "apply scheduled task" in self.logs(), self.logs)
        self.cluster.restart(0)
        sent = self.queue.numbers().ready
        await_that(lambda: self.queue.numbers().ready > sent + 2, self.logs)

    def test_a_full_room_keeps_the_parts_of_a_chord_until_it_ends(self):
        def parts(kind):
            path = f"/messages?filter={self.namespace}.chords/%2B/{kind}"
            return len(self.client.request("GET", path)["messages"])

        def add_history():
            topic = f"{self.namespace}.chords/{uuid4()}/filler"
            self.client.send_many([Draft("x" * 20_000, topic, from_job=True)])
            self.client.request("DELETE", "/queue/fillers")
            return topic

        def fill_until(condition):
            await_that(lambda: add_history() and condition(), self.logs)

        self.client.request("POST", "/cluster/room", {"bytes": 2**20})
        fillers = {"filter": f"{self.namespace}.chords/+/filler"}
        self.client.request("PUT", "/queue/fillers", fillers)
        self.start_worker()
        id = self.evaluate("chord([add.s(1, 1), hold.s('go')], echo.s())().id")
        await_that(lambda: parts("values") == 1, self.logs)
        newer = f"/messages?consistency=linearizable&recipient={add_history()}"
        fill_until(lambda: not self.client.request("GET", newer)["messages"])
        self.release("go")
        self.assertEqual(self.evaluate(f"app.AsyncResult({id!r}).get(60)"), [2, "go"])
        fill_until(lambda: not parts("values/%23") and not parts("marks/%23"))

    def test_the_first_worker_drains_a_full_disk(self):
        self.evaluate("chord([flaky.s(), add.s(1, 1) | add.s(1)], total.s() | echo.s())().id")
        self.cluster.kill(0)
        reserve = 2 * shutil.disk_usage(self.cluster.folder).free
        self.cluster.nodes[0].start("--disk-reserve-bytes", str(reserve))
        self.cluster.leader()
        self.assertRaises(Unavailable, self.client.send, 1, "other", timeout=0.5)
        self.assertRegex(self.launch("from celery_app import *; add.delay(1, 1)").stderr,
                         "Refused: .*disk")
        self.start_worker("-E")
        self.assertEqual(self.await_runs(2), ["total", "5"])
        await_that(lambda: "events are dropped" in self.logs(), self.logs)
        self.cluster.restart(0)
        binding = f"/retained?filter={self.namespace}.bindings/celery.pidbox/%23"
        await_that(lambda: self.client.request("GET", binding)["messages"], self.logs)

    def test_a_waiting_chord_outlives_its_first_marks(self):
        self.settings = {"result_chord_expires": 0.1}
        self.evaluate("chord([add.s(1, 1), add.s(1, 1) | add.s(1)], total.s() | echo.s())().id")
        marks = f"/messages?filter={self.namespace}.chords/%23"
        await_that(lambda: not self.client.request("GET", marks)["messages"])
        self.settings = {}
        self.start_worker()
        self.assertEqual(self.await_runs(2), ["total", "5"])

    def test_a_time_limit_holds_meanwhile(self):
        self.url += "?timeout=600"
        self.start_worker("-E", "--heartbeat-interval", "1")
        self.evaluate("overrun.apply_async(ignore_result=True).id")
        self.await_runs(1)
        self.cluster.kill(0)
        await_that(lambda: "Hard time limit" in self.logs(), self.logs)

    def test_a_prefetched_task_whose_lease_has_ended_does_not_begin(self):
        self.queue.configure(lease=2)
        self.evaluate("hold.delay('go').id, echo.delay('prefetched').id")
        first = self.start_worker("-c", "1")
        await_that(lambda: self.runs() and "celery_app.echo[" in self.logs(), self.logs)
        os.killpg(first.pid, signal.SIGSTOP)
        self.start_worker()
        await_that(lambda: "'prefetched'" in self.runs(), self.logs)
        await_that(lambda: self.queue.numbers().totals["done"] == 1)
        os.killpg(first.pid, signal.SIGCONT)
        await_that(lambda: self.logs().count("has ended") == 2, self.logs)
        self.release("go")
        self.evaluate("""
            inspect = app.control.inspect(["w1@test"], timeout=60)
            while inspect.active()["w1@test"] or inspect.reserved()["w1@test"]:
                time.sleep(0.05)
            None
        """)
        self.assertEqual(self.runs().count("'prefetched'"), 1)
