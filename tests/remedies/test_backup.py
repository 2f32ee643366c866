# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup has all that was acknowledged, and can be restored where the data is to be."""

import json
import unittest

from cluster import Cluster, Node, await_that
from dsmsg import Client
from operating import dsmsg, send, status


class Backup(unittest.TestCase):
    def test_a_node_that_is_cut_off_is_passed_over_unless_local_is_asked_for(self):
        cluster = self.enterContext(Cluster("--fault-injection", "--on-follower", "forward"))
        behind, other, _ = cluster.nodes
        cluster.leader()
        send(other, 10)
        await_that(lambda: status(behind)["committed_seq"] == 10)
        Client(behind.url).request("POST", "/faults", {"kind": "partition", "for_s": 100})
        await_that(lambda: status(behind)["consensus"]["leader_id"] is None)
        send(other, 50)

        def saved(name, *options):
            done = dsmsg(cluster.folder, "backup", name, "--json", *options)
            return json.loads(done.stdout)["messages"] if done.returncode == 0 else done.stderr

        self.assertEqual(saved("all", "--node", cluster.addresses), 60)
        self.assertIn("--local", saved("none", "--node", behind.url, "--timeout", "1"))
        self.assertEqual(saved("survivor", "--node", behind.url, "--local"), 10)
        listed = dsmsg(cluster.folder, "messages", "--json", "--limit", "99",
                       "--node", cluster.addresses)
        self.assertEqual(len(listed.stdout.splitlines()), 60)

    def test_restore_fills_a_link_beside_lost_and_found(self):
        cluster = self.enterContext(Cluster(size=1))
        send(cluster.nodes[cluster.leader()], 3)
        dsmsg(cluster.folder, "backup", "monday", "--node", cluster.addresses)
        node = self.enterContext(Node(cluster.folder, "new"))
        volume = cluster.folder / "volume"
        (volume / "lost+found").mkdir(parents=True)
        node.data.symlink_to(volume)

        self.assertEqual(dsmsg(cluster.folder, "restore", "monday", *node.place).returncode, 0)
        self.assertTrue(node.data.is_symlink() and (volume / "lost+found").is_dir())
        node.start_and_wait()
        self.assertEqual(status(node)["kept"]["messages"], 3)
