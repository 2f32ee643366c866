# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings that an import prints start a node, which then does what Mosquitto did."""

import contextlib
import socket
import ssl

import wire
from cluster import PROGRAMS, Node, environment_in
from links import BINARY, UPGRADE, Link, frame_of
from migration import CommandTest, mosquitto, needs_mosquitto
from ports import free_port
from processes import make_certificate, run


def page_connects(port):
    """Whether an anonymous page of a foreign origin is admitted."""
    headers = {"Host": "home.example", "Origin": "https://other.example", "User-Agent": "Mozilla/5",
               "Sec-WebSocket-Protocol": "mqtt", **UPGRADE}
    with socket.create_connection(("127.0.0.1", port), wire.TIMEOUT_SECONDS) as link:
        if Link(0, {}).over(link).ask("GET", "/mqtt", "", headers).status != 101:
            return False
        body = wire.sized("MQTT") + b"\4\2\0\0" + wire.sized("page")
        link.sendall(frame_of(BINARY, wire.packet(0x10, body)))
        with link.makefile("rb") as answer:
            return answer.read(6)[2:] == b"\x20\2\0\0"


def device(port, name="", **more):
    return contextlib.closing(wire.Device(port, name, version=4, **more))


def arriving(port, topic, payload):
    with device(port) as reader, device(port) as writer:
        reader.subscribe(topic, "end")
        writer.publish(topic, payload)
        writer.publish("end", "end")
        return [len(one) for one in reader.payloads_until()]


def window(port):
    """How many messages come without an acknowledgement."""
    with device(port) as reader, device(port) as writer:
        reader.subscribe("window")
        for _ in range(100):
            writer.publish("window", "1")
        counts = []
        while len(counts) < 10 or len(set(counts[-10:])) > 1 or not counts[-1]:
            reader.ping()
            counts.append(len(reader.early))
        return counts[-1]


class SettingsTest(CommandTest):
    def configure(self, more):
        self.port = free_port()
        self.write("mosquitto.conf", "allow_anonymous true\nset_tcp_nodelay true\n"
                   f"listener {self.port} 127.0.0.1\n{more}")

    def move(self, *ports):
        """The steps of the manual. Returns the remarks."""
        words = ("import", "mosquitto.conf", "--listener", ",".join(map(str, (self.port, *ports))))
        dry = self.mqtt(*words, "--dry-run")
        self.write("node.toml", dry.stdout)
        node = self.enterContext(Node(self.folder, "n", "--config", "node.toml"))
        node.start_and_wait()
        self.access = {"DSMSG_NODES": node.url}
        run(PROGRAMS / "dsmsg", *"token create root --allow administer --out root.token".split(),
            cwd=self.folder, env=environment_in(self.folder) | self.access)
        self.mqtt(*words, "--token-file", "root.token")
        return dry.stderr

    @needs_mosquitto
    def test_the_defaults_of_an_open_broker(self):
        def behaviour():
            return (page_connects(web), arriving(self.port, "$aws/things/lamp", "1"),
                    arriving(self.port, "devices", bytes(1_200_000)), window(self.port))

        web = free_port()
        self.configure(f"listener {web} 127.0.0.1\nprotocol websockets\n")
        with mosquitto(self.folder, web):
            self.assertEqual(behaviour(), (True, [1], [1_200_000], 20))
        remarks = self.move(web)
        self.assertEqual(behaviour(), (True, [1], [1_200_000], 20))
        for default in ("allow-origin", "mqtt-max-backlog", "mqtt-keep", "mqtt-in-flight", "1024"):
            self.assertIn(default, remarks)

    def test_limits_and_no_page_without_a_listener_for_pages(self):
        self.configure("max_inflight_messages 80\nmax_queued_messages 90\n"
                       "message_size_limit 500\n")
        self.assertIn("drops the oldest", self.move())
        self.assertEqual(window(self.port), 80)
        self.assertEqual(arriving(self.port, "a", bytes(500)), [500])
        self.assertRaises(ConnectionError, arriving, self.port, "a", bytes(501))
        self.assertFalse(page_connects(self.port))
        with device(self.port, "away", lasts=1) as away:
            away.subscribe("queued")
        with device(self.port) as writer:
            for payload in (*map(str, range(100)), "end"):
                writer.publish("queued", payload)
        with device(self.port, "away", lasts=1) as back:
            self.assertEqual(back.payloads_until(), [str(n).encode() for n in range(11, 100)])

    def test_a_plain_listener_needs_a_setting_in_a_cluster_of_init(self):
        self.configure("")
        self.assertIn('set tls = "optional"', self.move())

    def test_a_broker_with_only_tls(self):
        make_certificate(self.folder, "server", hosts="IP:127.0.0.1")
        self.configure("certfile server.pem\nkeyfile server.key\n"
                       "persistent_client_expiration 99y\n")
        self.assertIn("also accepts clients without TLS", self.move())
        context = ssl.create_default_context(cafile=self.folder / "server.pem")
        with (socket.create_connection(("127.0.0.1", self.port), wire.TIMEOUT_SECONDS) as plain,
              context.wrap_socket(plain, server_hostname="127.0.0.1") as link):
            link.sendall(wire.packet(0x10, wire.sized("MQTT") + b"\4\2\0\0" + wire.sized("a")))
            self.assertEqual(link.recv(4), b"\x20\2\0\0")
