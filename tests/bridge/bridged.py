# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge between a cluster and a server of others, each of which can die and come back."""

import itertools
import os
import random
import subprocess
import tempfile
from pathlib import Path

from cluster import PROGRAMS, ClusterTest
from dsmsg import Draft

MESSAGES = int(os.environ.get("DSMSG_TEST_BRIDGED", "20000"))
NAMES = ["anna", "ben", "cleo", "dora"]


class BridgeTest(ClusterTest):
    def set_up_bridge(self, server):
        """`server` has crash() and start()."""
        self.server = server
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.file = Path(folder.name) / "bridge.toml"
        self.log = Path(folder.name) / "log"
        self.bridge = None

    def write(self, *lines):
        self.file.write_text("\n".join([f'nodes = "{self.cluster.nodes}"', *lines]))

    def configure(self, *lines):
        """Creates what is missing and starts the bridge. Returns what was created."""
        self.write(*lines)
        command = [PROGRAMS / "dsmsg-bridge", "--create", self.file]
        created = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
        self.start_bridge()
        self.addCleanup(self.stop_bridge)
        return created

    def start_bridge(self):
        with open(self.log, "ab") as log:
            self.bridge = subprocess.Popen([PROGRAMS / "dsmsg-bridge", self.file], stderr=log)

    def stop_bridge(self):
        self.bridge.terminate()
        self.assertEqual(self.bridge.wait(10), 0)

    def break_server(self, dice):
        self.server.crash()
        self.server.start()

    def break_things(self, dice):
        """Somebody dies and comes back."""
        victim = dice.choice(["bridge", "node", "server"])
        if victim == "bridge":
            self.bridge.kill()
            self.bridge.wait()
            self.start_bridge()
        elif victim == "server":
            self.break_server(dice)
        else:
            node = dice.randrange(3)
            self.cluster.kill(node)
            self.cluster.restart(node)

    def in_parts(self, work):
        """Does it in ten parts, and after each of them somebody dies."""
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
        """In turns to each of NAMES."""
        self.client.send_many([Draft(number, NAMES[number % 4]) for number in numbers])

    def last_seq(self):
        """A follower's status may lack what was acknowledged a moment ago."""
        self.client.request("GET", "/messages?limit=1&consistency=linearizable")
        return self.client.request("GET", "/status")["committed_seq"]

    def received(self):
        """Recipients and payloads of all messages."""
        messages = itertools.islice(self.client.subscribe(), self.last_seq())
        return [(message.recipient, message.payload) for message in messages]
