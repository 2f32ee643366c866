# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules `unstored` and `last_value`."""

import random

import wire
from cluster import await_that
from wire import MqttTest


class TelemetryTest(MqttTest):
    def rule(self, **rule):
        self.root.at_follower.ok("POST", "/cluster/retention", rule)

    def test_unstored_messages_keep_their_place_on_all_nodes_and_after_an_election(self):
        self.rule(filter="tele/#", unstored=True)
        readers, chance = [self.device(node) for node in range(3)], random.Random(1)
        for reader in readers:
            reader.subscribe("tele/#", "tele/+")
        for node in range(3):
            writer = self.device(node)
            levels = [int(chance.random() < 0.1) for _ in range(2000)]
            writer.write(b"".join(writer.publish_packet(f"tele/{node}", str(number), qos)
                                  for number, qos in enumerate(levels)))
            for reader in readers:
                self.assertEqual([int(reader.message().payload) for _ in levels], [*range(2000)])
            self.assertEqual(len(self.stored(f"tele/{node}")), sum(levels))
            self.cluster.hand_over(self.cluster.followers[0])

    def test_properties_aliases_and_sizes(self):
        self.rule(filter="size", unstored=True)
        reader, writer = self.device(0), self.device(1)
        reader.subscribe("size")
        pair = (wire.USER, (b"a", b"b"))
        for topic, payload in (("size", b""), ("", b"x" * 2**20)):
            writer.publish(topic, payload, 0, properties=[(wire.ALIAS, 1), pair])
            self.assertEqual(reader.message(), ("size", payload, 0, False, False, 0, [pair]))
        self.assertEqual(self.stored("size"), [])

    def test_what_is_stored_all_the_same(self):
        self.rule(filter="s/#", unstored=True)
        member = self.device(0)
        member.subscribe("$share/g/s/job")
        writer = self.device(1)
        for topic in ("s/plain", "s/kept", "s/job"):
            writer.publish(topic, "1", 0, retain=topic == "s/kept")
        self.assertEqual(member.message().topic, "s/job")
        self.assertEqual((self.stored("s/plain"), self.stored("s/kept")), ([], [1]))
        self.root.ok("DELETE", "/cluster/retention?filter=s/%23")
        self.device(1).publish("s/plain", "2", 0)
        await_that(lambda: self.stored("s/plain") == [2])

    def test_only_the_last_value_stays_but_for_retained_ones_and_open_jobs(self):
        self.root.ok("PUT", "/queue/last", {"filter": "v/job"})
        writer, topics = self.device(0), ("v/plain", "v/kept", "v/job")
        for number in range(3):
            for topic in topics:
                writer.publish(topic, str(number), retain=(topic, number) == ("v/kept", 0))
        rule = {"filter": "v/+", "last_value": True}
        preview = self.root.ok("POST", "/cluster/retention/preview", rule)
        self.assertEqual(preview["removes"]["recipients"], {"v/plain": 2, "v/kept": 1})
        self.rule(**rule)
        await_that(lambda: [*map(self.stored, topics)] == [[2], [0, 2], [0, 1, 2]])
        self.cluster.hand_over(self.cluster.followers[0])
        self.root.ok("DELETE", "/queue/last")
        writer.publish("v/plain", "3")
        await_that(lambda: [*map(self.stored, topics)] == [[3], [0, 2], [2]])


class RightsTest(MqttTest):
    def test_rights_hold_for_unstored_messages(self):
        self.root.ok("POST", "/cluster/retention", {"filter": "#", "unstored": True})
        self.cluster.close_to_strangers()
        device = self.device(0, token=self.cluster.token("t", "publish:a/+,subscribe:+/b").secret)
        device.subscribe("#")
        for topic in ("a/a", "b/b", "a/b"):
            device.publish(topic, "1", 0)
        self.assertEqual(device.message().topic, "a/b")
