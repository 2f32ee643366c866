# SPDX-License-Identifier: MIT
"""The exchanges and queues of AMQP, which dsmsg does not have.

A lasting queue is a queue of dsmsg. Its bindings are stored in the cluster, and the sender looks
them up. A queue that belongs to one listener, as those for commands and events do, is a stream:
nothing is stored for it, and it reads what is sent to its exchanges."""

import json
import math
from dataclasses import dataclass, field
from functools import cache
from typing import Any, NamedTuple

from .._clock import monotonic
from .._errors import Refused, logger
from .._messages import Draft
from .._queues import query
from .._wire import body_of
from ._envelope import JSON, Envelope
from ._site import DAY, Site

ATTEMPTS = 20  #: a worker that ends also uses one of each task that it has prefetched
KEEP_DONE = 600  #: seconds for which the monitor still shows a task
LONGEST_WAIT = 14 * DAY  #: in a queue that would keep its done tasks for ever
BROADCAST_TTL = 300
BINDINGS_AGE = 1  #: seconds for which a sender uses the bindings that it has read
SETTINGS_AGE = 300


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
        """Of all routing keys that match. None if they differ in it."""
        word = self.key.partition(".")[0]
        return None if self.kind == "fanout" or word in ("*", "#") else word


@dataclass
class Declaration:
    """A queue, as this connection has declared it."""

    durable: bool = True
    exclusive: bool = False
    auto_delete: bool = False
    expires: bool = False
    since: int = 0  #: the last seq before a stream began
    bindings: list[Binding] = field(default_factory=list)

    @property
    def is_stream(self) -> bool:
        """auto_delete alone is not enough, because several workers may share such a queue."""
        is_copied = any(binding.kind == "fanout" for binding in self.bindings)
        is_brief = self.expires and not (self.durable and self.bindings)
        return self.exclusive or self.auto_delete and (is_copied or is_brief)


class Router:
    def __init__(self, site: Site):
        self._site = site
        self._bindings: dict[str, tuple[float, set[Binding]]] = {}  # each with its time of reading
        self._waits: dict[str, tuple[float, float | None]] = {}

    def drafts(self, envelope: Envelope, exchange: str, kind: str | None, key: str) -> list[Draft]:
        """`kind` is None for an exchange that this connection has not declared."""
        queues, is_fanout = self._lookup(exchange, key, BINDINGS_AGE)
        if envelope.is_task and not queues and not is_fanout:
            queues, is_fanout = self._lookup(exchange, key, 0)
        is_for_queues = envelope.is_task and not is_fanout and kind != "fanout"
        if is_for_queues and not queues:
            logger.warning(
                "task %s may not run: no lasting queue is bound to the exchange %r with the key "
                "%r; name its queue in task_queues", envelope.headers["id"], exchange, key,
            )
        payload = envelope.payload(exchange, key)
        drafts = [
            envelope.job(self._site.queue(queue), payload, number, self._longest_wait(queue))
            for number, queue in enumerate(queues)
        ]
        if exchange and not (is_for_queues and queues):
            topic = self._site.topic("exchanges", exchange, key.partition(".")[0])
            ttl = min(envelope.expiration() or math.inf, BROADCAST_TTL)
            drafts += [Draft(payload, topic, None, envelope.id, ttl, content_type=JSON)]
        return drafts

    def prepare(self, queue: str) -> dict[str, Any]:
        """Has the queue drop its done jobs, unless it has a time for that. Returns its numbers."""
        numbers, wait = {}, None
        try:
            numbers = self._site.ask_queue("GET", queue)
            if numbers["settings"]["keep_done"] is None:
                wait = LONGEST_WAIT
                if not numbers["exists"]:  # retention spares the jobs of a queue with settings
                    self._site.ask_queue("PUT", queue, {"attempts": ATTEMPTS})
                self._site.ask_queue("PUT", queue, {"keep_done": KEEP_DONE})
                wait = None
        except Refused as refusal:
            if refusal.status != 403:
                raise
        if wait and queue not in self._waits:
            logger.warning(
                "this token may not have the queue drop its done tasks. So each task is removed 14 "
                "days after it is due, even if it has not run. To end that, let an administrator "
                "run: dsmsg queue %s --keep-done 10m", self._site.queue(queue),
            )
        self._waits[queue] = monotonic(), wait
        return numbers

    def bind(self, binding: Binding) -> None:
        if binding not in (known := self._read(binding.exchange, 0)):
            self._store(binding, json.dumps(binding))
            known.add(binding)

    def unbind(self, binding: Binding) -> None:
        self._store(binding, "")
        self._bindings.pop(binding.exchange, None)

    def _longest_wait(self, queue: str) -> float | None:
        read_at, wait = self._waits.get(queue, (0, None))
        if wait and monotonic() > read_at + SETTINGS_AGE:
            self.prepare(queue)
            return self._waits[queue][1]
        return wait

    def _lookup(self, exchange: str, key: str, age: float) -> tuple[list[str], bool]:
        """The lasting queues for a routing key, and whether the exchange is a fanout."""
        if not exchange:
            return [key], False
        bindings = tuple(self._read(exchange, age))
        queues = {binding.queue for binding in bindings if binding.queue and binding.matches(key)}
        return sorted(queues), any(binding.kind == "fanout" for binding in bindings)

    def _read(self, exchange: str, age: float) -> set[Binding]:
        read_at, bindings = self._bindings.get(exchange, (-math.inf, set()))
        if monotonic() >= read_at + age:
            bindings, asked = set(), {"filter": self._site.topic("bindings", exchange) + "/#"}
            if not age:  # GET /retained reads what its node has, which this brings up to date
                self._site.last_seq()
            while True:
                page = self._site.ask("GET", "/retained" + query(**asked, limit=1000))
                bodies = (body_of(message["payload"]) for message in page["messages"])
                bindings |= {Binding(*json.loads(body.data)) for body in bodies}
                if not page["next"]:
                    break
                asked["from"] = page["next"]
            self._bindings[exchange] = monotonic(), bindings
        return bindings

    def _store(self, binding: Binding, text: str) -> None:
        topic = self._site.topic("bindings", binding.exchange, binding.queue, binding.key)
        self._site.ask("POST", "/retained", {"messages": [{"topic": topic, "text": text}]})


@cache
def router_of(site: Site) -> Router:
    return Router(site)


def words_match(pattern: list[str], words: list[str]) -> bool:
    """In a pattern, * stands for one word and # for any number."""
    ends = {0}  # how many words the pattern so far can have used
    for part in pattern:
        if part == "#":
            ends = set(range(min(ends, default=len(words) + 1), len(words) + 1))
        else:
            ends = {end + 1 for end in ends if end < len(words) and part in ("*", words[end])}
    return len(words) in ends
