# SPDX-License-Identifier: GPL-3.0-or-later
"""Python's values on their way to a node and back, and calls at the edges of a process's life."""

import math
import sys
from datetime import date, datetime, timedelta, timezone
from decimal import Decimal

from shared_node import SharedNodeTest

from dsmsg import Client, Draft, Unavailable
from processes import run


class TestValues(SharedNodeTest):
    def run_program(self, text: str) -> None:
        url = self.url.replace("127.0.0.1", "localhost")
        head = f"import dsmsg\nclient, name = dsmsg.Client({url!r}), {self.name!r}\n"
        self.assertEqual(run(sys.executable, "-c", head + text).stderr, "")

    def test_the_hook_encodes_what_is_otherwise_refused(self) -> None:
        drafts = [Draft(one, self.name) for one in (2**70, date(2030, 1, 2), {"a": [math.nan]})]
        with self.assertRaises(TypeError):
            self.client.send_many(drafts)
        with Client(self.url, encode=str) as client:
            client.send_many(drafts)
        self.assertEqual(self.payloads(), [2**70, "2030-01-02", {"a": ["nan"]}])

    def test_zero_is_an_id_and_a_datetime_is_a_time(self) -> None:
        at = datetime.now(timezone.utc) + timedelta(hours=1)
        receipts = [self.client.send(1, self.name, msg_id=0, at=at) for _ in range(2)]
        self.assertTrue(receipts[1].duplicate)
        self.assertAlmostEqual(self.queue.job("0").due, at.timestamp(), delta=1)

    def test_a_number_beyond_the_digits_of_an_int_is_read(self) -> None:
        body = f'{{"recipient": "{self.name}", "payload": [{"9" * 5000}, 1]}}'
        self.client.request("POST", "/send", body.encode())
        self.assertEqual(next(self.client.subscribe(self.name)).payload, [Decimal("9" * 5000), 1])

    def test_a_question_without_an_answer_says_how_to_go_on(self) -> None:
        with self.assertRaisesRegex(Unavailable, "ask again with msg_id='q-1'"):
            self.client.ask("apples", self.name, timeout=0.3, msg_id="q-1")
        self.client.send(3, "reply.q-1", msg_id="re:q-1")
        self.assertEqual(self.client.ask("apples", self.name, msg_id="q-1").payload, 3)

    def test_acknowledgements_are_sent_before_the_program_ends(self) -> None:
        self.add(*range(100))
        self.run_program("inbox = client.inbox(name)\nfor _ in range(90): next(inbox)")
        self.assertEqual(next(self.client.inbox(self.name)).payload, 89)

    def test_a_program_sends_after_its_main_thread_has_ended(self) -> None:
        self.run_program(
            "import atexit, threading\n"
            "atexit.register(client.send, 'last', name)\n"
            "late = lambda: (threading.main_thread().join(), client.send('late', name))\n"
            "threading.Thread(target=late).start()"
        )
        self.assertEqual(self.payloads(), ["late", "last"])

    def test_job_options_that_are_no_dict_are_refused_by_name(self) -> None:
        for job in ("anna", "", 0, ["unique"]):
            with self.assertRaisesRegex(TypeError, "job must be a dict"):
                self.client.send(1, self.name, job=job)
            with self.assertRaisesRegex(TypeError, "job must be a dict"):
                self.queue.schedule("often", 60, 1, job=job)
