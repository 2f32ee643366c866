#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrades a cluster node by node, while older clients, webhooks and MQTT sessions use it.

At every stage each node leads once, so that older and newer leaders meet older and newer followers.
Then the data goes through a restart, a snapshot, and a backup.
"""

import argparse
import contextlib
import shutil
import signal
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
sys.path.append(str(Path(__file__).resolve().parents[1] / "teams"))
from checks import Checks  # noqa: E402
from cluster import Stuck, await_that  # noqa: E402
from contents import RELEASES, create_hook  # noqa: E402
from load import Load  # noqa: E402
from nodes import ADMIN, Node, await_one_state, dsmsg, older_programs  # noqa: E402
from sources import Source, check_sources  # noqa: E402


class Upgrade:
    def __init__(self, older: Path, newer: Path, clients: Path, folder: Path,
                 ends: contextlib.ExitStack):
        self.clients, self.newer, self.folder, self.ends = clients, newer, folder, ends
        self.checks = Checks()
        self.sources: list[Source] = []
        self.nodes = [Node(f"n{number}", folder, older) for number in (1, 2, 3)]
        for node in self.nodes:
            node.peers = [other for other in self.nodes if other is not node]
            self.launch(node)

    def launch(self, node: Node) -> None:
        self.ends.enter_context(node).start()
        self.ends.callback(node.terminate)

    def run(self, commit: str) -> None:
        first = self.nodes[0]
        for node in self.nodes:
            node.await_ready()
        admin = {"name": "admin", "allow": ["administer"], "token": ADMIN}
        first.do("POST /tokens", admin)
        self.checks.give_narrow_token(first)
        load = Load(self.nodes, commit, self.clients, self.folder, self.ends)
        create_hook(first)
        self.sources = [Source(node) for node in self.nodes]
        for source in self.sources:
            self.ends.callback(source.close)
            source.sending.start()
        self.let_each_lead(load)
        for node in self.nodes:  # the last one is stopped while it leads
            node.restart_with(self.newer)
            self.let_each_lead(load)
        messages = self.finish(load)
        self.restart(messages)
        self.refill(messages)
        self.restore(messages)

    def let_each_lead(self, load: Load) -> None:
        checks = self.checks
        upgraded = [node.name for node in self.nodes if node.programs == self.newer]
        for number, leader in enumerate(self.nodes):
            follower = self.nodes[number - 1]
            print(f"{leader.name} leads; upgraded: {upgraded}")
            if not leader.leads():
                dsmsg(self.clients, "cluster", "transfer", leader.name, "--node", follower.url)
            await_that(leader.leads, f"{leader.name} does not lead")
            load.await_progress()
            for source in self.sources:
                source.await_progress()
            checks.revoke_a_token(follower, self.nodes)
            if number == 0:
                checks.send_bodies(follower)
            with ThreadPoolExecutor() as threads:
                list(threads.map(self.examine, self.nodes))
            checks.expect(leader.leads(), leader, "the leader stays", "it has lost its leadership")

    def examine(self, node: Node) -> None:
        self.checks.tokens_hold(node)
        self.checks.bodies_are_known(node)
        self.checks.headers_are_kept(node)
        self.checks.take_is_minimal(node)
        self.checks.gone_worker_gets_nothing(node)

    def finish(self, load: Load) -> list[Any]:
        load.drain()
        for source in self.sources:
            source.stop()
        for source in self.sources:
            await_that(lambda: source.events[-1] in source.received, "a device lacks an event")
        first = self.nodes[0]
        self.checks.await_expiry(self.nodes)
        messages = first.messages()
        print(f"{sum(len(lane.said('sent')) for lane in load.lanes)} jobs are acknowledged")
        for lane in load.lanes:
            self.checks.lane_is_complete(first, lane, messages)
            lane.kill()
        print(f"{sum(len(source.events) for source in self.sources)} events are acknowledged")
        check_sources(self.checks, self.sources, messages)
        self.checks.nothing_refused_is_stored(first, messages)
        self.all_have(self.nodes, messages)
        return messages

    def all_have(self, nodes: list[Node], messages: list[Any]) -> None:
        for node in nodes:
            node.await_ready()
            self.checks.has_messages(node, messages)
            self.checks.bodies_are_known(node)
        await_one_state(nodes)

    def restart(self, messages: list[Any]) -> None:
        print("all nodes restart")
        for node in self.nodes:
            node.terminate()
        for node in self.nodes:
            node.start()
        self.all_have(self.nodes, messages)

    def refill(self, messages: list[Any]) -> None:
        print("n3 is emptied, and gets a snapshot")
        *others, emptied = self.nodes
        emptied.terminate()
        shutil.rmtree(emptied.data)
        for node in others:
            await_that(
                lambda: int(node.do("POST /cluster/snapshot", {})["first_log_index"]) > 1,
                f"{node.name} does not compact its log",
            )
        emptied.log.rename(self.folder / "n3-before.log")
        emptied.start()
        self.all_have(self.nodes, messages)
        installed = "Installing a snapshot" in emptied.logged()
        self.checks.expect(installed, emptied, "it is filled by a snapshot", "its log names none")

    def restore(self, messages: list[Any]) -> None:
        print("a backup by the older command line is restored")
        node = Node("restored", self.folder, self.newer)
        backup = self.folder / "backup"
        dsmsg(self.clients, "backup", backup, "--node", self.nodes[0].url)
        dsmsg(self.newer, "restore", backup, *node.place)
        self.launch(node)
        self.all_have([node], messages)
        self.checks.tokens_hold(node)
        self.checks.headers_are_kept(node)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter
    )
    add = parser.add_argument
    add("--from", dest="commit", default=RELEASES["1.2"], help="the older version")
    add("--clients", default=RELEASES["1.2"], help="the version of dsmsg and the clients")
    add("--programs", type=Path, default="build/release/bin", help="the programs to upgrade to")
    add("--older", type=Path, default="build/older", help="where the older version is built")
    options = parser.parse_args()
    older = older_programs(options.commit, options.older)
    clients = older_programs(options.clients, options.older)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    folder = Path(tempfile.mkdtemp(prefix="dsmsg-upgrade-"))
    try:
        with contextlib.ExitStack() as ends:
            upgrade = Upgrade(older, options.programs.resolve(), clients, folder, ends)
            upgrade.run(options.clients)
        if upgrade.checks.faults:
            raise Stuck(f"{upgrade.checks.faults} faults")
    except Stuck as reason:
        print(f"FAILED: {reason}\nThe logs and the data are in {folder}")
        return 1
    shutil.rmtree(folder)
    print("The upgrade has passed.")
    return 0


if __name__ == "__main__":
    sys.exit(main())
