# SPDX-License-Identifier: GPL-3.0-or-later
"""Who may do what: a model of docs/SECURITY.md that takes nothing from the node's own table."""

import re
from dataclasses import dataclass

from edges import AUDIT


@dataclass(frozen=True)
class Caller:
    name: str
    allow: tuple = ()
    token: str = ""

    @property
    def administers(self):
        return "administer" in self.allow

    def may(self, act, name):
        return self.administers or (name != AUDIT and self.has(act, name))

    def has(self, act, name):
        if self.administers:
            return True
        for right in self.allow:
            granted, _, names = right.partition(":")
            names = names or "*"
            covers = name.startswith(names[:-1]) if names.endswith("*") else name == names
            if granted == act and covers:
                return True
        return False

    def may_some(self, *acts):
        return self.administers or any(right.partition(":")[0] in acts for right in self.allow)

    def may_read(self, recipient):
        if recipient == "all":
            return self.may_some("read", "consume")
        return self.may("read", recipient) or self.may("consume", recipient)

    def may_read_all(self, topic_filter):
        stem = re.split("[+#]", topic_filter)[0]
        if stem == topic_filter:
            return self.may_read(stem)
        parent = stem[:-1] if topic_filter == stem + "#" else ""
        return self.may_read(stem + "*") and (not parent or self.may_read(parent))

    def may_send(self, recipient, sender):
        own = sender in (self.name, "unknown")
        if recipient == "all" and not self.administers and "send:all" not in self.allow:
            return False
        return self.may("send", recipient) and (own or self.may("as", sender))

    def __str__(self):
        return f"as {self.name} ({', '.join(self.allow) or 'no rights'})"


STRANGER = Caller("stranger")
ANYBODY = Caller("anybody", ("administer",))  # on an open cluster

NARROW_RIGHTS = [
    ("send:mine",), ("send",), ("as",), ("read:mine",), ("read:mine*",), ("read",),
    ("consume:mine",), ("consume",), ("observe",), ("send:mine", "as:boss", "consume:mine"),
    ("observe", "read:mine"),
    ("send:dsmsg*", "read:dsmsg*", "consume:dsmsg*"), ("send", "as", "read", "consume", "observe"),
]

# The token of MQTT is in its first packet.
HEALTH = (
    "GET /", "GET /livez", "GET /readyz", "GET /readyz/leader", "GET /openapi.json", "GET /mqtt")
# Anybody gets an answer, and without the cluster's secret it is a refusal.
RAFT = {"POST /request_vote": "vote_granted", "POST /append_entries": "success"}
# Anybody gets an answer, and without a signature it is a refusal.
SIGNED = ("POST /hooks/{name}", "GET /hooks/{name}")
_ANY_TOKEN = (
    "GET /whoami", "POST /ticket", "GET /heartbeat", "GET /time", "GET /cluster/members", "GET /ws",
    "GET /settings", "frame credit", "frame unsub", "frame sub",
)
_OBSERVING = (
    "GET /status", "GET /concerns", "GET /metrics", "GET /observe", "GET /observe/history",
    "GET /trace", "GET /history/concerns", "GET /history/figures", "GET /history/hooks/{name}",
    "GET /clock", "GET /time/stats", "POST /time/sync", "POST /time/correct", "GET /bridges",
    "GET /ordering/status", "GET /cluster/retention", "GET /cluster/retention/preview",
    "POST /cluster/retention/preview", "GET /cluster/hooks",
    "GET /cluster/room", "POST /cluster/room/preview",
)
_READING = (
    "GET /messages", "GET /messages/{seq}/body", "GET /events", "POST /sync", "GET /retained",
    "GET /find", "GET /flows", "GET /flow", "POST /flow",
)
_SENDING = (
    "POST /send", "POST /send/batch", "POST /send/graph", "POST /replicate", "POST /in/{recipient}",
    "frame pub", "POST /retained", "DELETE /retained", "POST /mqtt/publish",
)


def may_use(caller, operation, segment=""):
    """An operation that is not named here is for administrators only."""
    name = operation.name
    if caller.administers or name in (*HEALTH, *RAFT, *SIGNED):
        return True
    if name in _ANY_TOKEN:
        return bool(caller.allow)
    if name in _OBSERVING:
        return caller.may_some("observe")
    if name in _READING:
        return caller.may_some("read", "consume")
    if name in _SENDING:
        return caller.may_some("send")
    if name in ("GET /inboxes", "GET /queues", "GET /workers"):
        return caller.may_some("consume", "observe")
    if name == "POST /settings/check":  # its sample is about a queue
        return caller.may("consume", segment)
    if operation.path.startswith("/bridges/{"):  # its name is not that of a recipient
        return caller.has("consume", segment)
    is_viewer = caller.may_some("observe") and caller.may("read", segment)
    if is_viewer and name.startswith(("GET /queue/{", "GET /history/queues/{")):
        return True
    is_consuming = operation.path.startswith(("/inbox/{", "/queue/{", "/history/queues/{"))
    return is_consuming and caller.may("consume", segment)


def changes_cluster(operation):
    everything_else = Caller("", NARROW_RIGHTS[-1])
    return operation.method != "GET" and not may_use(everything_else, operation)
