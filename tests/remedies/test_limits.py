# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes at the limits of their disk and their memory, and a bridge at that of the cluster."""

import os
import shutil
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import PROGRAMS, SANITIZED, Cluster, Node, await_that, environment_in
from dsmsg import Client
from operating import dsmsg, send, status
from processes import spawn

MB = 1 << 20
RESERVE = "--disk-reserve-bytes", str(16 * MB), "--ordering-window", "200"


class Limits(unittest.TestCase):
    def give_disk(self, node, megabytes):
        node.data.mkdir(exist_ok=True)
        mount = "mount", "-t", "tmpfs", "-o", f"size={megabytes}m", "tmpfs", node.data
        if subprocess.run(mount, capture_output=True, check=False).returncode != 0:
            self.skipTest("only root can mount a small disk")
        self.addCleanup(subprocess.run, ["umount", "--lazy", node.data], check=True)

    def test_a_rule_for_one_recipient_frees_a_full_disk(self):
        node = Node(self.enterContext(tempfile.TemporaryDirectory()), "a", *RESERVE)
        self.give_disk(node, 100)
        self.enterContext(node).start()
        node.await_ready()
        while shutil.disk_usage(node.data).free > 16 * MB:
            send(node, 100, "x" * 10_000, ("logs", "orders", "orders", "orders"))
        await_that(lambda: not status(node)["disk"]["sufficient"])
        kept = status(node)["kept"]["messages"]
        rule = {"recipient": "logs", "max_messages": 1}
        Client(node.url).request("POST", "/cluster/retention", rule)
        await_that(lambda: status(node)["kept"]["messages"] == kept * 3 // 4 + 1, seconds=60)
        await_that(lambda: status(node)["disk"]["sufficient"], lambda: status(node)["disk"])
        self.assertNotIn("wait to be applied", node.logged())

    def test_a_node_that_was_killed_shows_all_on_a_full_disk(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        node = Node(folder, "a", *RESERVE)
        self.give_disk(node, 40)
        self.enterContext(node).start()
        node.await_ready()
        for _ in range(21):
            send(node, 1, "x" * 15_000)
        await_that(lambda: status(node)["kept"]["messages"] == 21)  # async answers before that
        node.kill()
        with open(node.data / "other", "wb") as other:
            os.posix_fallocate(other.fileno(), 0, shutil.disk_usage(node.data).free)
        node.start()
        node.await_ready("/status")
        page = Client(node.url).request("GET", "/messages?consistency=local")
        self.assertEqual(len(page["messages"]), 21)

        def backup(*options):
            return dsmsg(folder, "backup", "saved", "--node", node.url, "--timeout", "2", *options)

        self.assertIn("--local", backup().stderr)
        self.assertEqual(backup("--local").returncode, 0)
        (folder / "saved").unlink()
        (node.data / "other").unlink()
        node.await_ready()
        self.assertIn("21 messages", backup().stdout)

    def test_a_snapshot_that_does_not_fit_is_explained_and_tried_again(self):
        cluster = self.enterContext(Cluster(*RESERVE, "--on-follower", "forward"))
        small, *others = cluster.nodes
        small.await_ready()
        small.kill()
        shutil.rmtree(small.data)
        self.give_disk(small, 40)
        for _ in range(50):
            send(others[0], 1, "x" * 1_000_000)
        for node in others:
            Client(node.url).request("POST", "/cluster/snapshot", {})
        small.start()
        await_that(lambda: "does not fit on the disk" in small.logged(), small.logged)
        self.assertFalse(small.affirms("/readyz"))
        Client(others[0].url).request("POST", "/cluster/retention", {"max_bytes": 3 * MB})
        await_that(lambda: small.affirms("/readyz"), small.logged, seconds=60)
        self.assertEqual(status(small)["committed_seq"], 50)
        small.kill()

    def test_many_large_takes_share_the_memory_and_return_it(self):
        node = self.enterContext(Cluster(size=1)).nodes[0]
        node.await_ready()
        for _ in range(48):
            send(node, 64, "x" * 60_000)

        def take(_):
            with Client(node.url) as client:
                return len(client.request("POST", "/queue/orders/take", {"max": 64})["messages"])

        def memory(figure):
            figures = Path(f"/proc/{node.process.pid}/status").read_text()
            return int(figures.split(figure + ":")[1].split()[0]) * 1024

        self.assertTrue(all(ThreadPoolExecutor(48).map(take, range(48))))
        if not SANITIZED:  # AddressSanitizer holds freed memory
            self.assertLess(memory("VmHWM"), 300 * MB)
            await_that(lambda: memory("RssAnon") < 45 * MB, lambda: memory("RssAnon"), seconds=70)

    def test_a_bridge_says_that_its_report_is_refused(self):
        cluster = self.enterContext(Cluster(size=1))
        client = Client(cluster.urls[0])
        for n in range(100):
            client.request("PUT", f"/bridges/b{n}", {"engine": "webhook", "direction": "out"})
        (cluster.folder / "bridge.toml").write_text(
            f'nodes = "{cluster.urls[0]}"\n[more]\nto = "webhook"\nqueue = "more"\n'
            f'url = "{cluster.urls[0]}/unused"\nsecret-file = "more.secret"\n')
        log = cluster.folder / "bridge.log"
        place = {"cwd": cluster.folder, "env": environment_in(cluster.folder),
                 "stdout": subprocess.DEVNULL, "stderr": self.enterContext(log.open("w"))}
        subprocess.run([PROGRAMS / "dsmsg-bridge", "--create", "bridge.toml"], check=True, **place)
        spawn(self, PROGRAMS / "dsmsg-bridge", "bridge.toml", **place)
        await_that(lambda: "dsmsg bridges remove" in log.read_text(), log.read_text)
