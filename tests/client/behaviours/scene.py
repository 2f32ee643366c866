# SPDX-License-Identifier: GPL-3.0-or-later
"""What one row has for one client: a queue, a folder, a relay, and the client's driver.

A driver is a small program on one client. It asks DSMSG_NODES, prints events on stdout and the log
of its client on stderr. On SIGTERM it stops or closes its client, and logs "waiting for".

  work QUEUE JOBS LEASE STOP prints "begun SEQ", and does what the payload says. "hold" lasts until
                             the file `go` exists, or prints "lost" when it is to stop. "hang" waits
                             only for the file. "report" holds, with a progress and a result. The
                             payloads of the sender "echo" go on to QUEUE.next. STOP is the timeout
                             for stopping. A LEASE or STOP of 0 is left out. flows.py has more.
  call QUEUE WHAT SEQ        makes one call (jobs.py, flows.py), and prints what it gives.
  send NAME TIMEOUT ROUND... sends the words of a round together, with one key, and prints
                             "OUTCOME SECONDS" for each. Some words stand for special payloads.
  read NAME                  prints "read SEQ" for each message of an inbox.
"""

import contextlib
import os
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path
from typing import Any

from cluster import PROGRAMS, Cluster, all_messages, await_that
from dsmsg import Client, Draft, Job
from relay import Relay

DRIVERS = Path(__file__).parent / "drivers"
CPP, THREADS, ASYNCIO, JAVASCRIPT, COMMAND = "cpp", "python", "asyncio", "javascript", "dsmsg_work"
PROGRAM_OF = {
    CPP: [PROGRAMS / "behaviour_driver"],
    THREADS: [sys.executable, DRIVERS / "threads.py"],
    ASYNCIO: [sys.executable, DRIVERS / "tasks.py"],
    JAVASCRIPT: ["node", DRIVERS / "driver.mjs"],
    COMMAND: ["sh", DRIVERS / "work.sh", PROGRAMS / "dsmsg"],
}


class Scene(unittest.TestCase):
    """It is a TestCase for the sake of the assertions."""

    def __init__(self, kind: str, name: str, client: Client, leader: str):
        super().__init__()
        self.kind, self.name, self.client, self._leader = kind, name, client, leader
        self.queue = client.queue(name)
        self.exits = contextlib.ExitStack()
        self._folder = Path(self.exits.enter_context(tempfile.TemporaryDirectory()))
        for file in ("events", "log"):
            (self._folder / file).touch()
        self.relay = self.new_relay()
        self.nodes = [self.relay.url]
        self.token = ""  #: of the driver that start() starts

    def new_relay(self) -> Relay:
        port = int(self._leader.rpartition(":")[2])
        return self.exits.enter_context(contextlib.closing(Relay(port)))

    def add_other_cluster(self) -> tuple[Client, Relay]:
        """Puts a node of another cluster among the driver's addresses, behind a relay."""
        cluster = self.exits.enter_context(Cluster(size=1))
        relay = Relay(cluster.nodes[cluster.leader()].port)
        self.nodes.append(self.exits.enter_context(contextlib.closing(relay)).url)
        return self.exits.enter_context(Client(cluster.addresses)), relay

    def start(self, mode: str, *arguments: Any) -> None:
        command = [*PROGRAM_OF[self.kind], mode, self.name, *map(str, arguments)]
        environment = {**os.environ, "DSMSG_NODES": ",".join(self.nodes), "DSMSG_TOKEN": self.token}
        with open(self._folder / "events", "ab") as out, open(self._folder / "log", "ab") as log:
            self.driver = subprocess.Popen(
                command, cwd=self._folder, env=environment, stdout=out, stderr=log
            )
        self.exits.callback(self.driver.wait)
        self.exits.callback(self.driver.kill)

    def work(self, jobs: int = 1, lease: int = 30, stop: int = 0) -> None:
        self.start("work", jobs, lease, stop)

    def call(self, what: str, seq: int = 0) -> str:
        """May be used beside a worker."""
        command = [*PROGRAM_OF[self.kind], "call", self.name, what, str(seq)]
        environment = {**os.environ, "DSMSG_NODES": ",".join(self.nodes)}
        return subprocess.check_output(command, env=environment, text=True, timeout=60).strip()

    def send(self, *rounds: str, timeout: int = 30) -> list[str]:
        """Lets the driver send, and returns the outcomes."""
        self.start("send", timeout, *rounds)
        self.assert_ends()
        return self.outcomes()

    def outcomes(self) -> list[str]:
        return [event.split()[0] for event in self.events()]

    def seconds(self) -> list[float]:
        return [float(event.split()[1]) for event in self.events()]

    def terminate(self) -> None:
        """Sends SIGTERM, and returns when the driver has asked its client to stop."""
        self.driver.send_signal(signal.SIGTERM)
        await_that(lambda: "waiting for" in self.log() or self.driver.poll() is not None)

    def assert_ends(self, within: float = 60) -> None:
        self.assertEqual(self.driver.wait(within), 0)

    def until(self, condition: Any) -> None:
        """Awaits a condition, and fails at once if the driver ends."""
        await_that(lambda: self.driver.poll() is not None or condition())
        self.assertIsNone(self.driver.poll(), "the driver has ended")

    def release(self) -> None:
        """Ends the handlers that hold a job."""
        (self._folder / "go").touch()

    def set_rows(self, count: object) -> None:
        (self._folder / "rows").write_text(str(count))

    def events(self, start: str = "") -> list[str]:
        lines = (self._folder / "events").read_text().splitlines()
        return [line for line in lines if line.startswith(start)]

    def log(self) -> str:
        return (self._folder / "log").read_text(errors="replace")

    def add(self, *payloads: Any, **fields: Any) -> list[int]:
        """Stores messages, and returns their seqs."""
        drafts = [Draft(payload, self.name, **fields) for payload in payloads]
        return [receipt.seq for receipt in self.client.send_many(drafts)]

    def add_json(self, text: str, sender: str = "test") -> int:
        """Stores a payload as it is spelled."""
        body = f'{{"recipient":"{self.name}","sender":"{sender}","payload":{text}}}'
        return self.client.request("POST", "/send", body.encode())["seq"]

    def job(self, seq: int) -> Job:
        return self.queue.job(seq=seq)

    def until_settled(self, count: int) -> None:
        """Awaits that so many jobs are done or dead."""
        self.until(lambda: sum(map(self.queue.numbers().totals.get, ("done", "dead"))) == count)

    def stored(self, suffix: str = "") -> list[dict[str, Any]]:
        query = f"&recipient={self.name}{suffix}"
        return list(all_messages(lambda path: self.client.request("GET", path), query))

    def payloads(self) -> list[Any]:
        return [message["payload"] for message in self.stored()]

    def bodies(self, suffix: str = "") -> list[bytes]:
        """The payloads as the node has them, unseen by any client."""
        bodies = []
        for message in self.stored(suffix):
            with urllib.request.urlopen(f"{self._leader}/messages/{message['seq']}/body") as body:
                bodies.append(body.read())
        return bodies
