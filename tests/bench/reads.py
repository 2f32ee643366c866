#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints what a fresh read costs, beside a local one.

    tests/bench/reads.py build/release/bin

Each reader has one connection, and reads one message of 128 bytes again and again. Fresh and local
reads take turns, so that a change in the machine's speed affects both.
"""

import argparse
import re
import selectors
import socket
import statistics
import sys
import time
from contextlib import ExitStack, closing
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
from cluster import Cluster  # noqa: E402
from links import Link  # noqa: E402

KINDS = {"local": "/messages?limit=1&consistency=local", "fresh": "/messages?limit=1"}
TURNS = 4


def is_whole(answer: bytes) -> bool:
    head, end, body = answer.partition(b"\r\n\r\n")
    length = re.search(rb"(?i)content-length: (\d+)", head)
    return bool(end and length and len(body) >= int(length[1]))


def read_for(port: int, path: str, readers: int, seconds: float) -> list[float]:
    """The seconds of each read."""
    request = f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode()
    times: list[float] = []
    began: dict[socket.socket, float] = {}
    answers: dict[socket.socket, bytes] = {}

    def ask(link: socket.socket) -> None:
        began[link], answers[link] = time.perf_counter(), b""
        link.sendall(request)

    with ExitStack() as exits, selectors.DefaultSelector() as ready:
        links = [exits.enter_context(socket.create_connection(("127.0.0.1", port)))
                 for _ in range(readers)]
        end = time.perf_counter() + seconds
        for link in links:
            ready.register(link, selectors.EVENT_READ, link)
            ask(link)
        while began:
            for key, _ in ready.select(1):
                link = key.data
                answers[link] += link.recv(65536)
                if not answers[link].startswith(b"HTTP/1.1 200"):
                    raise SystemExit(f"{path}: {answers[link]!r}")
                if is_whole(answers[link]):
                    times.append(time.perf_counter() - began.pop(link))
                    if time.perf_counter() < end:
                        ask(link)
    return times


def compare(place: str, port: int, readers: int, seconds: float) -> None:
    times: dict[str, list[float]] = {kind: [] for kind in KINDS}
    spent = dict.fromkeys(KINDS, 0.0)
    for _ in range(TURNS):
        for kind, path in KINDS.items():
            began = time.perf_counter()
            times[kind] += read_for(port, path, readers, seconds / TURNS)
            spent[kind] += time.perf_counter() - began
    for kind, all_times in times.items():
        percentiles = statistics.quantiles(all_times, n=100)
        print(f"| {place} | {readers} | {kind} | {percentiles[49] * 1000:.2f} "
              f"| {percentiles[98] * 1000:.2f} | {len(all_times) / spent[kind]:.0f} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", type=Path)
    parser.add_argument("--readers", type=int, nargs="+", default=[1, 64])
    parser.add_argument("--seconds", type=float, default=2, help="for each row")
    given = parser.parse_args()
    print("| node | readers | read | median, ms | p99, ms | reads a second |")
    print("|---|---|---|---|---|---|")
    for size in 1, 3:
        with Cluster(size=size, programs=given.programs) as cluster:
            leader = cluster.nodes[cluster.leader()]
            with closing(Link(leader.port, {})) as link:
                sent = link.ask("POST", "/send?ack=all", {"recipient": "a", "payload": "x" * 126})
            if sent.status != 200:
                raise SystemExit(sent.text)
            places = {"leader": leader, "follower": leader.peers[0]} if leader.peers else {
                "single": leader}
            for place, node in places.items():
                node.await_ready()
                for readers in given.readers:
                    compare(place, node.port, readers, given.seconds)


if __name__ == "__main__":
    main()
