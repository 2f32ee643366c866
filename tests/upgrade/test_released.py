# SPDX-License-Identifier: GPL-3.0-or-later
"""Data directories and backups that the releases have written (write_released.py)."""

import json
import shutil
import tempfile
import unittest
from pathlib import Path

from cluster import PROGRAMS
from contents import RELEASES, check, past_of
from nodes import Node, dsmsg


class Released(unittest.TestCase):
    def open_all(self, name, start):
        """All start first: a node whose data is old doubts its clock for ten seconds."""
        started = {}
        for release in RELEASES:
            folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
            shutil.unpack_archive(f"released/{release}.tar.xz", folder)
            written = json.loads((folder / "written.json").read_text())
            node = self.enterContext(Node(name, folder, PROGRAMS))
            start(node, written)
            started[release] = node, written
        for release, (node, written) in started.items():
            with self.subTest(release):
                node.await_ready()
                if name == "a" and "past" in written:  # a backup has no history
                    self.assertLessEqual(written["past"].items(), past_of(node).items())
                check(self, node, release, written["shown"])
                node.terminate()
                dsmsg(PROGRAMS, "verify", node.data)

    def test_the_data_directory_opens(self):
        """A node that is alone never dials the address that its log has."""
        self.open_all("a", lambda node, written: node.start("--advertise", written["url"]))

    def test_the_backup_is_restored(self):
        def restore(node, _):
            dsmsg(PROGRAMS, "restore", node.folder / "backup", *node.place)
            node.start()

        self.open_all("b", restore)
