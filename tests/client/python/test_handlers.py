# SPDX-License-Identifier: GPL-3.0-or-later
"""What Python's handlers can return and raise, and how their work ends."""

import asyncio
import signal
import sqlite3
import sys
import threading
from datetime import timedelta
from typing import Any
from unittest.mock import patch

from cluster import await_that
from shared_node import SharedNodeTest

from dsmsg import Dead, Draft, Message, Retry


class Falsy(BaseException):
    def __bool__(self) -> bool:
        return False


class TestHandlers(SharedNodeTest):
    def run_each(self, *handlers: Any) -> None:
        """Runs one job with each handler, all at once."""

        def handle(job: Message) -> Any:
            together.wait()
            self.client.stop()
            return handlers[job.payload]()

        together = threading.Barrier(len(handlers))
        self.add(*range(len(handlers)))
        self.client.work(self.name, handle, jobs=len(handlers))

    def test_any_iterable_of_drafts_is_sent_and_other_values_are_not(self) -> None:
        def cursor() -> sqlite3.Cursor:
            return database.execute("SELECT 1")

        database = sqlite3.connect(":memory:", check_same_thread=False)
        self.addCleanup(database.close)
        out = self.name + ".out"
        self.run_each(
            lambda: True, lambda: "text", cursor, lambda: {"payload": 4, "recipient": out},
            lambda: (Draft(n, out) for n in (1, 2)), lambda: {3: Draft(3, out)}.values(),
            lambda: {"rows": out},
        )
        self.assertEqual(self.states(), ["done"] * 7)
        self.assertEqual(sorted(self.payloads(".out")), [1, 2, 3, 4])

    def test_failures_affect_only_their_jobs(self) -> None:
        def fail(error: BaseException) -> None:
            raise error

        out = self.name + ".out"
        self.queue.configure(attempts=1)
        with self.assertLogs("dsmsg"):
            self.run_each(
                lambda: sys.exit(0), lambda: fail(Falsy()), lambda: fail(Retry(after=0.01)),
                lambda: Draft(1, out, ttl=-1), lambda: Draft("x" * 9_000_000, out),
                lambda: Draft("good", out),
            )
        self.assertEqual(self.states(), ["dead"] * 5 + ["done"])
        self.assertEqual(self.payloads(".out"), ["good"])

    def test_work_that_would_never_run_is_not_called_done(self) -> None:
        async def yielding(job: Message) -> Any:
            yield Draft(1, self.name + ".out")

        for start in (self.client.work, self.client.work_batches, self.client.answer):
            for handler in (None, yielding):
                self.assertRaises(TypeError, start, self.name, handler)
        self.queue.configure(attempts=1)
        forgotten = asyncio.sleep(0)
        self.addCleanup(forgotten.close)
        with self.assertLogs("dsmsg"):
            self.run_each(lambda: [forgotten])
        self.assertEqual(self.states(), ["dead"])

    def test_a_worker_has_one_queue(self) -> None:
        self.assertRaisesRegex(TypeError, "queue must be a str", self.client.work, ["a", "b"], id)

    def test_a_wrong_number_is_refused_by_its_name(self) -> None:
        wrong: list[Any] = [None, "30", float("nan")]
        for value in wrong:
            self.assertRaisesRegex(TypeError, "timeout", self.client.send, 1, "q", timeout=value)
            self.assertRaisesRegex(TypeError, "timeout", self.client.request, "GET", "/", {}, value)
            self.assertRaisesRegex(TypeError, "jobs", self.client.work, "q", print, jobs=value)
        self.assertRaisesRegex(ValueError, "jobs", self.client.work, "q", print, jobs=0)
        for value in wrong[1:]:  # None is the lease of the queue
            self.assertRaisesRegex(TypeError, "lease", self.client.work, "q", print, lease=value)

    def test_a_signal_handler_ends_the_work_with_any_exit_code(self) -> None:
        before = signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
        self.addCleanup(signal.signal, signal.SIGTERM, before)
        self.add(1)
        with self.assertRaises(SystemExit):
            self.client.work(self.name, lambda _: signal.raise_signal(signal.SIGTERM))
        self.assertEqual([job.attempts for job in self.queue.jobs("ready")], [0])

    def test_a_handler_may_close_its_client_and_still_send(self) -> None:
        def handle(job: Message) -> None:
            self.client.close()
            self.client.send(job.cluster_id, self.name + ".out")

        self.add(1, 2)
        self.client.work(self.name, handle)
        self.assertEqual(self.states(), ["done", "ready"])
        self.assertRegex(self.payloads(".out")[0], "^[0-9a-f]{32}$")

    def test_jobs_taken_in_advance_do_not_wait_for_slow_handlers(self) -> None:
        def handle(job: Message) -> None:
            if job.payload >= 200:
                slow.append(job.payload)
                release.wait()

        slow: list[int] = []
        release = threading.Event()
        self.addCleanup(release.set)
        self.add(*range(300))
        threading.Thread(target=self.client.work, args=(self.name, handle, 2)).start()
        await_that(lambda: len(slow) == 2 and self.queue.numbers().ready == 98)
        self.assertEqual({job.attempts for job in self.queue.jobs("ready")}, {0})
        self.client.stop()
        release.set()
        self.client.close()
        self.assertEqual(self.queue.numbers().totals["done"], 202)

    def test_a_batch_handler_decides_each_job(self) -> None:
        def handle(jobs: list[Message]) -> list[Any]:
            self.client.stop()
            draft = Draft([job.payload for job in jobs], self.name + ".out")
            return [None, draft, Retry("later", timedelta(hours=1)), Dead("never")]

        self.add(*range(5))
        self.client.work_batches(self.name, handle, size=4)
        self.assertEqual(self.states(), ["done", "done", "delayed", "dead", "ready"])
        self.assertEqual(self.payloads(".out"), [[0, 1, 2, 3]])

    def test_too_few_results_fail_the_whole_batch(self) -> None:
        def handle(_: list[Message]) -> list[Dead]:
            self.client.stop()
            return [Dead()]

        self.queue.configure(attempts=1)
        self.add(1, 2)
        with self.assertLogs("dsmsg"):
            self.client.work_batches(self.name, handle)
        self.assertEqual(len(list(self.queue.jobs("dead", "a result for each of 2 jobs"))), 2)

    def test_jobs_avoid_an_event_loop_while_a_stopped_handler_blocks_it(self) -> None:
        async def handle(job: Message) -> None:
            loops[job.payload] = asyncio.get_running_loop()
            if job.payload == "blocks":
                release.wait()

        loops: dict[str, asyncio.AbstractEventLoop] = {}
        release = threading.Event()
        self.addCleanup(release.set)
        self.client.send("blocks", self.name, job={"max_time": 1, "attempts": 1})
        with self.assertLogs("dsmsg"):
            threading.Thread(target=self.client.work, args=(self.name, handle, 2)).start()
            await_that(lambda: loops)
            for payload in ("before the stop", "after the stop"):
                self.queue.wait(self.client.send(payload, self.name))
        release.set()
        asyncio.run_coroutine_threadsafe(asyncio.sleep(0), loops["blocks"]).result()
        self.queue.wait(self.client.send("after the call", self.name))
        self.assertIs(loops["after the call"], loops["blocks"])

    def test_a_coroutine_sleeps_under_frozen_time(self) -> None:
        self.queue.configure(attempts=1, max_time=10)
        self.add(1)
        with patch("time.monotonic", lambda: 0.0):
            self.client.work(self.name, lambda _: asyncio.sleep(0.01), drain=True)
        self.assertEqual(self.states(), ["done"])

    def test_a_dict_with_unknown_keys_fails_its_job_unless_it_is_stored(self) -> None:
        self.queue.configure(attempts=1)
        draft = {"payload": 1, "recipient": self.name + ".out"}
        extras = [{"attempts": 3}, {"job": {"colour": "red"}}, {"job": "anna"}, {"seq": 7}]
        with self.assertLogs("dsmsg") as log:
            self.run_each(*(lambda extra=extra: draft | extra for extra in extras))
        self.assertEqual((self.states(), self.payloads(".out")), (["dead"] * 3 + ["done"], []))
        for text in "option 'attempts'", "option 'colour'", "job must be a dict", "nor sent":
            self.assertIn(text, "".join(log.output))

    def test_what_has_no_effect_gets_one_warning(self) -> None:
        follow_up = Draft(1, self.name + ".out", job={"unique": "anna"})
        self.client.send_many([follow_up])
        self.queue.configure(attempts=1)
        for returned, warning in (
            (follow_up, "not stored: its unique name"), ("text", "type str"),
            ([1, 2, True, None], "type int"), (Retry(60), "Retry expects"),
            (Retry(timedelta(hours=1)), "Retry expects"), (Retry("busy", "5m"), "Retry expects"),
        ):
            with self.subTest(returned), self.assertLogs("dsmsg") as log:
                self.add(1)
                self.client.work(self.name, lambda _: returned, drain=True)
                self.assertEqual([warning in line for line in log.output], [True])
