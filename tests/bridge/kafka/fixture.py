# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge between a cluster and the brokers that all tests of this process share."""

import atexit
import contextlib
import functools
import itertools
import json
import os
import tempfile
import unittest

from bridged import BridgeTest
from cluster import PROGRAMS, await_that
from dsmsg import Draft
from processes import run

from .brokers import LACKING, Brokers

END_TRANSACTION = 26  # a request's type in Kafka's protocol
_numbers = itertools.count()


@functools.cache
def shared_brokers():
    brokers = Brokers()
    atexit.register(brokers.stop)
    return brokers


def noise(size):
    """A text that compression can only halve."""
    return os.urandom(size // 2).hex()


def run_create(*lines):
    """dsmsg-bridge --create with a file of these lines. It needs no cluster."""
    with tempfile.NamedTemporaryFile("w") as file:
        print(*lines, sep="\n", file=file, flush=True)
        return run(PROGRAMS / "dsmsg-bridge", "--create", file.name, code=None)


@unittest.skipIf(LACKING, LACKING)
class BrokersTest(unittest.TestCase):
    """Each test has a bridge's name and topics of its own, and begins with three brokers."""

    listener = "OPEN"

    def setUp(self):
        self.brokers = shared_brokers()
        self.brokers.await_whole()
        self.kafka = self.brokers.tool
        self.kafka.await_in_sync("__transaction_state")
        self.rename("archive")
        super().setUp()

    def rename(self, word):
        self.name = f"{word}{next(_numbers)}"
        self.topic, self.positions = f"of-{self.name}", f"dsmsg-bridge-{self.name}"
        for topic in self.topic, self.positions:
            self.addCleanup(self.kafka.ask, "delete", topic)

    def lines(self, *lines, properties=()):
        return [f"[{self.name}]", 'to = "kafka"', f'topic = "{self.topic}"',
                f'brokers = "{self.brokers.address(self.listener)}"', *lines,
                f"[{self.name}.kafka]", *properties]

    def assert_ends(self, done, code, words=""):
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertIn(words, done.stderr)


class KafkaTest(BrokersTest, BridgeTest):
    def setUp(self):
        super().setUp()
        self.set_up_bridge(self.brokers)

    def await_records(self, count):
        """All records of the topic, as a consumer with read_committed gets them."""
        return await_that(
            lambda: len(records := self.kafka.read(self.topic)) >= count and records, self.said)

    def payloads(self, isolation="read_committed"):
        return [json.loads(record.value) for record in self.kafka.read(self.topic, isolation)]

    def send_to_anna(self, *payloads):
        self.client.send_many([Draft(payload, "anna") for payload in payloads])

    def cross(self, *payloads):
        """Returns when the last one is in the topic."""
        self.send_to_anna(*payloads)
        await_that(lambda: payloads[-1] in self.payloads(), self.said)

    def position(self):
        positions = self.kafka.read(self.positions)
        return json.loads(positions[-1].value)["seq"] if positions else 0

    def kill_leader(self):
        self.cluster.restart(self.cluster.leader())

    @contextlib.contextmanager
    def relayed(self, intercept):
        """For the listener RELAYED: `intercept` of relay.py for all brokers."""
        for relay in self.brokers.relays:
            relay.intercept = intercept
        try:
            yield
        finally:
            for relay in self.brokers.relays:
                relay.intercept = lambda data: None

    def before_commits(self, act):
        """If `act` returns bytes, the request of the commit does not reach its broker."""
        return self.relayed(
            lambda data: act() if int.from_bytes(data[4:6], "big") == END_TRANSACTION else None)
