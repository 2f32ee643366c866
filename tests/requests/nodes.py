# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster for generated requests, and the requests by which the test itself steers them."""

import json
import os
import shutil
import socket
from dataclasses import dataclass

from cluster import PROGRAMS, Cluster, Node, Stuck, all_messages, await_that
from processes import run_cli
from request import NO_ANSWER
from wire import TIMEOUT_SECONDS, TolerantLink

_OPTIONS = (
    "--fault-injection", "--ordering-window", "20", "--retention-interval", "50",
    "--election-timeout-min", "600", "--election-timeout-max", "1200", "--log-level", "warning",
)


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


def _memory():
    """A folder without a disk, or None. Requests go one by one, and each would await its fsync."""
    folder = "/dev/shm"
    if os.access(folder, os.W_OK) and shutil.disk_usage(folder).free > 4 * 2**30:
        return folder
    return None


class LinkedNode(Node):
    """It has the cluster's secret, and a connection that the test keeps."""

    def __init__(self, folder, *words, **how):
        secret = folder / "secret"
        if not secret.exists():
            secret.touch(0o600)
            secret.write_text(os.urandom(16).hex())
        super().__init__(folder, *words, "--cluster-secret-file", secret, **how)
        self.link = TolerantLink(self.port)

    def kill(self):
        super().kill()
        self.link.close()


class SteeredCluster(Cluster):
    node_type = LinkedNode

    def __init__(self, setup, programs=PROGRAMS):
        modes = ("--on-follower", setup.on_follower, "--replication-mode", setup.replication)
        super().__init__(
            *modes, *setup.options, size=setup.size, programs=programs, inside=_memory())
        self.setup, self.token, self.leading = setup, "", self.nodes[0]
        # The only address that the test gives to nodes, apart from their own.
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.own_url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"

    def stop(self):
        self._listener.close()
        super().stop()

    def command(self, *words):
        run_cli(self.folder, *words, token=self.token, programs=self.leading.programs,
                errors="replace", timeout=None)

    def followers(self):
        return [node for node in self.running() if node is not self.leading]

    def ask(self, node, method, target, body=None):
        """Sends one request with full rights, without a retry."""
        headers = {"Content-Type": "application/json"}
        if self.token:
            headers["Authorization"] = f"Bearer {self.token}"
        content = None if body is None else json.dumps(body).encode()
        return node.link.send(method, target, content, headers).receive()

    def must(self, method, target, body=None, *, node=None, accept=()):
        """The object that the leader, or `node`, answers with 200 or a status of `accept`."""
        last = []

        def answered():
            last[:] = [self.ask(node or self.leading, method, target, body)]
            if last[0].status in (NO_ANSWER, 307, 503):
                self._find_leader()
                return False
            return True

        self.await_that(answered, lambda: f"{method} {target} gets {last[0]}")
        if last[0].status not in (200, *accept):
            raise Stuck(f"the test's own {method} {target} {str(body)[:200]} got {last[0]}")
        return last[0].json()

    def await_that(self, condition, complaint):
        """Gives up as soon as a node has ended."""
        return await_that(
            lambda: condition() or self.check_alive(), complaint, seconds=TIMEOUT_SECONDS)

    def check_alive(self):
        for node in self.running():
            if node.process.poll() is not None:
                raise Stuck(f"{node.name} ended with {node.process.returncode}")

    def _find_leader(self):
        for node in self.running():
            if self.ask(node, "GET", "/readyz/leader").done:
                self.leading = node
                return
        for node in self.running():
            if failure := self.ask(node, "GET", "/status").json().get("disk", {}).get("failure"):
                raise Stuck(f"{node.name} has stopped writing: {failure}")

    def await_health(self):
        """Waits until a message is committed and every node serves it. Returns the term."""
        self._find_leader()
        sent = self.must("POST", "/send?ack=quorum", {"recipient": "probe"})
        seq = sent["seq"]
        for node in self.running():
            self.must("GET", f"/messages?limit=1&after={seq}&min_seq={seq}", node=node)
            self.must("GET", "/readyz", node=node)
        return sent["receipt"]["term"]

    def messages(self, after=0):
        return all_messages(lambda path: self.must("GET", path), after=after)

    def log_ends(self):
        return [line for node in self.nodes for line in node.logged().splitlines()[-3:]]
