# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that have their own certificates and require a token from every client."""

import os
import shutil
import socket
import ssl
import subprocess
import tempfile
import warnings
from contextlib import closing
from pathlib import Path
from unittest import mock

from cluster import PROGRAMS, Cluster
from dsmsg import Refused, Unavailable
from own_cluster import TOKEN, SecuredCluster
from processes import make_certificate, run
from relay import Relay
from rows import Rows


class TestSecured(Rows):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster = self.enterContext(SecuredCluster(self.folder, *self.options))
        self.cluster.leader()
        self.nodes, self.authority = self.cluster.addresses, self.cluster.authority

    def client(self, **access):
        return self.connect(self.nodes, **access)

    def row_token_and_authority(self):
        self.client(token=TOKEN, ca=self.authority).send("hello", "bob")
        environment = {
            "DSMSG_NODES": self.nodes,
            "DSMSG_TOKEN": TOKEN,
            "DSMSG_CA": self.authority,
        }
        with mock.patch.dict(os.environ, environment):
            client = self.connect()
        self.assertEqual(client.send("hello", "bob").seq, 2)
        self.cluster.kill(self.cluster.leader())
        self.assertEqual(client.send("hello", "bob").seq, 3)
        for reader in client.subscribe("bob"), client.inbox("bob"):
            self.assertEqual(((first := next(reader)).seq, first.payload), (1, "hello"))
        seqs = []
        client.work("bob", lambda job: seqs.append(job.seq), drain=True)
        self.assertEqual((seqs, client.queue("bob").numbers().ready), ([1, 2, 3], 0))

    def row_an_authority_implies_tls(self):
        relay = self.enterContext(closing(Relay(self.cluster.nodes[self.cluster.leader()].port)))
        bare = f"127.0.0.1:{relay.port}"
        self.assertEqual(self.connect(bare, token=TOKEN, ca=self.authority).send(1, "bob").seq, 1)
        run(PROGRAMS / "dsmsg", "send", "--to", "bob", "2", "--node", bare, "--ca", self.authority,
            "--token-file", self.folder / "admin.token")
        self.assertEqual(relay.requests("HTTP/1.1"), [])

    def row_a_redirect_is_followed_over_tls(self):
        cluster = self.enterContext(SecuredCluster(self.folder / "b", "--on-follower", "redirect"))
        follower = cluster.urls[cluster.leader() - 1].replace("http:", "https:")
        client = self.connect(follower, token=TOKEN, ca=cluster.authority)
        self.assertEqual(client.send("hello", "bob").seq, 1)

    def test_a_forked_process_has_its_own_tls_context(self):
        client = self.client(token=TOKEN, ca=self.authority)
        client.send("hello", "bob")
        inherited = client._session.state.cluster.access.trust()
        if not (child := os.fork()):
            try:
                inherited.wrap_bio = None  # as if another thread had held its lock during the fork
                os._exit(client.send("hello", "bob", timeout=10).seq)
            finally:
                os._exit(1)
        self.assertEqual(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]), 2)

    def test_tls_before_1_2_is_refused(self) -> None:
        def handshake(version: ssl.TLSVersion) -> str | None:
            context = ssl.create_default_context(cafile=self.authority)
            context.set_ciphers("ALL:@SECLEVEL=0")
            with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
                context.minimum_version = context.maximum_version = version
            address = ("127.0.0.1", self.cluster.nodes[0].port)
            with (socket.create_connection(address, 10) as plain,
                  context.wrap_socket(plain, server_hostname="localhost") as secure):
                return secure.version()

        self.assertEqual(handshake(ssl.TLSVersion.TLSv1_2), "TLSv1.2")
        with self.assertRaisesRegex(OSError, "ALERT_PROTOCOL_VERSION|EOF|reset"):
            handshake(ssl.TLSVersion.TLSv1_1)

    def row_intermediate_authority(self) -> None:
        if self.is_javascript and shutil.which("node"):
            version = subprocess.check_output(["node", "--version"], text=True)
            version = tuple(map(int, version[1:].split(".")[:2]))
            if version < (20, 18) or (21, 0) <= version < (22, 9):
                self.skipTest("Node is too old")
        make_certificate(self.folder, "company")
        make_certificate(self.folder, "nodes", issuer="company")
        make_certificate(self.folder, "node", issuer="nodes", hosts="IP:127.0.0.1")
        certificate, key = self.folder / "node.pem", self.folder / "node.key"
        cluster = self.enterContext(Cluster("--tls-cert", certificate, "--tls-key", key))
        nodes = cluster.addresses.replace("http:", "https:")
        client = self.connect(nodes, ca=str(self.folder / "nodes.pem"))
        self.assertEqual(client.send("hello", "bob").seq, 1)

    def admin_and_other(self, *allow):
        """Returns an administrator's client, a client with these rights, and its token."""
        admin = self.client(token=TOKEN, ca=self.authority)
        admin.request("POST", "/tokens", body={"name": "admin", "allow": ["administer"]})
        token = admin.request("POST", "/tokens", body={"name": "shop", "allow": allow})["token"]
        return admin, self.client(token=token, ca=self.authority), token

    def row_token_with_few_rights(self):
        admin, shop, token = self.admin_and_other("send:orders", "read:orders")
        admin.send("secret", "bob")
        shop.send("12 apples", "orders")
        self.assertEqual(next(shop.subscribe()).payload, "12 apples")
        reason = str(self.assert_refused(403, shop.send, "hello", "bob"))
        self.assertIn("send:bob", reason)
        self.assertNotIn(token, reason)
        self.assertRaises(Refused, shop.work, "orders", lambda job: None, jobs=2)

    def row_without_a_token(self):
        self.assert_refused(401, self.client(ca=self.authority).send, "hello", "bob")

    def row_unknown_authority(self):
        with self.assertRaisesRegex(Unavailable, self.either("certificate verify", "certificate")):
            self.client(token=TOKEN).send("hello", "bob", timeout=3)
