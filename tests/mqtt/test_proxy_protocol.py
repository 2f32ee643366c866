# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that come through a proxy, which names their address in a PROXY header."""

import itertools
import json
import shutil
import socket
import struct
import subprocess
import unittest

from cluster import await_that
from listening import TOKEN, ListenerTest, ask, connect, connect_in_frame, upgrade
from wire import sized

LINE = b"PROXY TCP4 192.0.2.7 192.0.2.1 4711 1883\r\n"
FOUR = socket.inet_aton("192.0.2.7") + bytes(8)
SIX = socket.inet_pton(socket.AF_INET6, "2001:db8::7") + bytes(20)
names = (f"device-{number}." for number in itertools.count())


def block(command, protocol, rest=b""):
    """A header of the PROXY protocol, version 2."""
    return b"\r\n\r\n\0\r\nQUIT\n" + bytes([command, protocol]) + sized(rest)


class ProxyTest(ListenerTest):
    options = (*ListenerTest.options, "--trusted-proxy", "127.0.0.1", "--socket-threads", "1")

    def address_of(self, link, connects=connect, **more):
        name = next(names)
        self.assertEqual(connects(link, name, **more), 0)
        return self.get(f"/clients?search={name}")["clients"][0]["address"]

    def test_each_form_of_the_header(self):
        for header, address in (
            (b"", "127.0.0.1"),
            (LINE, "192.0.2.7"),
            (b"PROXY TCP6 2001:DB8::7 ::1 0 65535\r\n", "2001:db8::7"),
            (b"PROXY UNKNOWN\r\n", "127.0.0.1"),
            (b"PROXY UNKNOWN ".ljust(105, b"f") + b"\r\n", "127.0.0.1"),
            (block(0x21, 0x11, FOUR), "192.0.2.7"),
            (block(0x21, 0x21, SIX + b"\4" + sized(bytes(16320))), "2001:db8::7"),
            (block(0x20, 0x11, FOUR), "127.0.0.1"),
            (block(0x21, 0x00), "127.0.0.1"),
            (block(0x21, 0x31, bytes(216)), "127.0.0.1"),
        ):
            for port in self.ports:
                with self.subTest(header[:40]):
                    self.assertEqual(self.address_of(self.dial(port), before=header), address)
                    link = self.dial(port, self.context(), header)
                    self.assertEqual(self.address_of(link), address)

    def test_a_header_that_comes_byte_by_byte(self):
        for header in (LINE, block(0x21, 0x11, FOUR)):
            link = self.dial(self.further)
            for byte in header:
                link.sendall(bytes([byte]))
                self.get("/livez")  # lets the node read this byte alone
            self.assertEqual(self.address_of(link), "192.0.2.7")

    def test_a_malformed_header_closes_the_connection(self):
        changes = ((b"TCP4", b"TCP6"), (b"TCP4", b"UDP4"), (b".2.7", b".7"), (b".7", b".07"),
                   (b"4711", b"65536"), (b" 1883", b""), (b"1883", b"1883 "), (b"\r", b" " * 99))
        for header in (*(LINE.replace(*change) for change in changes), block(0x22, 0x11, FOUR),
                       block(0x11, 0x11, FOUR), block(0x21, 0x41, FOUR), block(0x21, 0x21, FOUR),
                       block(0x21, 0x11, bytes(20000))):
            self.assertIsNone(connect(self.dial(self.further), before=header), header[:50])
        self.await_logged("its PROXY header is malformed")

    def test_only_the_proxy_is_believed(self):
        self.assertIsNone(connect(self.dial(self.further, source="127.0.0.2"), before=LINE))
        self.await_logged("127.0.0.2: its PROXY header is not trusted")
        for link in (self.dial(self.further, header=b"PROXY UNKNOWN\r\n"),
                     self.dial(self.further, self.context())):
            self.assertNotEqual(connect(link, before=LINE), 0)

    def test_a_health_check_that_ends_with_a_reset_is_not_logged(self):
        self.node.pause()
        with self.dial(self.further, header=block(0x20, 0x00)) as link:
            link.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        self.node.resume()
        self.assertEqual(connect(self.dial(self.further)), 0)
        self.assertNotIn("Closing a connection from :", self.node.logged())

    def test_the_audit_has_the_address_whatever_the_client_claims(self):
        headers = {"Authorization": f"Bearer {TOKEN}", "X-Forwarded-For": "198.51.100.1",
                   "Content-Type": "application/json"}
        body = json.dumps({"name": "root", "allow": ["administer"]})
        link = self.dial(self.node.port, header=LINE)
        self.assertEqual(ask(link, "/tokens", headers, "POST", body).status, 200)
        notes = await_that(lambda: self.get("/messages?recipient=dsmsg.audit")["messages"])
        self.assertEqual(notes[-1]["payload"]["address"], "192.0.2.7")

    def test_another_node_may_come_through_the_proxy(self):
        tls = self.context("tls/localhost")
        tls.set_alpn_protocols(["dsmsg-node"])
        self.assertEqual(ask(self.dial(self.node.port, tls, LINE), "/whoami", {}).status, 200)

    @unittest.skipUnless(shutil.which("haproxy"), "haproxy is not installed")
    def test_haproxy(self):
        for sends in ("send-proxy", "send-proxy-v2 proxy-v2-options crc32c"):
            listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
            (self.folder / "haproxy.cfg").write_text(
                f"global\n maxconn 20\nlisten mqtt\n bind fd@{listener.fileno()}\n"
                f" server n 127.0.0.1:{self.further} check {sends}\n")
            proxy = self.enterContext(subprocess.Popen(
                ["haproxy", "-q", "-db", "-f", self.folder / "haproxy.cfg"],
                pass_fds=[listener.fileno()]))
            self.addCleanup(proxy.kill)
            for tls in (None, self.context()):
                plain, framed = (self.dial(listener.getsockname()[1], tls, source="127.0.0.9")
                                 for _ in range(2))
                upgrade(framed)
                self.assertEqual(self.address_of(plain), "127.0.0.9")
                self.assertEqual(self.address_of(framed, connect_in_frame), "127.0.0.9")
