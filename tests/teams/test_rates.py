# SPDX-License-Identifier: GPL-3.0-or-later
"""The rate of one team, alone and beside another that does all it can.

The two are measured in turns, so that whatever else the machine does slows both alike. The other
team's clients run at a low priority: they stand for another machine, and get the processor time
that is left. What the nodes spend on them, also on refusing them, counts in full.
"""

import contextlib
import itertools
import json
import os
import signal
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

from cluster import PROGRAMS, SANITIZED, await_that
from teams import Principal, TeamsTest
from tour import calls, own_target, perform, routes

FOR_BENCH = "send:dsmsg.bench,as:bench,observe"
LOW_PRIORITY = os.nice(0) + 15
ROUNDS_MIN, ROUNDS_MAX = 3, 30


def bench(principal: Principal, options: str) -> subprocess.Popen[str]:
    cluster = principal.cluster
    settings = {"DSMSG_TOKEN": principal.secret, "DSMSG_NODES": cluster.urls[cluster.leading],
                "XDG_CONFIG_HOME": cluster.folder}
    return subprocess.Popen(
        [PROGRAMS / "dsmsg", "bench", "--json", "--quiet", "--warmup", "0", *options.split()],
        env=settings, stdout=subprocess.PIPE, text=True)


class Noise:
    """Batches and WebSockets at the leader, and the tour at every node. None heeds a 429."""

    def __init__(self, team: Principal) -> None:
        self.asked: set[str] = set()
        self.statuses: set[int] = set()
        self._routes = routes(team)
        self._runs, self._ends = threading.Event(), threading.Event()
        self._pool = ThreadPoolExecutor(3)
        self._tours = [self._pool.submit(self._tour, team, node) for node in range(3)]
        self._benches = [bench(team, f"--transport {transport} --connections 4 --duration 600")
                         for transport in ("batch", "ws")]

    def _tour(self, team: Principal, node: int) -> None:
        os.setpriority(os.PRIO_PROCESS, threading.get_native_id(), LOW_PRIORITY)
        target = own_target(team.cluster.root, f"noisy.{node}", "")
        first = node * len(self._routes) // 3
        for route in itertools.cycle(self._routes[first:] + self._routes[:first]):
            for call in calls(route, target):
                self._runs.wait()
                if self._ends.is_set():
                    return
                self.statuses.add(perform(team.at(node), call)[0])
            self.asked.add(route)

    def resume(self) -> None:
        for process in self._benches:
            if process.poll() is not None:
                raise AssertionError(f"dsmsg bench has ended with {process.returncode}")
            for thread in os.listdir(f"/proc/{process.pid}/task"):
                os.setpriority(os.PRIO_PROCESS, int(thread), LOW_PRIORITY)
            process.send_signal(signal.SIGCONT)
        self._runs.set()

    def pause(self) -> None:
        self._runs.clear()
        for process in self._benches:
            process.send_signal(signal.SIGSTOP)

    def close(self) -> None:
        for process in self._benches:
            process.kill()
            process.communicate()
        self._ends.set()
        self._runs.set()
        self._pool.shutdown()
        for tour in self._tours:
            tour.result()


class RatesTest(TeamsTest):
    def rate_of(self, team: Principal) -> float:
        self.root.send("drained", os.urandom(8).hex())  # behind all that is still in flight
        result = json.loads(bench(team, "--connections 8 --duration 0.5").communicate()[0])
        self.assertEqual(result["outcomes"]["acknowledged"], result["outcomes"]["started"])
        return result["acknowledged_per_s"]

    def test_a_team_keeps_half_of_its_rate_beside_one_that_does_all_its_token_allows(self) -> None:
        """Must hold in most rounds. Rounds go on until it does, and every route was requested."""
        limits = {"rate": 1000, "connections": 16, "subscriptions": 8, "queues": 8}
        noisy = self.cluster.team("noisy", FOR_BENCH, id_space="noisy", limits=limits)
        quiet, every_route = self.cluster.team("quiet", FOR_BENCH), set(routes(noisy))
        rounds: list[tuple[float, float]] = []

        def keeps_half() -> bool:
            return 2 * sum(beside >= alone / 2 > 0 for beside, alone in rounds) > len(rounds)

        with contextlib.closing(Noise(noisy)) as noise:
            await_that(lambda: self.root.ok("GET", "/status")["committed_seq"] > 2 * limits["rate"])
            while len(rounds) < ROUNDS_MAX:
                noise.resume()
                beside = self.rate_of(quiet)
                noise.pause()
                rounds.append((beside, self.rate_of(quiet)))
                has_toured = len(rounds) >= ROUNDS_MIN and noise.asked >= every_route
                if has_toured and (SANITIZED or keeps_half()):
                    break
        print(f"messages a second, beside the other team and alone: {rounds}")
        self.assertEqual(every_route - noise.asked, set())
        self.assertLessEqual({200, 429}, noise.statuses)
        if SANITIZED:
            self.skipTest("under a sanitizer, the limit is more than the cluster can do")
        self.assertTrue(keeps_half(), rounds)
