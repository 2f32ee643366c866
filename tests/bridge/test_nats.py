# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages cross the bridge to NATS and back once and in order, whichever process is killed."""

import time
import unittest
import urllib.request

from bridged import MESSAGES, NAMES, BridgeTest
from cluster import await_that
from dsmsg import Draft
from nats import PROGRAM, Server


@unittest.skipUnless(PROGRAM, "nats-server is not installed")
class ThreeServersTest(BridgeTest):
    """All tests have the same servers, which take time to find a leader, and their own streams."""

    @classmethod
    def setUpClass(cls):
        cls.servers = Server()
        cls.addClassCleanup(cls.servers.stop)
        cls.servers.ask("INFO")  # there is a leader

    def setUp(self):
        super().setUp()
        self.set_up_bridge(self.servers)

    def configure(self, way, stream, *more):
        """The stream's subjects begin with the stream's name."""
        lines = [f"[{way}-{stream}]", f'{way} = "nats"', f'servers = "{self.server.address}"']
        lines += [f'stream = "{stream}"', f'subject = "{stream}.{{recipient}}"']
        super().configure(*lines, *more)

    def await_stored(self, number):
        await_that(lambda: self.client.request("GET", "/status")["committed_seq"] >= number,
                   lambda: f"{self.last_seq()} of {number}; {self.report()}; {self.said()}")

    def await_last(self, stream, number):
        await_that(lambda: self.server.state(stream)["last_seq"] >= number)


class Kills:
    def test_messages_reach_a_stream(self):
        self.configure("to", "all")
        self.in_parts(self.send)
        self.await_last("all", MESSAGES)
        messages = self.server.messages("all")
        self.assert_in_order([(subject[4:], int(text)) for subject, _, text in messages])

    def test_a_stream_reaches_the_cluster(self):
        self.configure("from", "orders")
        self.in_parts(
            lambda part: self.server.fill(
                "orders", [(f"orders.{NAMES[number % 4]}", b"%d" % number) for number in part]
            )
        )
        self.await_stored(MESSAGES)
        self.assert_in_order(self.received())


class TestNats(Kills, ThreeServersTest):
    def test_names_survive_both_ways(self):
        names = ["a.b", "a b", "*", ">", "x.*.>", ".a", "a..b", "a.b.", "$JS.API.INFO", "_INBOX.a"]
        names += ["100%", "%2A", "tab\t", "two\r\nlines: 1", " blanks ", "A", "a", "ü€"]
        names += ["a\0b", "Nats-Expected-Last-Sequence"]
        self.configure("to", "names")
        self.client.send_many([Draft(n, to, sender=to, key=to) for n, to in enumerate(names)])
        self.await_last("names", len(names))
        subjects = [subject for subject, _, _ in self.server.messages("names")]
        self.assertEqual(len(set(subjects)), len(names))
        self.assertEqual(subjects[0], "names.a.b")
        self.stop_bridge()
        self.configure("from", "names")
        self.await_stored(2 * len(names))
        path = f"/messages?limit=1000&after={len(names)}"
        back = self.client.request("GET", path)["messages"]
        self.assertEqual([message["payload"] for message in back], list(range(len(names))))
        for field in ("recipient", "sender", "key"):
            self.assertEqual([message[field] for message in back], names)

    def test_any_payload_becomes_a_message(self):
        payloads = [b'{"n":12345678901234567890.10}', b"two\nlines", b"", b'"\xff"']
        self.configure("from", "payloads", 'recipient = "bob"')
        self.server.fill("payloads", [("payloads.any", payload) for payload in payloads])
        self.await_stored(len(payloads))
        binary = {"content_type": "application/octet-stream", "base64": "Iv8i"}
        texts = [message["payload"] for message in self.stored("bob")[1:]]
        self.assertEqual(texts, ["two\nlines", "", binary])
        with urllib.request.urlopen(f"{self.cluster.urls[0]}/messages/1/body") as body:
            self.assertEqual(body.read(), payloads[0])

    def test_the_server_filters_only_where_it_has_to(self):
        """The stream keeps what it took while it had more subjects."""
        config = {"name": "wide", "num_replicas": 3}
        self.server.ask("STREAM.CREATE.wide", **config, subjects=["wide.>", "old"])
        subjects = ["old", "wide.a", "wide.a.b", "wide.b"]
        self.server.fill("wide", [(subject, b"1") for subject in subjects])
        rounds = [(["wide.>"], "wide.*"), (["wide.a", "wide.b"], ">")]
        for number, (taken, expected) in enumerate(rounds, 1):
            self.server.ask("STREAM.UPDATE.wide", **config, subjects=taken)
            lines = [f"[wide-{number}]", 'from = "nats"', f'servers = "{self.server.address}"']
            BridgeTest.configure(self, *lines, 'stream = "wide"', 'subject = "wide.*"')
            self.server.fill("wide", [("wide.b", b"2")])
            self.await_stored(2 + number)
            consumers = self.server.ask("CONSUMER.LIST.wide")["consumers"]
            self.assertIn(expected, [one["config"]["filter_subject"] for one in consumers])
            self.stop_bridge()
        self.assertEqual([name for name, _ in self.received()], ["wide.a"] + 3 * ["wide.b"])

    def test_a_full_stream_loses_nothing(self):
        config = {"name": "small", "subjects": ["small.>"], "num_replicas": 3, "discard": "new"}
        self.server.ask("STREAM.CREATE.small", **config, max_msgs=3)
        self.configure("to", "small")
        self.send(range(10))
        await_that(lambda: "maximum messages exceeded" in self.log.read_text())
        self.server.ask("STREAM.UPDATE.small", **config)
        self.await_last("small", 10)
        texts = [text for _, _, text in self.server.messages("small")]
        self.assertEqual(texts, [b"%d" % number for number in range(10)])

    def test_a_message_of_others_displaces_none(self):
        self.configure("to", "shared", 'recipient = "anna"')
        for part in range(5):
            self.send(range(part * 12, part * 12 + 12))
            self.await_last("shared", part * 4 + 3)
            self.server.fill("shared", [("shared.other", b"")])
        texts = [int(text) for _, _, text in self.server.messages("shared") if text]
        self.assertEqual(texts, list(range(0, 60, 4)))

    def await_forgotten_ids(self):
        """With the shortest window for duplicates, which is a tenth of a second."""
        end = time.monotonic() + 0.5
        await_that(lambda: time.monotonic() > end)

    def test_removed_messages_do_not_come_again(self):
        config = {"name": "jobs", "subjects": ["jobs.>"], "num_replicas": 3}
        self.server.ask("STREAM.CREATE.jobs", **config, duplicate_window=100_000_000)
        self.configure("to", "jobs")
        self.send(range(10))
        self.await_last("jobs", 10)
        self.bridge.kill()
        self.bridge.wait()
        self.server.ask("STREAM.PURGE.jobs")
        self.await_forgotten_ids()
        self.start_bridge()
        self.send([10])
        self.await_last("jobs", 11)
        self.assertEqual([text for _, _, text in self.server.messages("jobs")], [b"10"])
        self.stop_bridge()
        # What `nats kv del dsmsg_positions to-jobs` does.
        self.server.fill("KV_dsmsg_positions", [("$KV.dsmsg_positions.to-jobs", b"")])
        self.await_forgotten_ids()
        self.start_bridge()
        self.await_last("jobs", 22)
