# SPDX-License-Identifier: GPL-3.0-or-later
"""A token that sends the costliest requests that its limits allow, and its timed neighbour."""

import contextlib
import gzip
import json
import random
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator

from links import BROKEN, Answer, Json
from teams import Principal, SharedCluster

FILTERED = 200  #: queues that take each message to TOPIC
TOPIC = "team/event"
LIMITS = {"queues": 1000, "connections": 8}
SENDERS = 4


class Greedy:
    """Each method whose name begins with `costly_` is a kind of request."""

    def __init__(self, cluster: SharedCluster, seed: int, rate: int = 0) -> None:
        rights = "publish:team/#,subscribe:team/#"
        self.client = cluster.team("team", rights, limits=LIMITS)
        self.answers: Counter[tuple[str, int]] = Counter()  #: by kind and status
        self._random = random.Random(seed)
        for number in range(FILTERED):
            self.client.ok("PUT", f"/queue/team.{number}", {"filter": "team/#"})
        if rate:
            cluster.change("team", limits=LIMITS | {"rate": rate})

    def _queue(self) -> str:
        return f"/queue/team.{self._random.randrange(FILTERED)}"

    def _ids(self, count: int) -> list[str]:
        prefix = self._random.randbytes(8).hex()
        return [f"{prefix}.{number}" for number in range(count)]

    def _graph(self, messages: list[Json]) -> Answer:
        return self.client.once("POST", "/send/graph", {"messages": messages})

    def costly_batch_with_copies(self) -> Answer:
        keys = self._ids(self._random.choice((100, 1000)))
        messages = [{"recipient": TOPIC, "key": key} for key in keys]
        return self.client.once("POST", "/send/batch", {"messages": messages})

    def costly_batch(self) -> Answer:
        messages = [{"recipient": "team.bulk", "job": {"ref": ref}} for ref in self._ids(10_000)]
        return self.client.once("POST", "/send/batch", {"messages": messages})

    def costly_graph_with_copies(self) -> Answer:
        return self._graph([{"recipient": TOPIC}] * self._random.choice((10, 100, 1000, 10_000)))

    def costly_graph_with_links(self) -> Answer:
        ids = self._ids(100)
        parts = [{"recipient": "team.parts", "msg_id": one} for one in ids]
        return self._graph(parts + [{"recipient": "team.joins", "job": {"after": ids}}] * 100)

    def costly_graph_with_new_queues(self) -> Answer:
        first, *others = self._ids(5000)
        joins = [{"recipient": f"team.{one}", "job": {"after": [first]}} for one in others]
        return self._graph([{"recipient": "team.parts", "msg_id": first}, *joins])

    def costly_misspelt_keys(self) -> Answer:
        message = {f"{'recipeint' * 100}{number}": 1 for number in range(5000)}
        body = gzip.compress(json.dumps(message).encode(), 1)
        return self.client.once("POST", "/send", body, headers={"Content-Encoding": "gzip"})

    def costly_take(self) -> Answer:
        return self.client.once("POST", f"{self._queue()}/take", {"max": 1000, "lease": 1})

    def costly_search(self) -> Answer:
        return self.client.once("GET", f"{self._queue()}/jobs?state=ready&ref=none")

    def costly_replay(self) -> Answer:
        queue = self._queue()
        self.client.once("DELETE", f"{queue}?forget=true")
        return self.client.once("PUT", queue, {"filter": "team/#", "from": "first"})

    def kinds(self) -> list[str]:
        return [name for name in dir(self) if name.startswith("costly_")]

    def _send_all(self, kinds: list[str], stop: threading.Event) -> None:
        while True:
            for kind in self._random.sample(kinds, len(kinds)):
                if stop.is_set():
                    return
                with contextlib.suppress(*BROKEN):
                    answer = getattr(self, kind)()
                    self.answers[kind, answer.status] += 1
                    stop.wait(float(answer.headers["Retry-After"] or 0))

    @contextlib.contextmanager
    def sending(self, kinds: list[str]) -> Iterator[None]:
        stop = threading.Event()
        senders = [threading.Thread(target=self._send_all, args=(kinds, stop))
                   for _ in range(SENDERS)]
        for sender in senders:
            sender.start()
        try:
            yield
        finally:
            stop.set()
            for sender in senders:
                sender.join()


def time_sends(client: Principal, goes_on: Callable[[], bool]) -> tuple[list[float], list[str]]:
    """Sends one message at a time. Returns the sorted seconds, and the texts of the refusals."""
    seconds, refusals = [], []
    with contextlib.closing(client.link()) as link:
        while goes_on():
            began = time.monotonic()
            answer = link.ask("POST", "/send", {"recipient": "shop.orders"})
            seconds.append(time.monotonic() - began)
            if answer.status != 200:
                refusals.append(answer.text)
            time.sleep(0.005)
    return sorted(seconds), refusals
