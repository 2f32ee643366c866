# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of limits share: plain HTTP, many requests at once, and following advice."""

import contextlib
import http.client
import json
import os
import re
import shutil
import socket
import subprocess
import unittest
from typing import Any, NamedTuple

from cluster import PROGRAMS, Cluster, await_that

FULL = os.environ.get("DSMSG_TEST_FULL") == "1"
big = unittest.skipUnless(FULL, "takes minutes; set DSMSG_TEST_FULL=1")
TIMEOUT_SECONDS = 600
PIPELINED = 64


class Answer(NamedTuple):
    status: int
    body: Any

    @property
    def reason(self):
        return self.body.get("reason", "")


class Line:
    """One connection, on which requests need not wait for the answers to earlier ones."""

    def __init__(self, url, token=""):
        address = ("127.0.0.1", int(url.rpartition(":")[2]))
        self.socket = socket.create_connection(address, TIMEOUT_SECONDS)
        self.reader = self.socket.makefile("rb")
        self._fields = "Host: 127.0.0.1\r\nContent-Type: application/json\r\n"
        self._fields += "Prefer: return=minimal\r\n"
        self._fields += f"Authorization: Bearer {token}\r\n" if token else ""

    def encode(self, method, path, body=None):
        data = b"" if body is None else json.dumps(body).encode()
        head = f"{method} {path} HTTP/1.1\r\n{self._fields}Content-Length: {len(data)}"
        return head.encode() + b"\r\n\r\n" + data

    def write(self, *requests):
        self.socket.sendall(b"".join(self.encode(*request) for request in requests))

    def read(self):
        """Of a stream only the head."""
        first = self.reader.readline()
        if not first:
            raise ConnectionResetError("the node has closed the connection")
        fields = http.client.parse_headers(self.reader)
        data = self.reader.read(int(fields.get("Content-Length", 0)))
        is_json = data and "json" in fields.get("Content-Type", "")
        return Answer(int(first.split()[1]), json.loads(data) if is_json else data.decode())

    def ask(self, *request):
        self.write(request)
        return self.read()

    def close(self):
        self.reader.close()
        self.socket.close()


class LimitTest(unittest.TestCase):
    """Each test starts a cluster of its own, whose leader a busy machine does not depose."""

    token = ""

    def start(self, *options):
        timeouts = ("--election-timeout-min", "1500", "--election-timeout-max", "2500")
        self.cluster = Cluster("--on-follower", "forward", *timeouts, *options, token=self.token)
        self.addCleanup(self.cluster.stop)
        self.find_leader()

    def find_leader(self):
        self.leader = self.cluster.leader()
        self.followers = [number for number in range(3) if number != self.leader]

    def line(self, node=None, **how):
        url = self.cluster.urls[self.leader if node is None else node]
        return Line(url, **{"token": self.token, **how})

    def held(self, **how):
        """A connection that stays until it is closed, or the test ends."""
        line = self.line(**how)
        self.addCleanup(line.close)
        return line

    def once(self, *request, **how):
        with contextlib.closing(self.line(**how)) as line:
            return line.ask(*request)

    def ask(self, *request, **how):
        """The first answer that is not "try again"."""

        def final():
            with contextlib.suppress(ConnectionError):
                answer = self.once(*request, **how)
                return answer.status != 503 and answer

        return await_that(final)

    def ok(self, *request, **how):
        answer = self.ask(*request, **how)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.body

    def refused(self, status, *request, **how):
        """Expects a refusal with `status`, and returns its reason."""
        answer = (self.once if status == 503 else self.ask)(*request, **how)
        self.assertEqual(answer.status, status, answer.body)
        return answer.reason

    def all_ok(self, requests):
        """Each of them must be safe to repeat."""
        requests = list(requests)
        with contextlib.ExitStack() as stack:
            lines = [stack.enter_context(contextlib.closing(self.line())) for _ in range(8)]
            while requests:
                parts = [requests[n * PIPELINED:(n + 1) * PIPELINED] for n in range(len(lines))]
                del requests[:PIPELINED * len(lines)]
                for line, part in zip(lines, parts):
                    line.write(*part)
                for line, part in zip(lines, parts):
                    for request in part:
                        if line.read().status != 200:
                            self.ok(*request)

    def metric(self, name, **how):
        text = self.ok("GET", "/metrics", **how)
        return float(re.search(rf"^{re.escape(name)} (\S+)$", text, re.M)[1])

    def dsmsg(self, *words):
        """Runs `dsmsg`, and returns its output."""
        settings = {"DSMSG_NODES": self.cluster.addresses, "XDG_CONFIG_HOME": self.cluster.folder}
        settings.update({"DSMSG_TOKEN": self.token} if self.token else {})
        done = subprocess.run(
            [PROGRAMS / "dsmsg", *words, "--timeout", str(TIMEOUT_SECONDS)], env=settings,
            stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def follow(self, reason, command, name):
        """Runs the command, which the reason of a refusal must advise."""
        for word in command.split():
            self.assertIn(word, reason.replace(name, "NAME") + " NAME")
        return self.dsmsg(*(name if word == "NAME" else word for word in command.split()[1:]))

    def take(self, queue, **asked):
        return self.ok("POST", f"/queue/{queue}/take", {"lease": 3600, **asked})["messages"]

    def settle(self, queue, jobs, do="done", **more):
        results = [{"lease": job["lease"], "do": do, **more} for job in jobs]
        return self.ok("POST", f"/queue/{queue}/settle", {"results": results})

    def check_work(self, queue):
        """A job goes through the queue, in which no other one may be ready."""
        name = os.urandom(8).hex()
        self.ok("POST", "/send", {"recipient": queue, "msg_id": name})
        jobs = await_that(lambda: self.take(queue, wait=5, take_id=name))
        self.assertEqual([job["msg_id"] for job in jobs], [name])
        self.settle(queue, jobs)

    def restart_all(self):
        self.cluster.restart(0, 1, 2)
        self.find_leader()

    def hand_over(self, to):
        self.ok("POST", "/cluster/transfer", {"to": f"n{to}"})
        self.find_leader()

    def refill_follower(self):
        """Empties a follower, which then needs a snapshot. Returns it when it has the state."""
        emptied = self.followers[0]
        self.cluster.kill(emptied)
        shutil.rmtree(self.cluster.nodes[emptied].data)
        for number in (self.leader, self.followers[1]):
            self.ok("POST", "/cluster/snapshot", {}, node=number)
        self.cluster.restart(emptied)

        def is_filled():
            own, leader = self.ok("GET", "/status", node=emptied), self.ok("GET", "/status")
            return own["membership"] == "member" and own["state_hash"] == leader["state_hash"]

        await_that(is_filled, seconds=TIMEOUT_SECONDS)
        return emptied
