# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways to the broker: WebSocket, a port of its own, required TLS, and RSA."""

import itertools
import ssl

from cluster import Node, await_that
from links import BINARY, frame_of
from listening import (FOREIGN, TLS, TOKEN, ListenerTest, ask, connect, connect_in_frame,
                       connect_packet, exchange, upgrade)
from wire import packet, sized


class OpenNodeTest(ListenerTest):
    options = ()

    def test_a_websocket_at_any_path_of_each_port(self):
        paths = ("/", "/mqtt", "/a/b%20c?d=e")
        for port, tls, path in itertools.product(self.ports, (None, self.context()), paths):
            link = self.dial(port, tls)
            self.assertEqual(upgrade(link, path, "x, mqttv3.1").status, 101)
            self.assertEqual(connect_in_frame(link), 0)

    def test_routes_keep_their_paths_only_on_the_main_port(self):
        for path in ("/ws", "/peer", "/status", "/inbox/%ff"):
            answers = [upgrade(self.dial(port), path) for port in self.ports]
            chosen = [answer.headers["Sec-WebSocket-Protocol"] for answer in answers]
            self.assertEqual(chosen, [None, "mqtt"], path)

    def test_a_port_for_mqtt_serves_nothing_else(self):
        for tls in (None, self.context()):
            link = self.dial(self.further, tls)
            self.assertEqual(ask(link, "/status", {}).status, 404)
            self.assertEqual(ask(link, "/send", {}, "POST", '{"recipient":"a"}').status, 404)
            for path in ("/ws", "/peer"):
                link = self.dial(self.further, tls)
                self.assertEqual(upgrade(link, path, "dsmsg.json").status, 404)

    def test_a_foreign_page_is_refused(self):
        for port, path in itertools.product(self.ports, ("/", "/mqtt")):
            self.assertEqual(upgrade(self.dial(port), path, **FOREIGN).status, 403)


class ClosedNodeTest(ListenerTest):
    def test_a_foreign_page_gets_in_by_its_password(self):
        for port, token in itertools.product(self.ports, (TOKEN, "")):
            link = self.dial(port)
            self.assertEqual(upgrade(link, **FOREIGN).status, 101)
            self.assertEqual(connect_in_frame(link, token=token) == 0, bool(token))

    def test_a_large_message_may_be_one_frame(self):
        upgrade(link := self.dial(self.further))
        self.assertEqual(connect_in_frame(link), 0)
        data = packet(0x32, sized("picture") + b"\0\7" + bytes(5_000_000))
        self.assertEqual(exchange(link, frame_of(BINARY, data), 6), 7)

    def test_a_client_that_loses_its_rights_sees_an_orderly_end_of_tls(self):
        """Mosquitto's clients give up after a truncation, instead of connecting again."""
        def ask_as_root(method, path, body=""):
            headers = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
            return ask(self.dial(self.node.port), path, headers, method, body).body

        ask_as_root("POST", "/tokens", '{"name": "root", "allow": ["administer"]}')
        token = ask_as_root("POST", "/tokens", '{"name": "lamp", "allow": ["observe"]}')["token"]
        context = self.context()
        context.options &= ~ssl.OP_IGNORE_UNEXPECTED_EOF
        bare, framed = self.dial(self.further, context), self.dial(self.further, context)
        self.assertEqual(exchange(bare, connect_packet("bare", token), 4), 0)
        upgrade(framed)
        self.assertEqual(connect_in_frame(framed, "framed", token), 0)
        ask_as_root("DELETE", "/tokens/lamp")
        for link in bare, framed:
            link.suppress_ragged_eofs = False
            self.assertEqual(link.recv(100), b"")

    def test_a_foreign_page_gets_nothing_but_mqtt(self):
        for path in ("/ws", "/livez"):
            self.assertEqual(upgrade(self.dial(self.node.port), path, **FOREIGN).status, 403)


class RequiredTlsTest(ListenerTest):
    def test_the_log_names_a_device_without_tls(self):
        strict = self.enterContext(Node(self.folder, "strict", *TLS, "--tls", "required"))
        strict.start()
        await_that(lambda: " serves " in strict.logged(), strict.logged)
        self.assertNotEqual(connect(self.dial(strict.port)), 0)
        await_that(lambda: "from 127.0.0.1: it does not use TLS" in strict.logged(), strict.logged)


class RsaTest(ListenerTest):
    keys = ("--rsa",)

    def test_a_device_with_one_suite_of_tls_1_2(self):
        for suite in ("AES128-SHA", "AES256-GCM-SHA384", "ECDHE-RSA-AES128-GCM-SHA256"):
            tls = self.context(version=ssl.TLSVersion.TLSv1_2)
            tls.set_ciphers(suite)
            self.assertEqual(connect(self.dial(self.further, tls)), 0, suite)
        text = self.call("openssl", "x509", "-in", "tls/localhost.pem", "-text").stdout
        self.assertRegex(text, "(?s)sha256WithRSAEncryption.*Key Encipherment")

    def test_the_default_authority_signs_no_rsa_certificate(self):
        self.certs("curve", "a")
        self.assertIn("has no RSA key", self.certs("curve", "a", "--rsa", check=False).stderr)
