# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer to `dsmsg request` is for the token that asked."""

from threading import Thread

from closed import ClosedTest

from dsmsg import Refused

ASKER = "send:prices,as:reply.*,read:reply.*"


class TestQuestions(ClosedTest):
    def setUp(self) -> None:
        super().setUp()
        self.token("service", "consume:prices,send:reply.*")
        line = "inbox prices -f --exec cat --reply --token-file service.token"
        self.start("dsmsg", *line.split(), log="service")

    def ask(self, by: str, id: str, text: str) -> str:
        return self.dsmsg("request --to prices --id", id, text, by=by).stdout.strip()

    def test_the_documented_rights_suffice_and_hide_the_answer_from_other_askers(self) -> None:
        self.token("anna", ASKER)
        other = self.token("ben", ASKER)
        self.assertEqual(self.ask("anna", "1", "apples"), "apples")
        [question] = self.stored("prices")
        self.assertEqual(question["sender"], "reply.@anna:1")
        for path in ("/messages", "/messages?msg_id=re:1"):
            self.assertEqual(other.request("GET", path)["messages"], [])
        with self.assertRaises(Refused):
            other.request("GET", "/messages?recipient=reply.%40anna:1")

    def test_the_python_client_asks_and_answers_by_the_same_convention(self) -> None:
        anna = self.token("anna", ASKER, "--id-space", "anna")
        for id in ("1", "a:b"):
            self.assertEqual(anna.ask("apples", "prices", msg_id=id).payload, "apples")
            self.assertEqual(self.ask("anna", id, "apples"), "apples")
        self.assertEqual(self.stored("prices")[0]["sender"], "reply.@anna:1")
        self.token("ben", "send:sizes,as:reply.*,read:reply.*", "--id-space", "ben")
        with self.token("sizer", "consume:sizes,send:reply.*") as sizer:
            Thread(target=sizer.answer, args=("sizes", lambda one: len(one.payload))).start()
            self.assertEqual(self.dsmsg("request --to sizes pears", by="ben").stdout, "5\n")

    def test_the_python_client_refuses_an_id_that_gets_no_answer_or_a_wrong_one(self) -> None:
        anna = self.token("anna", ASKER)
        self.assertRaises(ValueError, anna.ask, "apples", "prices", msg_id="re:1")
        anna.ask("apples", "prices", msg_id="1")
        self.assertRaises(Refused, anna.ask, "pears", "prices", msg_id="1")

    def test_an_answer_is_found_after_its_question_was_removed(self) -> None:
        anna, root = self.token("anna", ASKER), self.client("root")

        def remove(seq: int) -> None:
            root.request("POST", "/ordering/force_delivery")
            root.request("DELETE", f"/messages/{seq}")

        answer = anna.ask("apples", "prices", msg_id="1")
        remove(self.stored("prices")[0]["seq"])
        self.assertEqual(anna.ask("apples", "prices", msg_id="1").payload, "apples")
        self.assertEqual(self.ask("anna", "1", "apples"), "apples")
        remove(answer.seq)
        self.assertRaises(Refused, anna.ask, "apples", "prices", msg_id="1")
        late = self.dsmsg("request --to prices --id 1 apples", by="anna", code=1)
        self.assertIn("no answer to it is stored", late.stderr)

    def test_two_teams_ask_under_the_same_id(self) -> None:
        for team in ("anna", "ben"):
            self.token(team, ASKER, "--id-space", team)
        for team in ("anna", "ben", "anna"):
            self.assertEqual(self.ask(team, "1", "of " + team), "of " + team)
        self.assertEqual(len(self.stored("prices")), 2)

    def test_any_id_has_a_private_address(self) -> None:
        self.token("anna", ASKER)
        for id in ("x" * 250, "ü" * 125, "a:b"):
            self.assertEqual(self.ask("anna", id, "apples"), "apples")
        for question in self.stored("prices"):
            self.assertRegex(question["sender"], "^reply.@anna:[0-9a-f]{32}$")

    def test_a_token_for_some_reply_names_asks_under_those(self) -> None:
        self.token("anna", "send:prices,as:reply.*,read:reply.anna-*")
        self.assertEqual(self.ask("anna", "anna-1", "apples"), "apples")
        self.assertEqual(self.stored("prices")[0]["sender"], "reply.anna-1")

    def test_a_question_of_an_earlier_version_is_resumed(self) -> None:
        self.token("anna", ASKER).send("apples", "prices", msg_id="1", sender="reply.1")
        self.assertEqual(self.ask("anna", "1", "apples"), "apples")
        other = self.dsmsg("request --to prices --id 1 pears", by="anna", code=1)
        self.assertIn("another question", other.stderr)
        self.assertEqual(len(self.stored("prices")), 1)
