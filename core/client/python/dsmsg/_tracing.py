# SPDX-License-Identifier: MIT
"""Carries a trace of OpenTelemetry in the headers of messages, if the program has imported it."""

import os
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cache
from importlib import import_module
from typing import Any

HEADERS_MAX = 256
TRACE_BYTES = 8192  #: more baggage than this stays behind; it must not get a message refused


def api() -> Any:
    """The module opentelemetry.trace, or None if the program does not trace this client."""
    trace = sys.modules.get("opentelemetry.trace")
    return trace if hasattr(trace, "use_span") and not is_disabled() else None


@cache
def is_disabled() -> bool:
    disabled = os.getenv("OTEL_PYTHON_DISABLED_INSTRUMENTATIONS", "").split(",")
    return bool({"dsmsg", "*"} & {name.strip() for name in disabled})


def propagator() -> Any:
    return import_module("opentelemetry.propagate")


def current_trace(context: Any = None) -> dict[str, str]:
    """The headers that continue the current span, or that of a context. Empty if there is none."""
    headers: dict[str, str] = {}
    if (trace := api()) and trace.get_current_span(context).get_span_context().is_valid:
        propagator().inject(headers, context)
    return {name: text for name, text in headers.items() if 0 < len(text) <= TRACE_BYTES}


def with_trace(pairs: list[Any], trace: dict[str, str]) -> list[Any]:
    """Headers that have a trace already keep it."""
    names = {str(pair[0]).lower() for pair in pairs if pair}
    is_left = len(pairs) + len(trace) > HEADERS_MAX or not names.isdisjoint(trace)
    return pairs if is_left else [*pairs, *trace.items()]


def context_of(message: Any) -> Any:
    headers: Mapping[str, Any] = message.headers
    return propagator().extract({name.lower(): text for name, text in headers.items()})


@contextmanager
def handler_span(queue: str, messages: Sequence[Any], is_batch: bool) -> Iterator[Any]:
    """The span of one call of a handler, and the trace for the follow-ups of each message. A job
    continues its sender's trace. A batch only links to those of its jobs."""
    trace, contexts = api(), list(map(context_of, messages))
    attributes = {
        "messaging.system": "dsmsg", "messaging.operation.name": "process",
        "messaging.operation.type": "process", "messaging.destination.name": queue,
    }
    facts: dict[str, Any] = {"messaging.batch.message_count": len(messages)}
    links, name = [], (messages[0].job or {}).get("name")
    if is_batch:
        senders = (trace.get_current_span(context).get_span_context() for context in contexts)
        links = [trace.Link(sender) for sender in senders if sender.is_valid]
    else:
        first = messages[0]
        facts = {"messaging.message.id": first.msg_id, "dsmsg.job.attempt": first.attempt}
        facts |= {"dsmsg.job.name": name} if name else {}
    storage = import_module("opentelemetry.context")
    token = storage.attach(storage.Context() if is_batch else contexts[0])
    try:
        with trace.get_tracer("dsmsg").start_as_current_span(
            f"process {queue}", kind=trace.SpanKind.CONSUMER, attributes=attributes | facts,
            links=links,
        ) as span:
            yield span, list(map(current_trace, contexts)) if is_batch else [current_trace()]
    finally:
        storage.detach(token)


def mark_as_failed(span: Any, reason: str) -> None:
    span.set_status(api().Status(api().StatusCode.ERROR, reason.partition("\n")[0]))
