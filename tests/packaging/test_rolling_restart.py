# SPDX-License-Identifier: GPL-3.0-or-later
"""Behind each proxy of packaging/proxy, a rolling restart refuses nothing."""

import collections
import concurrent.futures
import itertools
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

from cluster import Cluster, all_messages, await_that
from links import BROKEN, Link
from ports import free_port, listens
from processes import make_certificate, run_cli, spawn

PROXIES = Path(__file__).parents[2] / "packaging" / "proxy"
ARGUMENTS = {"nginx": "-e stderr -c", "haproxy": "-db -f",
             "caddy": "run --adapter caddyfile --config"}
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
    def start_proxy(self, name, cluster, authority):
        program = shutil.which(name) or shutil.which(name, path="/usr/sbin")
        if not program:
            self.skipTest(f"no {name}: apt-get install {name}")
        folder, port = cluster.folder, free_port()
        make_certificate(folder, "proxy", hosts="DNS:localhost")
        both = folder / "both.pem"
        both.write_text((folder / "proxy.pem").read_text() + (folder / "proxy.key").read_text())
        text = (PROXIES / f"{name}.conf").read_text().replace("/etc/dsmsg/proxy.pem", str(both))
        if authority:
            text = re.sub("(?m)^#tls ", "", text).replace("/etc/dsmsg/ca.pem", str(authority))
        own = {f"10.0.0.{number}:8000": f"127.0.0.1:{node.port}"
               for number, node in enumerate(cluster.nodes, 1)}
        for shipped, free in ("8080", port), ("8443", free_port()):
            own |= {f"listen {shipped}": f"listen 127.0.0.1:{free}",
                    f"bind :{shipped}": f"bind 127.0.0.1:{free}",
                    f"://:{shipped} {{": f"://:{free} {{\n\tbind 127.0.0.1"}
        text = re.sub("|".join(map(re.escape, own)), lambda found: own[found[0]], text)
        if name == "nginx":  # the file is one of many that its own configuration includes
            kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
            places = "".join(f"{kind}_temp_path {folder}/{kind};" for kind in kinds)
            text = (f"daemon off; master_process off; pid {folder}/pid; events {{}}\n"
                    f"http {{ access_log off; {places}\n{text}}}")
        (folder / f"{name}.conf").write_text(text)
        self.log = folder / f"{name}.log"
        with self.log.open("w") as log:
            spawn(self, program, *ARGUMENTS[name].split(), folder / f"{name}.conf",
                  env={"HOME": str(folder)}, stdout=log, stderr=subprocess.STDOUT)
        await_that(lambda: listens(port), self.log.read_text)
        return port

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
        port = self.start_proxy(name, cluster, authority)
        over, refused, served = threading.Event(), [], collections.defaultdict(list)

        def repeat(kind):
            link = Link(port, {})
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
        unexpected = re.sub("(?im)^.*connection refused.*\n", "", self.log.read_text())
        self.assertFalse(collections.Counter(refused), unexpected[-3000:])
        self.assertEqual({kind for kind in served if served[kind]}, set(WORK))
        link = Link(cluster.nodes[cluster.leader()].port, {})
        self.addCleanup(link.close)
        stored = all_messages(lambda path: link.ask("GET", path).body, "&recipient=orders")
        self.assertEqual(len(list(stored)), len(served["message"]))
        return cluster

    def test_a_node_that_hangs_holds_up_few_requests(self):
        cluster = self.enterContext(Cluster("--on-follower", "forward"))
        ports = {name: self.start_proxy(name, cluster, None) for name in ARGUMENTS}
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

    def test_nginx(self):
        self.restart_behind("nginx")

    def test_haproxy(self):
        self.restart_behind("haproxy")

    def test_caddy(self):
        self.restart_behind("caddy")

    def test_with_tls_to_the_nodes(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        run_cli(folder, "certs", ".", "127.0.0.1")
        run_cli(folder, "certs", "other", "127.0.0.1")
        options = ("--tls-ca", folder / "ca.pem", "--tls-cert", folder / "127.0.0.1.pem",
                   "--tls-key", folder / "127.0.0.1-key.pem")
        for name in ARGUMENTS:
            with self.subTest(name):
                cluster = self.restart_behind(name, *options, authority=folder / "ca.pem")
                link = Link(self.start_proxy(name, cluster, folder / "other" / "ca.pem"), {})
                self.addCleanup(link.close)
                self.assertIn(link.ask("GET", "/readyz").status, (502, 503))
                cluster.stop()
