# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that may each run another version, and single HTTP requests to them."""

import contextlib
import json
import os
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import cluster
from cluster import TIMEOUT_SECONDS, Stuck, all_messages, await_that
from links import BROKEN, Link
from processes import run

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


def begin(port: int, request: str, body: Any, token: str, headers: Any = None) -> Link:
    """Sends a request such as "GET /status"."""
    return Link(port, {"Authorization": f"Bearer {token}"}).begin(*request.split(), body, headers)


def ask_once(port: int, request: str, body: Any, token: str, **more: Any) -> Answer:
    words = request if body is None else f"{request} {body!r:.300}"
    try:
        with contextlib.closing(begin(port, request, body, token, **more)) as link:
            status, data, headers = link.answer()
            return Answer(words, status, data, headers.get("Content-Type", ""))
    except BROKEN as error:
        return Answer(words, 0, repr(error).encode())


def ask(port: int, request: str, body: Any, token: str, **more: Any) -> Answer:
    """Repeats the request while it gets 503 or no answer, until the timeout."""
    end = time.monotonic() + TIMEOUT_SECONDS
    while True:
        answer = ask_once(port, request, body, token, **more)
        if answer.status not in (0, 503) or time.monotonic() > end:
            return answer
        time.sleep(0.1)


def dsmsg(programs: Path, *words: Any) -> None:
    run(programs / "dsmsg", *words, env=os.environ | {"DSMSG_TOKEN": ADMIN}, timeout=None)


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

    def restart_with(self, programs: Path) -> None:
        self.terminate()
        self.programs = programs.resolve()
        self.start_and_wait()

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
        return list(all_messages(lambda path: self.do(f"GET {path}", token=token)))
