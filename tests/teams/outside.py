# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes on all addresses, and clients of "another machine". Needs enter_own_network(FAR)."""

import contextlib
import socket
import tempfile
import unittest
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from cluster import TIMEOUT_SECONDS, Node, await_that
from links import Answer, Link
from processes import run_cli

FAR, NEAR = "10.0.0.1", "127.0.0.1"
TOKEN = "the-token-of-the-administrator-from-a-file"
ADMIN, SECRET = ("--admin-token-file", "token"), ("--cluster-secret-file", "secret")
MESSAGE = {"recipient": "mail", "payload": "private"}


def bearer(token: str) -> dict[str, str]:
    return {"Authorization": f"Bearer {token}"}


class FarNode(Node):
    """Other nodes know it by an address that is not loopback."""

    @property
    def url(self) -> str:
        return f"http://{FAR}:{self.port}"

    def start(self, *more: str) -> None:
        super().start("--host", "0.0.0.0", "--advertise", self.url, *more)


class OutsideTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        (self.folder / "token").write_text(TOKEN)
        (self.folder / "secret").write_text("the secret of the cluster")
        self.made = 0

    def node(self, *options: str, kind: type[Node] = FarNode) -> Node:
        self.made += 1
        timeouts = ("--election-timeout-min", "1000", "--election-timeout-max", "1500")
        node: Node = self.enterContext(kind(self.folder, f"n{self.made}", *timeouts, *options))
        return node

    def started(self, *options: str, kind: type[Node] = FarNode) -> Node:
        node = self.node(*options, kind=kind)
        node.start_and_wait()
        return node

    def pair(self, *options: str) -> tuple[Node, Node]:
        """The leader and the follower. `options` are for the first start only."""
        nodes = [self.node(), self.node()]
        for node, other in zip(nodes, reversed(nodes)):
            node.peers = [other]
            node.start(*options)
        for node in nodes:
            node.await_ready()
        await_that(lambda: any(node.leads() for node in nodes))
        return (nodes[0], nodes[1]) if nodes[0].leads() else (nodes[1], nodes[0])

    def connect(self, host: str, port: int, first: bytes = b"") -> socket.socket:
        connection = self.enterContext(socket.create_connection((host, port), TIMEOUT_SECONDS))
        connection.sendall(first)
        return connection

    def link(self, host: str, port: int, first: bytes = b"") -> Link:
        link = Link(port, {}).over(self.connect(host, port, first))
        return self.enterContext(contextlib.closing(link))

    def ask(self, host: str, node: Node, path: str, body: Any = None,
            headers: Mapping[str, str] | None = None) -> Answer:
        method = "GET" if body is None else "POST"
        return self.link(host, node.port).ask(method, path, body, headers)

    def cli(self, node: Node, *words: str) -> str:
        """On the node's machine."""
        return str(run_cli(self.folder, *words, nodes=f"http://{NEAR}:{node.port}").stdout.strip())

    def first_token(self, node: Node) -> str:
        return self.cli(node, "token", "create", "root", "--allow", "administer")

    def await_log(self, node: Node, text: str) -> None:
        await_that(lambda: text in node.logged(), node.logged)
