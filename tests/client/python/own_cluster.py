# SPDX-License-Identifier: GPL-3.0-or-later
"""Three nodes and a client for each test."""

import unittest

from cluster import Cluster
from dsmsg import Client


class ClusterTest(unittest.TestCase):
    options = ("--on-follower", "forward")
    connect = Client

    def setUp(self):
        self.cluster = self.enterContext(Cluster(*self.options))
        self.cluster.leader()
        self.client = self.connect(self.cluster.addresses)

    def stored(self, to):
        """All messages to one recipient, in order."""
        messages, after = [], 0
        while True:
            path = f"/messages?recipient={to}&limit=1000&consistency=linearizable&after={after}"
            page = self.client.request("GET", path)
            messages += page["messages"]
            if page["next_after"] == after:
                return messages
            after = page["next_after"]
