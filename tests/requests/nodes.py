# SPDX-License-Identifier: GPL-3.0-or-later
"""Real nodes in a temporary directory, and the requests by which the test itself steers them."""

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

from request import NO_ANSWER
from wire import PATIENCE_SECONDS, Link

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from ports import free_port  # noqa: E402

_OPTIONS = (
    "--fault-injection", "--ordering-window", "20", "--retention-interval", "50",
    "--election-timeout-min", "600", "--election-timeout-max", "1200", "--log-level", "warning",
)


class Stopped(Exception):
    """The cluster does not do what the test needs in order to go on."""


@dataclass(frozen=True)
class Setup:
    tokens: bool
    on_follower: str
    replication: str
    size: int = 3
    options: tuple = _OPTIONS

    def __str__(self):
        access = "tokens" if self.tokens else "open"
        return f"{self.size} nodes, {access}, {self.on_follower}, {self.replication}"


class Node:
    def __init__(self, name, port, folder):
        self.name, self.port, self.url = name, port, f"http://127.0.0.1:{port}"
        self.data, self.log = folder / name, folder / f"{name}.log"
        self.link = Link(port)
        self.process = None


class Cluster:
    def __init__(self, programs, setup):
        self.setup, self.token = setup, ""
        self.folder = Path(tempfile.mkdtemp(prefix="dsmsg-requests-"))
        self.nodes = [Node(f"n{number}", free_port(), self.folder) for number in range(setup.size)]
        self.leader = self.nodes[0]
        self._programs = Path(programs).resolve()
        self._environment = {
            name: value for name, value in os.environ.items()
            if not name.startswith("DSMSG_") and not name.lower().endswith("_proxy")
        } | {"XDG_CONFIG_HOME": str(self.folder)}
        # The only address that the test gives to nodes, apart from their own.
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.own_url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        (self.folder / "secret").touch(0o600)
        (self.folder / "secret").write_text(os.urandom(16).hex())

    def close(self):
        for node in self.nodes:
            self.kill(node)
        self._listener.close()
        shutil.rmtree(self.folder)

    def start(self, node, how=None):
        """`how`: the options by which it finds its cluster; by default all others are its peers."""
        peers = ",".join(other.url for other in self.nodes if other is not node)
        if how is None:
            how = ["--peers", peers] if peers else []
        command = [
            self._programs / "dsmsg-node", "--id", node.name, "--port", str(node.port),
            "--data-dir", node.data, "--cluster-secret-file", self.folder / "secret", *how,
            "--on-follower", self.setup.on_follower, "--replication-mode", self.setup.replication,
            *self.setup.options,
        ]
        with open(node.log, "ab") as log:
            node.process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self._environment)

    def kill(self, node):
        if node.process:
            node.process.kill()
            node.process.wait()
        node.process = None
        node.link.close()

    def command(self, *words):
        done = subprocess.run(
            [self._programs / "dsmsg", *words], capture_output=True, text=True, errors="replace",
            env=self._environment | {"DSMSG_TOKEN": self.token})
        if done.returncode:
            raise Stopped(f"dsmsg {words[0]} ended with {done.returncode}: {done.stderr}")

    def running(self):
        return [node for node in self.nodes if node.process]

    def followers(self):
        return [node for node in self.running() if node is not self.leader]

    def ask(self, node, method, target, body=None):
        """Once, with full rights."""
        headers = {"Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        content = None if body is None else json.dumps(body).encode()
        return node.link.send(method, target, content, headers).receive()

    def must(self, method, target, body=None, *, node=None, accept=()):
        """The object that the leader, or `node`, answers with 200 or a status of `accept`."""
        last = []

        def answered():
            last[:] = [self.ask(node or self.leader, method, target, body)]
            if last[0].status in (NO_ANSWER, 307, 503):
                self._find_leader()
                return False
            return True

        self.await_that(answered, lambda: f"{method} {target} gets {last[0]}")
        if last[0].status not in (200, *accept):
            raise Stopped(f"the test's own {method} {target} {str(body)[:200]} got {last[0]}")
        return last[0].json()

    def await_that(self, condition, complaint):
        """What the condition returns, as soon as that is true."""
        end, pause = time.monotonic() + PATIENCE_SECONDS, 0.002
        while not (found := condition()):
            self.check_alive()
            if time.monotonic() > end:
                why = complaint() if callable(complaint) else complaint
                raise Stopped(f"waited in vain: {why}")
            time.sleep(pause)
            pause = min(2 * pause, 0.05)
        return found

    def check_alive(self):
        for node in self.running():
            if node.process.poll() is not None:
                raise Stopped(f"{node.name} ended with {node.process.returncode}")

    def _find_leader(self):
        for node in self.running():
            if self.ask(node, "GET", "/readyz/leader").done:
                self.leader = node
                return
        for node in self.running():
            if failure := self.ask(node, "GET", "/status").json().get("disk", {}).get("failure"):
                raise Stopped(f"{node.name} has stopped writing: {failure}")

    def await_health(self):
        """Until a message is committed and every node serves it. Returns the term."""
        self._find_leader()
        sent = self.must("POST", "/send?ack=quorum", {"recipient": "probe"})
        seq = sent["seq"]
        for node in self.running():
            self.must("GET", f"/messages?limit=1&after={seq}&min_seq={seq}", node=node)
            self.must("GET", "/readyz", node=node)
        return sent["receipt"]["term"]

    def messages(self, after=0):
        while True:
            page = self.must("GET", f"/messages?limit=1000&consistency=linearizable&after={after}")
            yield from page["messages"]
            if page["next_after"] == after:
                return
            after = page["next_after"]

    def log_ends(self):
        logs = [node.log for node in self.nodes if node.log.exists()]
        return [line for log in logs for line in log.read_text(errors="replace").splitlines()[-3:]]
