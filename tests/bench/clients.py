#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How fast the Python and JavaScript clients are, beside `dsmsg bench --connections 64`.

Usage: clients.py FOLDER [--rounds N] [--seconds N]

FOLDER has dsmsg-node and dsmsg. Each round has a new cluster of three nodes, on which the programs
run in turn. The table shows the medians of the rounds.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
SENDERS, JOBS, PAYLOAD_BYTES, WARMUP_SECONDS = 64, 16, 128, 1
BENCH = f"`dsmsg bench --connections {SENDERS}`"
PROGRAMS = {
    "Python, threads": (sys.executable, HERE / "clients/load.py", "threads"),
    "Python, asyncio": (sys.executable, HERE / "clients/load.py", "tasks"),
    "JavaScript": ("node", HERE / "clients/load.mjs"),
}


def read_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=3)
    return parser.parse_args()


arguments = read_arguments()
os.environ["PYTHONPATH"] = str(ROOT / "core/client/python")
sys.path[:0] = [str(ROOT / "tests/support/python"), os.environ["PYTHONPATH"]]

from cluster import Cluster  # noqa: E402
from dsmsg import Client, Draft  # noqa: E402


def output_of(*command: object) -> bytes:
    return subprocess.check_output([str(part) for part in command])


def fill(client: Client, queue: str, count: float) -> None:
    # Creates the queue, so that no take sorts a backlog. A last attempt is never taken in advance.
    client.queue(queue).configure(attempts=2)
    for _ in range(0, int(count), 1000):
        client.send_many([Draft("x" * PAYLOAD_BYTES, queue)] * 1000)


def measure(client: Client) -> Iterator[tuple[str, str, float]]:
    """One round: each program with its task, and its messages a second."""
    options = ("--connections", SENDERS, "--size", PAYLOAD_BYTES, "--warmup", WARMUP_SECONDS)
    bench = (arguments.folder / "dsmsg", "bench", "--json", "--quiet", *options)
    rate = json.loads(output_of(*bench, "--duration", arguments.seconds))["acknowledged_per_s"]
    yield BENCH, "send", rate
    common = (PAYLOAD_BYTES, WARMUP_SECONDS, arguments.seconds)
    for number, (name, program) in enumerate(PROGRAMS.items()):
        yield name, "send", float(output_of(*program, "send", "sink", SENDERS, *common))
        queue = f"jobs{number}"
        fill(client, queue, 3 * rate * (WARMUP_SECONDS + arguments.seconds))
        yield name, "work", float(output_of(*program, "work", queue, JOBS, *common))
        if client.queue(queue).numbers().ready == 0:
            sys.exit(f"{name} has emptied its queue, so its figure is too low: fill it with more")


def main() -> None:
    rates: dict[tuple[str, str], list[float]] = defaultdict(list)
    for _ in range(arguments.rounds):
        with Cluster(programs=arguments.folder) as cluster:
            cluster.leader()
            os.environ["DSMSG_NODES"] = cluster.addresses
            with Client() as client:
                for name, task, rate in measure(client):
                    print(f"{rate:8,.0f} a second: {name}, {task}", file=sys.stderr)
                    rates[name, task].append(rate)
    median = {cell: statistics.median(values) for cell, values in rates.items()}
    bench = median[BENCH, "send"]
    print(f"| messages a second | {SENDERS} senders | a worker with {JOBS} jobs |\n|---|---|---|")
    print(f"| {BENCH} | {bench:,.0f} | |".replace(",", " "))
    for name in PROGRAMS:
        figures = (median[name, task] for task in ("send", "work"))
        cells = (f"{rate:,.0f} ({100 * rate / bench:.0f} %)".replace(",", " ") for rate in figures)
        print(f"| {name} | {' | '.join(cells)} |")


if __name__ == "__main__":
    main()
