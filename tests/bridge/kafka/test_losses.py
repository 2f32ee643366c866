# SPDX-License-Identifier: GPL-3.0-or-later
"""Kafka loses what it has acknowledged, or lacks replicas, and the bridge does as the manual says.

The topics have their only replica on one broker, which comes back with older files. A replica that
was behind looks the same after an unclean election.
"""

from cluster import await_that

from .fixture import KafkaTest

BROKER = 2


class TestLosses(KafkaTest):
    def add_bridge(self, word):
        """Returns its two topics. All bridges move the same messages."""
        self.rename(word)
        self.kafka.create(self.topic, on=[BROKER])
        self.kafka.create(self.positions, {"cleanup.policy": "compact"}, on=[BROKER])
        self.bridges[self.topic, self.positions] = self.lines()
        return self.topic, self.positions

    def files_after(self, seq):
        """Sends a message, and returns the segments of each topic when it has crossed."""
        self.send_to_anna(seq)
        for self.topic, self.positions in self.bridges:
            self.await_records(seq)
            await_that(lambda: self.position() == seq)
        return {topic: {file.name: file.read_bytes()
                        for file in self.brokers.files_of(BROKER, topic).glob("*.log")}
                for topics in self.bridges for topic in topics}

    def come_back_with(self, files):
        self.brokers.kill(BROKER)
        for topic, segments in files.items():
            for name, data in segments.items():
                (self.brokers.files_of(BROKER, topic) / name).write_bytes(data)
        self.brokers.await_whole()

    def test_each_loss(self):
        """Each kind of loss has its own bridge, so that they share the slow restarts."""
        self.bridges = {}
        everything, position, some, gap = map(self.add_bridge, ["all", "position", "some", "gap"])
        self.begin(*sum(self.bridges.values(), []))
        first, second, _ = map(self.files_after, [1, 2, 3])
        self.come_back_with({
            **{topic: first[topic] for topic in [*everything, position[1], some[1]]},
            some[0]: second[some[0]],
            # Nothing is lost, but the last offsets have no records, as compaction may leave them.
            gap[1]: {f"{100:020}.log": b""},
        })
        self.send_to_anna(4)
        for self.topic, _ in everything, position, gap:
            with self.subTest(self.topic):
                await_that(lambda: 4 in self.payloads(), self.said)
                self.assertEqual(self.payloads(), [1, 2, 3, 4])
        self.await_log("gone back from message 3 to 1, and it is unclear")
        self.topic = some[0]
        self.assertEqual(self.payloads(), [1, 2])

    def test_too_few_replicas_are_named_and_pass_no_message(self):
        self.kafka.create(self.topic, {"min.insync.replicas": "3"})
        self.brokers.kill(BROKER)
        await_that(lambda: self.kafka.ask("partitions", self.topic)[0]["in_sync"] == 2)
        # The broker that is down gets its replica of the position too.
        self.configure(*self.lines())
        self.assertEqual(self.kafka.ask("partitions", self.positions)[0]["replicas"], 3)
        self.send_to_anna(1, 2)
        self.await_log("lower min.insync.replicas")
        self.brokers.await_whole()
        self.kafka.await_in_sync(self.topic)
        self.cross(3)
        self.assertEqual(self.payloads(), [1, 2, 3])
        self.assertEqual(self.set_aside(), [])
