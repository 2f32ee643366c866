# SPDX-License-Identifier: GPL-3.0-or-later
"""What may differ between the answers of two clusters: times, ids, and the node's own state."""

import json
import re
from typing import Any, Iterator

from session import JSON, Exchange

# The values of these fields are ignored. Whether they are present, or null, is compared.
_TIMES = {
    "ts", "original_ts", "corrected_ts", "receive_ts", "corrected_timestamp", "timestamp", "at",
    "applied_offset", "magnitude", "confidence_interval", "lower_bound", "upper_bound", "expires",
    "expires_in", "since", "died", "oldest_age", "oldest", "newest", "created", "reported",
    "remaining_s", "original_timestamp", "due", "overlap_ends", "idle", "last_stored",
    "changed",
    "began", "ended", "last_attempt", "last_success", "revoked", "last_asked", "now", "mean",
    "p50", "p95", "until",
}
# Timers add entries to the log, so positions in it are treated like ids.
_IDS = {"term", "index", "token", "passwords", "ticket", "incarnation", "cluster_id"}
_IDS_IN_TEXTS = re.compile(
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{32}\b|(?<=127\.0\.0\.1:)\d+"
    r"|\b[0-9a-f]{16}(?=-\d)")

# The node that answers: in the first frame of a WebSocket, a note of the audit, the list of hooks.
_OWN_NAME = {"node_id", "role", "node"}
# Operations that are about the node that answers, with the members that are about the cluster.
_ABOUT_THE_NODE = {
    "GET /status": (
        "replication_mode", "quorum", "committed_seq", "membership", "delivered_seq", "first_seq",
        "inboxes", "bridges", "access"),
    "GET /trace": ("seq", "msg_id", "delivery_seq"),
    **dict.fromkeys((
        "GET /concerns", "GET /history/concerns", "GET /history/figures",
        "GET /history/queues/{name}", "GET /history/endpoints/{name}", "GET /history/hooks/{name}",
        "GET /heartbeat", "GET /metrics", "GET /observe", "GET /observe/history", "GET /time",
        "GET /clock", "GET /time/stats", "POST /time/sync", "GET /ordering/status",
        "POST /cluster/snapshot", "GET /cluster/state", "GET /clients", "GET /mqtt/closed",
    ), ("status",)),
}
# The room counts rows with times of varying length, and shares them out by a sample.
_ESTIMATES = ("GET /cluster/room", "POST /cluster/room/preview")


def _plain(value: Any, hidden: set[str], name: str = "") -> Any:
    if value is not None and name in hidden:
        return "..."
    if isinstance(value, dict):
        if value.get("type") == "hello" or "did" in value or "hooks" in value:
            hidden = hidden | _OWN_NAME
        return {key: _plain(one, hidden, key) for key, one in value.items()}
    if isinstance(value, list):
        elements = [_plain(one, hidden) for one in value]
        # Nodes stand in the order of their incarnations, which are random.
        return sorted(elements, key=str) if name in ("members", "durable_on") else elements
    return _IDS_IN_TEXTS.sub("...", value) if isinstance(value, str) else value


def _racing(request: str, mode: str) -> set[str]:
    """Fields that depend on timing: whether disks that were not awaited have the message."""
    asked = re.search(r"ack\W+(leader|quorum|all)", request)
    usual = "quorum" if mode == "sync_quorum" or request.startswith("POST /in/") else "leader"
    ack = asked[1] if asked else usual
    return {"all": set(), "quorum": {"durable_on"}, "leader": {"durable_on", "committed"}}[ack]


def _comparable(exchange: Exchange, mode: str) -> dict:
    answer, shared = exchange.answer, _ABOUT_THE_NODE.get(exchange.operation)
    if shared and answer.done:
        body: Any = {name: name in shared and one for name, one in answer.json().items()}
    elif exchange.operation in _ESTIMATES and answer.done:
        body = answer.json() | {"used": "...", "largest": len(answer.json()["largest"])}
    elif answer.frames:
        body = answer.frames
    elif answer.type == "text/event-stream":
        body = [list(event) for event in answer.events()]
    else:
        body = json.loads(answer.body) if answer.type == JSON else answer.body.hex()
    headers = {name: name in ("date", "content-length") or text
               for name, text in answer.headers.items()}
    whole = {"status": answer.status, "headers": headers, "body": body}
    return _plain(whole, _TIMES | _IDS | _racing(exchange.request, mode))


def _differences(one: Any, other: Any, where: str) -> Iterator[tuple[str, Any, Any]]:
    if isinstance(one, dict) and isinstance(other, dict):
        for name in {**one, **other}:
            both = one.get(name, "(absent)"), other.get(name, "(absent)")
            yield from _differences(*both, f"{where}/{name}")
    elif isinstance(one, list) and isinstance(other, list) and len(one) == len(other):
        for place, both in enumerate(zip(one, other)):
            yield from _differences(*both, f"{where}/{place}")
    elif one != other:
        yield where, one, other


def differences(at_leader: list[Exchange], at_follower: list[Exchange], mode: str) -> Iterator[str]:
    for one, other in zip(at_leader, at_follower, strict=True):
        if one.operation == "GET /readyz/leader":  # its purpose is to tell the two apart
            continue
        both = _comparable(one, mode), _comparable(other, mode)
        for where, first, second in _differences(*both, ""):
            yield f"{one.request}: {where} is {first!r} at the leader, {second!r} at a follower"
