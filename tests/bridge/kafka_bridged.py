# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge between a cluster and the brokers of kafka.py."""

import json

import kafka
from bridged import BridgeTest
from cluster import await_that
from dsmsg import Draft

TOPIC, POSITIONS = "dsmsg-messages", "dsmsg-bridge-archive"


class KafkaTest(BridgeTest):
    def setUp(self):
        super().setUp()
        self.kafka = kafka.Kafka()
        self.addCleanup(self.kafka.stop)
        self.set_up_bridge(self.kafka)
        self.address = self.kafka.address

    def lines(self, *lines):
        return ["[archive]", 'to = "kafka"', f'brokers = "{self.address}"', *lines]

    def payloads(self):
        return [json.loads(record.value) for record in self.kafka.committed(TOPIC)]

    def send_to_anna(self, *payloads):
        self.client.send_many([Draft(payload, "anna") for payload in payloads])

    def cross(self, *payloads):
        """Returns when the last one is in the topic."""
        self.send_to_anna(*payloads)
        await_that(lambda: payloads[-1] in self.payloads())
