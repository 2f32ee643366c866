# SPDX-License-Identifier: MIT
"""The methods of an AMQP channel, by which kombu uses a broker."""

from collections.abc import Callable
from typing import Any

import kombu
from amqp.protocol import queue_declare_ok_t
from kombu.exceptions import ChannelError
from kombu.transport import base

from .._parcel import new_id
from .._settlements import DONE
from ._bindings import Binding
from ._deliveries import Consumer, Deliveries
from ._envelope import Envelope
from ._options import warn_of_arguments
from ._revocations import revocations_in
from ._routing import Declaration, is_for_one_listener, router_of
from ._site import Site
from ._tasks import REJECTED, REQUEUE

ID = "dsmsg_id"  #: kept among the properties, which are the same object when kombu tries again
KINDS = frozenset({"direct", "topic", "fanout"})


class Channel(base.StdChannel):
    def __init__(self, transport: Any, site: Site, channel_id: int):
        self.connection = transport
        self.channel_id = channel_id
        self.deliveries = Deliveries(site, self, transport.wake)
        self._site = site
        self._router = router_of(site)

    def close(self) -> None:
        if self.connection:
            self.connection.close_channel(self)

    # Exchanges and queues

    def exchange_declare(self, exchange: str, type: str | None = None, **_: Any) -> None:
        if (kind := type or "direct") not in KINDS:
            raise ChannelError(f"dsmsg has no {kind} exchange; use direct, topic or fanout")
        self.connection.exchanges[exchange] = kind

    def exchange_delete(self, exchange: str, **_: Any) -> None:
        self.connection.exchanges.pop(exchange, None)

    def queue_declare(self, queue: str = "", passive: bool = False, **how: Any) -> Any:
        queue, queues = queue or f"amq.gen-{new_id()}", self.connection.queues
        numbers: dict[str, Any] = {}
        if not passive and queue not in queues:
            expires = bool((how.get("arguments") or {}).get("x-expires"))
            is_exclusive = how.get("exclusive", False) or is_for_one_listener(queue)
            declared = Declaration(
                how.get("durable", False), is_exclusive,
                how.get("auto_delete", False), expires,
            )
            if declared.exclusive or declared.auto_delete:
                declared.since = self._site.last_seq()
            else:
                warn_of_arguments(queue, how.get("arguments"))
                numbers = self._router.prepare(queue)
            queues[queue] = declared
        elif queue not in queues or not queues[queue].is_stream:
            numbers = self._site.ask_queue("GET", queue)
            if passive and not numbers["exists"] and not numbers["ready"]:
                raise ChannelError(f"NOT_FOUND - no queue {queue!r}", reply_code=404)
        return queue_declare_ok_t(queue, numbers.get("ready", 0), len(numbers.get("workers", ())))

    def prepare_queue_arguments(self, arguments: Any, **options: Any) -> Any:
        return base.to_rabbitmq_queue_arguments(arguments, **options)

    def queue_bind(self, queue: str, exchange: str, routing_key: str = "", **_: Any) -> None:
        declared = self.connection.queues.setdefault(queue, Declaration())
        if (binding := self._binding(queue, exchange, routing_key)) not in declared.bindings:
            declared.bindings.append(binding)
            self.connection.rebind(queue)
        if not declared.is_stream:
            if declared.auto_delete:
                self._router.prepare(queue)
            self._router.bindings.add(binding)
        elif binding.kind == "fanout":
            self._router.bindings.add(binding._replace(key="", queue=""))

    def queue_unbind(self, queue: str, exchange: str, routing_key: str = "", **_: Any) -> None:
        declared = self.connection.queues.get(queue) or Declaration()
        binding = self._binding(queue, exchange, routing_key)
        if not declared.is_stream:
            self._router.bindings.remove(binding)
        if binding in declared.bindings:
            declared.bindings.remove(binding)
            self.connection.rebind(queue)

    def queue_purge(self, queue: str, **_: Any) -> int:
        if self.connection.queues.get(queue, Declaration()).is_stream:
            return 0
        return int(self._site.ask_queue("DELETE", queue)["settled"])

    def queue_delete(self, queue: str, if_empty: bool = False, **_: Any) -> None:
        declared = self.connection.queues.get(queue) or Declaration()
        if not declared.is_stream:
            if if_empty and self._site.ask_queue("GET", queue)["ready"]:
                return
            for binding in declared.bindings:
                self._router.bindings.remove(binding)
            self.queue_purge(queue)  # unlike a removal, this keeps the queue's settings
        self.connection.forget(queue)

    def after_reply_message_received(self, queue: str) -> None:
        self.queue_delete(queue)

    def _binding(self, queue: str, exchange: str, key: str | None) -> Binding:
        kind = self.connection.exchanges.get(exchange, "direct")
        return Binding(exchange, kind, key or "", queue)

    # Sending

    def prepare_message(
        self, body: str | bytes, priority: int | None = None, content_type: str | None = None,
        content_encoding: str | None = None, headers: Any = None, properties: Any = None
    ) -> Envelope:
        properties = {} if properties is None else properties
        id = properties.setdefault(ID, new_id())
        sent = {name: value for name, value in properties.items() if name != ID}
        sent["priority"] = priority or 0
        return Envelope(id, body, content_type, content_encoding, headers or {}, sent)

    def basic_publish(self, message: Envelope, exchange: str, routing_key: str, **_: Any) -> None:
        exchange = exchange or ""
        kind = self.connection.exchanges.get(exchange)
        drafts = self._router.drafts(message, exchange, kind, routing_key or "")
        if message.is_transient and kind == "topic":  # an event
            self._site.send_later(drafts)
        else:
            self._site.send(*revocations_in(self._site, message, exchange), *drafts)

    # Consuming

    def basic_qos(
        self, prefetch_size: int = 0, prefetch_count: int = 0, apply_global: bool = False
    ) -> None:
        self.deliveries.window.size = prefetch_count or 0
        self.deliveries.window.changed_by(None)
        self.connection.wake()

    def basic_consume(
        self, queue: str, no_ack: bool, callback: Callable[[Any], object], consumer_tag: str,
        **_: Any
    ) -> None:
        self.deliveries.add(Consumer(consumer_tag, queue, no_ack, callback))

    def basic_cancel(self, consumer_tag: str) -> None:
        self.deliveries.cancel(consumer_tag)

    def basic_get(self, queue: str, no_ack: bool = False, **_: Any) -> kombu.Message | None:
        return self.deliveries.get(queue, no_ack)

    def message_to_python(self, message: kombu.Message) -> kombu.Message:
        return message

    def basic_ack(self, delivery_tag: int, multiple: bool = False) -> None:
        for tag in self.deliveries.tags() if multiple else [delivery_tag]:
            if tag <= delivery_tag:
                self.deliveries.settle(tag, DONE)

    def basic_reject(self, delivery_tag: int, requeue: bool = False) -> None:
        self.deliveries.settle(delivery_tag, REQUEUE if requeue else REJECTED)

    def basic_recover(self, requeue: bool = False) -> None:
        self.deliveries.requeue_all()
