# SPDX-License-Identifier: GPL-3.0-or-later
"""The bridge's position survives what Kafka does to topics and to producers."""

import unittest
import unittest.mock

import kafka
from cluster import await_that
from kafka_bridged import POSITIONS, TOPIC, KafkaTest
from kafka_log import batch_of

END_TRANSACTION = 26
# What dsmsg-bridge wrote before it could set messages aside, apart from the cluster's id.
EARLIER_POSITION = '{"cluster_id":"%s","seq":2}'


class TestPositions(KafkaTest):
    def ends(self):
        with self.kafka.at_once():
            return {each: each.end for topic in self.kafka.topics.values() for each in topic}

    def go_back(self, ends, *topics):
        with self.kafka.at_once():
            for topic in topics:
                for partition in self.kafka.topics[topic]:
                    partition.truncate(ends[partition])

    def create_anew(self, *topics, partitions=4):
        with self.kafka.at_once():
            for topic in topics:
                self.kafka.create(topic, partitions, self.kafka.settings[topic])

    def test_a_position_of_an_earlier_version_is_read(self):
        self.send_to_anna(1, 2)
        position = EARLIER_POSITION % self.client.request("GET", "/messages")["cluster_id"]
        self.kafka.create(POSITIONS, 3, {"cleanup.policy": "compact"})
        partition = self.kafka.topics[POSITIONS][0]
        partition.store(batch_of(POSITIONS.encode(), position.encode(), 1, 0))
        partition.settle(1, 0, True)
        self.configure(*self.lines())
        self.cross(3)
        self.assertEqual(self.payloads(), [3])

    def test_a_failover_to_a_copy_that_is_behind(self):
        self.configure(*self.lines())
        self.cross(1)
        ends = self.ends()
        self.cross(2, 3)
        self.go_back(ends, TOPIC, POSITIONS)
        self.cross(4)
        self.assertEqual(self.payloads(), [1, 2, 3, 4])

    def test_only_the_position_is_lost(self):
        self.configure(*self.lines())
        self.cross(1)
        ends = self.ends()
        self.cross(2)
        self.go_back(ends, POSITIONS)
        self.cross(3)
        self.create_anew(POSITIONS)
        self.cross(4)
        self.assertEqual(self.payloads(), [1, 2, 3, 4])

    def test_the_position_and_some_of_the_records_are_lost(self):
        self.configure(*self.lines())
        self.cross(1)
        earlier = self.ends()
        self.cross(2)
        later = self.ends()
        self.cross(3)
        with self.kafka.at_once():
            self.go_back(earlier, POSITIONS)
            self.go_back(later, TOPIC)
        self.send_to_anna(4)
        self.await_trouble("gone back from message 3 to 1, and it is unclear")
        self.assertEqual(self.payloads(), [1, 2])

    def test_topics_are_created_anew(self):
        """Both topics: the bridge starts over, even if idle. One topic: it reports the loss."""
        self.configure(*self.lines())
        self.cross(1, 2)
        self.create_anew(TOPIC, POSITIONS)
        self.cross(3)
        self.assertEqual(self.payloads(), [1, 2, 3])
        self.create_anew(TOPIC, POSITIONS, partitions=1)
        await_that(lambda: self.payloads() == [1, 2, 3])
        self.await_log("has 1 partitions instead of 4")
        self.create_anew(TOPIC, partitions=1)
        self.cross(4)
        self.await_log(f"topic {TOPIC} has lost records in partition 0")
        self.assertEqual(self.payloads(), [4])

    def test_a_position_that_retention_has_deleted_is_not_taken_for_none(self):
        self.configure(*self.lines())
        self.cross(1)
        self.stop_bridge()
        self.kafka.topics[POSITIONS][0].delete_all()
        self.start_bridge()
        self.await_trouble("position was deleted")
        self.assertEqual(self.payloads(), [1])

    def test_expiry_and_timeout_are_not_another_program(self):
        self.configure(*self.lines())
        self.cross(1)
        transactions = self.kafka.transactions[POSITIONS]
        transactions.expire()
        self.cross(2)
        *versions, end_transaction = kafka.HANDLERS[END_TRANSACTION]

        def end_too_late(*request):
            transactions.time_out()
            return end_transaction(*request)

        with unittest.mock.patch.dict(kafka.HANDLERS, {END_TRANSACTION: (*versions, end_too_late)}):
            self.send_to_anna(3)
            self.await_log("longer than transaction.timeout.ms")
        self.cross(4)
        self.assertEqual(self.payloads(), [1, 2, 3, 4])
        self.assertNotIn("another program", self.log.read_text())

    def test_an_idle_bridge_notices_silent_brokers(self):
        self.configure(*self.lines())
        self.cross(1)
        self.kafka.answering.clear()
        self.await_trouble("See whether the brokers run")
        self.kafka.answering.set()
        self.cross(2)
        self.assertEqual(self.payloads(), [1, 2])


if __name__ == "__main__":
    unittest.main()
