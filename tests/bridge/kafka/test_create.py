# SPDX-License-Identifier: GPL-3.0-or-later
"""The topics that --create makes at Kafka, and those that it accepts."""

from .fixture import BrokersTest, run_create


class TestCreate(BrokersTest):
    def create(self, code=0, words="", properties=()):
        done = run_create(*self.lines(properties=properties))
        self.assert_ends(done, code, words)
        return done.stdout

    def replicas_of(self, topic):
        """The topic's number of replicas, and its min.insync.replicas."""
        return (self.kafka.ask("partitions", topic)[0]["replicas"],
                int(self.kafka.ask("settings", topic)["min.insync.replicas"]))

    def test_both_topics_survive_a_broker_although_the_default_is_one_replica(self):
        self.assertIn("--partitions 1 --replication-factor 3 ", self.create())
        self.assertEqual(self.replicas_of(self.topic), (3, 2))
        self.assertEqual(self.replicas_of(self.positions), (3, 2))
        self.assertEqual(len(self.kafka.ask("partitions", self.topic)), 4)
        self.assertEqual(self.kafka.ask("settings", self.positions)["cleanup.policy"], "compact")

    def test_a_position_with_fewer_replicas_than_the_messages_gets_a_warning(self):
        self.kafka.create(self.topic)
        self.kafka.create(self.positions, {"cleanup.policy": "compact"}, on=[1])
        self.assertIn(f"-- Warning: topic {self.positions} has the replication factor 1, and "
                      f"topic {self.topic} has 3.", self.create())

    def test_a_policy_against_settings_costs_no_replica(self):
        self.rename("plain")
        self.assertIn("--replication-factor 3 --config cleanup.policy=compact;", self.create())
        self.assertEqual(self.replicas_of(self.positions), (3, 1))

    def test_a_policy_against_three_replicas_leaves_two(self):
        self.rename("cheap")
        self.assertNotIn("Warning", self.create())
        self.assertEqual(self.replicas_of(self.topic), (2, 1))
        self.assertEqual(self.replicas_of(self.positions), (2, 1))

    def test_a_policy_that_forbids_all_is_quoted(self):
        self.rename("forbidden")
        self.create(1, "ask the platform team")

    def test_the_topic_of_the_position_must_keep_it(self):
        self.kafka.create(self.positions)
        for policy in ["delete", "compact,delete"]:
            self.kafka.configure(self.positions, {"cleanup.policy": policy})
            self.create(1, 'Set it to "compact"')
        self.kafka.configure(self.positions, {"retention.ms": "-1", "retention.bytes": "-1"})
        self.create()

    def test_harmless_properties_are_taken(self):
        self.create(properties=[
            "topic.acks = 'all'", "enable.idempotence = true", "group.id = 'mine'",
            "topic.auto.offset.reset = 'latest'", "fetch.max.bytes = 100", "retries = 3"])
