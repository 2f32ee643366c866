# SPDX-License-Identifier: GPL-3.0-or-later
"""Each event is delivered three times, and goes in and out while leaders and the bridge are killed.

DSMSG_TEST_EVENTS sets their number.
"""

import concurrent.futures
import json
import os
import random
import unittest

from cluster import await_that
from links import BROKEN, Link
from receiver import Bridge, Receiver
from sources import SECRET, create_hook, headers_of
from teams import SharedCluster

EVENTS = int(os.environ.get("DSMSG_TEST_EVENTS", "2000"))
KEYS = 50
KILLS = max(4, EVENTS // 2500)


class OnceTest(unittest.TestCase):
    def deliver_key(self, key):
        """Delivers a key's events in order: each twice in a row, and all again at the end."""
        dice, events = random.Random(key), range(key, EVENTS, KEYS)
        links = [Link(node.port, {}) for node in self.cluster.nodes]

        def is_taken(body):
            headers = headers_of("stripe", "", body)
            try:
                answer = dice.choice(links).ask("POST", "/hooks/pay", body, headers)
            except BROKEN:
                return False
            self.assertIn(answer.status, (200, 503), answer.text)
            return answer.status == 200

        for sent, event in enumerate([*sorted([*events] * 2), *events]):
            body = json.dumps({"id": f"evt_{event}", "customer": key, "pending": sent}).encode()
            await_that(lambda: is_taken(body))
        for link in links:
            link.close()

    def test_each_event_is_stored_once_and_arrives_in_order_under_one_id(self):
        cluster = self.cluster = self.enterContext(SharedCluster())
        cluster.close_to_strangers()
        create_hook(cluster.root, "pay", "stripe", key_from="body:customer")
        cluster.root.ok("PUT", "/queue/pay", {"lease": 2, "attempts": 0, "backoff": [0.1]})
        receiver = Receiver(self)
        bridge = Bridge(
            self, cluster.token("out", "consume:pay"), "pay", receiver.url, "at-once = 32"
        ).start()

        with concurrent.futures.ThreadPoolExecutor(KEYS) as pool:
            sources = [pool.submit(self.deliver_key, key) for key in range(KEYS)]
            for kill in range(1, KILLS + 1):
                await_that(lambda: len(receiver.received) >= kill * EVENTS // (KILLS + 1))
                if kill % 2:
                    leader = cluster.leader()
                    cluster.restart(leader)
                else:
                    bridge.kill()
                    bridge.start()
            for source in sources:
                source.result()
        cluster.find_leader()
        await_that(lambda: cluster.root.ok("GET", "/queue/pay")["totals"]["done"] >= EVENTS)

        stored = [one["msg_id"] for one in cluster.root.messages(recipient="pay")]
        self.assertEqual(sorted(stored), sorted(f"evt_{event}" for event in range(EVENTS)))
        arrived = {key: [] for key in range(KEYS)}
        for one in receiver.received:
            event = json.loads(one.body)
            self.assertEqual(one.id, "@hook:pay/" + event["id"])
            self.assertEqual(one.headers["webhook-signature"], one.signature(SECRET))
            if arrived[event["customer"]][-1:] != [event["id"]]:
                arrived[event["customer"]].append(event["id"])
        self.assertEqual(
            arrived, {key: [f"evt_{n}" for n in range(key, EVENTS, KEYS)] for key in arrived}
        )
        print(f"{EVENTS} events, {KILLS} kills, {len(receiver.received) - EVENTS} arrived again")
