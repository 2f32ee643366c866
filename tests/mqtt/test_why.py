# SPDX-License-Identifier: GPL-3.0-or-later
"""dsmsg mqtt why names the true cause of each refusal and loss."""

import contextlib
import json
import shutil
import socket
import subprocess
import unittest

import wire
from cluster import SMALL_MESSAGES, Node, await_that
from links import BINARY, TEXT, Link, frame_of
from listening import FOREIGN, TLS, TOKEN, ListenerTest, connect_in_frame, upgrade
from ports import free_port
from processes import run_cli
from wire import Device

needs_mosquitto = unittest.skipUnless(shutil.which("mosquitto_pub"), "needs mosquitto-clients")


class WhyTest(ListenerTest):
    def why(self, expected, *words, url=None):
        def said():
            nodes = url or self.node.url
            return run_cli(self.folder, "mqtt", "why", *words, nodes=nodes, token=TOKEN).stdout

        await_that(lambda: expected in " ".join(said().split()), said)

    def pub(self, name, *more, port=None, topic="t"):
        where = ("-h", "127.0.0.1", "-p", str(port or self.further), "-i", name, "-t", topic)
        payload = () if "-f" in more else ("-m", "1")
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.call("mosquitto_pub", *where, "-q", "1", *payload, *more, check=False)

    def device(self, name, **more):
        return self.enterContext(contextlib.closing(Device(self.further, name, **more)))


class OpenNodeTest(WhyTest):
    options = ("--stream-stall-timeout", "500", *SMALL_MESSAGES)

    def test_a_page_that_never_gets_to_give_its_id(self):
        self.assertEqual(upgrade(self.dial(self.further), **FOREIGN).status, 403)
        self.why("--allow-origin https://dashboard.example", "page")

    @needs_mosquitto
    def test_a_topic_or_a_payload(self):
        self.pub("long", topic="x" * 1025)
        self.why("a topic has at most 1024 bytes", "long")
        self.pub("system", topic="$SYS/x")
        self.why("under $SYS are reserved", "system")
        (self.folder / "large").write_bytes(bytes(1_300_000))
        self.pub("large", "-f", "large")
        self.why("raise --max-payload-bytes", "large")

    def test_a_packet_that_the_client_cannot_take(self):
        self.device("small", properties=[(wire.PACKET_MAX, 100)]).subscribe("wide")
        self.device("writer").publish("wide", "x" * 200)
        self.why("exceeds its Maximum Packet Size", "small")

    def test_how_a_connection_ends(self):
        self.device("silent", keep_alive=1)
        self.device("twin")
        self.device("twin").close()
        self.why("another connection has its client id", "twin")
        self.why("has ended without a DISCONNECT", "twin")
        upgrade(link := self.dial(self.further))
        self.assertEqual(connect_in_frame(link, "texter"), 0)
        link.sendall(frame_of(TEXT, b"hello"))
        self.why("frame that is malformed or not binary", "texter")
        self.why("one and a half times its keep-alive", "silent")

    def test_a_client_that_does_not_read(self):
        deaf = self.device("deaf")
        deaf.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        deaf.subscribe("noise", options=0)
        writer = self.device("noisy")
        for _ in range(12):
            writer.publish("noise", bytes(1_000_000))
        self.why("while it was not reading its messages", "deaf")

    @needs_mosquitto
    def test_tls_at_a_node_without_a_certificate(self):
        with Node(self.folder, "plain") as node:
            node.start_and_wait("--mqtt-port", str(further := free_port()))
            self.pub("secure", "--cafile", "tls/ca.pem", port=further)
            self.why("because it begins a TLS handshake", "secure", url=node.url)
            self.pub("secure", "--cafile", "tls/ca.pem", port=node.port)
            self.why("refused 1 it begins a TLS handshake", "secure", url=node.url)

    @needs_mosquitto
    def test_no_tls_at_a_node_that_requires_it(self):
        with Node(self.folder, "strict", *TLS, "--tls", "required") as node:
            node.start()
            await_that(lambda: " serves " in node.logged(), node.logged)
            self.pub("bare", port=node.port)
            url = f"https://localhost:{node.port}"
            self.why("bare strict 127.0.0.1 refused 1 it does not use TLS",
                     "--ca", "tls/ca.pem", url=url)


@needs_mosquitto
class ClosedNodeTest(WhyTest):
    options = (*WhyTest.options, "--mqtt-client-ca", "tls/devices/ca.pem")
    secure = ("--cafile", "tls/ca.pem")

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.certs("tls", "--device", "lamp")
        cls.certs("other", "--device", "lamp")

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.post("/tokens", {"name": "root", "allow": ["administer"]})
        ann = {"name": "ann", "password": "right", "allow": ["publish:a", "subscribe:a"]}
        cls.post("/mqtt/users", {"users": [ann, {"name": "meter", "login": "certificate"}]})

    @classmethod
    def post(cls, path, body):
        shown = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
        with contextlib.closing(Link(cls.node.port, shown)) as link:
            assert link.ask("POST", path, json.dumps(body)).status == 200

    def test_a_login(self):
        lamp = (*self.secure, "--cert", "tls/devices/lamp.pem", "--key", "tls/devices/lamp-key.pem")
        for name, more, cause in (
            ("wrong", ("-u", "ann", "-P", "x"), "its password is wrong"),
            ("unknown", ("-u", "bob", "-P", "x"), "there is no user of this name"),
            ("nameless", (), "it gives no user name"),
            ("bare", ("-u", "meter"), "needs a client certificate"),
            ("lamp", lamp, "no user logs in by the common name"),
            ("forbidden", ("-u", "ann", "-P", "right"), "lacks the right publish:t"),
        ):
            self.pub(name, *more)
            self.why(cause, name)
        self.why("there is no user of this name", "bob")

    def test_the_client_does_not_learn_whether_a_user_exists(self):
        told = [self.device("curious", user=user, token="x").terms for user in ("ann", "bob")]
        self.assertEqual(told[0], told[1])

    def test_a_page_that_would_be_anonymous(self):
        self.post("/mqtt/users", {"users": [{"name": ""}]})
        self.addCleanup(self.post, "/mqtt/users", {"users": [{"name": "", "remove": True}]})
        upgrade(link := self.dial(self.further), **FOREIGN)
        hello = wire.packet(0x10, wire.sized("MQTT") + bytes([4, 2, 0, 0]) + wire.sized("page"))
        link.sendall(frame_of(BINARY, hello))
        self.why("in --allow-origin (its origin is https://dashboard.example)", "page")

    def test_a_handshake(self):
        foreign = ("--cert", "other/devices/lamp.pem", "--key", "other/devices/lamp-key.pem")
        self.pub("forged", *self.secure, *foreign)
        self.why("its certificate is refused", "forged")
        self.pub("doubter", "--cafile", "other/devices/ca.pem")
        self.why("its TLS handshake has failed: tlsv1 alert unknown ca", "doubter")
