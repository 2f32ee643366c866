# SPDX-License-Identifier: GPL-3.0-or-later
"""What one connection sees of the protocol, and what HTTP sees of it."""

import socket
import time

import wire
from cluster import SANITIZED, await_that
from wire import MqttTest


class ProtocolTest(MqttTest):
    options = (
        *("--replication-mode", "async", "--max-payload-bytes", "100000"),
        *(("--stream-stall-timeout", "600000") if SANITIZED else ()),  # a test takes that long
    )

    def test_each_qos_and_version_between_nodes(self):
        for version in (4, 5):
            reader = self.device(0, version=version)
            self.assertEqual(reader.subscribe(f"qos{version}/#", options=2), [2])
            for qos, payload in enumerate((b"", b"\xff\0", b' {"a": 1}\n')):
                self.assertEqual(
                    self.device(qos, version=9 - version).publish(f"qos{version}/x", payload, qos),
                    0,
                )
                message = reader.message()
                self.assertEqual((message.payload, message.qos), (payload, qos))

    def test_http_and_mqtt_read_each_other(self):
        device = self.device(1, "both")
        device.subscribe("both/+")
        users = [(wire.USER, pair) for pair in ((b"b", b"1"), (b"mqtt-qos", b"x"), (b"", b""))]
        properties = [(wire.RESPONSE_TOPIC, b"re/1"), (wire.CORRELATION, b"\xff"), *users]
        device.publish("both/in", '{"t":21}', properties=properties)
        self.assertEqual(device.message().properties, properties)
        stored = self.root.messages(recipient="both/in")[0]
        self.assertEqual(stored["payload"], {"t": 21})
        self.assertEqual(stored["headers"]["mqtt-response-topic"], "re/1")
        self.root.send("both/+", "no topic")
        self.root.send("both/out", "out", payload=[1], headers={"a": "b", "bad": "\0"}, ttl=100)
        message = device.message()
        self.assertEqual((message.topic, message.payload), ("both/out", b"[1]"))
        properties = dict(message.properties)
        self.assertGreater(properties.pop(wire.EXPIRY), 10)
        self.assertEqual(
            properties, {wire.USER: (b"a", b"b"), wire.CONTENT_TYPE: b"application/json"}
        )

    def test_retained_values(self):
        writer = self.device(0)
        for topic, payload in (
            ("kept/a", "1"),
            ("kept/a", "2"),
            ("kept/b", "3"),
            ("kept/b", ""),
            ("kept/c/d", "4"),
            ("$kept/a", "5"),
        ):
            writer.publish(topic, payload, retain=True)
        reader = self.device(2)
        reader.subscribe("kept/+")
        self.assertEqual(reader.message()[:4], ("kept/a", b"2", 1, True))
        reader.subscribe("kept/+", options=0x11)
        reader.subscribe("kept/c/#", options=0x21)
        writer.publish("kept/a", "6", retain=True)
        self.assertEqual(reader.message()[:4], ("kept/a", b"6", 1, False))
        first = self.root.ok("GET", "/retained?filter=kept/%23&limit=2")
        rest = self.root.ok("GET", f"/retained?filter=kept/%23&from={first['next']}")
        self.assertEqual([one["payload"] for one in first["messages"] + rest["messages"]], [6, 4])

    def test_http_publishes_with_a_qos_and_leaves_the_retained_value(self):
        self.root.ok("POST", "/retained", {"messages": [{"topic": "told/a", "text": "kept"}]})
        reader = self.device(1)
        reader.subscribe("told/a", options=2)
        self.assertEqual(reader.message()[:4], ("told/a", b"kept", 1, True))
        for qos, text in enumerate(("on", "", "21.50")):
            message = {"topic": "told/a", "text": text, "qos": qos}
            self.root.at(qos).ok("POST", "/mqtt/publish", {"messages": [message]})
            self.assertEqual(reader.message()[:4], ("told/a", text.encode(), qos, False))
        (kept,) = self.root.ok("GET", "/retained?filter=told/a")["messages"]
        self.assertEqual(kept["payload"]["text"], "kept")

    def test_many_retained_values_and_many_filters(self):
        writer = self.device(0, version=4)
        topics = [f"many/{n:04}/state" for n in range(3000)]
        burst = 200 if SANITIZED else len(topics)  # a node waits only seconds for its leader
        for first in range(0, len(topics), burst):
            some = topics[first:first + burst]
            writer.write(b"".join(writer.publish_packet(one, one, 0, True) for one in some))
            writer.publish("many", "done")
        for filters in (["many/+/state"], topics):
            reader = self.device(1)
            self.assertEqual(set(reader.subscribe(*filters)), {1})
            self.assertEqual([reader.message().topic for _ in topics], topics)

    def test_overlapping_filters_bring_one_copy_and_no_local_none(self):
        device = self.device(1)
        device.subscribe("lap/#", options=0, properties=[(wire.SUBSCRIPTION_ID, 1)])
        device.subscribe("lap/+", options=2, properties=[(wire.SUBSCRIPTION_ID, 300)])
        device.subscribe("own", options=5)
        device.publish("own", "own")
        device.publish("lap/a", "1")
        message = device.message()
        self.assertEqual(
            (message.qos, sorted(dict.fromkeys(message.properties))),
            (1, [(wire.SUBSCRIPTION_ID, 1), (wire.SUBSCRIPTION_ID, 300)]),
        )
        self.assertEqual((device.unsubscribe("lap/+"), device.unsubscribe("lap/+")), (0, 0x11))
        device.publish("lap/a", "end")
        self.assertEqual(device.payloads_until(), [])

    def test_a_subscriber_that_stands_still_misses_nothing_and_holds_up_nobody(self):
        slow, fast, writer = self.device(1), self.device(1), self.device(0)
        slow.subscribe("flood", options=0)
        fast.subscribe("flood", options=0)
        payloads = [b"%d" % n + b"." * 50000 for n in range(400)]
        for payload in payloads:
            writer.publish("flood", payload, 0)
            self.assertEqual(fast.message().payload, payload)
        self.assertEqual([slow.message().payload for _ in payloads], payloads)

    def test_all_that_a_client_sends_before_it_closes_counts(self):
        device = self.device(1, version=4, will=("hasty/will", "gone"))
        many = b"".join(device.publish_packet("hasty", str(n)) for n in range(20000))
        device.write(many + wire.packet(wire.DISCONNECT << 4))
        device.close()
        await_that(lambda: len(self.stored("hasty")) == 20000)
        self.assertEqual(self.stored("hasty"), list(range(20000)))
        self.assertEqual(self.stored("hasty/will"), [])

    def test_the_limits_of_a_client_are_honoured(self):
        reader = self.device(0, properties=[(wire.RECEIVE_MAX, 2), (wire.PACKET_MAX, 100)])
        reader.subscribe("narrow")
        writer = self.device(1)
        for payload in ("1", "." * 100, "2", "3"):
            writer.publish("narrow", payload)
        first, second = reader.message(False), reader.message(False)
        reader.ping()
        self.assertEqual((first.payload, second.payload, reader.early), (b"1", b"2", []))
        reader.ack(wire.PUBACK, first.id)
        self.assertEqual(reader.message().payload, b"3")

    def test_what_cannot_be_stored_is_refused(self):
        device = self.device(0)
        for topic, payload, code in (
            ("all", "", 0x90),
            ("x" * 1025, "", 0x90),
            ("big", "." * 100001, 0x97),
            ("x" * 256, "." * 100000, 0),
        ):
            self.assertEqual(device.publish(topic, payload, 2), code)
        self.assertEqual(device.subscribe("a/#/b", "x" * 1025, "$share/g", "ok"), [0x8F] * 3 + [1])
        self.assertRaises(ConnectionError, self.device(0, "old", version=4).publish, "all", "")
        told = self.root.at(0).ok("GET", "/mqtt/closed?id=old")["clients"]
        self.assertEqual([one["what"] for one in told], ["closed", "dropped"])

    def test_a_wrong_packet_closes_with_its_reason(self):
        for data, code in (
            (b"\x36\x00", 0x81),
            (b"\x82\xff\xff\xff\x7f", 0x95),
            (b"\xf0\x00", 0x82),
            (wire.packet(0x30, wire.sized("a/#") + b"\0"), 0x90),
            (wire.packet(0x30, wire.sized("a") + wire.block([(wire.ALIAS, 65)])), 0x94),
        ):
            device = self.device(0)
            device.write(data)
            self.assertEqual(device.expect(wire.DISCONNECT).number(1), code)
        self.assertEqual(self.attempt(0, version=6).code, 1)
        self.assertEqual(self.attempt(0, version=4, lasts=1).code, 2)
        self.assertTrue(self.device(0).terms[wire.ASSIGNED_ID])

    def test_a_silent_client_is_closed_and_its_will_published(self):
        device = self.device(2, keep_alive=1, will=("silent", "1"))
        self.assertEqual(device.expect(wire.DISCONNECT).number(1), 0x8D)
        await_that(lambda: self.stored("silent") == [1])

    def test_shared_subscriptions_take_turns_and_lose_nothing(self):
        members = [self.device(node) for node in range(2)]
        for member in members:
            self.assertEqual(member.subscribe("$share/g/jobs/+", options=2), [1])
        writer = self.device(2)
        for number in range(100):
            writer.publish("jobs/a", str(number))
        members[0].message(False)
        members[0].socket.shutdown(socket.SHUT_RDWR)
        payloads = {members[1].message().payload for _ in range(100)}
        self.assertEqual(payloads, {b"%d" % n for n in range(100)})
        self.assertEqual(self.root.ok("GET", "/queues?search=share")["count"], 1)
        members[1].leave()
        await_that(lambda: self.root.ok("GET", "/queues?search=share")["count"] == 0)

    def test_a_slow_member_keeps_its_messages_beyond_their_lease(self):
        member, queue = self.device(0), "/queue/%24share%2Fg%2Fslow"
        member.subscribe("$share/g/slow")
        self.root.ok("PUT", queue, {"lease": 8})
        self.device(1).publish("slow", "first")
        first = member.message(False)
        time.sleep(10)  # longer than the lease
        member.ack(wire.PUBACK, first.id)
        self.device(1).publish("slow", "end")
        self.assertEqual(member.payloads_until(), [])

    def test_retained_messages_outlast_a_connection_that_breaks_among_them(self):
        writer, values = self.device(0), {b"%d" % n for n in range(100)}
        for value in values:
            writer.publish(b"many/" + value, value, retain=True)
        device = self.device(1, "broken", lasts=60)
        device.subscribe("many/+")
        device.message(False)
        device.close()
        device = self.device(2, "broken", lasts=60)
        writer.publish("many/end", "end")
        self.assertEqual(set(device.payloads_until()), values)
        device.leave()
        device = self.device(2, "broken", lasts=60)
        writer.publish("many/end", "end")
        self.assertEqual(device.payloads_until(), [])

    def test_headers_of_an_http_sender_do_not_steer_delivery(self):
        device = self.device(0, "steered")
        device.subscribe("copied", options=5)
        headers = {"mqtt-client": "steered", "mqtt-qos": "0"}
        self.root.ok("POST", "/send", {"recipient": "copied", "payload": 1, "headers": headers})
        self.assertEqual(device.message()[:3], ("copied", b"1", 1))

    def test_the_clients_of_a_node_are_listed(self):
        self.device(1, "listed", lasts=5).subscribe("a", "b")
        listed = self.root.at(1).ok("GET", "/clients?search=listed")
        self.assertEqual(
            [
                (one["protocol"], one["version"], one["filters"], one["lasting"])
                for one in listed["clients"]
            ],
            [("mqtt", "5", 2, True)],
        )
        self.assertGreater(listed["counts"]["http"], 0)
        self.assertEqual(listed["clients"][0]["subscriptions"], ["a", "b"])

    def test_clients_and_their_incidents_come_in_pages(self):
        names = [f"paged-{number}" for number in range(3)]
        for name in names:
            self.device(1, name).publish("all", "")
        node = self.root.at(1)
        first = node.ok("GET", "/clients?search=paged&limit=2")
        rest = node.ok("GET", f"/clients?search=paged&limit=2&after={first['next']}")
        self.assertEqual([one["client_id"] for one in first["clients"] + rest["clients"]], names)
        self.assertEqual((rest["next"], rest["matching"]), (None, 3))
        incidents = node.ok("GET", "/mqtt/closed?limit=3")["clients"]
        self.assertEqual(node.ok("GET", "/mqtt/closed?limit=2&offset=1")["clients"], incidents[1:])
