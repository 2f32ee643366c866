# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge between a cluster and an external server. Each of them can be killed and restarted."""

import itertools
import os
import random
import subprocess
import tempfile
from pathlib import Path

from cluster import PROGRAMS, await_that
from dsmsg import Draft
from own_cluster import ClusterTest
from processes import run

MESSAGES = int(os.environ.get("DSMSG_TEST_BRIDGED", "20000"))
NAMES = ["anna", "ben", "cleo", "dora"]
# As `options` of a test class: the nodes' default mode, in which the leader alone acknowledges.
ASYNC = (*ClusterTest.options, "--replication-mode", "async")
# Headers that each engine must carry without harm, in an order that no sorting gives.
HEADERS = {
    "trace": "1",
    "via": ["b", "a", "b"],
    "Via": "",
    "lines": " a\r\nNats-Rollup: all\r\n\r\n\0\t ",
    "a b:\r\nü😀,%41": 'it\'s "\\ {,} 100%25 %0A',
    "baggage": "user=a%20b,rate=5%",
}


class BridgeTest(ClusterTest):
    def set_up_bridge(self, server):
        """`server` has crash() and start()."""
        self.server = server
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = folder / "bridge.toml"
        self.log = folder / "log"
        self.bridge = None

    def write(self, *lines):
        self.file.write_text("\n".join([f'nodes = "{self.cluster.addresses}"', *lines]))

    def create(self, *lines):
        """Runs --create with this configuration. Returns what was created."""
        self.write(*lines)
        return self.run_bridge("--create", code=0).stdout

    def configure(self, *lines):
        """Like create(), and starts the bridge."""
        created = self.create(*lines)
        self.begin(*lines)
        return created

    def begin(self, *lines):
        self.write(*lines)
        self.start_bridge()
        self.addCleanup(self.stop_bridge)

    def run_bridge(self, option, code=None):
        return run(PROGRAMS / "dsmsg-bridge", option, self.file, code=code)

    def set_aside(self):
        """The message and the reason of each line that --set-aside prints."""
        listed = self.run_bridge("--set-aside", code=0)
        return [line.split("\t")[1:] for line in listed.stdout.splitlines()]

    def report(self):
        """What the cluster knows of its first bridge; empty: nothing yet."""
        return next(iter(self.client.request("GET", "/bridges")["bridges"]), {})

    def said(self):
        return f"the bridge said:\n{self.log.read_text(errors='replace')[-3000:]}"

    def await_report(self, **fields):
        await_that(lambda: fields.items() <= self.report().items(),
                   lambda: f"no {fields} in {self.report()}; {self.said()}")

    def await_trouble(self, words):
        await_that(lambda: words in (self.report().get("trouble") or ""))

    def start_bridge(self):
        with open(self.log, "ab") as log:
            self.bridge = subprocess.Popen([PROGRAMS / "dsmsg-bridge", self.file], stderr=log)

    def stop_bridge(self):
        self.bridge.terminate()
        self.assertEqual(self.bridge.wait(10), 0)

    def kill_bridge(self):
        """Starts it again at once."""
        self.bridge.kill()
        self.bridge.wait()
        self.start_bridge()

    def break_server(self, dice):
        self.server.crash()
        self.server.start()

    def break_things(self, dice):
        """Kills and restarts the bridge, a node or the server."""
        victim = dice.choice(["bridge", "node", "server"])
        if victim == "bridge":
            self.kill_bridge()
        elif victim == "server":
            self.break_server(dice)
        else:
            node = dice.choice([self.cluster.leader(), dice.randrange(3)])
            self.cluster.restart(node)

    def in_parts(self, work):
        """Calls `work` for each tenth of the messages, and break_things() after each call."""
        dice = random.Random(7)
        for part in range(10):
            work(range(MESSAGES * part // 10, MESSAGES * (part + 1) // 10))
            self.break_things(dice)

    def assert_in_order(self, bridged):
        """Recipients and payloads: each number once, and those of a recipient ascending."""
        self.assertEqual(len(bridged), MESSAGES)
        for place, name in enumerate(NAMES):
            numbers = [number for recipient, number in bridged if recipient == name]
            self.assertEqual(numbers, list(range(place, MESSAGES, 4)))

    def send(self, numbers):
        """Sends the numbers to the recipients NAMES, round robin."""
        self.client.send_many([Draft(number, NAMES[number % 4]) for number in numbers], "quorum")

    def send_with(self, headers, payload=1, **fields):
        """Sends a message with headers, by default to bob."""
        message = {"recipient": "bob", "payload": payload, "headers": headers, **fields}
        self.client.request("POST", "/send", message)

    def payloads(self, to="bob"):
        return [message["payload"] for message in self.stored(to)]

    def await_headers(self, count, to="bob"):
        """The headers of each message as a list of pairs, once there are `count` messages."""
        await_that(lambda: len(self.stored(to)) >= count)
        return [list(message.get("headers", {}).items()) for message in self.stored(to)]

    def await_log(self, words):
        await_that(lambda: words in self.log.read_text(), self.said)

    def last_seq(self):
        """A follower's status may lack what was acknowledged a moment ago."""
        self.client.request("GET", "/messages?limit=1&consistency=linearizable")
        return self.client.request("GET", "/status")["committed_seq"]

    def received(self):
        """Recipients and payloads of all messages."""
        messages = itertools.islice(self.client.subscribe(), self.last_seq())
        return [(message.recipient, message.payload) for message in messages]
