# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that may each run another version, and single HTTP requests to them."""

import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any, TypeVar

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from ports import free_port  # noqa: E402

PATIENCE_SECONDS = 60
ADMIN = "the-administrator-of-the-upgrade-test"
T = TypeVar("T")


class Stuck(Exception):
    """The run cannot go on."""


def await_that(what: str, condition: Callable[[], T]) -> T:
    end = time.monotonic() + PATIENCE_SECONDS
    while not (found := condition()):
        if time.monotonic() > end:
            raise Stuck(f"waited {PATIENCE_SECONDS} s for {what}")
        time.sleep(0.05)
    return found


@dataclass
class Answer:
    request: str
    status: int  #: 0: there was no answer
    body: bytes
    content_type: str = ""

    def __getitem__(self, member: str) -> Any:
        return json.loads(self.body).get(member) if self.body.startswith(b"{") else None

    def __str__(self) -> str:
        return f"{self.request} -> {self.status} {self.body[:400]!r}"


def begin(
    port: int, request: str, body: Any, token: str, headers: dict[str, str] | None = None
) -> HTTPConnection:
    """Sends a request such as "GET /status". A body that is not bytes goes as JSON."""
    content = body if body is None or isinstance(body, bytes) else json.dumps(body)
    usual = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    link = HTTPConnection("127.0.0.1", port, timeout=PATIENCE_SECONDS)
    method, path = request.split()
    link.request(method, path, content, usual | (headers or {}))
    return link


def ask_once(
    port: int, request: str, body: Any, token: str, headers: dict[str, str] | None = None
) -> Answer:
    words = request if body is None else f"{request} {body!r:.300}"
    try:
        with contextlib.closing(begin(port, request, body, token, headers)) as link:
            answer = link.getresponse()
            return Answer(words, answer.status, answer.read(), answer.getheader("Content-Type", ""))
    except (OSError, HTTPException) as error:
        return Answer(words, 0, repr(error).encode())


def ask(
    port: int, request: str, body: Any, token: str, headers: dict[str, str] | None = None
) -> Answer:
    """Repeats the request while it gets 503 or no answer, as long as there is patience."""
    end = time.monotonic() + PATIENCE_SECONDS
    while True:
        answer = ask_once(port, request, body, token, headers)
        if answer.status not in (0, 503) or time.monotonic() > end:
            return answer
        time.sleep(0.1)


class Node:
    def __init__(self, name: str, folder: Path):
        self.name = name
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.data = folder / name
        self.log = folder / f"{name}.log"
        self.peers: list[str] = []
        self.programs = Path()
        self._process: subprocess.Popen[bytes] | None = None

    def start(self, programs: Path) -> None:
        self.programs = programs
        words = ["--id", self.name, "--port", str(self.port), "--data-dir", str(self.data)]
        words += ["--replication-mode", "sync_quorum", "--on-follower", "forward"]
        words += ["--peers", ",".join(self.peers)] if self.peers else []
        with self.log.open("ab") as log:
            program = programs / "dsmsg-node"
            self._process = subprocess.Popen([program, *words], stdout=log, stderr=log)

    def stop(self) -> None:
        if process := self._process:
            self._process = None
            process.terminate()
            if process.wait(PATIENCE_SECONDS) != 0:
                raise Stuck(f"{self.name} ended with {process.returncode}")

    def await_ready(self) -> None:
        await_that(f"{self.name} to be ready", lambda: self.ask("GET /readyz").status == 200)

    def leads(self) -> bool:
        return self.ask_once("GET /readyz/leader").status == 200

    def ask(self, request: str, body: Any = None, token: str = ADMIN, **more: Any) -> Answer:
        return ask(self.port, request, body, token, **more)

    def ask_once(self, request: str, body: Any = None, **more: Any) -> Answer:
        return ask_once(self.port, request, body, ADMIN, **more)

    def do(self, request: str, body: Any = None, **more: Any) -> Answer:
        """A request that must succeed for the run to go on."""
        answer = self.ask(request, body, **more)
        if answer.status != 200:
            raise Stuck(f"{self.name}: {answer}")
        return answer

    def messages(self, token: str = ADMIN) -> list[Any]:
        messages: list[Any] = []
        after = 0
        while True:
            request = f"GET /messages?limit=1000&consistency=linearizable&after={after}"
            page = self.do(request, token=token)
            messages += page["messages"]
            if page["next_after"] == after:
                return messages
            after = page["next_after"]
