# SPDX-License-Identifier: MIT
"""A message of kombu as a message of dsmsg, and back."""

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import kombu
from celery._state import get_current_worker_task
from kombu.utils.json import dumps, loads

from .._messages import Draft, Message
from .._wire import labels_of
from ._site import DAY

TRANSIENT = 1  #: a delivery mode of AMQP
HIGHEST_PRIORITY = 9


@dataclass
class Envelope:
    id: str  #: the same when Celery repeats the sending
    body: str | bytes
    content_type: str | None
    content_encoding: str | None
    headers: dict[str, Any]
    properties: dict[str, Any]

    @property
    def is_task(self) -> bool:
        return "task" in self.headers and "id" in self.headers

    @property
    def is_transient(self) -> bool:
        """A task is never transient, whatever its delivery mode."""
        return self.properties.get("delivery_mode") == TRANSIENT and not self.is_task

    def payload(self, exchange: str, routing_key: str) -> bytes:
        """A line of JSON, and then the body as it is. Within the JSON it would grow by escapes."""
        fields = {
            "headers": self.headers, "properties": self.properties,
            "content_type": self.content_type, "content_encoding": self.content_encoding,
            "exchange": exchange, "routing_key": routing_key,
        }
        body = self.body.encode() if isinstance(self.body, str) else bytes(self.body)
        return f"{dumps(fields)}\n".encode() + body

    def expiration(self) -> float | None:
        """Seconds. An expired task still goes to a worker, which marks it as revoked."""
        milliseconds = self.properties.get("expiration")
        if milliseconds is None or self.is_task and self.headers.get("expires"):
            return None
        return max(float(milliseconds) / 1000, 0.001)

    def due(self) -> float | None:
        with suppress(KeyError, TypeError, ValueError, OverflowError):
            eta = datetime.fromisoformat(self.headers["eta"])
            return max(eta.timestamp(), 1) if eta.tzinfo and self.is_task else None
        return None

    def job(self, queue: str, payload: bytes, number: int) -> Draft:
        """`number` tells the copies for several queues apart."""
        due, ttl = self.due(), self.expiration()
        if not ttl and self.is_transient:
            ttl = DAY
        if ttl and due:
            ttl += max(0, due - datetime.now().timestamp())
        priority = min(int(self.properties.get("priority") or 0), HIGHEST_PRIORITY)
        return Draft(
            payload, queue, msg_id=f"{self.id}.{number}", ttl=ttl, at=due, brief_id=True,
            priority=max(priority, -HIGHEST_PRIORITY) or None, job=self.labels(),
            keep_first=True,  # Celery serializes a task anew when it repeats the sending
        )

    def labels(self) -> Any:
        """Celery has written the arguments already, and lets a caller hide them."""
        if not self.is_task:
            return None
        headers = shown = self.headers
        running = get_current_worker_task() if headers.get("retries") else None
        if running and running.request.id == headers["id"]:  # a retry forgets what was hidden
            shown = vars(running.request)
        parts = [str(shown.get(name) or "") for name in ("argsrepr", "kwargsrepr")]
        summary = " ".join(part for part in parts if part not in ("", "()", "[]", "{}")) or "()"
        return labels_of(headers.get("shadow") or headers["task"], headers["id"], summary)


def opened(stored: Message, channel: Any, tag: int, consumer_tag: str | None) -> kombu.Message:
    line, _, body = stored.body().data.partition(b"\n")
    fields = loads(line)
    info = {
        "exchange": fields["exchange"], "routing_key": fields["routing_key"],
        "redelivered": getattr(stored, "attempt", 1) > 1, "consumer_tag": consumer_tag,
    }
    return kombu.Message(
        body, tag, fields["content_type"], fields["content_encoding"], info,
        dict(fields["properties"]), dict(fields["headers"]), channel=channel,
    )
