#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Delay, memory and idle work of delivering to many endpoints, of which a tenth hang or are down.

Usage: endpoints.py FOLDER [--endpoints N ...] [--rate EVENTS_A_SECOND]

FOLDER has dsmsg-node and dsmsg-bridge. Three nodes, the deliverers and the receivers share this
machine. A delay lasts from before the send to the arrival at a healthy receiver. The exit code is 1
unless every event arrives, in the order of its key. Each size takes about a minute.
"""

import argparse
import multiprocessing
import os
import resource
import sys
import time
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
REST_SECONDS = 12


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--endpoints", type=int, nargs="+", default=[500, 5000])
    parser.add_argument("--rate", type=int, default=200)
    return parser.parse_args()


arguments = read_arguments()
os.environ["DSMSG_PROGRAMS"] = str(arguments.folder.resolve())
sys.path[:0] = [str(ROOT / "tests" / folder) for folder in ("support/python", "teams", "webhooks")]

from cluster import await_that  # noqa: E402
from crowd import CrowdTest, is_healthy, process_figure  # noqa: E402


def processor_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Bench(CrowdTest):
    def processes(self) -> dict[str, int]:
        leader = self.cluster.nodes[self.cluster.leader()]
        return {"deliverer": self.deliverers[0].process.pid, "leader": leader.process.pid}

    def sizes(self) -> dict[str, str]:
        figures = {}
        for name, pid in self.processes().items():
            figures[f"{name}: MB after calm"] = f"{process_figure(pid, 'VmRSS') / 1024:.0f}"
            figures[f"{name}: threads"] = str(process_figure(pid, "Threads"))
        return figures

    def rest(self) -> dict[str, str]:
        before = [(name, pid, processor_seconds(pid)) for name, pid in self.processes().items()]
        time.sleep(REST_SECONDS)
        return {
            f"{name}: of a core at rest": f"{(processor_seconds(pid) - used) / REST_SECONDS:.1%}"
            for name, pid, used in before
        }

    def deliveries(self) -> dict[str, str]:
        sent, arrived = (sum(map(len, lists)) for lists in (self.sent, self.receivers.arrived))
        figures = {"events that arrived in order": str(sent), "repeats": str(arrived - sent)}
        for phase, delays in self.receivers.delays.items():
            for rank in (50, 99):
                delay = sorted(delays)[len(delays) * rank // 100]
                figures[f"{phase}: p{rank} ms"] = f"{delay * 1000:.0f}"
        return figures


def measure(count: int) -> dict[str, str]:
    bench = Bench()
    try:
        bench.gather(count)
        bench.send_to_all("one event for all")
        delays = bench.receivers.delays["one event for all"]
        healthy = sum(map(is_healthy, range(count)))
        await_that(lambda: len(delays) == healthy)
        bench.send_steadily("calm", 16, arguments.rate)
        sizes = bench.sizes()
        bench.send_under_kills(rounds=2, seconds=8, rate=arguments.rate)
        bench.heal_and_judge()
        return bench.deliveries() | sizes | bench.rest()
    finally:
        if not bench.doCleanups():
            sys.exit("a node has crashed")


if __name__ == "__main__":
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    # The receivers of a size end with its process.
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn"), max_tasks_per_child=1) as one:
        columns = [{"endpoints": n} | one.submit(measure, n).result() for n in arguments.endpoints]
    for row in columns[0]:
        print(f"{row:32}", *(f"{column[row]:>8}" for column in columns))
