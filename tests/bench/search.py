#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fills a queue with named jobs, and prints what each search by name or reference takes.

    tests/bench/search.py build/release/bin --jobs 100000 1000000

Half of the jobs are done, and half are ready. All have the same name, except 20 that are rare.
"""

import argparse
import http.client
import json
import statistics
import sys
import time
import uuid
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
from cluster import Cluster  # noqa: E402

BATCH, ROUNDS = 1000, 200


def ask(link: http.client.HTTPConnection, path: str, body: object = None) -> Any:
    link.request("POST" if body else "GET", path, json.dumps(body) if body else None)
    answer = link.getresponse()
    if answer.status != 200:
        raise SystemExit(f"{path}: {answer.read().decode()}")
    return json.load(answer)


def ref_of(number: int) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, str(number)))


def fill(link: http.client.HTTPConnection, jobs: int) -> None:
    for first in range(0, jobs, BATCH):
        names = {n: "usual" if n % (jobs // 20) else "rare" for n in range(first, first + BATCH)}
        ask(link, "/send/batch", {"messages": [
            {"recipient": "q", "payload": n, "job": {"name": name, "ref": ref_of(n)}}
            for n, name in names.items()]})
        taken = ask(link, "/queue/q/take", {"max": BATCH // 2, "wait": 10})["messages"]
        results = [{"lease": job["lease"], "do": "done"} for job in taken]
        ask(link, "/queue/q/settle", {"results": results})


def searches(jobs: int, turn: int) -> dict[str, str]:
    ref = ref_of(turn * 7919 % jobs)
    return {
        "one job by its reference": f"job?id={ref}",
        "the list of a reference": f"jobs?ref={ref}",
        "a rare name": "jobs?name=rare",
        "a usual name, 50 done": "jobs?name=usual&state=done",
        "a usual name, the newest 50": "jobs?name=usual&order=newest",
        "a usual name, none dead": "jobs?name=usual&state=dead",
        "the figures of all names": "names",
    }


def measure(programs: Path, jobs: int) -> dict[str, float]:
    """The median of each search, in milliseconds."""
    with Cluster(size=1, programs=programs) as cluster:
        link = http.client.HTTPConnection(cluster.urls[cluster.leader()].removeprefix("http://"))
        began = time.monotonic()
        fill(link, jobs)
        times = {"filling, for 1000 jobs": [(time.monotonic() - began) / jobs * BATCH]}
        for turn in range(ROUNDS):
            for name, path in searches(jobs, turn).items():
                began = time.monotonic()
                ask(link, "/queue/q/" + path)
                times.setdefault(name, []).append(time.monotonic() - began)
        return {name: 1000 * statistics.median(seconds) for name, seconds in times.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path)
    parser.add_argument("--jobs", type=int, nargs="+", default=[100_000, 1_000_000])
    options = parser.parse_args()
    columns = [measure(options.programs.resolve(), jobs) for jobs in options.jobs]
    print(f"{'ms among':30}", *(f"{jobs:10}" for jobs in options.jobs))
    for name in columns[0]:
        print(f"{name:30}", *(f"{column[name]:10.2f}" for column in columns))


if __name__ == "__main__":
    main()
