# SPDX-License-Identifier: GPL-3.0-or-later
"""The Python client and the command line wait as a 429 says, and name the limit at last."""

import json
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import pairwise

from cluster import PROGRAMS

from dsmsg import Client, Unavailable
from network import serve
from processes import run

REASON = "the token is beyond its limit rate"


class TestLimited(unittest.TestCase):
    def setUp(self) -> None:
        self.asked: list[float] = []
        asked = self.asked

        class Limiter(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                asked.append(time.monotonic())
                body = json.dumps({"status": "error", "reason": REASON}).encode()
                head = f"HTTP/1.0 429 No\r\nRetry-After: 1\r\nContent-Length: {len(body)}\r\n\r\n"
                self.wfile.write(head.encode() + body)

        self.url = "http://" + serve(self, ThreadingHTTPServer(("127.0.0.1", 0), Limiter))

    def assert_has_waited(self) -> None:
        self.assertGreater(len(self.asked), 1)
        self.assertGreater(min(later - asked for asked, later in pairwise(self.asked)), 0.99)

    def test_python(self) -> None:
        with self.assertLogs("dsmsg"), self.assertRaisesRegex(Unavailable, REASON) as caught:
            Client(self.url).request("GET", "/messages", timeout=3.5)
        self.assertEqual(caught.exception.status, 429)
        self.assert_has_waited()

    def test_the_command_line(self) -> None:
        done = run(PROGRAMS / "dsmsg", "messages", "--node", self.url, "--timeout", "3.5", code=3)
        self.assertIn(REASON, done.stderr)
        self.assert_has_waited()
