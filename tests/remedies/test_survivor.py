# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that is killed right after a message has it without the help of a leader."""

import struct
import unittest
import zlib

from cluster import Cluster, await_that
from operating import dsmsg, send, status


class Survivor(unittest.TestCase):
    def test_it_has_all_that_it_had_shown(self):
        cluster = self.enterContext(Cluster())

        def kept():
            return {status(node)["kept"]["messages"] for node in cluster.nodes}

        send(cluster.nodes[cluster.leader()], 1)  # the first message is committed at once
        await_that(lambda: kept() == {1})
        send(cluster.nodes[cluster.leader()], 9)
        await_that(lambda: kept() == {10})
        cluster.kill(0, 1, 2)
        alone, recovered, damaged = cluster.nodes

        note = (alone.data / "tail").read_bytes()
        self.assertEqual(struct.unpack("<QQQI", note)[-1], zlib.crc32(note[:-4]))
        alone.start()
        alone.await_ready("/status")
        self.assertEqual(status(alone)["kept"]["messages"], 10)

        done = dsmsg(cluster.folder, "recover", recovered.data, "--url", recovered.url,
                     "--i-accept-loss")
        self.assertIn("10 messages", done.stdout)

        (damaged.data / "tail").write_bytes(b"\xff" * len(note))
        damaged.start_and_wait()
        await_that(lambda: status(damaged)["kept"]["messages"] == 10)
