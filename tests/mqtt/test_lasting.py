# SPDX-License-Identifier: GPL-3.0-or-later
"""Sessions and retained messages through restarts, snapshots and restores, and their end."""

import wire
from cluster import Node, await_that
from processes import run_cli
from wire import Device, MqttTest


class LastingTest(MqttTest):
    def check(self, device):
        self.assertTrue(device.resumed)
        self.assertEqual(device.message(False).payload, b"missed")
        device.subscribe("value")
        self.assertEqual(device.message(False)[:4], ("value", b"kept", 0, True))
        device.unsubscribe("value")

    def test_they_outlast_a_restart_an_emptied_node_and_a_restore(self):
        device = self.device(0, "old", lasts=3600)
        device.subscribe("old/#")
        device.publish("value", "kept", 0, retain=True)
        device.publish("old/1", "missed")
        self.cluster.restart_all()
        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.hand_over(emptied)
        self.check(self.device(emptied, "old", lasts=3600))

        node = self.enterContext(Node(self.cluster.folder, "restored"))
        run_cli(node.folder, "backup", "backup", "--node", self.cluster.addresses)
        run_cli(node.folder, "restore", "backup", *node.place)
        run_cli(node.folder, "verify", node.data)
        node.start()

        def connected():
            try:
                device = Device(node.port, "old", lasts=3600)
            except OSError:
                return None
            self.addCleanup(device.close)
            return device.code == 0 and device

        self.check(await_that(connected))


class EndingTest(MqttTest):
    options = ("--mqtt-keep", "1")

    def topics(self, text):
        return [one["recipient"] for one in self.root.messages(filter=text)]

    def test_messages_end_but_for_retained_ones_open_jobs_and_those_of_http(self):
        self.root.ok("PUT", "/queue/work", {"filter": "aged/job"})
        self.root.send("aged/http", "http")
        device = self.device(0)
        device.publish("aged/value", "1", retain=True)
        device.publish("aged/job", "1")
        device.publish("aged/plain", "1")
        await_that(lambda: self.topics("aged/+") == ["aged/http", "aged/value", "aged/job"])
        device.publish("aged/value", "", retain=True)
        self.root.ok("DELETE", "/queue/work")
        await_that(lambda: self.topics("aged/+") == ["aged/http"])

    def test_a_session_ends_no_later_than_its_messages(self):
        device = self.device(0, "gone", lasts=3600)
        self.assertEqual(device.terms[wire.SESSION_EXPIRY], 1)
        device.leave()
        expired = "dsmsg_mqtt_expired_sessions_total"
        await_that(lambda: sum(self.metric(expired, node) for node in range(3)) == 1)
        self.assertFalse(self.device(1, "gone", lasts=3600).resumed)


class RetentionTest(MqttTest):
    def test_a_rule_spares_a_retained_message_and_its_expiry_does_not(self):
        device = self.device(0)
        device.publish("a", "1", retain=True)
        device.publish("b", "2", retain=True, properties=[(wire.EXPIRY, 1)])
        for payload in "34":
            device.publish("c", payload)
        self.root.ok("POST", "/cluster/retention", {"max_messages": 1})
        await_that(lambda: [one["payload"] for one in self.root.messages()] == [1, 4])
        await_that(lambda: self.metric("dsmsg_mqtt_retained_messages") == 1)

    def test_the_limit_of_stored_filters_and_the_way_back(self):
        device = self.device(1, "wide", lasts=60)
        codes = device.subscribe(*(f"wide/{n}" for n in range(2001)))
        self.assertEqual(codes, [1] * 2000 + [0x97])
        device.unsubscribe("wide/0")
        self.assertEqual(device.subscribe("wide/2000"), [1])
        self.assertEqual(self.device(2, "wide", lasts=60).subscribe("wide/0"), [0x97])
