# SPDX-License-Identifier: GPL-3.0-or-later
"""Headers and bytes arrive as they were sent, on every way in and out."""

import json
import urllib.request
from http.client import HTTPMessage
from itertools import islice
from unittest.mock import patch

from cluster import SANITIZED, SMALL_MESSAGES
from dsmsg import Client, Dead, Draft, Refused
from remote import new
from rows import Rows

PAYLOAD_BYTES_MAX = 1 << 20
HEADERS = {
    "trace": "1",
    "Trace": "",
    "via": ["a", "", "a"],
    "größe 📦": "груз 📦",
    "lines": 'a\r\nb\n\0\b\f"\\',
}
PICTURE = bytes(range(256))
#: every character that JSON escapes or could escape, and what looks like an escape
TEXT = ("\ufeff" + "".join(map(chr, range(256))) + "\\b\\\\f\\\b é\u2028\uffff📦").encode()


class TestContent(Rows):
    options = (*Rows.options, *SMALL_MESSAGES)

    def read(self, name, count):
        return list(islice(self.client.subscribe(name), count))

    def served(self, seq):
        """The body of a message as the leader serves it."""
        url = f"{self.cluster.urls[self.cluster.leader()]}/messages/{seq}/body"
        with urllib.request.urlopen(url) as answer:
            return answer.read(), answer.headers["Content-Type"]

    def row_every_reader_gets_the_headers(self):
        def handler(job):
            raise Dead("no such order")

        self.client.send(1, "jobs", headers=HEADERS)
        seen = [*self.read("jobs", 1), next(self.client.inbox("jobs")), *self.work_on(1, handler),
                *self.messages("GET", "/queue/jobs/dead")]
        self.assertEqual([list(one.headers.items()) for one in seen], [list(HEADERS.items())] * 4)

    def row_limits_of_headers(self):
        most = [{f"h{n}": "" for n in range(256)}, {"n" * 256: "é" * 32640}]
        self.client.send_many([Draft(1, "bob", headers=headers) for headers in most])
        self.assertEqual([message.headers for message in self.read("bob", 2)], most)
        too_much = [{"a": [""] * 257}, most[0] | {"a": ""}, {"a": "é" * 32768}]
        malformed = [{"": "x"}, {"a": {"b": "c"}}, self.either(tuple, list)(["ab", "cd"])]
        malformed += self.either([], [{"a": "\ud800"}])
        valid = Draft(1, "eve")  # a batch without a valid message is a 400 as a whole
        for status, code, forms in (413, "too_large", too_much), (400, "invalid", malformed):
            for headers in forms:
                drafts = [valid, Draft(1, "bob", headers=headers)]
                error = self.assert_refused(status, self.client.send_many, drafts)
                self.assertRegex(f"{error.code}: {error}", f"^{code}: .*header")
                self.assertEqual(error.drafts[0].headers, headers)
        self.assertRaisesRegex(TypeError, "headers must", self.client.send, 1, "bob", headers="ab")
        self.assertEqual(len(self.stored("bob")), 2)

    def row_headers_count_for_the_size_of_a_request(self):
        headers = self.either({"a": "\0" * 65535}, new("Map", [["a", "\0" * 65535]]))
        receipts = self.client.send_many([Draft(1, "bob", headers=headers)] * 30)
        self.assertEqual([receipt.seq for receipt in receipts], list(range(1, 31)))

    def row_bytes_come_back_with_their_type(self):
        bodies = [
            (PICTURE, "image/png"),
            (TEXT, 'text/plain; charset="utf-8"'),
            (b"", "text/plain"),
            (b"\xed\xa0\x80", "text/plain"),  # a surrogate is not UTF-8
            (b'{ "a": 1.0 }', "application/json"),
        ]
        self.client.send_many([Draft(data, "bob", content_type=kind) for data, kind in bodies])
        messages = self.read("bob", len(bodies))
        self.assertEqual([message.body() for message in messages], bodies)
        self.assertEqual([self.served(message.seq) for message in messages], bodies)

    def row_largest_payloads(self):
        """They fit only if the node stores the bytes, and not their longer JSON form."""
        largest = [start.ljust(PAYLOAD_BYTES_MAX, b"x") for start in (PICTURE, TEXT)]
        largest.append(bytes(PAYLOAD_BYTES_MAX))
        kind = self.either(None, "application/octet-stream")
        drafts = [Draft(data, "jobs", headers=HEADERS, content_type=kind) for data in largest]
        self.client.send_many(drafts, timeout=300 if SANITIZED else 30)
        self.work_on(3, lambda job: Draft(job.body()[0], "out", content_type=kind))
        copies = [message.body()[0] for message in self.read("out", 3)]
        self.assertTrue(copies == largest)  # assertEqual() would print megabytes
        for data in largest:
            with self.assertRaisesRegex(Refused, "larger than 1048576 bytes"):
                self.client.send(data + b"x", "bob", content_type=kind)

    def row_body_of_json_is_what_the_node_serves(self):
        payloads = [
            None,
            {"é": [1]},
            {"content_type": "application/cloudevents+json", "json": None},
            {"content_type": "a/b", "base64": "/w"},
            {"content_type": "a/b", "base64": "?"},
            {"content_type": "a/b", "text": 1},
            {"content_type": "a/b", "text": "x", "more": 1},
            {"content_type": "note", "text": "x"},
        ]
        for payload in payloads:
            message = {"payload": payload, "recipient": "all"}
            body = json.dumps(message, ensure_ascii=False, separators=(",", ":"))
            if self.is_javascript:
                self.client.send(payload, "all")
            else:  # send() would write spaces, and body() writes none
                self.client.request("POST", "/send", body.encode())
        for message in self.read("all", len(payloads)):
            self.assertEqual(message.body(), self.served(message.seq))

    def row_content_type_is_checked(self):
        check = self.either(Draft, self.client.send)
        for content_type in ("", "png", "image/png\n", "image/é", "a/" + "b" * 255):
            with self.assertRaisesRegex(self.either(ValueError, TypeError), "must look like"):
                check(b"", "bob", content_type=content_type)
        with self.assertRaisesRegex(TypeError, self.either("bytes or a str", "an ArrayBuffer")):
            check({"a": 1}, "bob", content_type="application/json")

    def test_a_handler_passes_headers_on(self):
        def handler(job):
            job.headers["stage"] = "packed"
            return Draft(job.payload, "out", headers=job.headers)

        self.client.send_many([Draft(1, "jobs", headers=HEADERS), Draft(2, "jobs")])
        self.work_on(2, handler)
        added = {"stage": "packed"}
        self.assertEqual([m.headers for m in self.read("out", 2)], [HEADERS | added, added])
        self.assertEqual(self.read("jobs", 2)[1].headers, {})

    def test_forms_of_headers(self):
        pairs = [("b", "1"), ("7", "2"), ("b", "3")]
        of_request = HTTPMessage()
        for name, text in pairs:
            of_request[name] = text
        forms = [pairs, iter(pairs), of_request, {"b": ("1", "3"), "no": None, "7": ["2"], "c": []}]
        drafts = [Draft(1, "bob", headers=headers) for headers in forms]
        self.client.send_many(drafts + drafts)
        for message in self.read("bob", 8):
            self.assertEqual(list(message.headers.items()), [("b", ["1", "3"]), ("7", "2")])

    def test_forms_of_bytes(self):
        self.client.send_many([Draft(form(b"\xff"), "bob") for form in (bytearray, memoryview)])
        self.client.send("é", "bob", content_type="text/csv")
        unknown = {"content_type": "application/octet-stream", "base64": "/w=="}
        text = {"content_type": "text/csv", "text": "é"}
        self.assertEqual([m.payload for m in self.read("bob", 3)], [unknown, unknown, text])

    def test_json_without_headers_keeps_its_spelling(self):
        """Another spelling would make a repeated message a conflict."""
        stored = {"results": [{"status": "ok"}]}
        with patch("dsmsg._cluster.Cluster.ask_each", return_value=stored) as sent:
            Client().send_many([Draft({"a": "\f"}, "bob", "me", "id", 1, "k", 2, headers={})])
        self.assertEqual(
            sent.call_args.args[2],
            b'{"messages":[{"payload": {"a": "\\f"}, "recipient": "bob", "sender": "me", '
            b'"msg_id": "id", "ttl": 1, "key": "k", "delay": 2}]}',
        )
