# SPDX-License-Identifier: GPL-3.0-or-later
"""The leader at rest, while open jobs keep a rule or the room from being met."""

import time
from argparse import Namespace
from pathlib import Path

from .nodes import LOADED, MB, Demands, Nodes

FEW, MANY = 25_000, 250_000
LIMITS = {"a rule": ("/cluster/retention", {"max_messages": 100}),
          "a room": ("/cluster/room", {"bytes": 4 * MB})}
NOISE_MS = 3


def processor_ms(pid: int) -> float:
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e6


def sample(options: Namespace, limit: str, jobs: int) -> tuple[float, int]:
    """The leader's milliseconds a second, and the jobs that are left."""
    with Nodes(options.window) as nodes:
        nodes.find_leader()
        nodes.root.ok("PUT", f"/queue/{LOADED}", {"attempts": 3})
        nodes.load(128, messages=jobs)
        nodes.root.ok("POST", *LIMITS[limit])
        time.sleep(options.seconds)  # for the first search, and the checkpoints
        pid = nodes.nodes[nodes.leader()].process.pid
        before = processor_ms(pid)
        time.sleep(options.seconds)
        spent = (processor_ms(pid) - before) / options.seconds
        return spent, nodes.root.ok("GET", f"/queue/{LOADED}")["ready"]


def measure(options: Namespace) -> Demands:
    for limit in LIMITS:
        (few, many), left = zip(*(sample(options, limit, n) for n in (FEW, MANY)), strict=True)
        yield left == (FEW, MANY), f"{limit} spares all jobs {left}"
        yield (many <= 1.25 * few + NOISE_MS,
               f"under {limit}, work does not grow with them ({few:.1f}, {many:.1f} ms a second)")
