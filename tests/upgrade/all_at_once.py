#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrades three stopped nodes of each release, after one of them has tried it alone."""

import argparse
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
sys.path.append(str(Path(__file__).resolve().parents[1] / "teams"))
from cluster import await_that  # noqa: E402
from contents import RELEASES, UNIQUE, check, fill  # noqa: E402
from nodes import Node, await_one_state, dsmsg, older_programs  # noqa: E402

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--programs", type=Path, default="build/release/bin", help="the new programs")
parser.add_argument("--older", type=Path, default="build/older", help="where releases are built")
options, rest = parser.parse_known_args()


class AllAtOnce(unittest.TestCase):
    def three_nodes(self, programs: Path) -> list[Node]:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        nodes = [self.enterContext(Node(name, folder, programs)) for name in "abc"]
        for node in nodes:
            node.peers = [other for other in nodes if other is not node]
        return nodes

    def upgrade(self, release: str) -> None:
        nodes = self.three_nodes(older_programs(RELEASES[release], options.older))
        for node in nodes:
            node.start()
        await_that(lambda: any(map(Node.is_leader, nodes)))
        nodes.sort(key=lambda node: not node.is_leader())  # release 0.1 does not forward
        shown = fill(nodes[0], release)
        nodes[2].terminate()
        nodes[2].programs = options.programs.resolve()
        if release < "1.1":
            nodes[2].start()
            await_that(lambda: "stop all nodes" in nodes[2].logged(), "it names no way out")
            await_that(lambda: "stop all nodes" in nodes[0].logged(), "the leader is not told")
            self.assertFalse(nodes[2].ask_once("GET /status")["consensus"]["leader_url"])
            self.assertTrue(nodes[0].do("POST /send", {"recipient": "jobs", "msg_id": "m1"})["seq"])
        for node in nodes:
            node.terminate()
        for node in nodes:
            node.programs = nodes[2].programs
            node.start()
        for node in nodes:
            node.await_ready()
        check(self, nodes[1], release, shown)
        await_one_state(nodes)

    def test_a_new_cluster_tells_a_node_of_1_0_to_upgrade(self) -> None:
        nodes = self.three_nodes(options.programs)
        late = nodes[2]
        late.programs = older_programs(RELEASES["1.0"], options.older)
        for node in nodes:
            node.start()
        await_that(lambda: "Upgrade that node" in late.logged(), late.logged)
        self.assertFalse(late.affirms("/readyz"))
        late.restart_with(options.programs)
        nodes[0].do("POST /send", {"recipient": "jobs"})
        self.assertEqual(len(late.messages()), 1)

    def test_a_cluster_goes_on_without_a_forgotten_node_of_1_0(self) -> None:
        nodes = self.three_nodes(older_programs(RELEASES["1.0"], options.older))
        forgotten, middle, newest = nodes

        def transfer(node: Node) -> None:
            if not node.leads():
                dsmsg(options.programs, "cluster", "transfer", node.name, "--node", middle.url)
            await_that(node.leads)

        for node in nodes:
            node.start()
        for node in nodes:
            node.await_ready()
        middle.restart_with(older_programs(RELEASES["1.1"], options.older))
        transfer(middle)
        newest.restart_with(options.programs)
        newest.do("POST /send", {"recipient": "jobs", "msg_id": "before"})
        self.assertIn("needs release 1.1", str(newest.ask_once("POST /send", UNIQUE)))
        transfer(newest)
        newest.do("POST /send", UNIQUE | {"msg_id": "after"})
        await_that(lambda: "Upgrade that node" in newest.logged(), newest.logged)
        forgotten.restart_with(options.programs)
        self.assertLessEqual({"before", "after"}, {m["msg_id"] for m in forgotten.messages()})
        await_one_state(nodes)

    def test_from_0_1(self) -> None:
        self.upgrade("0.1")

    def test_from_0_2(self) -> None:
        self.upgrade("0.2")

    def test_from_1_0(self) -> None:
        self.upgrade("1.0")

    def test_from_1_1(self) -> None:
        self.upgrade("1.1")

    def test_from_1_2(self) -> None:
        self.upgrade("1.2")


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *rest])
