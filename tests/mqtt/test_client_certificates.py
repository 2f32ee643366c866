# SPDX-License-Identifier: GPL-3.0-or-later
"""Devices that log in with a certificate."""

import contextlib
import itertools
import json
import ssl
import time

from cluster import PROGRAMS, await_that
from listening import (FOREIGN, TLS, TOKEN, VERSIONS, ListenerTest, ask, connect, connect_in_frame,
                       connect_packet, exchange, upgrade)


class ClientCertificatesTest(ListenerTest):
    options = (*ListenerTest.options, "--mqtt-client-ca", "tls/devices/ca.pem",
               "--mqtt-client-crl", "crl.pem")

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.certs("tls", "--device", "lamp", "stolen", "brief")
        cls.certs("other", "--device", "lamp")
        (cls.folder / "index").touch()
        (cls.folder / "ca.cnf").write_text(
            "[own]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=1\nnew_certs_dir=.\n"
            "certificate=tls/devices/ca.pem\nprivate_key=tls/devices/ca-key.pem\n"
            "rand_serial=yes\npolicy=names\n[names]\ncommonName=supplied\n")
        cls.authority("-gencrl", "-out", "crl.pem")

    @classmethod
    def authority(cls, *arguments):
        cls.call("openssl", "ca", "-batch", "-config", "ca.cnf", "-name", "own", *arguments)

    def admitted(self, tls, session=None):
        """The connection if the node accepts this TLS client, else None."""
        with contextlib.suppress(ssl.SSLError, ConnectionError):
            link = self.dial(self.further, tls, session=session)
            return link if connect(link) == 0 else None
        return None

    def test_a_session_resumes_with_and_without_a_certificate(self):
        for pair, version in itertools.product((None, "tls/devices/lamp"), VERSIONS):
            tls = self.context(pair, version)
            self.assertTrue(self.admitted(tls, self.admitted(tls).session).session_reused)

    def test_a_wrong_certificate_fails_but_the_main_port_does_not_ask(self):
        for pair, version in itertools.product(("other/devices/lamp", "tls/localhost"), VERSIONS):
            tls = self.context(pair, version)
            self.assertEqual(connect(self.dial(self.node.port, tls)), 0)
            self.assertIsNone(self.admitted(tls))
            tls.set_alpn_protocols(["dsmsg-node"])
            self.assertIsNone(self.admitted(tls))
        self.await_logged("Refusing the certificate of the client at 127.0.0.1")

    def test_who_logs_in_without_a_password(self):
        def post(path, body):
            shown = {"Authorization": f"Bearer {TOKEN}", "Content-Type": "application/json"}
            answer = ask(self.dial(self.node.port), path, shown, "POST", json.dumps(body))
            self.assertEqual(answer.status, 200)

        def codes(*users):
            """CONNACK codes: the lamp, a client without a certificate, and two WebSockets."""
            post("/mqtt/users", {"users": users})
            lamp = self.context("tls/devices/lamp")
            links = [self.dial(self.further, tls) for tls in (lamp, self.context(), lamp, lamp)]
            upgrade(links[2], Host="mqtt.example:1", Origin="https://mqtt.example:1")
            upgrade(links[3], **FOREIGN)
            return [*(exchange(link, connect_packet("", "pw"), 4) for link in links[:2]),
                    *(connect_in_frame(link, token="pw") for link in links[2:])]

        post("/tokens", {"name": "root", "allow": ["administer"]})
        self.assertEqual(codes({"name": ""}), [0, 0, 0, 4])
        self.assertEqual(codes({"name": "*", "login": "certificate"}), [0, 4, 0, 4])
        self.assertEqual(codes({"name": "lamp", "password": "1"}), [4, 4, 4, 4])
        self.assertEqual(codes({"name": "user", "password": "pw", "login": "both"}), [0, 4, 0, 4])

    def test_a_revoked_certificate_cannot_resume(self):
        tls = self.context("tls/devices/stolen")
        session = self.admitted(tls).session
        self.authority("-revoke", "tls/devices/stolen.pem")
        self.authority("-gencrl", "-out", "next.pem")
        (self.folder / "next.pem").replace(self.folder / "crl.pem")
        self.await_logged("New connections get the changed certificate")
        self.assertIsNone(self.admitted(tls, session))
        self.assertTrue(self.admitted(self.context("tls/devices/lamp")))

    def test_an_expired_certificate_cannot_resume(self):
        pair = "tls/devices/brief"
        self.call("openssl", "req", "-new", "-key", f"{pair}-key.pem", "-subj", "/CN=brief",
                  "-out", "request")
        end = time.time() + 6
        self.authority("-in", "request", "-out", f"{pair}.pem",
                       "-enddate", time.strftime("%y%m%d%H%M%SZ", time.gmtime(end)))
        tls = self.context(pair)
        session = self.admitted(tls).session
        await_that(lambda: time.time() > end + 1)
        self.assertIsNone(self.admitted(tls, session))

    def test_a_device_is_no_node(self):
        for pair, status in (("tls/localhost", 200), ("tls/devices/lamp", 401)):
            tls = self.context(pair)
            tls.set_alpn_protocols(["dsmsg-node"])
            self.assertEqual(ask(self.dial(self.node.port, tls), "/whoami", {}).status, status)

    def test_settings_that_are_refused(self):
        authority = "--mqtt-port 1883 --mqtt-client-ca"
        for options, reason in (
            (f"{authority} tls/ca.pem", "every device would count as a node"),
            (f"{authority} tls/localhost.pem", "every device would count as a node"),
            (f"{authority} tls/devices/lamp.pem", "no root certificate"),
            (f"{authority} token", "no certificate"),
            (f"{authority} tls/devices/ca.pem --mqtt-client-crl token", "revocation lists"),
            ("--mqtt-client-ca tls/devices/ca.pem", "--mqtt-port"),
            ("--mqtt-client-crl crl.pem", "needs its CA"),
        ):
            done = self.call(PROGRAMS / "dsmsg-node", "--check-config", "--id", "n", "--port",
                             "8000", "--data-dir", "unused", *TLS, *options.split(), check=False)
            self.assertIn(reason, done.stderr)
            self.assertEqual(done.returncode, 2)

    def test_names_that_no_device_can_have(self):
        for name in ("ca", "lamp-key", "a,b", "a/b", "a\n", "n" * 65):
            done = self.certs("tls", "--device", name, check=False)
            self.assertIn("cannot name a device", done.stderr)
