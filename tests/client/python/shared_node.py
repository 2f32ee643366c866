# SPDX-License-Identifier: GPL-3.0-or-later
"""One node for all tests of a class. Each test has a client and a recipient of its own."""

import unittest
from typing import Any

from cluster import SMALL_MESSAGES, Cluster
from dsmsg import Client, Draft


class SharedNodeTest(unittest.TestCase):
    url: str

    @classmethod
    def setUpClass(cls) -> None:
        cls.url = cls.enterClassContext(Cluster(*SMALL_MESSAGES, size=1)).addresses
        with Client(cls.url) as client:
            client.send("ready", "nobody")

    def setUp(self) -> None:
        self.name = self._testMethodName
        self.client = Client(self.url)
        self.addCleanup(self.client.close)
        self._observer = Client(self.url)
        self.addCleanup(self._observer.close)
        self.queue = self._observer.queue(self.name)
        self._seqs: list[int] = []

    def add(self, *payloads: Any) -> None:
        receipts = self._observer.send_many(Draft(payload, self.name) for payload in payloads)
        self._seqs += [receipt.seq for receipt in receipts]

    def states(self) -> list[str]:
        """The states of the jobs that add() has sent."""
        return [self.queue.job(seq=seq).state for seq in self._seqs]

    def payloads(self, suffix: str = "") -> list[Any]:
        page = self._observer.request("GET", f"/messages?recipient={self.name}{suffix}&limit=1000")
        return [message["payload"] for message in page["messages"]]
