# SPDX-License-Identifier: GPL-3.0-or-later
"""An acknowledgement means that this very message is stored. Another one gets 409."""

from cluster import await_that
from teams import TeamsTest

FIRST = {"payload": {"order": 12}, "key": "anna", "job": {"name": "welcome"}}
OTHERS = ({"payload": {"order": 13}}, {"sender": "eve"}, {"key": "ben"}, {"group": "acme"},
          {"priority": 1}, {"job": {"name": "farewell"}})


class RepeatsTest(TeamsTest):
    def message(self, **more):
        return {"recipient": "mail", "msg_id": self.id(), **FIRST, **more}

    def results(self, principal, message):
        """The result of the message by each way to send it."""
        single = principal.ask("POST", "/send", message).body
        socket = self.held(principal.websocket())
        return [single | {"reason_code": single.get("code")},
                principal.ask("POST", "/send/batch", {"messages": [message]}).body["results"][0],
                principal.ask("POST", "/send/graph", {"messages": [message]}).body["results"][0],
                socket.ask(type="pub", ref=1, messages=[message])["results"][0]]

    def assert_conflict(self, message):
        for principal in (self.root, self.root.at_follower):
            codes = [result.get("reason_code") for result in self.results(principal, message)]
            self.assertEqual(codes, ["conflict"] * 4, message)

    def assert_repeat(self, message, seq):
        for principal in (self.root, self.root.at_follower):
            told = [(one.get("seq"), one.get("duplicate"))
                    for one in self.results(principal, message)]
            self.assertEqual(told, [(seq, True)] * 4, message)

    def test_only_the_same_message_is_a_repeat(self):
        seq = self.root.ok("POST", "/send", self.message())["seq"]
        self.assert_repeat(self.message(ts=5, headers={"traceparent": "2"}), seq)
        for other in OTHERS:
            self.assert_conflict(self.message(**other))
            self.assert_repeat(self.message(**other, keep_first=True), seq)
        self.assert_conflict(self.message(recipient="invoices"))
        self.assert_conflict(self.message(recipient="invoices", keep_first=True))

    def test_a_removed_message_is_still_told_from_another(self):
        seq = self.root.ok("POST", "/send", self.message())["seq"]
        await_that(lambda: self.root.ask("DELETE", f"/messages/{seq}").status == 200)
        self.assert_repeat(self.message(), seq)
        self.assert_conflict(self.message(payload=13))
        self.assert_conflict(self.message(recipient="invoices"))

    def test_one_batch_has_two_messages_with_one_id(self):
        messages = [self.message(), self.message(payload=13), self.message()]
        results = self.root.at_follower.ok("POST", "/send/batch", {"messages": messages})["results"]
        self.assertEqual([(one.get("duplicate"), one.get("reason_code")) for one in results],
                         [(False, None), (None, "conflict"), (True, None)])
        graph = [message | {"msg_id": "in a graph"} for message in messages]
        self.assert_status(self.root.ask("POST", "/send/graph", {"messages": graph}), 409)
        self.assertEqual(self.root.find(msg_id="in a graph")["messages"], [])

    def test_a_job_is_not_done_while_its_follow_up_would_be_dropped(self):
        self.root.ok("POST", "/send", self.message())
        self.root.send("payments", "payment")
        done = [{"lease": self.root.take("payments")[0]["lease"], "do": "done"}]
        for follow_up, status, leased in ((self.message(payload=13), 409, 1),
                                          (self.message(payload=13, keep_first=True), 200, 0)):
            body = {"results": done, "send": [follow_up]}
            self.assert_status(self.root.at_follower.ask("POST", "/queue/payments/settle", body),
                               status)
            self.assertEqual(self.root.ok("GET", "/queue/payments")["leased"], leased)

    def test_a_body_of_any_type_conflicts_unless_the_first_is_kept(self):
        path = "/in/files?msg_id=file"
        self.root.ok("POST", path, b"one")
        self.assertTrue(self.root.ok("POST", path, b"one")["duplicate"])
        self.assert_status(self.root.ask("POST", path, b"two"), 409)
        self.assertTrue(self.root.ok("POST", f"{path}&keep_first=true", b"two")["content_differs"])


class OpenAsyncTest(RepeatsTest):
    """The leader answers before the first copy is applied, and no token stands in the way."""

    options = ("--replication-mode", "async")
    has_tokens = False
