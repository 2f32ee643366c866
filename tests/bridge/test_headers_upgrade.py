# SPDX-License-Identifier: GPL-3.0-or-later
"""Incoming bridges while a node runs a version without headers. A relay gives its answers."""

import json

from bridged import BridgeTest
from cluster import await_that
from nats_single import SingleServerTest
from postgresql import PostgresTest
from relay import Relay, answer

REASON = "Nodes of an earlier version cannot keep the headers of a message. Upgrade n2 first."


def as_earlier_node(data: bytes) -> bytes | bool:
    """Answers as a node that ignores the headers of the bridge's probe."""
    refusal = {"status": "bad_request", "reason": "msg_id is longer than 256 bytes"}
    return b'"headers":1' in data and answer(400, json.dumps(refusal))


def as_leader_of_earlier_node(data: bytes) -> bytes | bool:
    rejection = {"status": "unavailable", "outcome": "rejected", "reason": REASON}
    return b'"headers":[' in data and answer(503, json.dumps(rejection))


def relay_to_leader(test: BridgeTest) -> Relay:
    """The bridge will know only this address."""
    relay = Relay(test.cluster.nodes[test.cluster.leader()].port)
    test.addCleanup(relay.close)
    test.cluster.addresses = f"http://127.0.0.1:{relay.port}"
    return relay


class TestStream(SingleServerTest):
    def begin_with_three_messages(self) -> None:
        for number, header in enumerate(["trace: 0", "", "trace: 2"]):
            self.server.publish("s.bob", b"%d" % number, header)
        self.configure(*self.lines("from"))
        self.assert_cluster_gets(range(3))
        self.assertEqual(self.await_headers(3), [[], [], []])

    def test_messages_cross_without_headers_until_the_node_is_upgraded(self) -> None:
        self.serve()
        relay = relay_to_leader(self)
        relay.intercept = as_earlier_node
        self.begin_with_three_messages()
        self.assertRegex(self.log.read_text(), "omits headers of message S/1@.*earlier version")
        relay.intercept = lambda data: None

        def crosses_with_its_header() -> bool:
            count = self.server.publish("s.bob", b"3", "trace: 3")
            return self.await_headers(count)[-1] == [("trace", "3")]

        await_that(crosses_with_its_header)

    def test_messages_keep_their_order_when_the_leader_rejects_headers(self) -> None:
        self.serve()
        relay_to_leader(self).intercept = as_leader_of_earlier_node
        self.begin_with_three_messages()
        self.assertRegex(self.log.read_text(), "omits headers of message S/1@.*Upgrade n2 first")


class TestOutbox(PostgresTest):
    def test_a_row_with_headers_waits_and_is_not_overtaken(self) -> None:
        relay = relay_to_leader(self)
        relay.intercept = lambda data: b'"headers":1' in data and answer(502, "")
        self.configure(*self.outbox('recipient = "bob"'))
        rows = "('0', NULL)", """('1', '{"trace":"1"}')""", "('2', NULL)"
        self.insert(*rows, columns="payload, dsmsg_headers")
        self.await_trouble("HTTP 502")  # the probe has no answer, so the version is unknown
        relay.intercept = as_earlier_node
        self.await_trouble("earlier version, which keeps no headers")
        self.assertEqual(self.await_headers(1), [[]])
        relay.intercept = as_leader_of_earlier_node
        self.await_trouble("Upgrade n2 first")
        self.assertEqual(self.await_headers(1), [[]])
        relay.intercept = lambda data: None
        self.assertEqual(self.await_headers(3), [[], [("trace", "1")], []])
