# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that have their own certificates and require a token from every client."""

import os
import socket
import ssl
import subprocess
import tempfile
import unittest
import warnings
from pathlib import Path
from unittest import mock

from cluster import PROGRAMS, Cluster
from dsmsg import Client, Refused, Unavailable

TOKEN = "a-token-for-tests-0123456789"


class TestSecured(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.authority = str(self.folder / "ca.pem")
        (self.folder / "admin.token").write_text(TOKEN + "\n")
        self.run_program("certs", folder.name, "localhost,127.0.0.1")
        options = {
            "--tls-cert": "localhost.pem",
            "--tls-key": "localhost-key.pem",
            "--tls-ca": "ca.pem",
            "--admin-token-file": "admin.token",
        }
        given = [word for name in options for word in (name, self.folder / options[name])]
        self.cluster = Cluster(*given, token=TOKEN)
        self.addCleanup(self.cluster.stop)
        self.cluster.leader()
        self.nodes = self.cluster.addresses.replace("http:", "https:")

    def run_program(self, *arguments):
        program = [PROGRAMS / "dsmsg", *arguments]
        return subprocess.run(program, check=True, capture_output=True, text=True).stdout

    def client(self, **access):
        return Client(self.nodes, **access)

    def test_token_and_authority(self):
        self.client(token=TOKEN, ca=self.authority).send("hello", "bob")
        environment = {
            "DSMSG_NODES": self.nodes,
            "DSMSG_TOKEN": TOKEN,
            "DSMSG_CA": self.authority,
        }
        with mock.patch.dict(os.environ, environment):
            client = Client()
        self.assertEqual(client.send("hello", "bob").seq, 2)
        self.cluster.kill(self.cluster.leader())
        self.assertEqual(client.send("hello", "bob").seq, 3)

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

    def test_intermediate_authority(self) -> None:
        def certify(name: str, *more: str) -> None:
            files = ["-keyout", f"{name}-key.pem", "-out", f"{name}.pem", "-subj", f"/CN={name}"]
            key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc"]
            command = ["openssl", "req", "-x509", *key, *files, *more]
            subprocess.run(command, cwd=self.folder, check=True, capture_output=True)

        certify("company")
        certify("nodes", "-CA", "company.pem", "-CAkey", "company-key.pem")
        address = "subjectAltName=IP:127.0.0.1"
        certify("node", "-CA", "nodes.pem", "-CAkey", "nodes-key.pem", "-addext", address)
        certificate, key = self.folder / "node.pem", self.folder / "node-key.pem"
        cluster = Cluster("--tls-cert", certificate, "--tls-key", key)
        self.addCleanup(cluster.stop)
        nodes = cluster.addresses.replace("http:", "https:")
        client = Client(nodes, ca=str(self.folder / "nodes.pem"))
        self.assertEqual(client.send("hello", "bob").seq, 1)

    def test_token_with_few_rights(self):
        admin = self.client(token=TOKEN, ca=self.authority)
        admin.request("POST", "/tokens", {"name": "admin", "allow": ["administer"]})
        rights = {"name": "shop", "allow": ["send:orders", "read:orders"]}
        token = admin.request("POST", "/tokens", rights)["token"]
        shop = self.client(token=token, ca=self.authority)
        admin.send("secret", "bob")
        shop.send("12 apples", "orders")
        self.assertEqual(next(shop.subscribe()).payload, "12 apples")
        with self.assertRaises(Refused) as caught:
            shop.send("hello", "bob")
        self.assertEqual(caught.exception.status, 403)
        self.assertIn("send:bob", str(caught.exception))
        self.assertNotIn(token, str(caught.exception))
        with self.assertRaises(Refused):
            shop.work("orders", lambda job: None, jobs=2)

    def test_without_a_token(self):
        with self.assertRaises(Refused) as caught:
            self.client(ca=self.authority).send("hello", "bob")
        self.assertEqual(caught.exception.status, 401)

    def test_unknown_authority(self):
        with self.assertRaisesRegex(Unavailable, "certificate verify failed"):
            self.client(token=TOKEN).send("hello", "bob", timeout=0.5)


if __name__ == "__main__":
    unittest.main()
