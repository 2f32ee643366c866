# SPDX-License-Identifier: GPL-3.0-or-later
"""What a record at Kafka has of its message: key, value, time and headers."""

import json
import time
import urllib.parse
import urllib.request

from bridged import HEADERS
from test_id_spaces import IDS, send_thrice

from .fixture import KafkaTest


class TestRecords(KafkaTest):
    def test_records_carry_messages_as_they_were_sent(self):
        self.configure(*self.lines('sender = "ada"'))
        sent = {
            "bo/b *.> ü\t☃": '{"n":12345678901234567890.10}',
            "x" * 200: '"a\\u0000b"',
            "null": "null",
        }
        self.client.send("not this", "other")
        for recipient, payload in sent.items():
            fields = {"recipient": recipient, "sender": "ada", "msg_id": f"1,{recipient}"}
            body = json.dumps({**fields, "key": "k=1"})[:-1] + f',"payload":{payload}}}'
            urllib.request.urlopen(f"{self.cluster.urls[0]}/send", body.encode()).close()
        records = self.await_records(3)
        self.assertEqual({record.key.decode(): record.value.decode() for record in records}, sent)
        for record in records:
            [stored] = self.stored(urllib.parse.quote(record.key))
            self.assertEqual(record.timestamp, int(stored["corrected_ts"] * 1000))
            self.assertEqual([(name, text.decode()) for name, text in record.pairs], [
                ("msg_id", stored["msg_id"]), ("seq", str(stored["seq"])), ("sender", "ada"),
                ("sent_at", f"{stored['corrected_ts']:.6f}"), ("key", "k=1")])

    def test_the_key_of_a_message_can_be_that_of_its_record(self):
        self.kafka.create(self.topic)
        self.configure(*self.lines('record-key = "key"'))
        self.send_with({"recipient": "own"}, key="anna")
        self.send_with(None)
        with_key, without = self.await_records(2)
        self.assertEqual((with_key.key, without.key), (b"anna", b"bob"))
        self.assertEqual(with_key.pairs[4:],
                         [("key", b"anna"), ("recipient", b"bob"), ("header.recipient", b"own")])

    def test_consumers_can_tell_id_spaces_apart(self):
        send_thrice(self)
        self.configure(*self.lines())
        self.assertEqual([each.headers["msg_id"].decode() for each in self.await_records(3)], IDS)

    def test_odd_names_are_keys_like_others(self):
        self.kafka.create(self.topic, {"cleanup.policy": "compact"}, partitions=4)
        self.configure(*self.lines())
        names = ["\0"] * 20 + ["a\0b"]
        messages = [{"recipient": name, "sender": "\0", "key": "k\0"} for name in names]
        self.client.request("POST", "/send/batch", {"messages": messages})
        records = self.await_records(len(names))
        self.assertCountEqual([record.key.decode() for record in records], names)
        self.assertEqual(len({record.partition for record in records if record.key == b"\0"}), 1)
        headers = records[0].headers
        self.assertEqual((headers["sender"], headers["key"]), (b"\0", b"k\0"))

    def test_times_that_are_refused_become_the_present(self):
        self.kafka.create(self.topic, {"message.timestamp.before.max.ms": "3600000",
                                       "message.timestamp.after.max.ms": "500"})
        self.configure(*self.lines())
        now = time.time()
        times = [now - 600, now - 7200, 0, -5, now + 3600]
        self.client.request("POST", "/send/batch",
                            {"messages": [{"recipient": "all", "ts": ts} for ts in times]})
        kept, *replaced = records = self.await_records(len(times))
        stored = [message["corrected_ts"] for message in self.stored("all")]
        self.assertEqual(kept.timestamp, int(stored[0] * 1000))
        for record in replaced:
            self.assertTrue(now - 1 <= record.timestamp / 1000 <= time.time() + 1)
        for record, sent_at in zip(records, stored, strict=True):
            self.assertAlmostEqual(float(record.headers["sent_at"]), sent_at, 5)


class TestHeaders(KafkaTest):
    def pairs_of(self, headers: dict) -> list[tuple[str, str]]:
        """Sends a message, and returns the headers of its record behind the bridge's four."""
        self.configure(*self.lines())
        self.send_with(headers)
        [record] = self.await_records(1)
        own = [name for name, _ in record.pairs[:4]]
        self.assertEqual(own, ["msg_id", "seq", "sender", "sent_at"])
        return [(name, text.decode()) for name, text in record.pairs[4:]]

    def test_headers_keep_their_order_and_their_texts(self) -> None:
        expected = [
            (name, text)
            for name, texts in HEADERS.items()
            for text in (texts if isinstance(texts, list) else [texts])
        ]
        self.assertEqual(self.pairs_of(HEADERS), expected)

    def test_no_header_takes_a_name_of_the_bridge(self) -> None:
        names = {
            "msg_id": "header.msg_id",
            "key": "header.key",
            "header.key": "header.header.key",
            "header.other": "header.other",
            "recipient": "recipient",
            "seq\0": "seq␀",
            "seq\n": "seq\n",
        }
        pairs = self.pairs_of(dict.fromkeys(names, "1"))
        self.assertEqual(pairs, [(name, "1") for name in names.values()])
