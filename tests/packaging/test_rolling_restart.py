# SPDX-License-Identifier: GPL-3.0-or-later
"""Behind each proxy of packaging/proxy, a rolling restart refuses nothing."""

import collections
import concurrent.futures
import itertools
import re
import select
import socket
import tempfile
import threading
import unittest
from pathlib import Path

from cluster import TIMEOUT_SECONDS, Cluster, all_messages, await_that
from links import BROKEN, Link
from ports import listens
from processes import run_cli
from proxies import ARGUMENTS, Proxy, tls_options

SECRET = "a-long-shared-secret"
# None has an id, so a request that a proxy repeats after it was carried out is stored twice.
WORK = {
    "webhook": ("POST", "/hooks/pushes", {"ref": "main"}, {"X-Gitlab-Token": SECRET}),
    "message": ("POST", "/send", {"recipient": "orders"}),
    "read": ("GET", "/messages?recipient=orders&limit=1"),
    "long poll": ("GET", "/messages?recipient=nobody&wait=1"),
    "inbox": ("GET", "/inbox/nobody?wait=1"),
    "take": ("POST", "/queue/empty/take", {"wait": 1}),
    "take with an id": ("POST", "/queue/empty/take", {"wait": 1, "take_id": "t"}),
    "result": ("GET", "/queue/slow/job?id=job&wait=1"),
}


class RollingRestart(unittest.TestCase):
    def restart_behind(self, name, *options, authority=None):
        cluster = self.enterContext(
            Cluster("--on-follower", "forward", "--trusted-proxy", "127.0.0.1", "--allow-anonymous",
                    *options))
        for node in cluster.nodes:
            node.await_ready()
        (cluster.folder / "secret").write_text(SECRET)
        run_cli(cluster.folder, "hook", "create", "pushes", "--from", "gitlab", "--secret-file",
                "secret", nodes=cluster.addresses)
        run_cli(cluster.folder, "send", "--to", "slow", "--id", "job", "1", nodes=cluster.addresses)
        proxy = Proxy(self, name, cluster, authority)
        over, refused, served = threading.Event(), [], collections.defaultdict(list)

        def repeat(kind):
            link = Link(proxy.port, {})
            while not over.wait(0.005):
                try:
                    answer = link.ask(*WORK[kind])
                    if answer.status == 200:
                        served[kind].append(answer.data)
                    else:
                        refused.append((kind, answer.status, answer.text[:200]))
                except BROKEN as error:
                    refused.append((kind, error))
            link.close()

        def await_traffic():
            wanted = len(served["message"]) + len(refused) + 20
            await_that(lambda: len(served["message"]) + len(refused) >= wanted)

        with concurrent.futures.ThreadPoolExecutor(3 * len(WORK)) as threads:
            users = [threads.submit(repeat, kind) for kind in 3 * list(WORK)]
            try:
                # The next node stops as soon as one is ready: quicker than any health check.
                for node in itertools.chain(cluster.nodes, cluster.nodes):
                    await_traffic()
                    node.terminate()
                    await_traffic()
                    node.start_and_wait()
            finally:
                over.set()
        for user in users:
            user.result()
        unexpected = re.sub("(?im)^.*connection refused.*\n", "", proxy.log.read_text())
        self.assertFalse(collections.Counter(refused), unexpected[-3000:])
        self.assertEqual({kind for kind in served if served[kind]}, set(WORK))
        link = Link(cluster.nodes[cluster.leader()].port, {})
        self.addCleanup(link.close)
        stored = all_messages(lambda path: link.ask("GET", path).body, "&recipient=orders")
        self.assertEqual(len(list(stored)), len(served["message"]))
        return cluster

    def test_a_node_that_hangs_holds_up_few_requests(self):
        cluster = self.enterContext(Cluster("--on-follower", "forward"))
        ports = {name: Proxy(self, name, cluster).port for name in ARGUMENTS}
        for node in cluster.nodes:
            node.await_ready()
        cluster.nodes[cluster.leader() - 1].pause()
        for name, port in ports.items():
            held = []
            for _ in range(30):
                link = Link(port, {}, timeout=2)
                self.addCleanup(link.close)
                try:
                    link.begin("GET", "/livez").answer()
                except TimeoutError:
                    held.append(link)
            self.assertLessEqual(len(held), 3, name)

    def test_a_stopping_node_answers_on_a_connection_that_is_still_pending(self):
        """To a proxy, a TLS handshake is complete before a busy node has finished its part."""
        cluster = self.enterContext(Cluster(size=1))
        node = cluster.nodes[cluster.leader()]
        link = Link(node.port, {}).over(socket.create_connection(("127.0.0.1", node.port)))
        self.addCleanup(link.close)
        node.process.terminate()
        await_that(lambda: not listens(node.port))
        self.assertFalse(select.select([link.socket], [], [], 0.2)[0], "it was closed")
        self.assertEqual(link.ask("POST", "/send", {"recipient": "orders"}).status, 200)
        process, node.process = node.process, None
        self.assertEqual(process.wait(TIMEOUT_SECONDS), 0)

    def test_nginx(self):
        self.restart_behind("nginx")

    def test_haproxy(self):
        self.restart_behind("haproxy")

    def test_caddy(self):
        self.restart_behind("caddy")

    def test_newest_nginx(self):
        self.restart_behind("newest nginx")

    def test_newest_caddy(self):
        self.restart_behind("newest caddy")

    def test_with_tls_to_the_nodes(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        options = tls_options(folder)
        run_cli(folder, "certs", "other", "127.0.0.1")
        for name in ARGUMENTS:
            with self.subTest(name):
                cluster = self.restart_behind(name, *options, authority=folder / "ca.pem")
                link = Link(Proxy(self, name, cluster, folder / "other" / "ca.pem").port, {})
                self.addCleanup(link.close)
                self.assertIn(link.ask("GET", "/readyz").status, (502, 503))
                cluster.stop()
