# SPDX-License-Identifier: GPL-3.0-or-later
"""examples/two-clusters with the commands of its README. Only the addresses are replaced."""

import json
import os
import re
import sys
import tempfile
from pathlib import Path

from cluster import PROGRAMS, Cluster, await_that, environment_in
from dsmsg import Client
from processes import run, spawn

from .fixture import BrokersTest

EXAMPLE = Path(__file__).resolve().parents[3] / "examples/two-clusters"
CUSTOMERS = [f"customer-{number}" for number in range(40)]


class TestTwoClusters(BrokersTest):
    def setUp(self):
        super().setUp()
        self.clusters = [self.enterContext(Cluster()) for _ in "ab"]
        self.clients = [Client(cluster.addresses) for cluster in self.clusters]
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        addresses = {"http://127.0.0.1:8000,8001,8002": self.clusters[0].addresses,
                     "http://127.0.0.1:8100,8101,8102": self.clusters[1].addresses,
                     "127.0.0.1:9092": self.brokers.address()}
        for file in filter(Path.is_file, EXAMPLE.iterdir()):
            text = re.sub("|".join(addresses), lambda found: addresses[found[0]], file.read_text())
            self.assertNotRegex(text, r"127\.0\.0\.1:\d{4}\b")
            (self.folder / file.name).write_text(text)
        path = os.pathsep.join([str(PROGRAMS), os.path.dirname(sys.executable), os.environ["PATH"]])
        self.where = {"cwd": self.folder, "env": environment_in(self.folder) | {"PATH": path}}
        for topic in "orders", "dsmsg-bridge-orders-a", "dsmsg-bridge-orders-b":
            self.addCleanup(self.kafka.ask, "delete", topic)

    def step(self, number):
        """The commands of a step of the README."""
        text = (self.folder / "README.md").read_text()
        commands = re.search(rf"^{number}\. .*\n\n((?: {{7}}.*\n)+)", text, re.MULTILINE)[1]
        return commands.splitlines()

    def do(self, command, lines=""):
        return run("sh", "-c", command, input=lines, timeout=200, **self.where).stdout

    def start(self, command):
        with open(self.folder / "log", "ab") as log:
            return spawn(self, *command.split(), stderr=log, **self.where)

    def said(self):
        return (self.folder / "log").read_text()

    def produce(self, numbers):
        events = [{"customer": name, "number": number} for number in numbers for name in CUSTOMERS]
        self.do("python3 produce.py", "\n".join(map(json.dumps, events)))

    def await_records(self, count):
        await_that(lambda: len(self.kafka.read("orders")) >= count, self.said)

    def kept(self, number):
        return len(self.clients[number].request("GET", "/messages?limit=1000")["messages"])

    def test_each_event_arrives_once_and_in_order_and_the_clusters_stay_small(self):
        for command in self.step(1):
            self.do(command)
        bridges = [self.start(command) for command in self.step(2)]
        for command, name in zip(self.step(3), ["orders-a", "orders-b"], strict=True):
            await_that(lambda: name in self.do(command), self.said)
        for command in self.step(4) + self.step(5):
            self.do(command)
        self.produce(range(5))
        self.await_records(1 + 5 * len(CUSTOMERS))

        # One bridge is gone, so its cluster keeps what the other one may remove.
        bridges[0].terminate()
        self.produce(range(5, 20))
        await_that(lambda: self.kept(1) == 100)
        self.assertGreater(self.kept(0), 200)

        self.start(self.step(2)[0])
        for cluster in self.clusters:
            cluster.restart(cluster.leader())
        bridges[1].kill()
        self.start(self.step(2)[1])
        self.produce(range(25))  # a producer begins again; most of its events were removed
        self.await_records(1 + 25 * len(CUSTOMERS))
        await_that(lambda: self.kept(0) == self.kept(1) == 100)

        arguments = self.step(6)[0].split()[1:] + ["--max-messages", str(1 + 25 * len(CUSTOMERS))]
        events = [json.loads(line) for line in self.brokers.consume(*arguments)]
        for name in CUSTOMERS:
            numbers = [event["number"] for event in events if event["customer"] == name]
            self.assertEqual(numbers, list(range(25)), name)
        records = self.kafka.read("orders")
        self.assertEqual(len(records), len(events))
        self.assertEqual(len({(each.key, each.partition) for each in records}), 1 + len(CUSTOMERS))
        self.assertEqual(len({each.partition for each in records}), 4)

    def test_one_name_for_both_bridges_is_reported(self):
        file = self.folder / "b.toml"
        file.write_text(file.read_text().replace("orders-b", "orders-a"))
        self.do(self.step(1)[0])
        for command in self.step(2):
            self.start(command)
        [quoted] = re.findall("“(.*?)”", (self.folder / "README.md").read_text())

        def is_reported():
            for client in self.clients:
                client.send(1, "orders")
            return quoted in self.said()

        await_that(is_reported, self.said)
