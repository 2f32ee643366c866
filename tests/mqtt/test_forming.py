# SPDX-License-Identifier: GPL-3.0-or-later
"""A new cluster of three whose third node has never started."""

import contextlib
import tempfile
import unittest

from cluster import Node
from dsmsg import Client
from wire import Device


class Forming(unittest.TestCase):
    def test_two_nodes_serve_queues_and_mqtt_and_the_third_joins_later(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        options = ("--on-follower", "forward")
        nodes = [self.enterContext(Node(folder, name, *options)) for name in "abc"]
        for node in nodes:
            node.peers = [other for other in nodes if other is not node]
        for node in nodes[:2]:
            node.start()
        for node in nodes:
            if not node.process:
                node.start()
            node.await_ready()
            with Client(node.url) as client, contextlib.closing(Device(node.port)) as device:
                client.send("job", node.name, priority=1, headers={"a": "b"})
                taken = client.request("POST", f"/queue/{node.name}/take", {"wait": 10})
                self.assertEqual([job["payload"] for job in taken["messages"]], ["job"])
                self.assertEqual((device.code, device.subscribe("news")), (0, [1]))
                self.assertEqual(device.publish("news", node.name), 0)
                self.assertEqual(device.message().payload, node.name.encode())
