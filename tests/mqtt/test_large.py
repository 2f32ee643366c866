# SPDX-License-Identifier: GPL-3.0-or-later
"""With the defaults, the largest message passes every way, and large ones cannot fill a node."""

import base64
import fcntl
import random
import select
import shutil
import socket
import subprocess
import sys
import termios
import unittest
from contextlib import closing
from pathlib import Path

import wire
from cluster import SANITIZED, TIMEOUT_SECONDS, await_that
from dsmsg import Client
from links import Link
from processes import run_cli
from teams import SharedCluster
from wire import MqttTest

MIB = 1 << 20
LARGEST = 32 * MIB
PICTURE = random.Random(1).randbytes(LARGEST)
FITTING = 192 * MIB // LARGEST  #: of the largest messages in one token's buffers on a node
JAVASCRIPT = Path(__file__).resolve().parents[2] / "core/client/javascript/index.js"


def unread(link: socket.socket) -> int:
    return int.from_bytes(fcntl.ioctl(link, termios.FIONREAD, bytes(4)), sys.byteorder)


class LargeTest(MqttTest):
    @classmethod
    def setUpClass(cls) -> None:
        """A build without optimisation needs seconds for such a message, hence the timeouts."""
        patient = ("--write-timeout", "60000", "--stream-stall-timeout", "600000")
        cls.cluster = cls.enterClassContext(SharedCluster(*patient, election_ms=("5000", "6000")))
        cls.cluster.find_leader()
        cls.root = cls.cluster.root
        cls.follower = cls.cluster.followers[0]
        cls.url = cls.cluster.urls[cls.follower]
        cls.root.at_follower.send("ready", "ready")
        cls.root.at_follower.find(limit=1)


@unittest.skipIf(SANITIZED, "the clients' timeouts are too short for such programs")
class WaysTest(LargeTest):
    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        camera = wire.Device(cls.cluster.nodes[cls.follower].port, "camera", version=4)
        cls.addClassCleanup(camera.close)
        camera.publish("picture", PICTURE, retain=True)

    def test_a_subscriber_gets_it(self) -> None:
        device = self.device(self.cluster.followers[1], version=4)
        device.subscribe("picture")
        self.assertTrue(device.message().payload == PICTURE)

    def test_a_websocket_gets_it_and_stays_open(self) -> None:
        reader = self.root.at_follower.websocket()
        self.addCleanup(reader.close)
        reader.ask(type="sub", sub=1, after=0, recipient="picture", credit=1)
        (message,) = reader.frame()["messages"]
        self.assertTrue(base64.b64decode(message["payload"]["base64"]) == PICTURE)
        self.assertIsNotNone(reader.ask(type="sub", sub=2, recipient="other", credit=1))

    def test_python_reads_it_and_a_worker_passes_it_on(self) -> None:
        client = self.enterContext(Client(self.url))
        self.assertTrue(next(client.subscribe("picture")).body()[0] == PICTURE)
        self.dsmsg_work("picture", "cat", "--send-output", "copy")
        self.assertTrue(next(client.subscribe("copy")).body()[0] == PICTURE)

    @unittest.skipUnless(shutil.which("node"), "needs Node.js")
    def test_javascript_reads_it(self) -> None:
        program = f"""import {{ bodyOf, Client }} from "{JAVASCRIPT}";
            const client = new Client("{self.url}");
            for await (const message of client.subscribe("picture")) {{
                console.log(bodyOf(message).data.length);
                process.exit();
            }}"""
        said = subprocess.check_output(["node", "--input-type=module", "-e", program],
                                       timeout=TIMEOUT_SECONDS)
        self.assertEqual(int(said), LARGEST)

    def test_text_that_would_swell_in_json_reaches_a_worker(self) -> None:
        self.device(self.follower).publish("dark", bytes(LARGEST))
        self.assertEqual(int(self.dsmsg_work("dark", "wc -c")), LARGEST)

    def dsmsg_work(self, queue: str, command: str, *more: str) -> str:
        return run_cli(self.cluster.folder, "work", queue, "--drain", "--exec", command, *more,
                       nodes=self.url, code=0).stdout


