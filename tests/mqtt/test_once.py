# SPDX-License-Identifier: GPL-3.0-or-later
"""QoS 2 from many publishers to lasting sessions, while leaders die and clients change nodes.

DSMSG_TEST_MESSAGES sets the size; 100000 is the full one.
"""

import os
import random
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor

import wire
from cluster import Cluster
from wire import Device

MESSAGES = int(os.environ.get("DSMSG_TEST_MESSAGES", "10000"))
PUBLISHERS, WINDOW = 100, 5
EACH = MESSAGES // PUBLISHERS
KILL_EVERY = 5 if MESSAGES > 10000 else 1.5


class OnceTest(unittest.TestCase):
    def visit(self, name, work):
        """Calls `work` with a connection to some node, until it returns true."""
        chance, was_there = random.Random(name), False
        while not self.failed.is_set():
            device = None
            try:
                device = Device(chance.choice(self.cluster.nodes).port, name, lasts=3600)
                if device.code == 0:
                    self.assertTrue(device.resumed or not was_there, name)
                    was_there = True
                    if work(device, chance.randrange(200, 4000)):
                        return
            except OSError:
                time.sleep(0.05)
            except BaseException:
                self.failed.set()
                raise
            finally:
                if device:
                    device.close()

    def publish(self, number):
        numbers, open_ = iter(range(EACH)), {}  # by packet id: the number, or None once received

        def work(device, packets):
            for packet_id, value in open_.items():
                if value is None:
                    device.ack(wire.PUBREL, packet_id)
                else:
                    device.write(
                        device.publish_packet(f"p/{number}", str(value), 2, again=packet_id)
                    )
            for _ in range(packets // 10):
                # The few packet ids come again at once.
                for packet_id in sorted(set(range(1, WINDOW + 1)) - open_.keys()):
                    if (value := next(numbers, None)) is not None:
                        open_[packet_id], device.last_id = value, packet_id - 1
                        device.write(device.publish_packet(f"p/{number}", str(value), 2))
                if not open_:
                    return True
                first, body = device.read()
                if first >> 4 == wire.PUBREC:
                    packet_id = body.number(2)
                    self.assertEqual(body.number(1), 0)
                    open_[packet_id] = None
                    device.ack(wire.PUBREL, packet_id)
                elif first >> 4 == wire.PUBCOMP:
                    del open_[body.number(2)]

        self.visit(f"publisher{number}", work)

    def subscribe(self, name):
        got, held = {f"p/{n}": [] for n in range(PUBLISHERS)}, set()

        def work(device, packets):
            for _ in range(packets):
                first, body = device.read()
                if first >> 4 == wire.PUBLISH:
                    message = device.parsed(first, body)
                    if message.topic == "p/end":
                        return True
                    if message.id not in held:
                        held.add(message.id)
                        got[message.topic].append(int(message.payload))
                    device.ack(wire.PUBREC, message.id)
                elif first >> 4 == wire.PUBREL:
                    held.discard(packet_id := body.number(2))
                    device.ack(wire.PUBCOMP, packet_id)

        self.visit(name, work)
        return got

    def test_each_arrives_once_and_in_the_order_of_its_publisher(self):
        self.cluster, self.failed = Cluster("--replication-mode", "async"), threading.Event()
        self.addCleanup(self.cluster.stop)
        self.cluster.leader()
        names = ("reader1", "reader2")
        for name in names:
            self.visit(name, lambda device, _: device.subscribe("p/+", options=2))
        with ThreadPoolExecutor(PUBLISHERS + len(names)) as pool:
            readers = [pool.submit(self.subscribe, name) for name in names]
            publishers = [pool.submit(self.publish, n) for n in range(PUBLISHERS)]
            kills, has_ended = 0, False
            while not all(reader.done() for reader in readers):
                self.failed.wait(KILL_EVERY)
                self.cluster.kill(leader := self.cluster.leader())
                self.cluster.restart(leader)
                kills += 1
                if not has_ended and all(one.done() for one in publishers):
                    self.visit("end", lambda device, _: device.publish("p/end", "") == 0)
                    has_ended = True
        for publisher in publishers:
            publisher.result()
        for reader in readers:
            for topic, values in reader.result().items():
                self.assertEqual(values, list(range(EACH)), topic)
        print(f"{MESSAGES} messages, {kills} leaders killed")
