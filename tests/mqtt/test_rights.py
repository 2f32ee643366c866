# SPDX-License-Identifier: GPL-3.0-or-later
"""The password is a token, and its rights apply to topics."""

import time

import wire
from cluster import await_that
from wire import MqttTest


class RightsTest(MqttTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.cluster.close_to_strangers()
        cls.root = cls.cluster.root

    def token(self, *arguments, **more):
        return self.cluster.token(*arguments, **more).secret

    def test_no_token_and_a_wrong_one(self):
        self.assertEqual(self.attempt(0, version=4).code, 4)
        refused = self.attempt(1, token="wrong")
        self.assertEqual(refused.code, 0x86)
        self.assertIn(b"token", refused.terms[wire.REASON_STRING])

    def test_a_narrow_token(self):
        token = self.token("room", "send:home/a/*,read:home/a/*,consume:$share/g/*")
        device, admin = self.device(1, token=token), self.device(2, token=self.root.secret)
        admin.publish("home/b/kept", "secret", retain=True)
        filters = ("#", "work/#", "dsmsg.audit", "$share/g/home/+/x", "$share/g/home/a/+")
        self.assertEqual(device.subscribe(*filters), [1, 0x87, 0x87, 0x87, 1])
        self.assertEqual(device.subscribe("$share/other/home/a/+"), [0x87])
        device.unsubscribe(filters[-1])
        admin.publish("home/b/1", "secret")
        self.assertEqual(device.publish("home/b/1", "1"), 0x87)
        self.assertEqual(device.publish("home/a/1", "end"), 0)
        self.assertEqual(device.payloads_until(), [])
        self.assertEqual(self.root.messages(recipient="home/a/1")[0]["sender"], "room")
        self.assertEqual(self.attempt(0, token=token, will=("home/b/will", "1")).code, 0x87)
        self.assertEqual(admin.publish("dsmsg.audit", "1"), 0x87)
        await_that(lambda: any("MQTT PUBLISH" in str(note) for note in self.cluster.audit()))

    def test_a_session_belongs_to_its_token_until_that_is_revoked(self):
        ann, bob = self.token("ann", "read,send"), self.token("bob", "read")
        own = self.device(0, "tablet", token=ann, lasts=60, will=("tablet/will", "1"))
        for node in (0, 1):
            self.assertEqual(self.attempt(node, "tablet", token=bob, lasts=60).code, 0x87)
        own.ping()
        self.root.ok("DELETE", "/tokens/ann")
        with self.assertRaises(ConnectionError):
            own.read()
        self.cluster.await_everywhere()
        self.assertFalse(self.device(1, "tablet", token=bob, lasts=60).resumed)
        self.assertEqual(self.stored("tablet/will"), [])

    def test_a_token_beyond_its_rate_is_slowed_down_and_loses_nothing(self):
        token = self.token("paced", "send", limits={"rate": 50, "connections": 1})
        begun = time.monotonic()
        device = self.device(0, token=token)
        self.assertEqual(self.attempt(0, token=token).code, 0x97)
        device.write(b"".join(device.publish_packet("paced", str(n), 1) for n in range(150)))
        self.assertEqual({device.reason(wire.PUBACK) for _ in range(150)}, {0})
        self.assertGreater(time.monotonic() - begun, 1.9)

    def test_at_its_limit_of_connections_a_device_replaces_its_own(self):
        token = self.token("single", "send", limits={"connections": 1})
        for _ in range(3):
            device = self.attempt(0, "meter", token=token)
            self.assertEqual((device.code, device.publish("meter", "1")), (0, 0))
        self.assertEqual(self.attempt(0, "another", token=token).code, 0x97)

    def test_a_busy_publisher_keeps_no_other_device_of_its_token_out(self):
        token = self.token("busy", "send", limits={"rate": 20})
        busy = self.device(0, token=token)
        busy.write(b"".join(busy.publish_packet("busy", "1", 1) for _ in range(200)))
        for _ in range(25):  # beyond the first second's allowance
            busy.reason(wire.PUBACK)
        self.assertEqual({self.attempt(0, token=token).code for _ in range(5)}, {0})
