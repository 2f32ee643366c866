# SPDX-License-Identifier: MIT
"""Sends each event to the cluster that its customer belongs to.

    echo '{"customer": "anna", "number": 1, "step": "paid"}' | python3 produce.py

Each line of the input is an event. `number` counts the events of a customer. The same input may be
given again, as after a crash: no event is stored twice, unless CLUSTERS has changed or the id is
forgotten. It needs the package dsmsg.
"""

import hashlib
import json
import sys
from typing import Any

import dsmsg

# The names decide where a customer belongs, and must be the same in all producers.
CLUSTERS = {
    "a": dsmsg.Client("http://127.0.0.1:8000,8001,8002"),
    "b": dsmsg.Client("http://127.0.0.1:8100,8101,8102"),
}


def cluster_of(key: str) -> str:
    """Rendezvous hashing: a new cluster takes some keys from each, and no other key moves.

    Python's hash() would not do, because it differs from one process to the next.
    """
    return max(CLUSTERS, key=lambda name: hashlib.sha256(f"{name}/{key}".encode()).digest())


def send(event: dict[str, Any]) -> None:
    """Waits while the cluster is down: through the other one, the event could overtake others."""
    key = str(event["customer"])
    name = cluster_of(key)
    while True:
        try:
            CLUSTERS[name].send(event, "orders", key=key, msg_id=f"{key}/{event['number']}",
                                ack="quorum")
            return
        except dsmsg.Unavailable as error:
            print(f"waiting for cluster {name}: {error}", file=sys.stderr)


if __name__ == "__main__":
    for line in sys.stdin:
        if line.strip():
            send(json.loads(line))
