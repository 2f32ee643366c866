# SPDX-License-Identifier: GPL-3.0-or-later
"""Many endpoints, each with a receiver on a port of its own, and a judge of what arrives.

Of 20 receivers one hangs, one is down, and four use TLS. For a suite and for a benchmark.
"""

import asyncio
import collections
import contextlib
import itertools
import json
import random
import re
import socket
import ssl
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import await_that
from links import BROKEN, Json
from receiver import Bridge, certify
from teams import SharedCluster

HANGS, DOWN, PERIOD = 0, 10, 20


def process_figure(pid: int, name: str) -> int:
    return int(re.search(rf"{name}:\s*(\d+)", Path(f"/proc/{pid}/status").read_text())[1])


def is_healthy(number: int) -> bool:
    return number % PERIOD not in (HANGS, DOWN)


class Receivers:
    """Many receivers, served by one thread."""

    def __init__(self, count: int, tls: ssl.SSLContext) -> None:
        self.arrived: list[list[int]] = [[] for _ in range(count)]  #: the numbers of the events
        self.delays: dict[str, list[float]] = collections.defaultdict(list)  #: of healthy ones
        self._tls = [tls if number % 5 == 1 else None for number in range(count)]
        self._sockets = [socket.socket() for _ in range(count)]
        for one in self._sockets:
            one.bind(("127.0.0.1", 0))
        self._loop = asyncio.new_event_loop()
        self._healed = asyncio.Event()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        self._listen([number for number in range(count) if number % PERIOD != DOWN])

    def url(self, number: int) -> str:
        port = self._sockets[number].getsockname()[1]
        return f"http{'s' if self._tls[number] else ''}://127.0.0.1:{port}/"

    def heal(self) -> None:
        self._loop.call_soon_threadsafe(self._healed.set)
        self._listen(list(range(DOWN, len(self._sockets), PERIOD)))

    def _listen(self, numbers: list[int]) -> None:
        for number in numbers:
            self._sockets[number].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            starting = asyncio.start_server(
                lambda reader, writer, number=number: self._serve(number, reader, writer),
                sock=self._sockets[number],
                ssl=self._tls[number],
            )
            asyncio.run_coroutine_threadsafe(starting, self._loop).result()

    async def _serve(
        self, number: int, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        with contextlib.suppress(OSError, EOFError), contextlib.closing(writer):
            if number % PERIOD == HANGS and not self._healed.is_set():
                await self._healed.wait()
                return
            while head := await reader.readuntil(b"\r\n\r\n"):
                length = int(re.search(rb"(?i)content-length: (\d+)", head)[1])
                event = json.loads(await reader.readexactly(length))
                if is_healthy(number) and event["n"] not in self.arrived[number]:
                    self.delays[event["phase"]].append(time.monotonic() - event["at"])
                self.arrived[number].append(event["n"])
                writer.write(b"HTTP/1.1 204 No Content\r\n\r\n")


class CrowdTest(unittest.TestCase):
    def gather(self, count: int) -> None:
        """Starts three nodes, the receivers, and the first of two deliverers."""
        self.cluster = self.enterContext(SharedCluster())
        self.cluster.close_to_strangers()
        pem = self.cluster.folder / "receivers.pem"
        self.receivers = Receivers(count, certify(pem))
        self.sent: list[list[int]] = [[] for _ in range(count)]
        self._keys: list[str] = []  #: by the number of the event
        self._random = random.Random(count)
        with ThreadPoolExecutor(16) as pool:
            list(pool.map(self._create, range(count)))
        principal = self.cluster.token("deliverer", "deliver,consume:deliverer")
        lines = ('allow-networks = "127.0.0.1"', f'ca = "{pem}"')
        self.deliverers = [Bridge(self, principal, "deliverer", None, *lines) for _ in range(2)]
        self.deliverers[0].start()
        await_that(lambda: self.cluster.root.ok("GET", "/bridges")["bridges"])

    def _create(self, number: int) -> None:
        endpoint = {"name": f"c{number}", "url": self.receivers.url(number)}
        settings = {"filters": [f"c/{number}", "everybody"], "attempts": 100, "backoff": [1, 5]}
        self.cluster.root.ok("POST", "/endpoints", endpoint | settings)

    def _event(self, phase: str, to: int | None, key: str, at: float) -> Json:
        number = len(self._keys)
        self._keys.append(key)
        for sent in self.sent if to is None else [self.sent[to]]:
            sent.append(number)
        topic = "everybody" if to is None else f"c/{to}"
        payload = {"n": number, "phase": phase, "at": at, "data": "x" * 500}
        return {"recipient": topic, "msg_id": f"e{number}", "key": key, "payload": payload}

    def _send(self, events: list[Json]) -> None:
        def is_stored() -> bool:
            with contextlib.suppress(*BROKEN):
                answer = self.cluster.root.once("POST", "/send/batch", {"messages": events})
                if answer.body["status"] == "ok":
                    return True
            self.cluster.find_leader()
            return False

        await_that(is_stored)

    def send_to_all(self, phase: str) -> None:
        self._send([self._event(phase, None, "a", time.monotonic())])

    def send_steadily(self, phase: str, seconds: float, rate: int, run: int = 1) -> None:
        """`run` events at a time share endpoint and key. A delay counts from when one was due."""
        began = time.monotonic()
        times = collections.deque(began + n / rate for n in range(0, int(seconds * rate), run))
        while times:
            time.sleep(max(times[0] - time.monotonic(), 0))
            events: list[Json] = []
            while times and times[0] <= time.monotonic() and len(events) < 500:
                to, key = self._random.randrange(len(self.sent)), self._random.choice("ab")
                due = times.popleft()
                events += [self._event(phase, to, key, due) for _ in range(run)]
            if events:
                self._send(events)

    def send_under_kills(self, rounds: int, seconds: float, rate: int) -> None:
        """In each round of `seconds`, a deliverer and the leader are killed and started again."""
        self.deliverers[1].start()
        with ThreadPoolExecutor(1) as pool:
            sending = pool.submit(self.send_steadily, "kills", rounds * seconds, rate, 3)
            for deliverer in itertools.islice(itertools.cycle(self.deliverers), rounds):
                time.sleep(seconds / 3)
                self.assertIsNone(deliverer.process.poll(), deliverer.log.read_text())
                deliverer.kill()
                deliverer.start()
                time.sleep(seconds / 3)
                self.cluster.restart(self.cluster.leader())
                time.sleep(seconds / 3)
            sending.result()

    def missing(self) -> list[int]:
        """The receivers that lack an event."""
        arrived = self.receivers.arrived
        return [number for number, sent in enumerate(self.sent) if {*sent} - {*arrived[number]}]

    def heal_and_judge(self) -> None:
        """An event may come again, but never after a later one of its key."""
        self.receivers.heal()
        await_that(lambda: not self.missing(), lambda: f"{self.missing()[:20]} lack events")
        for number, sent in enumerate(self.sent):
            by_key = sorted(self.receivers.arrived[number], key=self._keys.__getitem__)
            once = [event for event, _ in itertools.groupby(by_key)]
            self.assertEqual(once, sorted(sent, key=self._keys.__getitem__), f"at c{number}")
        for deliverer in self.deliverers:
            self.assertIsNone(deliverer.process.poll(), deliverer.log.read_text())
