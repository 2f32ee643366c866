# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that may each run another version, and single HTTP requests to them."""

import contextlib
import json
import os
import subprocess
import time
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

import cluster
from cluster import TIMEOUT_SECONDS, Stuck, await_that

ADMIN = "the-administrator-of-the-upgrade-test"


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
    link = HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)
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
    """Repeats the request while it gets 503 or no answer, until the timeout."""
    end = time.monotonic() + TIMEOUT_SECONDS
    while True:
        answer = ask_once(port, request, body, token, headers)
        if answer.status not in (0, 503) or time.monotonic() > end:
            return answer
        time.sleep(0.1)


def dsmsg(programs: Path, *words: Any) -> None:
    environment = os.environ | {"DSMSG_TOKEN": ADMIN}
    ran = subprocess.run([programs / "dsmsg", *words], env=environment, capture_output=True)
    if ran.returncode != 0:
        raise Stuck(f"dsmsg {words[0]} ended with {ran.returncode}: {ran.stderr.decode()}")


def await_one_state(nodes: "list[Node]") -> None:
    def agree() -> bool:
        states = [node.do("GET /status") for node in nodes]
        hashes = {state["state_hash"] for state in states}
        return len(hashes) == 1 and None not in hashes

    await_that(agree, "the nodes differ in their state_hash")


def older_programs(commit: str, folder: Path) -> Path:
    """Builds the commit's programs in `folder`, unless they are there."""
    script = Path(__file__).with_name("build-older.sh")
    subprocess.run([script, commit, folder, "dsmsg-node", "dsmsg"], check=True)
    return (folder / commit / "build/bin").resolve()


class Node(cluster.Node):
    def __init__(self, name: str, folder: Path, programs: Path):
        options = ("--replication-mode", "sync_quorum")
        super().__init__(folder, name, *options, programs=programs, token=ADMIN)

    def start(self, *more: str) -> None:
        """With the options that its release knows. Sessions stay for ten years."""
        usage = subprocess.check_output([self.programs / "dsmsg-node", "--help"], text=True)
        options = {"--on-follower": "forward", "--mqtt-keep": "315360000"}
        known = [word for option in options.items() if option[0] in usage for word in option]
        super().start(*more, *known)

    def is_leader(self) -> bool:
        """Release 0.1 has no /readyz."""
        return (self.ask_once("GET /status")["consensus"] or {}).get("role") == "Leader"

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
