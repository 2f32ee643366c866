#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How fast the bridge fills Apache Kafka, and whether kills make it lose or repeat a message.

Usage: into_kafka.py FOLDER [--messages N]

FOLDER has dsmsg-node and dsmsg-bridge. Kafka comes from install_from_maven, which ./test.sh --all
calls. Three nodes and three brokers share this machine. The topic has four partitions with three
replicas. The cluster has all messages first, and they cross three times: to warm Java up, without
kills, and with kills. Kafka's console consumer then reads each topic with read_committed.
"""

import argparse
import json
import os
import signal
import sys
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAYLOAD_BYTES = 128
RECIPIENTS = 100

parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("folder", type=Path)
parser.add_argument("--messages", type=int, default=200_000)
arguments = parser.parse_args()
os.environ["DSMSG_PROGRAMS"] = str(arguments.folder.resolve())
folders = ("tests/support/python", "tests/bridge", "tests/client/python", "core/client/python")
sys.path[:0] = [str(ROOT / folder) for folder in folders]

from cluster import await_that  # noqa: E402
from dsmsg import Draft  # noqa: E402
from kafka.brokers import LACKING  # noqa: E402
from kafka.fixture import KafkaTest  # noqa: E402


class Bench(KafkaTest):
    def test_messages_cross(self):
        for first in range(0, arguments.messages, 1000):
            numbers = range(first, min(first + 1000, arguments.messages))
            self.client.send_many([Draft(f"{n:0{PAYLOAD_BYTES - 2}}", f"r{n % RECIPIENTS}")
                                   for n in numbers])
        self.measure("while Java warms up", [])
        self.measure("without kills", [])
        kills = []
        for number in range(3):
            kills += [self.kill_bridge, lambda number=number: self.kill_broker(number),
                      self.kill_leader]
        self.measure("with three kills each of the bridge, a broker and the leader", kills)

    def kill_broker(self, number):
        """The broker restarts at once. The previous one must be in sync, or Kafka would stop.

        The bridge is paused until then, or it would finish first. That time does not count.
        """
        began = time.monotonic()
        self.bridge.send_signal(signal.SIGSTOP)
        self.brokers.await_whole()
        self.kafka.await_in_sync(self.topic, self.positions, "__transaction_state")
        self.bridge.send_signal(signal.SIGCONT)
        self.paused += time.monotonic() - began
        self.brokers.kill(number)
        self.brokers.start(number)

    def await_position(self, seq, pause):
        def is_reached():
            time.sleep(pause)  # polling costs processor time
            return (found := self.position()) >= seq and found

        return await_that(is_reached, self.said, seconds=300)

    def measure(self, what, kills):
        """The time runs from the first position to the last. Messages cross between the kills."""
        self.rename("bench")
        self.configure(*self.lines())
        seq = self.paused = 0
        for done, kill in enumerate(kills):
            due = arguments.messages * done // (len(kills) + 3)
            self.await_position(max(seq + 1, due), 0.05)
            kill()
            seq = self.position()
            self.assertLess(seq, arguments.messages, "too few messages for all kills")
        self.await_position(arguments.messages, 1)
        first, *_, last = self.kafka.read(self.positions)
        seconds = (last.timestamp - first.timestamp) / 1000 - self.paused
        moved = arguments.messages - json.loads(first.value)["seq"]
        self.stop_bridge()
        self.judge()
        print(f"{moved / seconds:8,.0f} a second: {what}; "
              f"{seconds:.1f} s; all {arguments.messages} once and in order", flush=True)

    def judge(self):
        """The consumer ends when nothing more comes, so it would show a surplus too."""
        self.brokers.await_whole()
        lines = self.brokers.consume(
            "--bootstrap-server", self.brokers.address(), "--topic", self.topic, "--from-beginning",
            "--isolation-level", "read_committed", "--timeout-ms", "10000")
        numbers = [int(json.loads(line)) for line in lines]
        self.assertEqual(len(numbers), arguments.messages)
        for recipient in range(RECIPIENTS):
            self.assertEqual([number for number in numbers if number % RECIPIENTS == recipient],
                             list(range(recipient, arguments.messages, RECIPIENTS)))


if __name__ == "__main__":
    sys.exit(LACKING) if LACKING else unittest.main(argv=sys.argv[:1], defaultTest="Bench")
