# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that comes back at another node."""

import wire
from cluster import await_that
from wire import MqttTest

HOUR = 3600


class SessionsTest(MqttTest):
    def test_it_finds_its_subscriptions_and_what_it_has_missed(self):
        for version in (4, 5):
            name, writer = f"away{version}", self.device(2)
            first = self.device(0, name, lasts=HOUR, version=version)
            first.subscribe(f"{name}/+")
            writer.publish(f"{name}/a", "seen")
            writer.publish(f"{name}/a", "open")
            first.message()
            unanswered = first.message(False)
            first.leave()
            writer.publish(f"{name}/a", "not owed", 0)
            writer.publish(f"{name}/b", "missed")
            await_that(lambda: self.metric("dsmsg_mqtt_clients") == 0)
            self.device(0).leave()  # is saved after the first client's disconnect
            second = self.device(1, name, lasts=HOUR, version=version)
            self.assertEqual((first.resumed, second.resumed), (False, True))
            self.assertEqual(second.message(), unanswered._replace(again=True))
            writer.publish(f"{name}/c", "end")
            self.assertEqual(second.payloads_until(), [b"missed"])
            self.assertFalse(self.device(2, name, version=version).resumed)

    def test_qos_2_goes_on_where_it_was(self):
        first = self.device(0, "exact", lasts=HOUR)
        first.subscribe("exact/in", options=2)
        for payload in ("released", "sent"):
            self.device(2).publish("exact/in", payload, 2)
        released, sent = first.message(False), first.message(False)
        first.ack(wire.PUBREC, released.id)
        first.expect(wire.PUBREL)
        first.write(first.publish_packet("exact/out", "1", 2))
        self.assertEqual(first.reason(wire.PUBREC), 0)

        second = self.device(1, "exact", lasts=HOUR)
        self.assertEqual(first.expect(wire.DISCONNECT).number(1), 0x8E)
        self.assertEqual(second.expect(wire.PUBREL).number(2), released.id)
        self.assertEqual(second.message(False), sent._replace(again=True))
        second.last_id = first.last_id
        self.assertEqual(second.publish("exact/out", "1", 2, again=first.last_id), 0)
        third = self.device(2, "exact", lasts=HOUR)
        third.last_id = first.last_id - 1
        third.publish("exact/out", "2", 2)
        self.assertEqual(self.stored("exact/out"), [1, 2])

    def test_the_will_of_a_takeover_comes_before_the_new_value(self):
        self.device(0, "lamp", will=("lamp", "0"))
        self.device(1, "lamp", will=("lamp", "0")).publish("lamp", "1", retain=True)
        self.assertEqual(self.stored("lamp"), [0, 1])

    def test_a_will_waits_for_its_delay_or_the_end_of_its_session(self):
        self.device(0, "back", lasts=HOUR, will=("will/back", "1", HOUR)).close()
        self.device(1, "back", lasts=HOUR).leave()
        self.device(0, "polite", will=("will/polite", "1")).leave()
        self.device(1, "delayed", lasts=HOUR, will=("will/delayed", "1", 1)).close()
        self.device(2, "ending", lasts=1, will=("will/ending", "1", HOUR)).close()
        await_that(lambda: len(self.root.messages(filter="will/+")) >= 2)
        self.assertEqual(
            {one["recipient"] for one in self.root.messages(filter="will/+")},
            {"will/delayed", "will/ending"},
        )
        self.assertEqual(
            [self.device(0, name, lasts=1).resumed for name in ("delayed", "ending")], [True, False]
        )

    def test_a_dead_leader_fires_the_wills_of_its_own_clients_once(self):
        dead, (alive, other) = self.cluster.leading, self.cluster.followers
        watcher = self.device(alive, "watcher", will=("died/watcher", "1"))
        watcher.subscribe("died/+")
        self.device(other, "other", will=("died/other", "1"))
        names = {f"died/{n}" for n in range(600)}
        for name in names:
            self.device(dead, will=(name, "1"))
        self.cluster.kill(dead)
        self.assertEqual({watcher.message().topic for _ in names}, names)
        self.cluster.restart(dead)
        self.cluster.find_leader()
        self.device(dead).publish("died/end", "end")
        self.assertEqual(watcher.payloads_until(), [])

    def test_a_node_without_a_majority_closes_its_clients_and_acknowledges_nothing(self):
        alone = self.cluster.leading
        device = self.device(alone)
        self.cluster.kill(*self.cluster.followers)
        device.write(device.publish_packet("lonely", "1", 1))
        self.assertEqual((device.expect(wire.DISCONNECT).number(1), device.early), (0x89, []))
        self.assertRaises(ConnectionError, self.attempt, alone)
        for node in self.cluster.followers:
            self.cluster.restart(node)
        self.cluster.find_leader()
        self.assertEqual(self.device(alone).publish("lonely", "2"), 0)
