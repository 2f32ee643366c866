# SPDX-License-Identifier: GPL-3.0-or-later
"""Headers of a message follow those of the bridge in its record."""

import os
import unittest

from bridged import HEADERS
from cluster import await_that
from kafka_bridged import TOPIC, KafkaTest


class TestHeaders(KafkaTest):
    def pairs_of(self, headers: dict) -> list[tuple[str, str]]:
        """Sends a message, and returns the headers of its record behind the bridge's four."""
        self.configure(*self.lines())
        self.send_with(headers)
        [record] = await_that(lambda: self.kafka.committed(TOPIC))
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
            "seq\0": "seq␀",
            "seq\n": "seq\n",
        }
        pairs = self.pairs_of(dict.fromkeys(names, "1"))
        self.assertEqual(pairs, [(name, "1") for name in names.values()])

    def test_headers_count_for_the_size_of_a_record(self) -> None:
        self.kafka.create(TOPIC, 1, {"max.message.bytes": "20000"})
        for number, size in enumerate([6000, 6000, 15_000, 6000]):
            self.send_with({"noise": os.urandom(size).hex()}, number)
        self.configure(*self.lines())
        self.await_report(seq=4, set_aside=1)
        self.assertEqual(self.payloads(), [0, 1, 3])
        self.assertIn("and its headers, is larger than", self.set_aside()[0][1])


if __name__ == "__main__":
    unittest.main()
