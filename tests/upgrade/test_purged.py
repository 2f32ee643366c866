# SPDX-License-Identifier: GPL-3.0-or-later
"""A data directory in layout 15, with commands of version 20, and a backup in snapshot version 14.

The queue `mail` has done its job `paid`, and was then removed with its job `waiting`.
"""

import shutil
import tempfile
import unittest
from pathlib import Path

from cluster import PROGRAMS
from nodes import Node, dsmsg

ITS_ADDRESS = "http://127.0.0.1:21990"  # as its log has it; a node that is alone never dials it


class Purged(unittest.TestCase):
    def unpacked(self, name):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.unpack_archive("purged-in-2.0.tar.xz", folder)
        return self.enterContext(Node(name, folder, PROGRAMS))

    def check(self, node):
        node.do("POST /send", {"recipient": "mail", "msg_id": "new"})
        taken = node.do("POST /queue/mail/take", {"max": 9, "wait": 10})["messages"]
        self.assertEqual([job["msg_id"] for job in taken], ["new"])
        self.assertEqual([node.do(f"GET /queue/mail/job?id={job}")["job"]["state"]
                          for job in ("paid", "waiting")], ["done", "purged"])

    def test_the_data_directory_opens(self):
        node = self.unpacked("a")
        node.start_and_wait("--advertise", ITS_ADDRESS)
        self.check(node)

    def test_the_backup_is_restored(self):
        node = self.unpacked("b")
        dsmsg(PROGRAMS, "restore", node.folder / "backup", *node.place)
        node.start_and_wait()
        self.check(node)
