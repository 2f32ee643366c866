# SPDX-License-Identifier: MIT
"""The exchanges and queues of AMQP, which dsmsg does not have.

A durable queue is a queue of dsmsg. Its bindings are stored in the cluster, and the sender looks
them up. A queue that belongs to one listener, as those for commands and events do, is a stream:
nothing is stored for it, and it reads what is sent to its exchanges."""

import math
import re
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from celery import current_app

from .._errors import Refused, logger
from .._messages import Draft
from ._bindings import Binding, Bindings
from ._declarations import Change, Declarations
from ._envelope import Envelope
from ._site import Site

ATTEMPTS = 20  #: a worker that is killed also uses one of each task that it has prefetched
KEEP_DONE = 600  #: seconds for which the monitor still shows a task
BROADCAST_TTL = 300
UUID = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"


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


def is_for_one_listener(queue: str) -> bool:
    """Whether it is one of Celery's queues for commands, replies and events. They are streams also
    if they are declared as durable, which RabbitMQ 4 demands of a queue that is not exclusive."""
    prefix = current_app.conf.event_queue_prefix
    return queue.endswith(".pidbox") or bool(re.fullmatch(rf"{re.escape(prefix)}\.{UUID}", queue))


class Router:
    def __init__(self, site: Site):
        self.bindings = Bindings(site)
        self._site = site
        self._declarations = Declarations(site)

    def drafts(self, envelope: Envelope, exchange: str, kind: str | None, key: str) -> list[Draft]:
        """`kind` is None for an exchange that this connection has not declared."""
        queues, is_fanout = self.bindings.route(exchange, key, must_be_current=envelope.is_task)
        is_for_queues = envelope.is_task and not is_fanout and kind != "fanout"
        if is_for_queues and not queues:
            logger.warning(
                "task %s may not run: no durable queue is bound to the exchange %r with the key "
                "%r; name its queue in task_queues", envelope.headers["id"], exchange, key,
            )
        payload = envelope.payload(exchange, key)
        drafts = [
            envelope.job(self._site.queue(queue), payload, number)
            for number, queue in enumerate(queues)
        ]
        if exchange and not (is_for_queues and queues):
            topic = self._site.topic("exchanges", exchange, key.partition(".")[0])
            ttl = min(envelope.expiration() or math.inf, BROADCAST_TTL)
            drafts.append(Draft(payload, topic, msg_id=envelope.id, ttl=ttl, keep_first=True))
        return drafts

    def prepare(self, queue: str) -> dict[str, Any]:
        """Sets the queue's keep_done, unless it is set. Returns the queue's numbers."""
        numbers = {}
        try:
            numbers = self._site.ask_queue("GET", queue)
            if numbers["settings"]["keep_done"] is None:
                if not numbers["exists"]:  # retention spares the jobs of a queue with settings
                    self._set(queue, "attempts", ATTEMPTS)
                self._set(queue, "keep_done", KEEP_DONE)
        except Refused as refusal:
            if refusal.status != 403:  # then done tasks stay until the room or a rule removes them
                raise
        return numbers

    def _set(self, queue: str, setting: str, value: int) -> None:
        subject, path = f"the setting {setting} of the queue {queue}", self._site.path_of(queue)
        self._declarations.store(Change(subject, "PUT", path, {setting: value}))


@cache
def router_of(site: Site) -> Router:
    return Router(site)
