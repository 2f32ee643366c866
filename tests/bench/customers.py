#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The delay of many customers' events, alone and beside one customer's backlog at slow receivers.

Usage: customers.py FOLDER [--owners N] [--rate EVENTS_A_SECOND] [--rounds N]

FOLDER has dsmsg-node and dsmsg-bridge. Each owner has ten endpoints. Three nodes, one deliverer and
the receivers share this machine. The greedy owner has the highest concurrency, and its receiver
answers after 12 s. Its events are small in one phase, and of 0.8 MB in another. The phases take
turns. The exit code is 1 if a p99 of the others is more than twice that without a backlog.
"""

import argparse
import asyncio
import collections
import contextlib
import json
import os
import random
import re
import resource
import sys
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ENDPOINTS_EACH, SLOW_SECONDS, PHASE_SECONDS = 10, 12, 26
BACKLOGS = {"alone": (0, 0), "beside small events": (600, 500), "beside large ones": (30, 800_000)}

parser = argparse.ArgumentParser(usage=__doc__)
parser.add_argument("folder", type=Path)
parser.add_argument("--owners", type=int, default=500)
parser.add_argument("--rate", type=int, default=100)
parser.add_argument("--rounds", type=int, default=2)
arguments = parser.parse_args()
os.environ["DSMSG_PROGRAMS"] = str(arguments.folder.resolve())
sys.path[:0] = [str(ROOT / "tests" / folder) for folder in ("support/python", "teams", "webhooks")]

from cluster import await_that  # noqa: E402
from receiver import Bridge  # noqa: E402
from teams import Principal, SharedCluster  # noqa: E402


class Receivers:
    """One port for all. A request to /slow is answered late while `is_slow`."""

    def __init__(self) -> None:
        self.delays: dict[str, list[float]] = collections.defaultdict(list)
        self.is_slow = False
        self.open = self.most_open = 0
        loop = asyncio.new_event_loop()
        starting = asyncio.start_server(self._serve, "127.0.0.1", backlog=4096)
        server = loop.run_until_complete(starting)
        self.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        threading.Thread(target=loop.run_forever, daemon=True).start()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, EOFError), contextlib.closing(writer):
            while head := await reader.readuntil(b"\r\n\r\n"):
                body = await reader.readexactly(int(re.search(rb"(?i)-length: (\d+)", head)[1]))
                if not head.startswith(b"POST /slow"):
                    event = json.loads(body)
                    self.delays[event["phase"]].append(time.monotonic() - event["at"])
                elif self.is_slow:
                    self.open += 1
                    self.most_open = max(self.most_open, self.open)
                    await asyncio.sleep(SLOW_SECONDS * random.uniform(0.8, 1.1))
                    self.open -= 1
                writer.write(b"HTTP/1.1 204 No Content\r\n\r\n")


class Bench(unittest.TestCase):
    def gather(self) -> None:
        self.cluster = self.enterContext(SharedCluster())
        self.cluster.close_to_strangers()
        self.root, self.receivers = self.cluster.root, Receivers()
        with ThreadPoolExecutor(16) as pool:
            self.greedy, *_ = pool.map(self._enrol, range(arguments.owners))
        deliverer = self.cluster.token("deliverer", "deliver,consume:deliverer")
        Bridge(self, deliverer, "deliverer", None, 'allow-networks = "127.0.0.1"').start()
        for owner in range(arguments.owners):
            self.root.send(f"c{owner}/all", f"first{owner}", payload={"phase": "first", "at": 0})
        others = (arguments.owners - 1) * ENDPOINTS_EACH
        await_that(lambda: len(self.receivers.delays["first"]) >= others)
        del self.receivers.delays["first"]

    def _enrol(self, owner: int) -> Principal:
        asked = {"name": f"c{owner}", "allow": [f"endpoint:c{owner}.*", f"subscribe:c{owner}/#"]}
        principal = Principal(self.cluster, self.root.ok("POST", "/tokens", asked)["token"])
        for number in range(ENDPOINTS_EACH):
            principal.ok("POST", "/endpoints", {
                "name": f"c{owner}.{number}", "filters": [f"c{owner}/{number}", f"c{owner}/all"],
                "url": self.receivers.url + ("/quick" if owner else "/slow"), "concurrency": 100})
        return principal

    def pause_greedy(self, paused: bool) -> None:
        for number in range(ENDPOINTS_EACH):
            self.greedy.ok("PUT", f"/endpoints/c0.{number}", {"paused": paused})

    def run_phase(self, phase: str, events: int, size: int) -> None:
        """The backlog is resumed while the others' events flow."""
        self.pause_greedy(True)
        for number in range(events):
            self.root.ok("POST", "/send", {"recipient": "c0/all", "payload": f"{number:{size}}"})
        self.receivers.is_slow = True
        resuming = threading.Timer(1, self.pause_greedy, [False])
        resuming.start()
        dice, began, before = random.Random(1), time.monotonic(), len(self.receivers.delays[phase])
        count = PHASE_SECONDS * arguments.rate
        with contextlib.closing(self.root.link()) as link:
            for due in (began + number / arguments.rate for number in range(count)):
                time.sleep(max(due - time.monotonic(), 0))
                topic = f"c{dice.randrange(1, arguments.owners)}/{dice.randrange(ENDPOINTS_EACH)}"
                event = {"recipient": topic, "payload": {"phase": phase, "at": due}}
                self.assertEqual(link.ask("POST", "/send", event).status, 200)
        resuming.join()
        await_that(lambda: len(self.receivers.delays[phase]) >= before + count)
        for number in range(ENDPOINTS_EACH):
            self.greedy.ok("DELETE", f"/queue/$endpoint%2Fc0.{number}")
        self.receivers.is_slow = False
        await_that(lambda: self.receivers.open == 0)


def main() -> int:
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    bench, most_open = Bench(), {}
    try:
        bench.gather()
        for phase, backlog in [*BACKLOGS.items()] * arguments.rounds:
            bench.receivers.most_open = 0
            bench.run_phase(phase, *backlog)
            most_open[phase] = bench.receivers.most_open
    finally:
        bench.doCleanups()
    print(f"{'':20} {'p50 ms':>8} {'p99 ms':>8} {'slow requests':>14}")
    p99 = {}
    for phase in BACKLOGS:
        delays = sorted(bench.receivers.delays[phase])
        median, p99[phase] = (delays[len(delays) * rank // 100] * 1000 for rank in (50, 99))
        print(f"{phase:20} {median:8.1f} {p99[phase]:8.1f} {most_open[phase]:14}")
    return max(p99.values()) > 2 * p99["alone"]


if __name__ == "__main__":
    sys.exit(main())
