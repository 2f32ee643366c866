# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster whose regular backups have stopped has a concern. No other cluster has it."""

import subprocess
import unittest
from typing import Any

from cluster import Cluster, Node, await_that
from dsmsg import Client
from processes import run_cli


class StoppedBackups(unittest.TestCase):
    def start(self, *options: str, size: int) -> None:
        self.cluster = self.enterContext(Cluster(*options, size=size))
        (self.cluster.folder / "kept").mkdir()

    def leader(self) -> Node:
        leader: Node = self.cluster.nodes[self.cluster.leader()]
        return leader

    def cli(self, *words: str, **how: Any) -> "subprocess.CompletedProcess[str]":
        how = {"nodes": self.cluster.addresses} | how
        done: subprocess.CompletedProcess[str] = run_cli(self.cluster.folder, *words, **how)
        return done

    def is_concerned(self, node: Node | None = None) -> bool:
        concerns = Client((node or self.leader()).url).request("GET", "/concerns")["concerns"]
        return "stopped_backups" in [concern["kind"] for concern in concerns]

    def test_the_concern_outlasts_leaders_and_restarts_until_backups_are_given_up(self) -> None:
        self.start(size=3)
        first = self.leader()
        follower = next(node for node in self.cluster.nodes if node is not first)
        done = self.cli("backup", "kept", "--keep", "2", "--warn-after", "1s", nodes=follower.url)
        self.assertEqual(done.stderr, "")
        await_that(self.is_concerned)
        self.assertIn("the backups have stopped", self.cli("status").stdout)
        first.kill()
        await_that(self.is_concerned)
        self.cluster.restart(0, 1, 2)
        await_that(self.is_concerned)
        self.cli("backup", "by-hand")
        await_that(self.is_concerned)
        self.cli("backup", "--give-up")
        self.assertFalse(self.is_concerned())
        self.cluster.restart(0, 1, 2)
        self.assertFalse(self.is_concerned())

    def test_only_a_series_makes_the_cluster_expect_a_backup_within_two_days(self) -> None:
        self.start("--fault-injection", size=1)

        def is_concerned_after(hours: int) -> bool:
            client = Client(self.leader().url)

            def now() -> float:
                return float(client.request("GET", "/time")["synchronized_time"])

            later = now() + hours * 3600
            offset = {"kind": "clock_offset", "value": hours * 3600, "for_s": 600}
            client.request("POST", "/faults", offset)  # offsets add up
            await_that(lambda: now() >= later)
            return self.is_concerned()

        self.cli("backup", "by-hand")
        self.cli("backup", "kept", "--keep", "2")
        self.assertFalse(is_concerned_after(49))
        self.cli("backup", "kept", "--keep", "2")
        self.assertFalse(is_concerned_after(47))
        self.assertTrue(is_concerned_after(2))
        self.cli("backup", "kept", "--keep", "2")
        self.assertFalse(self.is_concerned())

    def test_a_restored_cluster_expects_backups_too(self) -> None:
        self.start(size=1)
        self.cli("backup", "first", "--warn-after", "1s")
        self.cli("backup", "second")
        restored = self.enterContext(Node(self.cluster.folder, "restored"))
        self.cli("restore", "second", *restored.place)
        restored.start_and_wait()
        await_that(lambda: self.is_concerned(restored))

    def test_wrong_usage_writes_nothing(self) -> None:
        self.start(size=1)
        for wrong in (("--warn-after", "0"), ("--warn-after", "400d"), ("--give-up",),
                      ("--warn-after", "2d", "--local")):
            self.cli("backup", "kept/file", *wrong, code=2)
        self.assertEqual(list((self.cluster.folder / "kept").iterdir()), [])
