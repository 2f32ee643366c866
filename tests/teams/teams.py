# SPDX-License-Identifier: GPL-3.0-or-later
"""A closed cluster that the tests of a class share, and a client for each of its tokens."""

import contextlib
import shutil
import unittest
from typing import Any, TypeVar
from urllib.parse import urlencode

from cluster import Cluster, await_that
from links import Answer, Json, Link, WebSocket
from processes import run_cli

AUDIT = "dsmsg.audit"
DAY = 86400
Closable = TypeVar("Closable", Link, WebSocket)


class SharedCluster(Cluster):
    """Its leader is not deposed by a busy machine. `root` administers it."""

    def __init__(self, *options: str, election_ms: tuple[str, str] = ("1000", "1500")) -> None:
        low, high = election_ms
        timeouts = ("--election-timeout-min", low, "--election-timeout-max", high)
        quick = ("--ordering-window", "50", "--retention-interval", "100")
        super().__init__("--on-follower", "forward", *timeouts, *quick, *options)
        self.leading = 0
        self.root = Principal(self, "")

    def close_to_strangers(self) -> None:
        self.find_leader()
        self.root = self.token("root", "administer")

    def find_leader(self) -> None:
        self.leading = self.leader()

    @property
    def followers(self) -> list[int]:
        return [node for node in range(3) if node != self.leading]

    def token(self, name: str, allow: str, **more: Any) -> "Principal":
        """Every node knows the token when this returns, and nothing is used of its limits."""
        asked = {"name": name, "allow": allow.split(","), **more}
        principal = Principal(self, self.root.ok("POST", "/tokens", asked)["token"])
        self.await_everywhere()
        return principal

    def team(self, name: str, also: str = "", **more: Any) -> "Principal":
        """A token with all rights for the names that begin with `name` and a dot."""
        rights = ",".join(f"{act}:{name}.*" for act in ("send", "as", "read", "consume"))
        return self.token(name, f"{rights},{also}".rstrip(","), **more)

    def change(self, name: str, **asked: Any) -> Json:
        changed = self.root.ok("PUT", f"/tokens/{name}", asked)
        self.await_everywhere()
        return changed

    def await_everywhere(self) -> None:
        """Waits until the followers have applied all that the leader has."""
        for node in self.followers if self.root.secret else ():
            self.root.at(node).ok("GET", "/messages?limit=1&consistency=linearizable")

    def hand_over(self, to: int) -> None:
        self.root.ok("POST", "/cluster/transfer", {"to": f"n{to}"})
        await_that(lambda: self.leader() == to)
        self.leading = to

    def restart_all(self) -> None:
        self.restart(0, 1, 2)
        self.find_leader()

    def refill(self, follower: int) -> None:
        """Deletes a follower's data, and waits until a snapshot has made it a member again."""
        self.kill(follower)
        shutil.rmtree(self.nodes[follower].data)
        for node in {0, 1, 2} - {follower}:
            self.root.at(node).ok("POST", "/cluster/snapshot", {})
        self.restart(follower)
        await_that(lambda: self.root.at(follower).ok("GET", "/status")["membership"] == "member")

    def audit(self, after: int = 0) -> list[Json]:
        """The payloads, each with its `seq` and the token as `by`."""
        return [{"by": note["sender"], "seq": note["seq"], **note["payload"]}
                for note in self.root.messages(recipient=AUDIT, after=after)]


class Principal:
    """A client with one secret. It asks the leader, unless it was made by `at`."""

    def __init__(self, cluster: SharedCluster, secret: str, node: int | None = None) -> None:
        self.cluster, self.secret, self._node = cluster, secret, node

    def at(self, node: int) -> "Principal":
        return Principal(self.cluster, self.secret, node)

    @property
    def at_follower(self) -> "Principal":
        return self.at(self.cluster.followers[0])

    def _access(self) -> tuple[int, dict[str, str]]:
        node = self.cluster.nodes[self.cluster.leading if self._node is None else self._node]
        shown = {"Authorization": f"Bearer {self.secret}"} if self.secret else {}
        return node.port, shown

    def link(self, headers: dict[str, str] | None = None) -> Link:
        port, shown = self._access()
        return Link(port, shown | (headers or {}))

    def websocket(self, path: str = "/ws") -> WebSocket:
        return WebSocket(*self._access(), path)

    def once(self, *request: Any, headers: dict[str, str] | None = None) -> Answer:
        with contextlib.closing(self.link(headers)) as link:
            return link.ask(*request)

    def ask(self, *request: Any) -> Answer:
        """The first answer that is not 503."""

        def final() -> Answer | None:
            answer = self.once(*request)
            return None if answer.status == 503 else answer

        return await_that(final)

    def ok(self, *request: Any) -> Any:
        answer = self.ask(*request)
        if answer.status != 200:
            raise AssertionError(f"{request[:2]} got {answer.status}: {answer.text}")
        return answer.body

    def dsmsg(self, *words: Any, stdin: str = "", code: int | None = None) -> Any:
        """Runs the command line with this secret, and returns the ended process."""
        return run_cli(self.cluster.folder, *words, nodes=self.cluster.addresses, token=self.secret,
                       input=stdin, code=code)

    def send(self, recipient: str, msg_id: str, **more: Any) -> Json:
        message = {"recipient": recipient, "msg_id": msg_id, **more}
        return self.ok("POST", "/send?ack=quorum", message)

    def send_many(self, recipient: str, count: int) -> None:
        for first in range(0, count, 5000):
            batch = {"messages": [{"recipient": recipient}] * min(5000, count - first)}
            if (status := self.ok("POST", "/send/batch", batch)["status"]) != "ok":
                raise AssertionError(f"a batch to {recipient} is {status}")

    def take(self, queue: str, **asked: Any) -> list[Json]:
        """Waits for the first job."""
        asked = {"lease": DAY, "wait": 5, **asked}
        return await_that(lambda: self.ok("POST", f"/queue/{queue}/take", asked)["messages"])

    def settle(self, queue: str, jobs: list[Json], do: str = "done", **more: Any) -> Json:
        results = [{"lease": job["lease"], "do": do, **more} for job in jobs]
        return self.ok("POST", f"/queue/{queue}/settle", {"results": results})

    def find(self, **query: Any) -> Json:
        """One page of GET /messages."""
        return self.ok("GET", "/messages?consistency=linearizable&" + urlencode(query))

    def messages(self, after: int = 0, **query: Any) -> list[Json]:
        found: list[Json] = []
        while (page := self.find(after=after, limit=1000, **query))["next_after"] != after:
            found, after = found + page["messages"], page["next_after"]
        return found


class TeamsTest(unittest.TestCase):
    """The tests of a class share one cluster, so each uses names of its own."""

    options: tuple[str, ...] = ()
    has_tokens = True
    cluster: SharedCluster
    root: Principal

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(SharedCluster(*cls.options))
        if cls.has_tokens:
            cls.cluster.close_to_strangers()
        else:
            cls.cluster.find_leader()
        cls.root = cls.cluster.root

    def held(self, connection: Closable) -> Closable:
        """Closes the connection at the end of the test."""
        self.addCleanup(connection.close)
        return connection

    def stream(self, principal: Principal, path: str) -> Link:
        link = self.held(principal.link())
        self.assert_status(link.ask("GET", path), 200)
        return link

    def dsmsg(self, *arguments: str) -> str:
        return self.root.dsmsg(*arguments, code=0).stdout

    def assert_status(self, answer: Answer, status: int) -> None:
        self.assertEqual(answer.status, status, answer.text)
