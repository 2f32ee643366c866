# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole interface answers as /openapi.json says, and through a follower as at the leader.

The scenario runs on two new clusters at a time: at the leader of one, at a follower of the other.
"""

import contextlib
import unittest
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from typing import Any, Callable, Sequence

import scenario
from comparison import differences
from nodes import Setup, SteeredCluster
from session import Session

# Messages are delivered when the scenario says so, and a busy machine seldom causes an election.
OPTIONS = (
    "--fault-injection", "--ordering-window", "600000", "--log-level", "warning",
    "--election-timeout-min", "1000", "--election-timeout-max", "1500",
)
MINIMAL = {"Prefer": "return=minimal"}
Part = Callable[[Session], None]


class Election(Exception):
    """The cluster has changed its leader unasked, so the run shows nothing."""


def play(setup: Setup, headers: dict[str, str], parts: Sequence[Part], place: int) -> Session:
    """Runs the scenario at the node with the index `place`. The first node leads."""
    with SteeredCluster(setup) as cluster:
        cluster.must("POST", "/cluster/transfer", {"to": cluster.leading.name}, accept=(400,))
        term = cluster.await_health()
        session = Session(cluster, cluster.nodes[place], headers)
        if setup.tokens:
            scenario.give_token(session, scenario.ROOT, "administer")
        for part in parts:
            try:
                part(session)
            finally:
                now = cluster.must("GET", "/status")["consensus"]["current_term"]
                if now != term and part not in (scenario.handover, scenario.alone):
                    raise Election(part.__name__)
        return session


def play_undisturbed(*arguments: Any) -> Session:
    for _ in range(2):
        with contextlib.suppress(Election):
            return play(*arguments)
    return play(*arguments)


def setup_with(mode: str, *, tokens: bool = False) -> Setup:
    return Setup(tokens, "forward", mode, options=OPTIONS)


class Followers(unittest.TestCase):
    def assert_none(self, faults: list[str]) -> None:
        self.assertEqual(len(faults), 0, "\n" + "\n".join(faults))

    def compare(
        self, setup: Setup, headers: dict[str, str], parts: Sequence[Part] = scenario.PARTS
    ) -> Session:
        with ThreadPoolExecutor() as pool:
            leader, follower = pool.map(partial(play_undisturbed, setup, headers, parts), (0, 1))
        self.assert_none([
            *(f"at the leader, {fault}" for fault in leader.faults),
            *(f"at a follower, {fault}" for fault in follower.faults),
            *differences(leader.exchanges, follower.exchanges, setup.replication),
        ])
        return leader

    def assert_covers_everything(self, session: Session) -> None:
        seen = {(one.operation, one.answer.done) for one in session.exchanges}
        for path, methods in session.conformance.paths.items():
            for method, told in methods.items():
                name = f"{method.upper()} {path}"
                if name == "GET /mqtt":  # what follows its handshake is tested in tests/mqtt
                    continue
                self.assertTrue((name, True) in seen, f"{name} never succeeds in the scenario")
                if {"400", "401"} & told["responses"].keys():
                    self.assertTrue((name, False) in seen, f"{name} never fails in the scenario")

    def test_open(self) -> None:
        self.assert_covers_everything(self.compare(setup_with("sync_quorum"), {}))

    def test_open_minimal_async(self) -> None:
        self.compare(setup_with("async"), MINIMAL)

    def test_tokens_async(self) -> None:
        self.compare(setup_with("async", tokens=True), {})

    def test_tokens_minimal(self) -> None:
        self.compare(setup_with("sync_quorum", tokens=True), MINIMAL)

    def test_full_disk(self) -> None:
        self.compare(setup_with("async"), {}, [scenario.full_disk])

    def test_no_majority(self) -> None:
        """Without a leader there is nothing to compare."""
        setup = Setup(False, "forward", "async", options=(*OPTIONS, "--write-timeout", "500"))
        self.assert_none(play(setup, {}, [scenario.alone], 1).faults)
