# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of one node. It records each exchange, and checks it against /openapi.json."""

import json
import re
from collections import Counter
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qsl

from conformance import Conformance
from description import Operation
from edges import AUDIT
from nodes import LinkedNode, SteeredCluster
from request import Answer, Request
from rights import RAFT, Caller
from wire import TIMEOUT_SECONDS, begin

JSON = "application/json"
# The audit omits these requests: they change nothing, or only move messages.
_NOT_AUDITED = {
    *RAFT, "POST /send", "POST /send/batch", "POST /replicate", "POST /in/{recipient}",
    "POST /queue/{name}/take", "POST /queue/{name}/settle", "POST /inbox/{recipient}/ack",
    "POST /cluster/backup",
    "PUT /bridges/{name}", "POST /sync", "POST /ticket", "POST /time/sync", "POST /time/correct",
    "POST /cluster/retention/preview", "POST /retained", "POST /mqtt/publish",
    "POST /cluster/room/preview", "POST /send/graph", "POST /settings/check",
}
_REFUSALS_AT_ONCE = 10  # per token; the audit records further refusals later


@dataclass
class Exchange:
    operation: str  # "GET /queue/{name}"
    request: str  # as shown in a failure
    answer: Answer


class Session:
    def __init__(self, cluster: SteeredCluster, node: LinkedNode, headers: dict[str, str]) -> None:
        self.cluster, self.node, self._headers = cluster, node, headers
        self.conformance = Conformance(cluster.must("GET", "/openapi.json"))
        self.exchanges: list[Exchange] = []
        self.faults: list[str] = []
        self.first_successes: dict[str, tuple[str, Any]] = {}  # request line and body
        self._audited = 0
        self._entries: list[int] = []  # the seqs of the audit's entries
        self._refusals: Counter[str] = Counter()  # by token

    def ask(
        self, line: str, body: Any = None, status: int = 200, *, token: str | None = None,
        headers: dict[str, str] | None = None, until: bytes | None = None,
    ) -> dict:
        """`line` is "METHOD /target". `body` goes as JSON, unless it is bytes."""
        answer = self.exchange(line, body, token=token, headers=headers, until=until)
        if answer.status != status:
            self.faults.append(f"{self.exchanges[-1].request}: expected {status}, got {answer}")
        return answer.json()

    def exchange(
        self, line: str, body: Any = None, *, token: str | None = None,
        headers: dict[str, str] | None = None, until: bytes | None = None,
    ) -> Answer:
        """Without `token`, the one with all rights is shown. A stream is read up to `until`."""
        method, target = line.split()
        path, token = self._path_of(target), self.cluster.token if token is None else token
        content = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        shown = {"Authorization": f"Bearer {token}"} if token else {}
        sent = {"Content-Type": JSON, **shown, **self._headers, **(headers or {})}
        pending = self.node.link.send(method, target, content, sent)
        answer = pending.receive(listen=TIMEOUT_SECONDS, until=until)
        request = f"{line} {(content or b'')[:120].decode('latin1')} as {token[:6] or 'anybody'}"
        self._record(method, path, request, answer)
        if answer.done:
            self.first_successes.setdefault(f"{method} {path}", (line, body))
            query = parse_qsl(target.partition("?")[2])
            faults = self.conformance.of_request(method, path, query, sent["Content-Type"], content)
            self.faults += [f"{request}: {fault}" for fault in faults]
        audited = self._is_audited(f"{method} {path}", token, answer)
        if audited:
            self._await_audit()
        if audited or (method != "GET" and answer.done):
            self._await_followers()
        return answer

    def frame(self, frame: dict) -> None:
        """Sends a frame over a new WebSocket, and records the answer."""
        request = Request(
            Operation("JSON", "/ws", frame["type"]), body=frame, more_headers=self._headers,
            caller=Caller("", token=self.cluster.token), node=self.node)
        answer = begin(request).receive(listen=TIMEOUT_SECONDS)
        self._record("GET", "/ws", f"frame {json.dumps(frame)}", answer)
        self._await_followers()

    def _record(self, method: str, path: str, request: str, answer: Answer) -> None:
        self.exchanges.append(Exchange(f"{method} {path}", request, answer))
        faults = self.conformance.of_answer(method, path, answer)
        self.faults += [f"{request}: {fault}" for fault in faults]

    def _path_of(self, target: str) -> str:
        return next(
            path for path in self.conformance.paths
            if re.fullmatch(re.sub(r"\{\w+\}", "[^/]+", path), target.partition("?")[0]))

    def _is_audited(self, operation: str, token: str, answer: Answer) -> bool:
        if operation.endswith(" /hooks/{name}"):  # its refusals are counted instead
            return False
        changes = not operation.startswith("GET ") and operation not in _NOT_AUDITED
        is_narrow = token not in ("", self.cluster.token)
        is_partly_forbidden = operation == "POST /send/batch" and b'"code":403' in answer.body
        if answer.status in (401, 403) or is_partly_forbidden or (
                changes and is_narrow and not answer.done):
            party = "" if answer.status == 401 else token
            self._refusals[party] += 1
            return self._refusals[party] <= _REFUSALS_AT_ONCE
        return operation == "POST /tokens" or (changes and bool(token))

    def _await_audit(self) -> None:
        """The entry is written after the answer, and must get the same seq in every run."""
        self._audited += 1

        def has_it() -> bool:
            after = self._entries[-1] if self._entries else 0
            page = self.cluster.must("GET", f"/messages?recipient={AUDIT}&after={after}")
            self._entries += [entry["seq"] for entry in page["messages"]]
            return len(self._entries) >= self._audited

        request = self.exchanges[-1].request
        self.cluster.await_that(has_it, f"{request} is not audited")
        is_paced = max(self._refusals.values(), default=0) > _REFUSALS_AT_ONCE
        if not is_paced and len(self._entries) > self._audited:
            self.faults.append(f"before {request}, the audit got an entry that nobody awaited")
            self._audited = len(self._entries)

    def _await_followers(self) -> None:
        """Waits for the followers: their lag must not count as a difference."""
        must = self.cluster.must
        last = must("GET", "/status")["last_log_index"]
        for node in self.cluster.running():
            self.cluster.await_that(
                lambda: must("GET", "/status", node=node)["applied_index"] >= last,
                f"{node.name} does not apply entry {last}")
