#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends millions of messages through three local nodes that forget, and prints their disk, memory
and rate after each million. Then it fills a queue, purges it, and prints the room that came back.

    tests/bench/years.py build/release/bin rule --millions 20
"""

import argparse
import http.client
import json
import os
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
from cluster import Cluster  # noqa: E402

QUEUE = "dsmsg.bench"  # where `dsmsg bench` sends
MILLION, SLICE, JOBS_PER_TAKE = 1_000_000, 100_000, 1000


def room_of(file: Path) -> int:
    try:
        return file.stat().st_blocks * 512
    except FileNotFoundError:  # The node has freed it meanwhile.
        return 0


class Run:
    def __init__(self, cluster: Cluster, programs: Path) -> None:
        self.cluster, self.programs = cluster, programs
        self.leader = cluster.urls[cluster.leader()]

    def ask(self, method: str, path: str, body: object = None) -> Any:
        link = http.client.HTTPConnection(self.leader.removeprefix("http://"))
        link.request(method, path, json.dumps(body) if body is not None else None,
                     {"Content-Type": "application/json", "Prefer": "return=minimal"})
        answer = link.getresponse()
        text = answer.read()
        link.close()
        if answer.status != 200:
            sys.exit(f"{method} {path} got {answer.status}: {text[:300]!r}")
        return json.loads(text)

    def bench(self, *options: str) -> Any:
        command = [str(self.programs / "dsmsg"), "bench", "--node", self.leader, "--quiet",
                   "--json", *options]
        return json.loads(subprocess.run(command, check=True, capture_output=True).stdout)

    def send(self, count: int, size: int = 128) -> None:
        self.bench("--transport", "ws", "--connections", "2", "--window", "1000", "--batch", "500",
                   "--duration", "1h", "--messages", str(count), "--size", str(size))

    def send_unique(self, first: int, count: int) -> None:
        for start in range(first, first + count, JOBS_PER_TAKE):
            jobs = [{"recipient": QUEUE, "payload": "x" * 126, "job": {"unique": f"name-{number}"}}
                    for number in range(start, start + JOBS_PER_TAKE)]
            self.ask("POST", "/send/batch", {"messages": jobs})

    def work(self, count: int, report: dict[str, Any]) -> None:
        results: list[dict[str, Any]] = []
        while count > 0 or results:
            take = {"max": JOBS_PER_TAKE, "wait": 1}
            if results:
                jobs = self.ask("POST", f"/queue/{QUEUE}/settle",
                                {"results": results, "take": {"max": JOBS_PER_TAKE}})["messages"]
            else:
                jobs = self.ask("POST", f"/queue/{QUEUE}/take", take)["messages"]
            results = [{"lease": job["lease"], "do": "done", **report} for job in jobs]
            count -= len(jobs)

    def megabytes(self, pattern: str) -> int:
        """The size of the matching files on the node where it is largest."""
        return max(sum(room_of(file) for file in node.data.glob(pattern))
                   for node in self.cluster.nodes) // MILLION

    def memory(self) -> int:
        pages = (int(Path(f"/proc/{node.process.pid}/statm").read_text().split()[1])
                 for node in self.cluster.nodes)
        return max(pages) * os.sysconf("SC_PAGESIZE") // MILLION

    def flow(self, way: str, millions: int) -> None:
        print("million  state MB  log MB  entries MB  memory MB  a second     kept  removed ids")
        for million in range(1, millions + 1):
            began = time.monotonic()
            if way == "rule":
                self.send(MILLION)
            for first in range(million * MILLION, (million + 1) * MILLION, SLICE):
                if way == "queue":
                    self.send(SLICE)
                    self.work(SLICE, {})
                elif way == "results":
                    self.send_unique(first, SLICE)
                    self.work(SLICE, {"result": "y" * 126})
            rate = MILLION / (time.monotonic() - began)
            now = self.ask("GET", "/cluster/retention")
            print(f"{million:7} {self.megabytes('state*'):9} {self.megabytes('raft*'):7} "
                  f"{self.megabytes('entries-*'):11} {self.memory():10} {rate:9.0f} "
                  f"{now['kept']['messages']:8} {now['ids']['of_removed']:12}", flush=True)

    def purge(self) -> None:
        self.ask("PUT", f"/queue/{QUEUE}", {"keep_done": 0})
        self.send(MILLION // 2, 1024)
        before = self.bench("--rate", "200", "--duration", "10")["latency_ms"]
        full = self.megabytes("*")
        self.ask("DELETE", f"/queue/{QUEUE}")
        print(f"{full} MB before the purge; 200 messages a second wait {before}")
        for seconds in range(15, 121, 15):
            latency = self.bench("--rate", "200", "--duration", "15", "--warmup", "0")["latency_ms"]
            print(f"{self.megabytes('*'):5} MB after {seconds:3} s; {latency}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder of dsmsg and dsmsg-node")
    parser.add_argument("way", choices=("rule", "queue", "results"),
                        help="a rule that keeps 10 000 messages; a queue that drops done jobs; "
                             "or such a queue whose jobs have unique names and results")
    parser.add_argument("--millions", type=int, default=20)
    parser.add_argument("--no-purge", action="store_true")
    options = parser.parse_args()
    os.environ.update(http_proxy="")
    timeouts = ("--election-timeout-min", "2000", "--election-timeout-max", "3000")
    with Cluster(*timeouts, programs=options.programs) as cluster:
        run = Run(cluster, options.programs)
        limits = {"max_messages": 10_000} if options.way == "rule" else {}
        run.ask("POST", "/cluster/retention", {"forget_ids_after": 5, **limits})
        if options.way != "rule":
            run.ask("PUT", f"/queue/{QUEUE}", {"keep_done": 0})
        run.flow(options.way, options.millions)
        if not options.no_purge:
            run.purge()


if __name__ == "__main__":
    main()
