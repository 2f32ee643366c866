# SPDX-License-Identifier: GPL-3.0-or-later
"""Three real nodes for a test, each of which can be killed."""

import contextlib
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request
from pathlib import Path

from dsmsg import Client

sys.path.append(str(Path(__file__).resolve().parents[2] / "support"))
from ports import free_port  # noqa: E402

PROGRAMS = Path(os.environ["DSMSG_PROGRAMS"])
# The preset asan sets the variable. Bounds on memory and speed are not valid for its programs.
SANITIZED = "ASAN_OPTIONS" in os.environ
PATIENCE_SECONDS = 60


def await_that(condition, seconds=PATIENCE_SECONDS):
    """What it returns, as soon as that is true."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        if found := condition():
            return found
        time.sleep(0.02)
    raise AssertionError("waited in vain")


class Cluster:
    def __init__(self, *options, token=""):
        self.folder = tempfile.TemporaryDirectory()
        self.urls = [f"http://127.0.0.1:{free_port()}" for _ in range(3)]
        self.nodes = ",".join(self.urls)
        mode = () if "--replication-mode" in options else ("--replication-mode", "sync_quorum")
        self._options = (*mode, *options)
        self._headers = {"Authorization": f"Bearer {token}"}
        self.processes = [self._start(number) for number in range(3)]

    def _start(self, number):
        peers = ",".join(url for url in self.urls if url != self.urls[number])
        port = self.urls[number].rpartition(":")[2]
        data = f"{self.folder.name}/{number}"
        own = ["--id", f"n{number}", "--port", port, "--peers", peers, "--data-dir", data]
        with open(data + ".log", "ab") as log:
            program = [PROGRAMS / "dsmsg-node", *own, *self._options]
            return subprocess.Popen(program, stdout=log, stderr=log)

    def leader(self):
        """The number of the node that leads, as soon as one does."""
        try:
            return await_that(lambda: [n for n in range(3) if self._is(n, "readyz/leader")])[0]
        except AssertionError:
            raise AssertionError(f"no node leads:\n{self.logs()[-8000:]}") from None

    def _is(self, number, what):
        with contextlib.suppress(OSError):
            question = urllib.request.Request(f"{self.urls[number]}/{what}", None, self._headers)
            with urllib.request.urlopen(question, timeout=2) as answer:
                return answer.status == 200

    def kill(self, number):
        self.processes[number].kill()
        self.processes[number].wait()

    def pause(self, number):
        self.processes[number].send_signal(signal.SIGSTOP)

    def restart(self, number):
        self.processes[number] = self._start(number)
        await_that(lambda: self._is(number, "livez"))

    def stop(self):
        """Fails if a node has crashed: the others hide that from a test."""
        for number in range(3):
            self.kill(number)
        logs = self.logs()
        self.folder.cleanup()
        if crash := re.search("Sanitizer|runtime error:|internal error", logs):
            excerpt = logs[max(crash.start() - 500, 0):][:8000]
            raise AssertionError(f"a node has crashed:\n{excerpt}")

    def logs(self):
        logs = sorted(Path(self.folder.name).glob("*.log"))
        return "".join(log.read_text(errors="replace") for log in logs)


class ClusterTest(unittest.TestCase):
    """Each test has a cluster and a client of its own."""

    options = ("--on-follower", "forward")

    def setUp(self):
        self.cluster = Cluster(*self.options)
        self.addCleanup(self.cluster.stop)
        self.cluster.leader()
        self.client = Client(self.cluster.nodes)

    def stored(self, to):
        """All messages to somebody, in their order."""
        messages, after = [], 0
        while True:
            path = f"/messages?recipient={to}&limit=1000&consistency=linearizable&after={after}"
            page = self.client.request("GET", path)
            messages += page["messages"]
            if page["next_after"] == after:
                return messages
            after = page["next_after"]
