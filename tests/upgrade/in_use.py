#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrades a cluster with tokens and queues node by node, while the older clients use it.

At every stage each node leads once, so that older and newer leaders meet older and newer followers.
Then the data goes through a restart, a snapshot, and a backup.
"""

import argparse
import contextlib
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
from checks import Checks, new_id  # noqa: E402
from cluster import Stuck, await_that  # noqa: E402
from load import HERE, Load  # noqa: E402
from nodes import ADMIN, Node  # noqa: E402


def dsmsg(programs: Path, *words: Any) -> None:
    environment = os.environ | {"DSMSG_TOKEN": ADMIN}
    ran = subprocess.run([programs / "dsmsg", *words], env=environment, capture_output=True)
    if ran.returncode != 0:
        raise Stuck(f"dsmsg {words[0]} ended with {ran.returncode}: {ran.stderr.decode()}")


def await_one_state(nodes: list[Node]) -> None:
    def agree() -> bool:
        states = [node.do("GET /status") for node in nodes]
        hashes = {state["state_hash"] for state in states}
        return len(hashes) == 1 and None not in hashes

    await_that(agree, "the nodes differ in their state_hash")


class Upgrade:
    def __init__(self, older: Path, newer: Path, folder: Path, ends: contextlib.ExitStack):
        self.older, self.newer, self.folder, self.ends = older, newer, folder, ends
        self.checks = Checks()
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
        load = Load(self.nodes, commit, self.folder, self.ends)
        self.let_each_lead(load)
        for node in self.nodes:  # the last one is stopped while it leads
            node.terminate()
            node.programs = self.newer
            node.start()
            node.await_ready()
            if node is self.nodes[-1]:
                probe = {"recipient": "headers", "msg_id": new_id("first"), "headers": {"a": "1"}}
                node.do("POST /send", probe)  # 503 until the cluster knows that all are upgraded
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
                dsmsg(self.older, "cluster", "transfer", leader.name, "--node", follower.url)
            await_that(leader.leads, f"{leader.name} does not lead")
            load.await_progress()
            checks.revoke_a_token(follower, self.nodes)
            if number == 0:
                checks.send_bodies(follower)
            with ThreadPoolExecutor() as threads:
                list(threads.map(self.examine, self.nodes))
            checks.expect(leader.leads(), leader, "the leader stays", "it has lost its leadership")

    def examine(self, node: Node) -> None:
        self.checks.tokens_hold(node)
        self.checks.bodies_are_known(node)
        if all(other.programs == self.newer for other in self.nodes):
            self.checks.headers_are_kept(node)
            self.checks.take_is_minimal(node)
            self.checks.gone_worker_gets_nothing(node)
        elif node.programs == self.newer:
            self.checks.headers_are_refused(node)

    def finish(self, load: Load) -> list[Any]:
        load.drain()
        first = self.nodes[0]
        self.checks.await_expiry(self.nodes)
        messages = first.messages()
        print(f"{sum(len(lane.said('sent')) for lane in load.lanes)} jobs are acknowledged")
        for lane in load.lanes:
            self.checks.lane_is_complete(first, lane, messages)
            lane.kill()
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
        print("a backup is restored")
        node = Node("restored", self.folder, self.newer)
        backup = self.folder / "backup"
        dsmsg(self.newer, "backup", backup, "--node", self.nodes[0].url)
        place = ["--data-dir", node.data, "--id", node.name, "--url", node.url]
        dsmsg(self.newer, "restore", backup, *place)
        self.launch(node)
        self.all_have([node], messages)
        self.checks.tokens_hold(node)
        self.checks.headers_are_kept(node)


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.ArgumentDefaultsHelpFormatter
    )
    add = parser.add_argument
    add("--from", dest="commit", default="7ae21f2", help="the older version")
    add("--programs", type=Path, default="build/release/bin", help="the programs to upgrade to")
    add("--older", type=Path, default="build/older", help="where the older version is built")
    options = parser.parse_args()
    build = [HERE / "build-older.sh", options.commit, options.older, "dsmsg-node", "dsmsg"]
    if subprocess.run(build).returncode != 0:
        return 1
    older = (options.older / options.commit / "build/bin").resolve()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    folder = Path(tempfile.mkdtemp(prefix="dsmsg-upgrade-"))
    try:
        with contextlib.ExitStack() as ends:
            upgrade = Upgrade(older, options.programs.resolve(), folder, ends)
            upgrade.run(options.commit)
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
