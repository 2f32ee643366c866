# SPDX-License-Identifier: GPL-3.0-or-later
"""A node with TLS and a port for MQTT, and raw connections to it."""

import contextlib
import socket
import ssl
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import PROGRAMS, Node, await_that, environment_in
from links import BINARY, UPGRADE, Link, frame_of
from ports import free_port
from wire import TIMEOUT_SECONDS, packet, sized

TOKEN = "the-token-of-the-administrator-of-this-node"
TLS = ("--tls-cert", "tls/localhost.pem", "--tls-key", "tls/localhost-key.pem",
       "--tls-ca", "tls/ca.pem")
VERSIONS = (ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3)
FOREIGN = {"Origin": "https://dashboard.example", "User-Agent": "Mozilla/5.0"}


def connect_packet(name, token=TOKEN):
    head = sized("MQTT") + struct.pack("!BBH", 4, 0xC2, 0)
    return packet(0x10, head + sized(name) + sized("user") + sized(token))


def exchange(link, data, count):
    """Sends `data`, and returns byte number `count` of the answer, or None if the node closes."""
    with contextlib.suppress(ConnectionError), link.makefile("rb") as answer:
        link.sendall(data)
        return next(iter(answer.read(count)[count - 1:]), None)
    return None


def connect(link, name="", before=b""):
    return exchange(link, before + connect_packet(name), 4)


def connect_in_frame(link, name="", token=TOKEN):
    return exchange(link, frame_of(BINARY, connect_packet(name, token)), 6)


def ask(link, path, headers, method="GET", body=""):
    return Link(0, {"Host": "localhost", **headers}).over(link).ask(method, path, body)


def upgrade(link, path="/", protocol="mqtt", **more):
    return ask(link, path, {**UPGRADE, "Sec-WebSocket-Protocol": protocol, **more})


class ListenerTest(unittest.TestCase):
    """The tests of a class share one node, which has TLS and a port for MQTT."""

    options = ("--admin-token-file", "token")
    keys = ()

    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.folder / "token").touch(0o600)
        (cls.folder / "token").write_text(TOKEN)
        cls.prepare()
        cls.further = free_port()
        cls.node = cls.enterClassContext(Node(cls.folder, "n", *TLS, *cls.options))
        cls.node.start_and_wait("--mqtt-port", str(cls.further))
        cls.ports = (cls.node.port, cls.further)

    @classmethod
    def prepare(cls):
        cls.certs("tls", "localhost,127.0.0.1", *cls.keys)

    @classmethod
    def call(cls, *command, check=True):
        return subprocess.run(command, cwd=cls.folder, env=environment_in(cls.folder), text=True,
                              check=check, capture_output=True, timeout=TIMEOUT_SECONDS)

    @classmethod
    def certs(cls, *arguments, **more):
        return cls.call(PROGRAMS / "dsmsg", "certs", *arguments, **more)

    def context(self, pair=None, version=VERSIONS[-1]):
        context = ssl.create_default_context(cafile=self.folder / "tls/ca.pem")
        context.maximum_version = version
        if pair:
            context.load_cert_chain(self.folder / f"{pair}.pem", self.folder / f"{pair}-key.pem")
        return context

    def dial(self, port, tls=None, header=b"", source="127.0.0.1", session=None):
        link = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS, (source, 0))
        self.enterContext(link).setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        link.sendall(header)
        if tls:
            link = tls.wrap_socket(link, server_hostname="localhost", session=session)
        return self.enterContext(link)

    def get(self, path):
        with contextlib.closing(Link(self.node.port, {"Authorization": f"Bearer {TOKEN}"})) as link:
            return link.ask("GET", path).body

    def await_logged(self, text):
        await_that(lambda: text in self.node.logged(), self.node.logged)
