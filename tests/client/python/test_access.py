# SPDX-License-Identifier: GPL-3.0-or-later
"""How nodes and tokens are written, and what is wrong with them."""

import unittest

from dsmsg import Client, Draft
from dsmsg._addresses import for_token, read_nodes


class TestAccess(unittest.TestCase):
    def test_nodes(self):
        for text, nodes in {
            "http://a:1,http://b:2/": ["http://a:1", "http://b:2"],
            "https://a:1, b:2": ["https://a:1", "https://b:2"],
            "[::1]:8000,8001,a.example": [
                "http://[::1]:8000", "http://[::1]:8001", "http://a.example"
            ],
            "8000,8001": ["http://127.0.0.1:8000", "http://127.0.0.1:8001"],
        }.items():
            self.assertEqual(read_nodes(text), nodes)

    def test_an_authority_or_a_token_for_another_machine_implies_tls(self):
        for text, access, scheme in (
            ("8000", {"has_ca": True}, "https"), ("http://a:1", {"has_ca": True}, "http"),
            ("8000,localhost:1,[::1]:1,127.0.0.2", {"has_token": True}, "http"),
            ("8000,a:1", {"has_token": True}, "https"),
            ("8000,http://a:1", {}, "http"),
            ("a:1,http://localhost:1", {"has_token": True}, "https"),
            ("127.0.0.1.example", {"has_token": True}, "https"),
            ("http://a:1,b:1", {"has_token": True}, "http"),
        ):
            schemes = {url.partition(":")[0] for url in read_nodes(text, **access)}
            self.assertEqual(schemes, {scheme}, text)

    def test_a_learned_address_is_no_more_open_than_the_given_ones(self):
        for learned, given, url in (
            ("http://b", "https://a", "https://b:80"),
            ("http://localhost:2", "https://a", "https://localhost:2"),
            ("http://b:2", "http://localhost:1", "https://b:2"),
            ("http://localhost:2", "http://localhost:1", "http://localhost:2"),
            ("http://b:2", "http://a:1", "http://b:2"),
        ):
            self.assertEqual(for_token(learned, [given]), url)

    def test_nodes_that_are_none(self):
        for text in (
            "", "ftp://a", "http://a:8000/path", "http://a,https://b", "http://me:secret@a",
        ):
            with self.assertRaisesRegex(ValueError, "write nodes as http://127") as caught:
                read_nodes(text)
            self.assertNotIn("secret", str(caught.exception))

    def test_tokens_that_are_none(self):
        for token in ("two words", "line\nline", "ä"):
            with self.assertRaisesRegex(ValueError, "must be one word") as caught:
                Client(token=token)
            self.assertNotIn(token, str(caught.exception))

    def test_authorities_that_are_none(self):
        with self.assertRaisesRegex(OSError, "No such file or directory: '/nowhere'"):
            Client(ca="/nowhere")
        with self.assertRaisesRegex(OSError, "does not contain a certificate"):
            Client(ca=__file__)

    def test_message_to_nobody(self):
        for recipient in ("", None):
            with self.assertRaisesRegex(ValueError, "needs a recipient"):
                Draft("hello", recipient)
