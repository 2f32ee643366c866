# SPDX-License-Identifier: GPL-3.0-or-later
"""Mosquitto's programs and Paho, from Debian: on further ports, with TLS and over a WebSocket."""

import queue
import shutil
import tempfile
import unittest
from pathlib import Path

from cluster import Node, await_that
from links import Link
from ports import free_port
from processes import run
from wire import Device

try:
    from paho.mqtt import client as paho
except ImportError:
    paho = None


class ClientsTest(unittest.TestCase):
    options = ()

    @classmethod
    def setUpClass(cls):
        folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.certificate, key = f"{folder}/node.pem", f"{folder}/node.key"
        names = ["-subj", "/CN=n", "-addext", "subjectAltName=IP:127.0.0.1,DNS:localhost"]
        files = ["-keyout", key, "-out", cls.certificate]
        run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", *names, *files)
        node = cls.enterClassContext(Node(folder, "n", *cls.options))
        cls.port, cls.further = node.port, free_port()
        Path(folder, "node.toml").write_text(f"mqtt-port = [{cls.further}]")
        node.start("--config", "node.toml", "--tls-cert", cls.certificate, "--tls-key", key)
        cls.addClassCleanup(node.terminate)

        def serves():
            try:
                device = Device(cls.further)
            except OSError:
                return False
            device.close()
            return device.code == 0

        await_that(serves)

    def mosquitto(self, program, *arguments, lines=""):
        broker = "-h", "localhost", "-p", str(self.further)
        return run(f"mosquitto_{program}", *broker, *arguments, input=lines).stdout

    @unittest.skipUnless(shutil.which("mosquitto_sub"), "mosquitto-clients is not installed")
    def test_mosquitto_resumes_a_backlog_in_each_version(self):
        lines = "".join(f"{n}\n" for n in range(300))
        for version, qos, tls in (("31", "1", False), ("311", "2", True), ("5", "1", True)):
            both = ["-V", version, "-q", qos, "-t", version, *["--cafile", self.certificate] * tls]
            session = [*both, "-c", "-i", version]
            self.mosquitto("sub", *session, "-E")
            self.mosquitto("pub", *both, "-l", lines=lines)
            self.assertEqual(self.mosquitto("sub", *session, "-C", "300"), lines)

    @unittest.skipUnless(paho, "python3-paho-mqtt is not installed")
    def test_paho_over_each_carrier(self):
        payload = bytes(range(256)) * 4096
        for transport, tls in (("tcp", True), ("websockets", False), ("websockets", True)):
            client = paho.Client(protocol=paho.MQTTv5, transport=transport)
            if tls:
                client.tls_set(self.certificate)
            heard = queue.Queue()
            client.on_message = lambda _, __, message, heard=heard: heard.put(message.payload)
            client.connect("localhost", self.port)
            client.loop_start()
            self.addCleanup(client.loop_stop)
            self.addCleanup(client.disconnect)
            client.subscribe(f"{transport}/{tls}", 2)
            client.publish(f"{transport}/{tls}", payload, 2)
            self.assertEqual(heard.get(timeout=60), payload)

    def test_all_that_a_client_sends_before_it_closes_counts(self):
        reader, writer = Device(self.port), Device(self.further)
        self.addCleanup(reader.close)
        reader.subscribe("hasty")
        writer.write(b"".join(writer.publish_packet("hasty", str(n)) for n in range(20000)))
        writer.close()
        self.assertEqual(len(reader.payloads_until(b"19999")), 19999)

    def test_a_further_port_serves_no_http(self):
        link = Link(self.further, {})
        self.addCleanup(link.close)
        self.assertEqual(link.ask("GET", "/status").status, 404)


class SocketThreadsTest(ClientsTest):
    options = ("--socket-threads", "2")
