# SPDX-License-Identifier: GPL-3.0-or-later
"""A topic that fills the room, and a session behind removed messages."""

from cluster import await_that
from wire import MqttTest

QUOTA_EXCEEDED = 0x97


class RefusalTest(MqttTest):
    options = ("--room", "2M")

    def test_only_the_topic_that_fills_the_room_is_refused(self):
        node = self.cluster.followers[0]
        here = self.root.at(node)
        self.root.ok("PUT", "/queue/hog", {"attempts": 3})
        hub, lamp = self.device(node, "hub"), self.device(self.cluster.leading)
        await_that(lambda: hub.publish("hog", "x" * 100_000) == QUOTA_EXCEEDED)
        lamp.subscribe("lamp", "hog")

        pair = hub.publish_packet("hog", "no") + hub.publish_packet("lamp", "on")
        hub.write(pair * 20 + hub.publish_packet("lamp", "end"))
        self.assertEqual(lamp.payloads_until(), [b"on"] * 20)
        self.assertEqual(hub.publish("hog", "no", 2), QUOTA_EXCEEDED)
        self.assertIn("no room for the topic", here.ask("GET", "/mqtt/closed?id=hub").text)
        answer = here.ask("POST", "/retained", {"messages": [{"topic": "hog", "text": "no"}]})
        self.assertEqual((answer.status, answer.body["code"]), (507, "no_room"))

        old = self.device(node, "old", version=4, will=("hog", "gone"))
        self.assertRaises(ConnectionError, old.publish, "hog", "no")
        self.assertEqual(lamp.message().payload, b"gone")
        self.assertEqual(hub.publish("hog", "", retain=True), 0)


class LossTest(MqttTest):
    def resume(self, name):
        """Returns the concerns about lost messages, once the client has caught up."""
        device = self.device(0, name, lasts=3600)
        device.publish(f"home/{name}", "end")
        self.assertEqual(device.payloads_until(), [])
        concerns = self.root.at(0).ok("GET", "/concerns")["concerns"]
        return [(one["name"], one["count"]) for one in concerns if one["kind"] == "devices_behind"]

    def test_only_a_session_that_has_lost_a_message_is_a_concern(self):
        for name in ("lamp", "camera"):
            device = self.device(0, name, lasts=3600)
            device.subscribe(f"home/{name}")
            device.leave()
        writer = self.device(0)
        writer.publish("home/lamp", "not owed", 0)
        writer.publish("home/camera", "owed")
        for message in self.root.messages(filter="home/#"):
            path = f"/messages/{message['seq']}"
            await_that(lambda path=path: self.root.ask("DELETE", path).status == 200)
        self.assertEqual(self.root.at(0).messages(filter="home/#"), [])
        self.cluster.restart_all()

        self.assertEqual(self.resume("lamp"), [])
        self.assertEqual(self.resume("camera"), [("camera", 1)])
        self.assertIn("home/camera", self.root.at(0).ask("GET", "/mqtt/closed?id=camera").text)