class BoundsTest(LargeTest):
    def test_subscribers_take_turns_and_small_messages_pass(self) -> None:
        devices = [self.device(self.follower) for _ in range(FITTING + 2)]
        small = self.device(self.follower)
        for device in devices:
            device.subscribe("firmware")
        small.subscribe("small")
        self.device(self.cluster.leading).publish("firmware", PICTURE)

        def served() -> list[wire.Device]:
            ready = select.select([device.socket for device in devices], [], [], 0)[0]
            return [device for device in devices if device.socket in ready]

        await_that(lambda: len(served()) >= FITTING - 1)
        small.publish("small", "1")
        self.assertEqual(small.message().payload, b"1")
        self.assertLessEqual(len(served()), FITTING)
        while devices:
            device = await_that(served)[0]
            self.assertTrue(device.message().payload == PICTURE)
            devices.remove(device)

    def test_streams_take_turns(self) -> None:
        links = [self.root.at_follower.link() for _ in range(FITTING)]
        for link in links:
            self.addCleanup(link.close)
            link.ask("GET", "/events?recipient=film")
        self.device(self.cluster.leading).publish("film", PICTURE)

        def served() -> list[Link]:
            return [link for link in links if unread(link.socket) > 10_000]

        await_that(lambda: len(served()) >= FITTING - 1)  # they get base64, which is longer
        reader = self.root.at_follower
        await_that(lambda: reader.once("GET", "/messages?recipient=film").status == 503)
        (waiting,) = (link for link in links if link not in served())
        for link in served():
            link.close()
        self.assertEqual(waiting.event()[1]["recipient"], "film")

    def test_a_publisher_waits_while_others_hold_the_buffers(self) -> None:
        slow = [self.device(self.follower) for _ in range(FITTING)]
        for device in slow:
            device.write(device.publish_packet("slow", PICTURE[:-MIB // 2], 1)[:100])
        camera = self.device(self.follower, version=4)
        camera.publish("small", "1")
        data = camera.publish_packet("late", PICTURE[:5 * MIB], 1)
        camera.write(data[:100])
        self.device(self.follower).publish("small", "2")
        slow[0].close()
        camera.write(data[100:])
        self.assertEqual(camera.reason(wire.PUBACK), 0)

    def test_unfinished_bodies_are_bounded_and_small_requests_pass(self) -> None:
        head = b"POST /hooks/none HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n" % (LARGEST + 1)
        address = ("127.0.0.1", self.cluster.nodes[self.follower].port)
        links = [self.enterContext(socket.create_connection(address)) for _ in range(FITTING + 1)]
        for link in links:
            link.sendall(head + PICTURE)
        refused = await_that(lambda: select.select(links, [], [], 0)[0])[0]
        self.assertIn(b" 503 ", refused.recv(100))
        self.root.at_follower.send("small", "passes")
        for link in links:
            link.close()
        self.root.at_follower.ok("POST", "/in/large", PICTURE[:3 * MIB])

    def test_only_messages_may_be_large(self) -> None:
        answer = self.root.ask("PUT", "/queue/q", b" " * (8 * MIB) + b"{}")
        self.assertEqual((answer.status, answer.body["code"]), (413, "too_large"))


class SharesTest(LargeTest):
    """One token holds all the buffers that it gets, and another still passes a large message."""

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.cluster.close_to_strangers()
        cls.greedy, cls.other = (cls.cluster.token(name, "send:*,consume:*").at_follower
                                 for name in ("greedy", "other"))
        cls.seq = cls.other.ok("POST", "/in/stored", PICTURE)["seq"]

    def test_mqtt_subscribers(self) -> None:
        idle = [self.device(self.follower, token=self.greedy.secret) for _ in range(FITTING + 2)]
        for device in idle:
            device.subscribe("first")
        other = self.device(self.follower, token=self.other.secret)
        other.subscribe("second")
        other.publish("first", PICTURE)
        await_that(lambda: sum(unread(device.socket) > 0 for device in idle) >= FITTING - 1)
        self.other.ok("POST", "/in/second", PICTURE)
        self.assertTrue(other.message().payload == PICTURE)

    def test_mqtt_publishers(self) -> None:
        for _ in range(FITTING + 2):
            device = self.device(self.follower, token=self.greedy.secret)
            device.write(device.publish_packet("slow", PICTURE[:-MIB // 2], 1)[:100])
        other = self.device(self.follower, token=self.other.secret)
        self.assertEqual(other.publish("passes", PICTURE), 0)

    def test_streams(self) -> None:
        links = [self.enterContext(closing(self.greedy.link())) for _ in range(FITTING + 2)]
        for link in links:
            link.ask("GET", "/events?recipient=stored&after=0")
        await_that(lambda: sum(unread(link.socket) > 10_000 for link in links) >= FITTING - 1)
        with closing(self.other.link()) as link:
            link.ask("GET", "/events?recipient=stored&after=0")
            self.assertEqual(link.event()[1]["seq"], self.seq)

    def test_bodies_and_takes(self) -> None:
        path = f"/messages/{self.seq}/body"
        for _ in range(FITTING + 2):
            link = self.enterContext(closing(self.greedy.link())).begin("GET", path)
            await_that(lambda link=link: unread(link.socket))
        self.assertEqual(link.answer().status, 503)
        self.assertEqual(self.greedy.once("POST", "/queue/stored/take", {}).status, 503)
        self.assertEqual(self.other.once("POST", "/queue/stored/take", {}).status, 200)
