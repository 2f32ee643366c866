# SPDX-License-Identifier: GPL-3.0-or-later
"""What real devices and libraries do, because Mosquitto lets them."""

import wire
from cluster import SMALL_MESSAGES
from wire import MqttTest


class HabitsTest(MqttTest):
    options = ("--mqtt-copy-per-id", *SMALL_MESSAGES)

    def test_each_subscription_id_gets_its_copy_also_after_a_reconnect(self):
        def copy(acknowledges):
            message = device.message(acknowledges)
            return [value for key, value in message.properties if key == wire.SUBSCRIPTION_ID]

        device = self.device(0, "red", lasts=60)
        for number, text in enumerate(("red/#", "red/a", "+/a"), 1):
            device.subscribe(text, properties=[(wire.SUBSCRIPTION_ID, number)])
        device.publish("red/a", "1")
        copies = [copy(True), copy(False), copy(False)]
        self.assertEqual(sorted(copies), [[1], [2], [3]])
        device.leave()
        device = self.device(0, "red", lasts=60)
        self.assertEqual([copy(True), copy(True)], copies[1:])

    def test_a_burst_beyond_receive_maximum(self):
        device = self.device(0)
        for qos, answer in ((1, wire.PUBACK), (2, wire.PUBREC)):
            device.write(b"".join(device.publish_packet("burst", "1", qos) for _ in range(3000)))
            self.assertEqual({device.reason(answer) for _ in range(3000)}, {0})

    def test_an_oversized_or_invalid_message_is_never_acknowledged(self):
        def concern():
            concerns = self.root.at(0).ok("GET", "/concerns")["concerns"]
            return next(one for one in concerns if one["kind"] == "rejected_messages")

        newer = self.device(0, "camera")
        for topic, size, code, words in (
            ("picture", 2**20 + 1, 0x97, "--max-payload-bytes"),
            ("picture", 10 * 2**20, 0x97, "--max-payload-bytes"),
            ("all", 1, 0x90, "choose another"), ("..", 1, 0x83, "choose another"),
        ):
            self.assertEqual(newer.publish(topic, b"x" * size), code)
            self.assertEqual(concern()["name"], "camera")
            self.assertIn(words, concern()["reason"])
        for qos in (1, 2):
            for topic, size in (("picture", 2**20 + 1), ("picture", 10 * 2**20), ("all", 1)):
                older = self.device(0, "door", version=4)
                self.assertRaises(ConnectionError, older.publish, topic, b"x" * size, qos)
        self.assertEqual((concern()["name"], concern()["count"]), ("door", 2))
        older = self.device(0, "door", version=4)
        older.publish("picture", b"x" * (2**20 + 1), 0)
        older.publish("picture", "4")
        newer.publish("picture", "5")
        self.assertEqual(self.stored("picture"), [4, 5])

    def test_a_bridge_gets_no_echo_and_sees_the_retain_flag(self):
        bridge = self.device(0, "site", version=0x84, will=("$SYS/broker/connection/s/state", "0"))
        bridge.subscribe("site/#")
        bridge.publish("site/lamp", "toggle")
        self.device(1).publish("site/heat", "21", retain=True)
        self.assertEqual(bridge.message()[:4], ("site/heat", b"21", 1, True))

    def test_system_topics(self):
        device = self.device(2)
        filters = ("$SYS/broker/heap/#", "$CONTROL/#", "$SYS/broker/uptime")
        self.assertEqual(device.subscribe(*filters), [0x8F, 0x8F, 1])
        self.assertEqual(device.publish("$SYS/broker/uptime", "1"), 0x87)
        first, second = device.message(), device.message()
        self.assertEqual((first.retain, second.retain), (True, False))
        self.assertLess(int(first.payload.split()[0]), int(second.payload.split()[0]))

    def test_a_retained_value_comes_after_the_backlog(self):
        narrow = {"lasts": 60, "properties": [(wire.RECEIVE_MAX, 1)]}
        device, writer = self.device(0, "panel", **narrow), self.device(1)
        device.subscribe("level")
        device.leave()
        for number in range(5):
            writer.publish("level", str(number), retain=True)
        device = self.device(2, "panel", **narrow)
        device.subscribe("level")
        self.assertEqual([int(device.message().payload) for _ in range(6)], [0, 1, 2, 3, 4, 4])

    def test_a_session_with_many_filters_gets_what_it_missed(self):
        device = self.device(0, "many", lasts=60)
        device.subscribe("m", "+/x", *(f"m/{number}/set" for number in range(40)))
        device.leave()
        for topic in ("m", "m/7/get", "m/7/set", "n/x"):
            self.root.send(topic, topic)
        self.assertEqual(self.root.ok("GET", "/mqtt/sessions?id=many")["sessions"][0]["backlog"], 3)
        device = self.device(1, "many", lasts=60)
        self.assertEqual([device.message().topic for _ in range(3)], ["m", "m/7/set", "n/x"])

    def test_a_member_takes_its_part_of_a_burst(self):
        for name in "ab":
            member = self.device(0, name, lasts=60)
            member.subscribe("$share/g/work")
            member.leave()
        self.device(0).publish("barrier", "1")
        self.root.send_many("work", 20)
        self.assertLessEqual(len(self.root.take("%24share%2Fg%2Fwork", max=20)), 10)

    def test_what_a_member_leaves_unacknowledged_is_a_new_packet_for_another(self):
        first, second = self.device(0), self.device(1)
        first.subscribe("$share/g/dup")
        second.publish("dup", "1")
        self.assertFalse(first.message(False).again)
        second.subscribe("$share/g/dup")
        first.close()
        self.assertEqual(second.message()[:5], ("dup", b"1", 1, False, False))
