# SPDX-License-Identifier: GPL-3.0-or-later
"""How nodes and tokens are written, and what is wrong with them."""

import unittest

from dsmsg import Client, Draft
from dsmsg._cluster import read_nodes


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
