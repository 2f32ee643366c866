# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node writes to its disk at ten lone messages a second, as the kernel counts it."""

import contextlib
import re
import time
from pathlib import Path

from cluster import Cluster
from links import Link

MESSAGES = 50


def written(cluster: Cluster) -> list[int]:
    texts = (Path(f"/proc/{node.process.pid}/io").read_text() for node in cluster.nodes)
    return [int(re.findall(r"write_bytes: (\d+)", text)[0]) for text in texts]


def send_slowly(link: Link) -> None:
    began = time.monotonic()
    for sent in range(1, MESSAGES + 1):
        answer = link.ask("POST", "/send", {"recipient": "bob", "payload": "x" * 100})
        if answer.status != 200:
            raise RuntimeError(f"POST /send got {answer.status}: {answer.text}")
        time.sleep(max(0, began + sent / 10 - time.monotonic()))


def writes(build: Path) -> dict[str, float]:
    """The data lies in `build`, because the kernel counts nothing for a folder in memory."""
    with (Cluster("--election-timeout-min", "1000", "--election-timeout-max", "1500",
                  programs=build.resolve() / "bin", inside=build.resolve()) as cluster,
          contextlib.closing(Link(cluster.nodes[cluster.leader()].port, {})) as link):
        send_slowly(link)  # until the first messages are delivered
        before = written(cluster)
        send_slowly(link)
        most = max(now - then for now, then in zip(written(cluster), before, strict=True))
    return {"lone_message": most / MESSAGES}
