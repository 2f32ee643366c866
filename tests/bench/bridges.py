#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How fast bridges are, beside the engines' own ways to take messages.

Usage: bridges.py FOLDER --nats-server FILE [--messages N]

FOLDER has dsmsg-node, dsmsg-bridge and send_nats, which the release preset builds on request.
Three nodes, PostgreSQL and three servers of NATS share this machine. A figure counts from the first
messages that have crossed.
"""

import argparse
import os
import re
import subprocess
import sys
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PAYLOAD_BYTES = 128


def recent_nats(program: str) -> str:
    try:
        said = subprocess.run([program, "--version"], stdout=subprocess.PIPE, text=True).stdout
    except OSError as error:
        raise argparse.ArgumentTypeError(str(error)) from error
    found = re.match(r"nats-server: v(\d+)\.(\d+)", said)
    if not found or (int(found[1]), int(found[2])) < (2, 15):
        raise argparse.ArgumentTypeError(f"this is {said.strip()!r}. Name NATS 2.15 or later")
    return program


def read_arguments():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--nats-server", type=recent_nats, required=True)
    parser.add_argument("--messages", type=int, default=200_000)
    return parser.parse_args()


arguments = read_arguments()
os.environ["DSMSG_PROGRAMS"] = str(arguments.folder.resolve())
folders = ("tests/support/python", "tests/bridge", "tests/client/python", "core/client/python")
sys.path[:0] = [str(ROOT / folder) for folder in folders]

import nats  # noqa: E402
import postgresql  # noqa: E402
from bridged import NAMES, BridgeTest, Draft  # noqa: E402

nats.PROGRAM = arguments.nats_server


class SyncingNats(nats.Server):
    def _launch(self, number: int) -> subprocess.Popen[bytes]:
        store = self.store.with_name(str(number))  # the later block replaces the earlier one
        self.settings = f'jetstream {{ store_dir: "{store}", sync_interval: always }}'
        return super()._launch(number)


def tell(what, messages, seconds):
    print(f"{messages / seconds:8,.0f} a second: {what}", flush=True)


class Bench(BridgeTest):
    def setUp(self):
        super().setUp()
        drafts = [Draft("x" * PAYLOAD_BYTES, name) for name in NAMES * 250]
        for _ in range(0, arguments.messages, len(drafts)):
            self.client.send_many(drafts)

    def stored(self):
        return self.client.request("GET", "/status")["committed_seq"]

    def measure(self, what, count, end):
        before = count()
        while (first := count()) == before:
            time.sleep(0.002)
        begin = time.monotonic()
        while count() < end:
            time.sleep(0.02)
        tell(what, end - first, time.monotonic() - begin)

    def test_postgresql(self):
        server = postgresql.Server()
        self.addCleanup(server.stop)
        self.set_up_bridge(server)
        address = f'database = "{server.address}"'
        self.configure("[archive]", 'to = "postgresql"', address)
        last = "SELECT coalesce(max(seq), 0) FROM dsmsg_messages"
        self.measure("messages become rows", lambda: server.number(last), self.stored())
        self.stop_bridge()
        file = self.file.with_name("rows")
        server.ask("CREATE TABLE copied (LIKE dsmsg_messages INCLUDING ALL)")
        server.ask(f"\\copy dsmsg_messages TO '{file}'")
        begin = time.monotonic()
        server.ask(f"\\copy copied FROM '{file}'")
        tell("COPY writes the same rows", self.stored(), time.monotonic() - begin)
        self.configure("[shop]", 'from = "postgresql"', address)
        end = 2 * self.stored()
        columns = "recipient, payload"
        server.ask(f"INSERT INTO dsmsg_outbox ({columns}) SELECT {columns} FROM copied")
        self.measure("rows become messages", self.stored, end)

    def test_nats(self):
        server = SyncingNats()
        self.addCleanup(server.stop)
        server.ask("INFO")  # there is a leader
        self.set_up_bridge(server)
        address = f'servers = "{server.address}"'
        self.configure("[events]", 'to = "nats"', address)
        end = self.stored()
        self.measure("messages reach a stream", lambda: server.state("dsmsg")["last_seq"], end)
        self.stop_bridge()
        self.configure("[back]", 'from = "nats"', 'stream = "dsmsg"', address)
        self.measure("a stream becomes messages", self.stored, 2 * end)
        ports = ",".join(part.rpartition(":")[2] for part in server.address.split(","))
        command = [arguments.folder / "send_nats", ports, str(os.getpid()), "5", "4000", "4"]
        command.append(str(PAYLOAD_BYTES))
        rate = subprocess.run(command, check=True, stdout=subprocess.PIPE).stdout.split()[0]
        tell("the client of NATS alone fills a stream, 4000 messages in flight", float(rate), 1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
