# SPDX-License-Identifier: GPL-3.0-or-later
"""What the cluster has stored, against what it has promised and shown.

Each payload is a canary with a number of its own. The ledger reads all messages with full rights,
and so learns who stored a canary for whom, whichever route carried it in or out.
"""

import re

from doors import messages_in, recipient_of, results_in
from edges import AUDIT

CANARY = "canary"
_NUMBERED = re.compile(r"canary-(\d+)-")
_AUDIT_ENTRY = re.compile(rb'"audit-[0-9a-f]{8}-|"did\\?":')


class Ledger:
    def __init__(self, cluster, report):
        self._cluster, self._report = cluster, report
        self._senders = []  # the request of each canary; None for the test's own
        self._recipients = {}  # of each canary that is stored
        self._stored = {}  # by seq
        self._promised = []
        self._shown = {}
        self._term = None
        self._checked = 0  # the number of canaries that are checked

    def stamp(self, value, request=None):
        """A copy in which each canary has its number."""
        if isinstance(value, dict):
            return {name: self.stamp(member, request) for name, member in value.items()}
        if isinstance(value, list):
            return [self.stamp(element, request) for element in value]
        if value != CANARY:
            return value
        self._senders.append(request)
        return f"canary-{len(self._senders) - 1}-"

    def note(self, request, answer):
        if answer.done and (messages := messages_in(request)):
            results = results_in(request, answer)
            if len(results) != len(messages):
                self._report("not stored", "not each message has a result", request, answer)
            for message, result in zip(messages, results):
                if result.get("status") == "ok":
                    self._promised.append((request, answer, message, result))
        if request.caller.administers:
            return
        repeats_its_id = answer.status == 404 and "audit-" in request.target()
        if _AUDIT_ENTRY.search(answer.body) and not repeats_its_id:
            self._report("shown without the right", f"an entry of {AUDIT}", request, answer)
        for number in map(int, _NUMBERED.findall(answer.body.decode("latin-1"))):
            if self._senders[number] is not request:
                self._shown.setdefault((request.caller, number), (request, answer))

    def check_news(self):
        """Call it before anything that removes messages."""
        if self._promised or self._shown or len(self._senders) > self._checked:
            self.check()

    def check(self):
        self._checked = len(self._senders)
        term = self._cluster.await_health()
        for message in self._cluster.messages(next(reversed(self._stored), 0)):
            self._enter(message)
        consensus = self._cluster.must("GET", "/status")["consensus"]
        same_leader = consensus["current_term"] == self._term
        for request, answer, message, result in self._promised:
            # What only the leader had may be lost with it.
            if same_leader or result.get("committed"):
                if fault := self._fault_of(message, result):
                    self._report("not stored", fault, request, answer)
        for (caller, number), (request, answer) in self._shown.items():
            if number in self._recipients and not caller.may_read(self._recipients[number]):
                what = f"a message to {self._recipients[number]!r}"
                self._report("shown without the right", what, request, answer)
        self._promised, self._shown, self._term = [], {}, term

    def _enter(self, message):
        recipient, sender = message["recipient"], message["sender"]
        self._stored[message["seq"]] = message
        found = _NUMBERED.search(str(message["payload"]))
        if found and recipient != AUDIT:  # the audit quotes requests
            self._recipients[int(found[1])] = recipient
        request = found and self._senders[int(found[1])]
        if request and not request.caller.may_send(recipient, sender):
            if recipient != AUDIT or isinstance(message["payload"], str):
                what = f"a message from {sender!r} to {recipient!r} is stored"
                self._report("done without the right", what, request)

    def _fault_of(self, message, result):
        stored = self._stored.get(result["seq"])
        repeated = result.get("duplicate", True)  # the short answer of /replicate does not say
        if stored is None:
            return None if repeated or "ttl" in message else f"there is no seq {result['seq']}"
        if stored["recipient"] != recipient_of(message):
            return f"seq {result['seq']} is a message to {stored['recipient']!r}"
        payload = message.get("payload")
        if not repeated and _NUMBERED.match(str(payload)) and payload not in str(stored["payload"]):
            return f"seq {result['seq']} has another payload"
        return None
