# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages cross the bridge to Kafka once and in order, whichever process is killed."""

import ctypes
import json
import shutil
import subprocess
import unittest
import unittest.mock
import urllib.parse
import urllib.request

import kafka
from bridged import ASYNC, MESSAGES
from cluster import await_that
from dsmsg import Draft
from kafka_bridged import KafkaTest

SEPARATOR = "\x1f"


@unittest.skipUnless(shutil.which("kcat"), "kcat is not installed")
class KcatTest(KafkaTest):
    """The records are read by a third-party consumer."""

    down = None

    def break_server(self, dice):
        """Takes one broker down at a time, so that two always run."""
        if self.down is not None:
            self.kafka.start(self.down)
        self.down = dice.randrange(3)
        self.kafka.crash(self.down)

    def read(self, topic="dsmsg-messages", form="%k %s", level="read_committed"):
        """What a consumer of Kafka gets, each record in this form of kcat's."""
        command = ["kcat", "-C", "-q", "-e", "-b", self.address, "-t", topic]
        command += ["-X", f"isolation.level={level}", "-f", form + SEPARATOR]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.split(
            SEPARATOR
        )[:-1]


class TestKills(KcatTest):
    def test_messages_become_records(self):
        self.configure(*self.lines())
        self.in_parts(self.send)
        await_that(lambda: len(self.read()) >= MESSAGES)
        records = [record.split() for record in self.read()]
        self.assert_in_order([(recipient, int(payload)) for recipient, payload in records])


class TestKillsInAsync(TestKills):
    options = ASYNC


class TestKafka(KcatTest):
    def test_brokers_that_others_wrote(self):
        """The mock cluster of librdkafka, all of which goes down for a moment."""
        library = ctypes.CDLL("librdkafka.so.1")
        library.rd_kafka_new.restype = library.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
        library.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p
        client = ctypes.c_void_p(library.rd_kafka_new(0, None, None, 0))
        self.addCleanup(library.rd_kafka_destroy, client)
        cluster = ctypes.c_void_p(library.rd_kafka_mock_cluster_new(client, 3))
        self.addCleanup(library.rd_kafka_mock_cluster_destroy, cluster)
        for topic in [b"dsmsg-messages", b"dsmsg-bridge-archive"]:
            library.rd_kafka_mock_topic_create(cluster, topic, 4, 3)
        self.address = library.rd_kafka_mock_cluster_bootstraps(cluster).decode()
        self.write(*self.lines())
        self.start_bridge()
        self.addCleanup(self.stop_bridge)
        self.client.send_many([Draft(number, "anna") for number in range(2000)])
        await_that(self.read)
        library.rd_kafka_mock_broker_set_down(cluster, -1)
        self.client.send_many([Draft(number, "anna") for number in range(2000, 4000)])
        library.rd_kafka_mock_broker_set_up(cluster, -1)
        await_that(lambda: len(self.read()) >= 4000)
        self.assertEqual(self.read(), [f"anna {number}" for number in range(4000)])

    def test_a_bridge_that_dies_while_it_commits(self):
        """What Kafka had not committed by then is in the topic twice, and consumers see one."""
        self.configure(*self.lines())
        end_transaction = kafka.HANDLERS[26][2]

        def die_before(*_):
            self.bridge.kill()
            raise ConnectionError

        def die_after(*request):
            answer = end_transaction(*request)
            self.bridge.kill()
            return answer

        for number, die in enumerate([die_before, die_after]):
            with unittest.mock.patch.dict(kafka.HANDLERS, {26: (0, 1, die)}):
                self.client.send(number, "anna")
                self.bridge.wait()
            self.start_bridge()
        self.client.send(2, "anna")
        await_that(lambda: len(self.read()) >= 3)
        self.assertEqual(self.read(), ["anna 0", "anna 1", "anna 2"])
        self.assertEqual(len(self.read(level="read_uncommitted")), 4)

    def assert_position_is_found(self, change):
        """`change` does something to the end of its partition."""
        self.configure(*self.lines())
        self.client.send(1, "anna")
        await_that(lambda: len(self.read()) == 1)
        self.stop_bridge()
        change(self.kafka.topics["dsmsg-bridge-archive"][0])
        self.start_bridge()
        self.client.send(2, "anna")
        await_that(lambda: len(self.read()) > 1)
        self.assertEqual(self.read(), ["anna 1", "anna 2"])

    def test_position_before_many_aborted_transactions(self):
        def change(partition):
            for _ in range(2000):
                partition.settle(1, 0, False)

        self.assert_position_is_found(change)

    def test_position_before_a_gap(self):
        def change(partition):
            partition.settle(1, 0, False)
            partition.forget(2)

        self.assert_position_is_found(change)

    def test_records_carry_messages_as_they_were_sent(self):
        self.configure(*self.lines('topic = "copy"', 'sender = "ada"'))
        sent = {
            "bo/b *.> ü\t☃": '{"n":12345678901234567890.10}',
            "x" * 200: '"a\\u0000b"',
            "null": "null",
        }
        for recipient, payload in sent.items():
            fields = {"recipient": recipient, "sender": "ada", "msg_id": f"1,{recipient}"}
            body = json.dumps({**fields, "key": "k=1"})[:-1] + f',"payload":{payload}}}'
            urllib.request.urlopen(f"{self.cluster.urls[0]}/send", body.encode()).close()
        self.client.send("not this", "other")
        await_that(lambda: len(self.read("copy")) == 3)
        records = self.read("copy", "%k\n%s\n%T\n%h")
        self.assertEqual({record.split("\n")[0]: record.split("\n")[1] for record in records}, sent)
        for record in records:
            recipient, _, time, headers = record.split("\n")
            stored = self.stored(urllib.parse.quote(recipient))[0]
            self.assertEqual(int(time), int(stored["corrected_ts"] * 1000))
            self.assertIn(f"msg_id=1,{recipient},seq={stored['seq']},sender=ada,sent_at=", headers)
            self.assertTrue(headers.endswith(",key=k=1"))

    def test_a_second_program_does_no_harm(self):
        self.configure(*self.lines())
        self.client.send(1, "anna")
        await_that(lambda: len(self.read()) == 1)
        first = self.bridge
        self.start_bridge()
        self.addCleanup(first.wait)
        self.addCleanup(first.terminate)
        sent = [1]

        def is_noticed():
            sent.append(len(sent) + 1)
            self.client.send(sent[-1], "anna")
            return "another program works on this bridge" in self.log.read_text()

        await_that(is_noticed)
        await_that(lambda: len(self.read()) >= len(sent))
        self.assertEqual(self.read(), [f"anna {number}" for number in sent])


if __name__ == "__main__":
    unittest.main()
