# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that an earlier version stopped with a message whose delay no node could decode."""

import shutil
import tempfile
import unittest

from cluster import Node
from dsmsg import Client

ITS_ADDRESS = "http://127.0.0.1:21811"  # as its log has it; a node that is alone never dials it


class Stopped(unittest.TestCase):
    def test_it_starts_with_all_that_it_acknowledged(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        shutil.unpack_archive("stopped-by-a-delay.tar.gz", folder)
        node = self.enterContext(Node(folder, "a"))
        node.start("--advertise", ITS_ADDRESS)
        client = Client(node.url)

        client.send("next", "jobs", msg_id="m4")
        stored = client.request("GET", "/messages?consistency=linearizable")["messages"]
        ids = [message["msg_id"] for message in stored]
        self.assertEqual(ids, ["m1", "m2", "m3", "parked", "m4"])
        taken = client.request("POST", "/queue/jobs/take", {"max": 9})["messages"]
        self.assertEqual([job["msg_id"] for job in taken], ["m1", "m2", "m3", "m4"])
        self.assertEqual(client.request("GET", "/queue/jobs")["delayed"], 1)
