# SPDX-License-Identifier: GPL-3.0-or-later
"""A backlog fills the room. Its senders are refused at every intake, and all others go on."""

import hmac
import itertools

from cluster import await_that
from mqtt_session import open_session
from room import MIB, PAYLOAD, RoomTest

HOG = {"recipient": "hog"}


class RefusalTest(RoomTest):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.root.ok("PUT", "/queue/hog", {"backoff": [0]})
        backlog = [HOG | {"payload": PAYLOAD, "from_job": True}] * 25
        for _ in range(5):
            cls.root.ok("POST", "/send/batch", {"messages": backlog})

    def setUp(self) -> None:
        self.send_until_refused("hog")

    def test_only_the_hogs_part_of_a_batch_is_refused(self) -> None:
        messages = [HOG, {"recipient": "lamp"}]
        for client in (self.root, self.root.at_follower):
            for results in (client.ok("POST", "/send/batch", {"messages": messages})["results"],
                            self.held(client.websocket()).publish(*messages)):
                self.assertEqual((results[0]["reason_code"], results[0]["code"]), ("no_room", 507))
                self.assertEqual(results[1]["status"], "ok")

    def test_a_request_that_stores_nothing_gets_507(self) -> None:
        for path, body in (("/send", HOG), ("/send/batch", {"messages": [HOG, HOG]}),
                           ("/in/hog", {})):
            answer = self.root.at_follower.ask("POST", path, body)
            self.assertEqual((answer.status, answer.body["code"]), (507, "no_room"), path)

    def test_the_source_of_a_hook_gets_507(self) -> None:
        self.root.ok("POST", "/cluster/hooks",
                     {"name": "git", "from": "github", "to": "hog", "secret": "s",
                      "exclusive": False})
        signature = hmac.new(b"s", b"{}", "sha256").hexdigest()
        answer = self.root.once("POST", "/hooks/git", {},
                                headers={"X-Hub-Signature-256": f"sha256={signature}"})
        self.assert_status(answer, 507)

    def test_from_job_counts_only_for_a_token_that_consumes(self) -> None:
        worker = self.cluster.token("worker", "send:hog,consume:other").at_follower
        sender = self.cluster.token("sender", "send:hog").at_follower
        self.assert_status(worker.ask("POST", "/send", HOG | {"from_job": True}), 200)
        self.assert_status(worker.ask("POST", "/send", HOG | {"from_job": "17"}), 400)
        self.assert_status(sender.ask("POST", "/send", HOG | {"from_job": True}), 507)

    def test_a_settlement_sends_to_the_refused_queue(self) -> None:
        done = {"lease": self.root.take("hog")[0]["lease"], "do": "done"}
        self.root.ok("POST", "/queue/hog/settle",
                     {"results": [done], "send": [HOG | {"msg_id": "next"}]})
        await_that(lambda: self.root.find(msg_id="next")["messages"])

    def test_a_graph_with_a_part_for_the_hog_is_refused_whole(self) -> None:
        graph = [{"recipient": "lamp", "msg_id": "first"}, HOG | {"job": {"after": ["first"]}}]
        answer = self.root.at_follower.ask("POST", "/send/graph", {"messages": graph})
        self.assertEqual((answer.status, answer.body["code"]), (507, "no_room"))
        self.assertEqual(self.root.find(msg_id="first")["messages"], [])


class SessionsTest(RoomTest):
    def test_sessions_get_a_quarter_of_the_room(self) -> None:
        port, numbers = self.cluster.nodes[0].port, itertools.count()

        def refusal() -> str:
            try:
                for number in itertools.islice(numbers, 50):
                    name = f"{number:030}"
                    open_session(port, name, self.root.secret, f"{name}/" * 3 + "#").close()
            except AssertionError as error:
                return str(error)
            return ""

        self.root.ok("POST", "/cluster/room", {"bytes": MIB})
        self.assertIn("the answer to", await_that(refusal))
        self.assertLess(self.report()["used"], MIB * 0.6)
        open_session(port, "passing", self.root.secret).close()
        self.root.send("lamp", "still accepted")


class FilteredInboxTest(RoomTest):
    def test_an_inbox_is_owed_what_a_queue_has_finished(self) -> None:
        self.dsmsg("inbox", "set", "audit", "--rewind", "start", "--filter", "orders/#")
        self.root.ok("PUT", "/queue/packing", {"filter": "orders/#"})
        self.send_until_refused("orders/paid")
        self.root.ok("DELETE", "/queue/packing")
        await_that(lambda: self.report()["largest"][0]["needed_by"]["kind"] == "inbox")
        self.assertEqual(self.report()["ids"], 0)
        await_that(lambda: "dsmsg inbox purge 'audit'" in self.root.dsmsg("status").stdout)
