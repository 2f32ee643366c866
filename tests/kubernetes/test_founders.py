# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that list each other: empty ones never replace a cluster that has data."""

import shutil
import tempfile
import time
import unittest

from cluster import Node, await_that
from processes import run_cli

FOUNDED_WITHIN = 4.5  # seconds: 3 for callers, and an election


class Founders(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-"))
        self.nodes = [self.enterContext(Node(self.folder, f"n{n}")) for n in range(5)]
        self.first = self.nodes[:3]
        for node in self.nodes:
            node.options = ("--replication-mode", "sync_quorum",
                            "--join", ",".join(each.url for each in self.first))

    def dsmsg(self, node, *words, code=0):
        return run_cli(self.folder, *words, nodes=node.url, code=code).stdout

    def start(self, *nodes):
        for node in nodes:
            node.start()
        for node in nodes:
            node.await_ready("/livez")

    def begin(self, *nodes):
        self.start(*nodes)
        self.dsmsg(nodes[0], "send", "--to", "all", "kept")
        self.assert_kept(*nodes)

    def empty(self, *nodes):
        for node in nodes:
            node.kill()
            shutil.rmtree(node.data)

    def assert_kept(self, *nodes):
        for node in nodes:
            node.await_ready()
            self.assertIn("kept", self.dsmsg(node, "messages", "--after", "0", "--wait", "10"))

    def assert_wait(self, nodes, why):
        """It takes time to show that nothing happens."""
        end = time.monotonic() + FOUNDED_WITHIN
        while time.monotonic() < end:
            self.assertFalse(any(node.affirms("/readyz") for node in nodes))
            time.sleep(0.1)
        for node in nodes:
            self.assertIn(why, self.dsmsg(node, "status", code=3))
            await_that(lambda: why in node.logged(), node.logged)

    def test_empty_nodes_wait_for_a_restored_one_that_starts_last(self):
        self.begin(*self.first)
        *others, restored = self.first
        self.dsmsg(restored, "backup", "backup")
        self.empty(*self.first)
        self.start(*others)
        self.assert_wait(others, f"Not heard from {restored.url}, which may have the data")
        self.dsmsg(restored, "restore", "backup", *restored.place)
        self.start(restored)
        self.assert_kept(*self.first)

    def test_a_majority_without_disks_waits_with_peers_too(self):
        for node in self.first:
            node.options, node.peers = (), self.first
        self.begin(*self.first)
        *emptied, survivor = self.first
        survivor.kill()
        self.empty(*emptied)
        self.start(*emptied)
        self.assert_wait(emptied, f"Not heard from {survivor.url}, which may have the data")

    def test_members_beyond_the_list_keep_the_emptied_list_from_founding(self):
        self.begin(*self.nodes)
        self.empty(*self.first)
        self.start(*self.first)
        self.assert_wait(self.first, " has: this node forms no cluster")

    def test_a_node_that_was_missing_from_its_list_founds_once_that_is_mended(self):
        *others, node = self.first
        options, node.options = node.options, ("--join", ",".join(each.url for each in others))
        self.start(node)
        await_that(lambda: "--join does not name this node" in node.logged(), node.logged)
        node.kill()
        node.options = options
        self.begin(*self.first)
