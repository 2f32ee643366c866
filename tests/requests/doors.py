# SPDX-License-Identifier: GPL-3.0-or-later
"""The operations that store messages: where messages are in a request, and results in an answer."""

from edges import ABSENT
from encoding import as_name
from rights import may_use

SETTLE = "POST /queue/{name}/settle"
SCHEDULE = "PUT /queue/{name}/schedules"  # its message is stored later, at each tick
_MEMBER_WITH_MESSAGES = {
    "POST /send/batch": "messages", "POST /send/graph": "messages", "frame pub": "messages",
    SETTLE: "send",
}
DOORS = ("POST /send", "POST /replicate", "POST /in/{recipient}", *_MEMBER_WITH_MESSAGES)


def messages_in(request):
    name = request.operation.name
    body = request.body if isinstance(request.body, dict) else {}
    if name == "POST /in/{recipient}":
        return [{**request.query, "recipient": as_name(request.segment), "payload": request.body}]
    if name == "POST /send":
        found = [body]
    elif name == "POST /replicate":
        found = [body.get("msg")]
    elif name == "frame pub" and "message" in body:
        found = [body["message"]]
    else:
        found = body.get(_MEMBER_WITH_MESSAGES.get(name))
    found = found if isinstance(found, list) else []
    return [one if isinstance(one, dict) else {} for one in found]


def results_in(request, answer):
    """The result of each message, in the order of the messages."""
    told = answer.json()
    if request.operation.name == SETTLE:
        return [{"status": "ok", **sent} for sent in told.get("sent", [])]
    return told.get("results", []) if request.operation.name in _MEMBER_WITH_MESSAGES else [told]


def _name_in(message, member, default):
    value = message.get(member)
    return default if value is None or value is ABSENT else as_name(value)


def recipient_of(message):
    return _name_in(message, "recipient", "")


def is_allowed(request):
    """Whether the request may succeed. A batch may in part; a settle is all or nothing."""
    caller = request.caller
    if not may_use(caller, request.operation, as_name(request.segment)):
        return False
    if request.operation.name == "GET /retained":
        return caller.may_read_all(_name_in(request.query, "filter", "#") or "#")
    if request.operation.path in ("/retained", "/mqtt/publish"):
        listed = request.body.get("messages") if isinstance(request.body, dict) else [request.query]
        return all(caller.may_send(_name_in(one, "topic", ""), "unknown")
                   for one in (listed if isinstance(listed, list) else []) if isinstance(one, dict))
    if request.operation.name == SCHEDULE:
        message = request.body.get("message") if isinstance(request.body, dict) else None
        sender = _name_in(message if isinstance(message, dict) else {}, "sender", "unknown")
        return caller.may_send(as_name(request.segment), sender)
    sendable = [
        caller.may_send(recipient_of(message), _name_in(message, "sender", "unknown"))
        for message in messages_in(request)
    ]
    return all(sendable) if request.operation.name == SETTLE else any(sendable) or not sendable
