# SPDX-License-Identifier: GPL-3.0-or-later
"""A program sees and changes queues, their jobs and their schedules."""

import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import quote

from cluster import await_that
from dsmsg import Draft, Message, Refused, Unavailable
from remote import new
from rows import Rows

NAME = "mail/out ä?"
ODD = "a+b &c=d#é/?"
PATH = "/queue/" + quote(NAME, safe="")
HOUR = 3600


class TestQueues(Rows):
    def setUp(self) -> None:
        super().setUp()
        self.queue = self.client.queue(NAME)

    def take(self, **asked: Any) -> list[Message]:
        return self.messages("POST", f"{PATH}/take", body={"lease": HOUR, **asked})

    def bury(self, *reasons: str) -> None:
        self.client.send_many([Draft(reason, NAME) for reason in reasons])
        self.client.request("POST", f"{PATH}/settle", body={"results": [
            {"lease": job.lease, "do": "dead", "reason": job.payload}
            for job in self.take(max=len(reasons))]})

    def row_priorities_come_first_and_groups_take_turns(self) -> None:
        self.client.send("last", NAME, priority=-1)
        self.client.send_many([Draft(group, NAME, group=group) for group in "aaabb"])
        self.client.send("first", NAME, priority=5)
        first, *middle, last = (self.take()[0] for _ in range(7))
        self.assertEqual((first.priority, first.group, last.priority), (5, None, -1))
        self.assertEqual({job.priority for job in middle}, {self.either(0, None)})
        self.assertIn("".join(job.group for job in middle), ("ababa", "babaa"))

    def row_each_state_is_counted_and_listed(self) -> None:
        self.bury("dead")
        self.client.send_many([Draft(state, NAME, key="k") for state in ("leased", "blocked")])
        self.take(worker="w")
        self.client.send_many([Draft("ready", NAME), Draft("delayed", NAME, delay=HOUR)])
        numbers = self.queue.numbers()
        for state in ("ready", "delayed", "blocked", "leased", "dead"):
            (job,) = self.queue.jobs(state)
            self.assertEqual((job.payload, job.state, getattr(numbers, state)), (state, state, 1))
            self.assertEqual(job.worker, "w" if state == "leased" else None)
            by_seq = self.queue.job(seq=job.seq)
            self.assertEqual((by_seq.msg_id, by_seq.state), (job.msg_id, state))
        totals = {"sent": 5, "done": 0, "retried": 0, "dead": 1, "dropped": 0, "expired": 0}
        self.assertEqual(numbers.totals, totals | {"failed": 0})

    def row_jobs_are_read_page_by_page(self) -> None:
        self.client.send_many([Draft(number, NAME, delay=HOUR) for number in range(450)])
        self.assertCountEqual([job.payload for job in self.queue.jobs("delayed")], range(450))
        self.assertEqual(self.queue.purge(), 450)

    def row_queues_are_searched_sorted_and_read_page_by_page(self) -> None:
        names = [f"{ODD} {number:04}" for number in range(1010)]
        with ThreadPoolExecutor(16) as threads:
            list(threads.map(lambda name: self.client.queue(name).pause(), names))
        self.bury("dead")
        self.assertEqual([one.queue for one in self.client.queues(search=ODD)], names)
        by_dead = [one.queue for one in self.client.queues(sort="dead")]
        self.assertEqual((by_dead[0], sorted(by_dead[1:])), (NAME, names))
        self.client.queue("unmatched").pause()
        found = self.client.queues(search="?", sort="dead")
        self.assertEqual([one.queue for one in found], by_dead)

    def row_settings_and_pause(self) -> None:
        settings = self.queue.configure(concurrency=2, rate=10, rate_period=60)
        self.assertEqual((settings["concurrency"], settings["attempts"]), (2, 5))
        self.assert_refused(400, self.queue.configure, concurency=2)
        self.queue.pause()
        self.client.send_many([Draft(number, NAME) for number in range(3)])
        self.assertEqual((self.take(), self.queue.numbers().paused), ([], True))
        self.queue.resume()
        self.assertEqual(len(self.take(max=3)), 2)
        self.assertEqual(self.queue.numbers().settings, settings)

    def row_a_job_is_rescheduled_run_and_cancelled(self) -> None:
        self.client.send_many([Draft(1, NAME, msg_id=name, key="k") for name in (ODD, "next")])
        self.assertEqual(self.queue.reschedule(ODD, at=4e9).due, 4e9)
        self.assertAlmostEqual(
            self.queue.reschedule(ODD, delay=HOUR).due, time.time() + HOUR, delta=60)
        self.assertEqual(self.queue.run_now(ODD).state, "ready")
        self.assertEqual(self.queue.cancel(ODD).state, "cancelled")
        self.assertEqual(self.queue.job(ODD).state, "cancelled")
        self.assertEqual([job.msg_id for job in self.take()], ["next"])
        self.assertEqual(self.assert_refused(409, self.queue.cancel, "next").code, "conflict")
        self.assert_refused(404, self.client.queue("other").job, "next")

    def row_the_dead_are_revived_and_purged_by_reason(self) -> None:
        self.bury(f"1 {ODD}", f"2 {ODD}", "timeout", "no paper", "no ink")
        found = [job.reason for job in self.queue.jobs("dead", reason=ODD)]
        self.assertEqual(found, [f"1 {ODD}", f"2 {ODD}"])
        error = self.either((Refused, "reason is empty"), (TypeError, "non-empty"))
        self.assertRaisesRegex(*error, self.queue.purge_dead, "")
        self.assertRaises(TypeError, self.queue.revive, {"reason": ODD})
        self.assertEqual((self.queue.purge_dead(ODD), self.queue.revive("timeout")), (2, 1))
        self.assertEqual((self.queue.revive(), self.queue.purge_dead()), (2, 0))
        self.assertEqual(self.queue.numbers().ready, 3)

    def row_a_schedule_sends_its_message(self) -> None:
        made = self.queue.schedule(
            ODD, "* * * * * *", b"\xff", timezone="Asia/Tokyo", missed="skip", priority=3,
            content_type=self.either(None, "image/png"),
            headers=self.either({"via": ["a", "b"]}, new("Map", [["via", ["a", "b"]]])))
        self.assertEqual((made.name, made.timezone, made.missed), (ODD, "Asia/Tokyo", "skip"))
        (job,) = await_that(self.take)
        self.assertEqual((job.body()[0], job.priority), (b"\xff", 3))
        self.assertEqual(job.headers, {"via": ["a", "b"]})
        self.assertGreaterEqual(self.queue.schedules()[0].last, made.next)
        self.assertEqual([self.queue.unschedule(ODD) for _ in range(2)], [True, False])
        self.assertEqual(self.queue.schedules(), [])

    def row_schedules_with_little_or_too_much(self) -> None:
        self.assertIsNone(self.queue.schedule("a", "@daily", None).message["payload"])
        self.assertEqual(self.queue.schedule("a", "@daily").timezone, "UTC")
        text, kind = self.either((b"x", None), ("x", "text/plain"))
        made = self.queue.schedule("a", "@daily", text, content_type=kind)
        self.assertEqual(made.message["payload"]["text"], "x")
        self.assert_refused(400, self.queue.schedule, "a", "daily")
        with self.assertRaisesRegex(TypeError, "msg_id"):
            self.queue.schedule("a", "@daily", 1, msg_id="one for all ticks")

    def row_a_schedule_takes_utc_in_any_case(self) -> None:
        self.assertEqual(self.queue.schedule("n", "0 0 * * 5L", 1, timezone="utc").timezone, "UTC")

    def row_closing_ends_a_wait(self) -> None:
        receipt = self.client.send(1, NAME)
        with ThreadPoolExecutor() as threads:
            waiting = threads.submit(self.queue.wait, receipt, timeout=HOUR)
            self.assertRaises(TimeoutError, waiting.result, 0.5)
            self.client.close()
            self.assertRaisesRegex(Unavailable, "closed", waiting.result, 60)
