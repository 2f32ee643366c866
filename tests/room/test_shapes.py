# SPDX-License-Identifier: GPL-3.0-or-later
"""The room counts what the disk holds, whatever a client makes grow.

Each test fills the room of a node in one shape, and compares the count with the files. A new kind
of row needs a shape here."""

import itertools
import socket
import unittest
from collections.abc import Callable

from cluster import Cluster, await_that
from links import Json, Link

ROOM = 12 * 2**20
FACTOR_MAX = 1.5  #: of the files to the count
FACTOR_MIN = 0.5


def field(text: str) -> bytes:
    return len(text).to_bytes(2, "big") + text.encode()


def packet(kind: int, body: bytes) -> bytes:
    length, rest = b"", len(body)
    while rest > 127:
        length, rest = length + bytes([rest & 127 | 128]), rest >> 7
    return bytes([kind]) + length + bytes([rest]) + body


class ShapesTest(unittest.TestCase):
    def setUp(self) -> None:
        quick = ("--ordering-window", "50", "--retention-interval", "100")
        cluster = self.enterContext(Cluster("--room", str(ROOM), *quick, size=1))
        self.node = cluster.nodes[0]
        self.node.await_ready()
        self.link = Link(self.node.port, {})
        self.addCleanup(self.link.close)
        self.numbers = itertools.count()

    def ok(self, *request: object) -> Json:
        answer = self.link.ask(*request)
        self.assertEqual(answer.status, 200, answer.text)
        return answer.body

    def used(self) -> int:
        return int(self.ok("GET", "/cluster/room")["used"])

    def send(self, count: int, message: Callable[[int], Json]) -> None:
        batch = [{"payload": 1, **message(next(self.numbers))} for _ in range(count)]
        self.assertEqual(self.ok("POST", "/send/batch", {"messages": batch})["status"], "ok")

    def settle_all(self, queue: str, most: int, **result: object) -> None:
        while jobs := self.ok("POST", f"/queue/{queue}/take", {"max": most})["messages"]:
            results = [{"lease": job["lease"], **result} for job in jobs]
            self.ok("POST", f"/queue/{queue}/settle", {"results": results})

    def make_queues(self, count: int, **rule: object) -> list[str]:
        names = [f"service-{number}" for number in range(count)]
        for name in names:
            self.ok("PUT", f"/queue/{name}", {"filter": "orders/#", **rule})
        return names

    def connect(self, client: str, lasts: bool) -> socket.socket:
        device = self.enterContext(socket.create_connection(("127.0.0.1", self.node.port), 30))
        flags = b"\0" if lasts else b"\2"
        device.sendall(packet(0x10, b"\0\4MQTT\4" + flags + b"\0\0" + field(client)))
        self.assertEqual(device.recv(4), b"\x20\2\0\0")
        return device

    def fill(self, step: Callable[[], object], percent: int = 60) -> None:
        """Repeats a step until the room counts so much, and compares that with the files."""
        for _ in range(2000):
            step()
            if (used := self.used()) >= ROOM * percent // 100:
                break
        self.link.close()
        self.node.terminate()
        files = sum(
            file.stat().st_blocks * 512 for file in self.node.data.rglob("*")
            if file.is_file() and not file.name.startswith("raft.db")
        )
        self.assertLess(files / used, FACTOR_MAX)
        self.assertGreater(files / used, FACTOR_MIN)

    def fill_with(self, count: int, message: Callable[[int], Json]) -> None:
        self.fill(lambda: self.send(count, message))

    def test_small_messages(self) -> None:
        self.fill_with(2000, lambda _: {"recipient": "log"})

    def test_messages_that_arrive_alone(self) -> None:
        self.fill(lambda: [self.send(1, lambda _: {"recipient": "log"}) for _ in range(200)], 12)

    def test_a_topic_and_a_sender_for_each_message(self) -> None:
        self.fill_with(2000, lambda n: {"recipient": f"fleet/{n}/engine/{n}", "sender": f"s{n}"})

    def test_a_recipient_for_each_message_with_a_ttl(self) -> None:
        self.fill_with(2000, lambda n: {"recipient": f"reply.{n}", "ttl": 86400})

    def test_jobs_with_keys_and_groups(self) -> None:
        self.ok("PUT", "/queue/mail", {})
        self.fill_with(1000, lambda n: {
            "recipient": "mail", "key": f"{n * 7919 % 9973:0200}", "group": f"tenant-{n % 997}",
        })

    def test_labelled_jobs(self) -> None:
        self.ok("PUT", "/queue/mail", {})
        self.fill_with(1000, lambda n: {"recipient": "mail", "job": {
            "name": f"send-{n % 50}", "ref": f"order-{n * 7919 % 99991}", "unique": f"u{n}",
        }})

    def test_dead_jobs(self) -> None:
        def step() -> None:
            self.send(500, lambda _: {"recipient": "mail"})
            # Larger entries would put bytes of the log among the files of the messages.
            self.settle_all("mail", 40, do="dead", reason="no such address " * 30)

        self.fill(step)

    def test_graphs(self) -> None:
        def step() -> None:
            graph = next(self.numbers)
            parts = [{"recipient": "parts", "msg_id": f"{graph}.{n}"} for n in range(40)]
            after = {"after": [part["msg_id"] for part in parts]}
            joins = [{"recipient": "joins", "job": after}] * 40
            self.ok("POST", "/send/graph", {"messages": parts + joins})

        self.fill(step)

    def test_chains(self) -> None:
        def step() -> None:
            chain = next(self.numbers)
            self.ok("POST", "/send/graph", {"messages": [
                {"recipient": "steps", "msg_id": f"{chain}.{n}"}
                | ({"job": {"after": [f"{chain}.{n - 1}"]}} if n else {}) for n in range(500)
            ]})

        self.fill(step)

    def test_a_backlog_of_filtered_queues(self) -> None:
        self.make_queues(20)
        self.fill_with(200, lambda _: {"recipient": "orders/paid"})

    def test_done_jobs_of_filtered_queues(self) -> None:
        queues = self.make_queues(10, keep_done=86400)

        def step() -> None:
            self.send(500, lambda _: {"recipient": "orders/paid", "job": {"name": "book"}})
            for queue in queues:
                self.settle_all(queue, 500, do="done")

        self.fill(step)

    def test_a_backlog_of_endpoints(self) -> None:
        for number in range(200):
            endpoint = {"url": "https://shop.example/events", "filters": ["orders/#"]}
            self.ok("POST", "/endpoints", {"name": f"shop-{number}", **endpoint})
        self.fill_with(20, lambda _: {"recipient": "orders/paid"})

    def test_retained_topics(self) -> None:
        device = self.connect("sensor", lasts=False)

        def step() -> None:
            last = self.ok("GET", "/status")["committed_seq"] + 1000
            device.sendall(b"".join(
                packet(0x31, field(f"plant/{next(self.numbers)}/heat") + b"21") for _ in range(1000)
            ))
            await_that(lambda: self.ok("GET", "/status")["committed_seq"] >= last)

        self.fill(step)

    def test_subscriptions_of_sessions(self) -> None:
        def step() -> None:
            number = next(self.numbers)
            device = self.connect(f"device-{number}", lasts=True)
            filters = b"".join(field(f"plant/{number}/{n:0100}/#") + b"\1" for n in range(100))
            device.sendall(packet(0x82, b"\0\1" + filters))
            self.assertEqual(device.recv(200)[:1], b"\x90")
            device.close()

        self.fill(step, 20)
