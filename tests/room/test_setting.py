# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `room`: when it acts, and what becomes of the room afterwards."""

import re
import shutil
import tempfile
import unittest
from contextlib import closing
from typing import Any

from cluster import PROGRAMS, Cluster, Node, await_that
from dsmsg import Client
from links import Link
from processes import run, run_cli

MIB = 2**20


def ask(nodes: str, *request: Any) -> Any:
    with Client(nodes) as client:
        return client.request(*request)


def room_after_a_message(nodes: str) -> Any:
    ask(nodes, "POST", "/send", {"recipient": "a", "payload": 1})
    return ask(nodes, "GET", "/cluster/room")["room"]


class Setting(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.node = self.new_node("a")

    def new_node(self, name: str) -> Node:
        return self.enterContext(Node(self.folder, name, "--replication-mode", "sync_quorum"))

    def restart(self, *options: str) -> str:
        self.node.kill()
        self.node.start(*options)
        self.node.await_ready()
        return str(self.node.url)

    def restore(self) -> None:
        run_cli(self.folder, "backup", "saved", nodes=self.node.url)
        self.node = self.new_node("b")
        run_cli(self.folder, "restore", "saved", *self.node.place)
        run_cli(self.folder, "verify", self.node.data)

    def test_the_room_outlives_the_first_leader(self) -> None:
        with Cluster("--room", "1.5G") as cluster:
            cluster.restart(cluster.leader())
            self.assertEqual(room_after_a_message(cluster.addresses), 1536 * MIB)

    def test_auto_shares_a_quarter_of_the_free_space(self) -> None:
        room = room_after_a_message(self.restart("--room", "auto/3"))
        self.assertAlmostEqual(shutil.disk_usage(self.folder).free / room, 12, delta=3)

    def test_a_cluster_with_messages_gets_no_room(self) -> None:
        self.assertIsNone(room_after_a_message(self.restart()))
        self.assertIsNone(room_after_a_message(self.restart("--room", "2M")))

    def test_a_room_that_was_taken_away_does_not_return(self) -> None:
        ask(self.restart("--room", "2M"), "DELETE", "/cluster/room")
        self.assertIsNone(room_after_a_message(self.restart("--room", "2M")))

    def test_a_restored_cluster_gets_no_room(self) -> None:
        self.restart()
        self.restore()
        self.assertIsNone(room_after_a_message(self.restart("--room", "2M")))

    def test_a_backup_has_the_room(self) -> None:
        room_after_a_message(self.restart("--room", "3M"))
        self.restore()
        self.assertEqual(room_after_a_message(self.restart("--room", "2M")), 3 * MIB)

    def test_a_wrong_size_is_refused(self) -> None:
        for size in ("0", "1023K", "-2M", "nan", "1e30", "auto/0", "auto/", "much"):
            run(PROGRAMS / "dsmsg-node", "--id=a", "--port=0", "--check-config", f"--room={size}",
                code=2)

    def test_the_log_keeps_half_of_the_room(self) -> None:
        url = self.restart("--room", "16M")
        for _ in range(24):
            ask(url, "POST", "/send", {"recipient": "a", "payload": "x" * (MIB // 2)})
        link = self.enterContext(closing(Link(self.node.port, {})))

        def first_entry() -> int:
            metrics = link.ask("GET", "/metrics").text
            return int(re.findall(r"(?m)^dsmsg_raft_log_first_index\S* (\d+)", metrics)[0])

        await_that(lambda: first_entry() > 5, seconds=20)
