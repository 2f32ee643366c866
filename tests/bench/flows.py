#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a flow scales: one job returns N children and a join, and the flow is shown and cancelled.

    tests/bench/flows.py build/release/bin [N ...]

Each size has three new nodes. The requests are plain HTTP, and go to a follower. Beside them, a
neighbour sends one message at a time. Memory is the leader's peak.
"""

import argparse
import json
import re
import statistics
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support/python"))
from cluster import Cluster  # noqa: E402
from links import Link  # noqa: E402

SHOWS = 100


def seconds_of(work: Callable[[], object]) -> float:
    begin = time.monotonic()
    work()
    return time.monotonic() - begin


def ask(link: Link, method: str, path: str, body: Any = None) -> Any:
    answer = link.ask(method, path, body)
    if answer.status != 200:
        raise SystemExit(f"{method} {path} got {answer.status}: {answer.text[:300]}")
    return answer.body


def settlement(lease: str, children: int) -> bytes:
    rows = [{"msg_id": f"row-{row}", "recipient": "rows", "payload": {"row": row}}
            for row in range(children)]
    join = {"recipient": "bills", "payload": 0, "job": {"after": [row["msg_id"] for row in rows]}}
    return json.dumps({"results": [{"lease": lease, "do": "done"}], "send": [*rows, join]}).encode()


def await_flow(link: Link, condition: Callable[[Any], bool]) -> None:
    while not condition(ask(link, "GET", "/flow?id=import")["flow"]):
        time.sleep(0.01)


def measure(programs: Path, children: int) -> dict[str, float]:
    with Cluster("--on-follower", "forward", programs=programs) as cluster:
        leader = cluster.nodes[cluster.leader()]
        for node in cluster.nodes:
            node.await_ready()
        port = next(node.port for node in cluster.nodes if node is not leader)
        link, ended = Link(port, {}, 120), threading.Event()
        waits: list[float] = []

        def peak() -> float:
            status = Path(f"/proc/{leader.process.pid}/status").read_text()
            return int(re.findall(r"VmHWM:\s+(\d+)", status)[0]) / 1024

        def neighbour() -> None:
            own, message = Link(leader.port, {}), {"recipient": "other", "payload": 1}
            while not ended.wait(0.005):
                waits.append(seconds_of(lambda: ask(own, "POST", "/send", message)))

        def give() -> None:
            ask(link, "POST", "/queue/imports/settle", body)
            await_flow(link, lambda flow: flow["jobs"]["total"] == children + 2)

        def cancel() -> None:
            ask(link, "POST", "/flow", {"id": "import", "do": "cancel"})
            await_flow(link, lambda flow: flow["jobs"]["cancelled"] == children + 1)

        ask(link, "PUT", "/queue/rows", {})
        ask(link, "POST", "/send", {"msg_id": "import", "recipient": "imports", "payload": 0,
                                    "group": "acme", "job": {"ref": "import-12"}})
        lease = ask(link, "POST", "/queue/imports/take", {"wait": 5})["messages"][0]["lease"]
        body = settlement(lease, children)
        threading.Thread(target=neighbour, daemon=True).start()
        figures = {"memory when idle, MiB": peak(), "returning and storing, s": seconds_of(give),
                   "memory then, MiB": peak()}
        figures["show, ms"] = 1000 * statistics.median(
            seconds_of(lambda: ask(link, "GET", "/flow?id=row-1")) for _ in range(SHOWS))
        figures |= {"cancelling all, s": seconds_of(cancel), "memory at the end, MiB": peak()}
        ended.set()
        return figures | {"the neighbour's median, ms": 1000 * statistics.median(waits),
                          "its longest wait, ms": 1000 * max(waits),
                          "elections": float(not leader.leads())}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=Path, help="the folder of dsmsg-node")
    parser.add_argument("sizes", type=int, nargs="*", default=[10, 10_000, 100_000, 200_000])
    options = parser.parse_args()
    columns = [measure(options.programs.resolve(), size) for size in options.sizes]
    print(f"{'children':28}", *(f"{size:10}" for size in options.sizes))
    for name in columns[0]:
        print(f"{name:28}", *(f"{column[name]:10.2f}" for column in columns))


if __name__ == "__main__":
    main()
