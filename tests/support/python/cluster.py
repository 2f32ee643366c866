# SPDX-License-Identifier: GPL-3.0-or-later
"""Real nodes and clusters for all tests and benchmarks in Python. Only Node starts dsmsg-node."""

import contextlib
import http.client
import os
import re
import signal
import subprocess
import tempfile
import time
from pathlib import Path

from ports import free_port

_DEV_BUILD = Path(__file__).resolve().parents[3] / "build/dev/bin"
PROGRAMS = Path(os.environ.get("DSMSG_PROGRAMS", _DEV_BUILD)).resolve()
# The preset asan sets the variable. Bounds on memory and speed are not valid for its programs.
SANITIZED = "ASAN_OPTIONS" in os.environ
TIMEOUT_SECONDS = 60
#: Options for a test that needs a message to be too large. Bodies may then have 8 MiB.
SMALL_MESSAGES = ("--max-payload-bytes", "1048576")


class Stuck(AssertionError):
    """The nodes do not do what the test needs in order to go on."""


def await_that(condition, complaint="", *, seconds=TIMEOUT_SECONDS):
    """Polls until the condition is truthy, and returns it. `complaint` is a text or a function."""
    began, pause = time.monotonic(), 0.002
    while not (found := condition()):
        if (waited := time.monotonic() - began) > seconds:
            why = complaint() if callable(complaint) else complaint
            raise Stuck(f"waited {seconds} s in vain" + (why and f": {why}"))
        time.sleep(pause)
        # A condition may start a program, so a long wait asks less often.
        pause = min(2 * pause, max(0.02, waited / 20), 0.1)
    return found


def all_messages(get, query="", after=0):
    """Reads /messages page by page. `get` fetches a path; `query` is such as "&recipient=a"."""
    while True:
        page = get(f"/messages?limit=1000&consistency=linearizable&after={after}{query}")
        yield from page["messages"]
        if page["next_after"] == after:
            return
        after = page["next_after"] or after


def environment_in(folder):
    """For a program that must not see the developer's settings, tokens and proxies."""
    return {
        name: value for name, value in os.environ.items()
        if not name.startswith("DSMSG_") and not name.lower().endswith("_proxy")
    } | {"XDG_CONFIG_HOME": str(folder)}


class Node:
    """It runs in `folder`, and has its data and its log there. The end of `with` stops it."""

    def __init__(self, folder, name, *options, programs=PROGRAMS, token=""):
        self.folder, self.name, self.options = Path(folder), name, options
        self.programs, self.token = Path(programs).resolve(), token
        self.data, self.log = self.folder / name, self.folder / f"{name}.log"
        self.port = free_port()
        self.peers = []
        self.process = None  #: None unless the node is meant to run
        self._crash = ""

    @property
    def url(self):
        return f"http://127.0.0.1:{self.port}"

    @property
    def place(self):
        """The options with which dsmsg restore and salvage make this node's directory."""
        return "--data-dir", self.data, "--id", self.name, "--url", self.url

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.kill()
        self.check_no_crash()

    def start(self, *more):
        """Does not wait. `more` are options for this start only."""
        own = ["--id", self.name, "--port", str(self.port), "--data-dir", self.data]
        own += ["--peers", ",".join(peer.url for peer in self.peers)] if self.peers else []
        with self.log.open("ab") as log:
            self.process = subprocess.Popen(
                [self.programs / "dsmsg-node", *own, *self.options, *more], cwd=self.folder,
                env=environment_in(self.folder), stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def start_and_wait(self, *more):
        self.start(*more)
        self.await_ready()

    def kill(self):
        process, self.process = self.process, None
        if process:
            process.kill()
            if process.wait() != -signal.SIGKILL:
                self._crash = f"it ended by itself with {process.returncode}"

    def terminate(self):
        """Fails unless the node ends in good order."""
        if self.process:
            self.process.terminate()
            code, self.process = self.process.wait(TIMEOUT_SECONDS), None
            if code != 0:
                raise Stuck(f"{self.name} ended with {code}")

    def pause(self):
        """Returns when every thread stands still."""
        self.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def resume(self):
        self.process.send_signal(signal.SIGCONT)

    def affirms(self, path):
        """Whether GET gets 200 now."""
        link = http.client.HTTPConnection("127.0.0.1", self.port, timeout=2)
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(link):
            shown = {"Authorization": f"Bearer {self.token}"} if self.token else {}
            link.request("GET", path, headers=shown)
            with link.getresponse() as answer:
                answer.read()
                return answer.status == 200
        return False

    def leads(self):
        return self.affirms("/readyz/leader")

    def await_ready(self, path="/readyz"):
        await_that(lambda: self.affirms(path), lambda: f"no {path}:\n{self.logged()[-8000:]}")

    def logged(self):
        return self.log.read_text(errors="replace") if self.log.exists() else ""

    def check_no_crash(self):
        """In a cluster, the other nodes hide a crash from the test."""
        log = self.logged()
        if report := re.search("Sanitizer|runtime error:|internal error", log):
            raise Stuck(f"{self.name} has crashed:\n{log[max(report.start() - 500, 0):][:8000]}")
        if self._crash:
            raise Stuck(f"{self.name} has crashed: {self._crash}\n{log[-8000:]}")


class Cluster:
    """Started nodes n0, n1, ... in a temporary folder. The end of `with` stops them.

    `inside` is the place of the folder, by default that of other temporary files.
    """

    node_type = Node

    def __init__(self, *options, size=3, programs=PROGRAMS, token="", inside=None):
        self._exits = contextlib.ExitStack()
        temporary = tempfile.TemporaryDirectory(prefix="dsmsg-", dir=inside)
        self.folder = Path(self._exits.enter_context(temporary))
        self.nodes = [
            self.node_type(self.folder, f"n{n}", *options, programs=programs, token=token)
            for n in range(size)
        ]
        self.urls = [node.url for node in self.nodes]
        self.addresses = ",".join(self.urls)  #: as clients take them
        for node in self.nodes:
            node.peers = [other for other in self.nodes if other is not node]
            self._exits.enter_context(node).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def stop(self):
        """Fails if a node has crashed."""
        self._exits.close()

    def running(self):
        return [node for node in self.nodes if node.process]

    def leader(self):
        """The number of the node that leads, as soon as one does."""
        return await_that(
            lambda: [number for number, node in enumerate(self.nodes) if node.leads()],
            lambda: f"no node leads:\n{self.logs()[-8000:]}")[0]

    def kill(self, *numbers):
        for number in numbers:
            self.nodes[number].kill()

    def restart(self, *numbers):
        """Kills those that run, starts them all, and waits until each answers."""
        nodes = [self.nodes[number] for number in numbers]
        self.kill(*numbers)
        for node in nodes:
            node.start()
        for node in nodes:
            node.await_ready("/livez")

    def logs(self):
        return "".join(node.logged() for node in self.nodes)
