# SPDX-License-Identifier: MIT
"""The durable queues that are bound to each exchange. A binding is a retained message, so that a
sender finds one that only a worker has declared, and so that no rule of retention removes it."""

import json
import math
from typing import NamedTuple

from .._background import Call, background
from .._clock import monotonic
from .._queues import query
from .._wire import body_of
from ._declarations import Change, Declarations
from ._site import Site

AGE = 1  #: seconds for which a sender uses the bindings that it has read


class Binding(NamedTuple):
    exchange: str
    kind: str  #: of the exchange
    key: str
    queue: str  #: empty for the streams of a fanout exchange, which are not stored one by one

    def matches(self, routing_key: str) -> bool:
        if self.kind == "topic":
            return words_match(self.key.split("."), routing_key.split("."))
        return self.kind == "fanout" or self.key == routing_key

    def first_word(self) -> str | None:
        """The first word that all matching routing keys share; None if it varies."""
        word = self.key.partition(".")[0]
        return None if self.kind == "fanout" or word in ("*", "#") else word


class Bindings:
    def __init__(self, site: Site):
        self._site = site
        self._declarations = Declarations(site)
        self._postponed: set[Binding] = set()  # this process routes by them until they are stored
        self._known: dict[str, frozenset[Binding]] = {}  # by exchange
        self._read_at: dict[str, float] = {}

    def add(self, binding: Binding) -> None:
        if binding not in self._read_all(binding.exchange):
            if not self._store(binding, json.dumps(binding)):
                self._postponed.add(binding)
            self._known[binding.exchange] |= {binding}

    def remove(self, binding: Binding) -> None:
        self._postponed.discard(binding)
        self._store(binding, "")
        self._read_all(binding.exchange)

    def route(self, exchange: str, key: str, *, must_be_current: bool) -> tuple[list[str], bool]:
        """The durable queues for a routing key, and whether the exchange is a fanout."""
        if not exchange:
            return [key], False
        known = self._known.get(exchange)
        is_old = monotonic() > self._read_at.get(exchange, -math.inf) + AGE
        if known is None or must_be_current and (is_old or not any(b.matches(key) for b in known)):
            known = self._read_all(exchange)
        elif is_old:  # an event must not hold up a worker's loop while no node answers
            self._read_at[exchange] = monotonic() + self._site.timeout
            background().post(Call(self._read, exchange, self._site.timeout).start, lambda _: None)
        queues = {binding.queue for binding in known if binding.queue and binding.matches(key)}
        return sorted(queues), any(binding.kind == "fanout" for binding in known)

    def _read_all(self, exchange: str) -> frozenset[Binding]:
        self._site.last_seq()  # makes a node of release 1.2 catch up, which reads locally
        return Call(self._read, exchange, self._site.timeout).wait()

    async def _read(self, exchange: str, timeout: float) -> frozenset[Binding]:
        found, asked = [], {"filter": self._site.topic("bindings", exchange) + "/#"}
        while True:
            path = "/retained" + query(**asked, limit=1000)
            page = await self._site.cluster.request("GET", path, None, timeout)
            found += [json.loads(body_of(message["payload"]).data) for message in page["messages"]]
            if not page["next"]:
                break
            asked["from"] = page["next"]
        stored = frozenset(Binding(*fields) for fields in found)
        self._postponed -= stored
        known = stored | {one for one in self._postponed.copy() if one.exchange == exchange}
        self._known[exchange] = known
        self._read_at[exchange] = monotonic()
        return known

    def _store(self, binding: Binding, text: str) -> bool:
        topic = self._site.topic("bindings", binding.exchange, binding.queue, binding.key)
        body = {"messages": [{"topic": topic, "text": text}]}
        return self._declarations.store(Change(f"the binding {topic}", "POST", "/retained", body))


def words_match(pattern: list[str], words: list[str]) -> bool:
    """In a pattern, * stands for one word and # for any number."""
    ends = {0}  # how many words the pattern so far can have used
    for part in pattern:
        if part == "#":
            ends = set(range(min(ends, default=len(words) + 1), len(words) + 1))
        else:
            ends = {end + 1 for end in ends if end < len(words) and part in ("*", words[end])}
    return len(words) in ends
