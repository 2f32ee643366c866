# SPDX-License-Identifier: GPL-3.0-or-later
"""A client of one node. It records each exchange, and holds it against the description."""

import json
import re
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qsl

from conformance import Conformance
from description import Operation
from edges import AUDIT
from nodes import Cluster, Node
from request import Answer, Request
from rights import RAFT, Caller
from wire import PATIENCE_SECONDS, begin

JSON = "application/json"


@dataclass
class Exchange:
    operation: str  # "GET /queue/{name}"
    request: str  # for people
    answer: Answer


class Session:
    def __init__(self, cluster: Cluster, node: Node, headers: dict[str, str]) -> None:
        self.cluster, self.node, self._headers = cluster, node, headers
        self.conformance = Conformance(cluster.must("GET", "/openapi.json"))
        self.exchanges: list[Exchange] = []
        self.faults: list[str] = []
        self.first_successes: dict[str, tuple[str, Any]] = {}  # request line and body
        self._audited = 0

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
        answer = pending.receive(listen=PATIENCE_SECONDS, until=until)
        request = f"{line} {(content or b'')[:120].decode('latin1')} as {token[:6] or 'anybody'}"
        self._record(method, path, request, answer)
        if answer.done:
            self.first_successes.setdefault(f"{method} {path}", (line, body))
            query = parse_qsl(target.partition("?")[2])
            faults = self.conformance.of_request(method, path, query, sent["Content-Type"], content)
            self.faults += [f"{request}: {fault}" for fault in faults]
        audited = self._is_audited(method, path, token) and answer.status not in (401, 403)
        if audited:
            self._await_audit()
        if audited or (method != "GET" and answer.done):
            self._await_followers()
        return answer

    def frame(self, frame: dict) -> None:
        """Over a WebSocket of its own."""
        request = Request(
            Operation("JSON", "/ws", frame["type"]), body=frame, more_headers=self._headers,
            caller=Caller("", token=self.cluster.token), node=self.node)
        answer = begin(request).receive(listen=PATIENCE_SECONDS)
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

    def _is_audited(self, method: str, path: str, token: str) -> bool:
        tag = self.conformance.paths[path][method.lower()]["tags"][0]
        name = f"{method} {path}"
        administers = method != "GET" and tag in ("administer", "disturb") and name not in RAFT
        return name == "POST /tokens" or (administers and bool(token))

    def _await_audit(self) -> None:
        """The note is written after the answer, and must get the same seq in every run."""
        self._audited += 1
        target = f"/messages?recipient={AUDIT}&limit=1000"
        self.cluster.await_that(
            lambda: len(self.cluster.must("GET", target)["messages"]) >= self._audited,
            f"{self.exchanges[-1].request} is not audited")

    def _await_followers(self) -> None:
        """A follower may lag, which is no difference in the sense of this test."""
        must = self.cluster.must
        last = must("GET", "/status")["last_log_index"]
        for node in self.cluster.running():
            self.cluster.await_that(
                lambda: must("GET", "/status", node=node)["applied_index"] >= last,
                f"{node.name} does not apply entry {last}")
