# SPDX-License-Identifier: GPL-3.0-or-later
"""The latency of one token, alone and beside a token that sends the costliest requests."""

import multiprocessing
import time
from argparse import Namespace
from multiprocessing.connection import Connection

from greedy import Greedy, time_sends
from teams import Principal

from .nodes import Demands, Nodes

FACTOR_MAX = 5


def send_for(client: Principal, seconds: int, results: Connection) -> None:
    end = time.monotonic() + seconds
    results.send(time_sends(client, lambda: time.monotonic() < end))


def sample(client: Principal, seconds: int) -> tuple[float, float, int]:
    """The p99 and the maximum in ms, and the refusals. In a process without greedy threads."""
    mine, theirs = multiprocessing.Pipe()
    forking = multiprocessing.get_context("fork")
    sender = forking.Process(target=send_for, args=(client, seconds, theirs))
    sender.start()
    times, refusals = mine.recv()
    sender.join()
    return times[len(times) * 99 // 100] * 1000, times[-1] * 1000, len(refusals)


def measure(options: Namespace) -> Demands:
    with Nodes(options.window, "--room", "4G") as nodes:
        nodes.close_to_strangers()
        shop, greedy = nodes.team("shop"), Greedy(nodes, seed=1, rate=options.rate)
        alone, _, _ = sample(shop, 10)
        for kinds in [[kind] for kind in greedy.kinds()] * options.each + [greedy.kinds()]:
            with greedy.sending(kinds):
                beside, worst, refusals = sample(shop, options.seconds)
            name = kinds[0] if len(kinds) == 1 else "all kinds"
            yield (refusals == 0 and beside <= FACTOR_MAX * alone,
                   f"beside {name}, p99 is {beside:.1f} ms, and {alone:.1f} alone; "
                   f"at most {worst:.0f} ms; {refusals} refusals")
