# SPDX-License-Identifier: GPL-3.0-or-later
"""No message stops the bridge to Kafka, and no other trouble makes it pass a message."""

import ctypes

from bridged import BridgeTest

from .fixture import KafkaTest, noise

PRODUCE, INVALID_RECORD = 0, 87  # numbers of Kafka's protocol


class TestRefusals(KafkaTest):
    def test_only_messages_that_are_too_large_are_set_aside(self):
        self.kafka.create(self.topic, {"max.message.bytes": "20000"})
        properties = ["compression.type = 'gzip'", "message.max.bytes = 500000"]
        properties += ["queue.buffering.max.kbytes = 1", "queue.buffering.max.messages = 1"]
        small = [noise(2000) for _ in range(30)]
        compressible = "x" * 100_000
        self.send_to_anna(*small, noise(60_000), compressible, "x" * 600_000)
        self.configure(*self.lines(properties=properties))
        self.await_report(seq=33, set_aside=2)
        (first, by_topic), (second, by_property) = self.set_aside()
        self.assertEqual(first, self.stored("anna")[30]["msg_id"] + " (seq 31)")
        self.assertIn(f"max.message.bytes of topic {self.topic}", by_topic)
        self.assertIn("(seq 33)", second)
        self.assertIn("property message.max.bytes", by_property)
        # The last record is a note, and it is the position too.
        self.stop_bridge()
        self.start_bridge()
        self.cross("after")
        epoch = self.kafka.ask("transaction", self.positions)["epoch"]
        self.assertEqual(len(self.set_aside()), 2)
        self.assertEqual(self.kafka.ask("transaction", self.positions)["epoch"], epoch)
        self.assertEqual(self.payloads(), [*small, compressible, "after"])

    def test_a_bridge_can_wait_until_the_limit_is_raised(self):
        self.kafka.create(self.topic, {"max.message.bytes": "20000"})
        large = noise(60_000)
        self.send_to_anna(1, large, 2)
        self.configure(*self.lines("wait-if-refused = true"))
        self.await_trouble("message 2 is refused")
        self.await_report(seq=1)
        self.assertEqual(self.payloads(), [1])
        self.kafka.configure(self.topic, {"max.message.bytes": "200000"})
        self.await_records(3)
        self.assertEqual((self.payloads(), self.set_aside()), ([1, large, 2], []))

    def test_a_mebibyte_meets_the_default_limit_of_the_brokers(self):
        self.configure(*self.lines())
        fits, largest = "x" * 1_040_000, "x" * ((1 << 20) - 2)
        self.cross(fits, largest, 1)
        self.assertEqual(self.payloads(), [fits, 1])
        self.assertIn("max.message.bytes of topic", self.set_aside()[0][1])

    def test_headers_count_for_the_size_of_a_record(self):
        self.kafka.create(self.topic, {"max.message.bytes": "20000"})
        for number, size in enumerate([12_000, 12_000, 30_000, 12_000]):
            self.send_with({"noise": noise(size)}, number)
        self.configure(*self.lines())
        self.await_records(3)
        self.assertEqual(self.payloads(), [0, 1, 3])
        self.assertIn("and its headers, is larger than", self.set_aside()[0][1])

    def test_a_position_that_is_refused_passes_no_message(self):
        self.kafka.create(self.positions, {"cleanup.policy": "compact", "max.message.bytes": "10"})
        self.configure(*self.lines())
        self.send_to_anna(1)
        self.await_log(f"cannot write the position to topic {self.positions}")
        self.kafka.configure(self.positions, {"max.message.bytes": "1000"})
        self.cross(2)
        self.assertEqual(self.payloads(), [1, 2])
        self.assertEqual(self.set_aside(), [])


class TestSchemas(BridgeTest):
    def test_a_topic_that_validates_schemas_is_named(self):
        """Apache's brokers validate none, so the mock cluster of librdkafka gives the error."""
        library = ctypes.CDLL("librdkafka.so.1")
        library.rd_kafka_new.restype = library.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
        library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
        client = ctypes.c_void_p(library.rd_kafka_new(0, None, None, 0))
        self.addCleanup(library.rd_kafka_destroy, client)
        mock = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(client, 1))
        self.addCleanup(library.rd_kafka_mock_cluster_destroy, mock)
        for topic in [b"dsmsg-messages", b"dsmsg-bridge-archive"]:
            library.rd_kafka_mock_topic_create(mock, topic, 1, 1)
        errors = (ctypes.c_int * 999)(*[INVALID_RECORD] * 999)
        library.rd_kafka_mock_push_request_errors_array(mock, PRODUCE, ctypes.c_size_t(999), errors)
        self.set_up_bridge(None)
        address = library.rd_kafka_mock_cluster_bootstraps(mock).decode()
        self.begin("[archive]", 'to = "kafka"', f'brokers = "{address}"')
        self.client.send(1, "anna")
        self.await_trouble("validates schemas")
        self.assertEqual((self.report()["seq"], self.report().get("set_aside", 0)), (0, 0))
