# SPDX-License-Identifier: GPL-3.0-or-later
"""What must hold during an upgrade and after it. A fault is printed, and the run goes on."""

import uuid
from collections import Counter
from collections.abc import Iterator
from typing import Any

from cluster import await_that
from load import Lane
from nodes import ADMIN, Answer, Node, begin

BODIES = {
    "image/png": bytes(range(256)),
    "text/csv; charset=utf-8": 'ä;"b"\\/\r\n\t\x01\x7f\u2028\U0001f600'.encode(),
    "text/plain": b"",
    "application/cloudevents+json": b'{"n": 1.50}',
    "application/json": b'{"n": 1.50}',
}
HEADERS = {"trace": "1", "via": ["ä", "b"]}


def new_id(prefix: str) -> str:
    return f"{prefix}-{uuid.uuid4().hex}"


def lease_at(node: Node, queue: str, token: str = ADMIN) -> Any:
    """The `results` that settle a new job."""
    node.do("POST /send", {"recipient": queue, "msg_id": new_id("job")}, token=token)
    options = {"wait": 10, "lease": 600, "take_id": new_id("take")}
    job = node.do(f"POST /queue/{queue}/take", options, token=token)["messages"][0]
    return [{"lease": job["lease"], "do": "done"}]


def sends_with_headers(node: Node, prefix: str) -> Iterator[tuple[str, Answer]]:
    """The id and the answer of a message with HEADERS, for each route that takes one."""
    for route in ("send", "send/batch", "replicate", "in/headers", "queue/source/settle"):
        msg_id = new_id(prefix)
        body: Any = {"recipient": "headers", "msg_id": msg_id, "headers": HEADERS}
        if route == "send/batch":
            body = {"messages": [body]}
        elif route == "replicate":
            body = {"msg": body}
        elif route == "in/headers":
            route += f"?msg_id={msg_id}&header=trace:1&header=via:%C3%A4&header=via:b"
            body = {}
        elif route != "send":
            body = {"results": lease_at(node, "source"), "send": [body]}
        yield msg_id, node.ask_once(f"POST /{route}", body)


class Checks:
    def __init__(self) -> None:
        self.faults = 0
        self._bodies: list[tuple[str, str, int]] = []  # path, content type, seq
        self._revoked: list[str] = []
        self._narrow = ""

    def expect(self, holds: Any, node: Node, rule: str, seen: Any) -> None:
        if not holds:
            self.faults += 1
            print(f"  FAULT at {node.name}: {rule}: {seen}\n", end="")  # one write, for threads

    def give_narrow_token(self, node: Node) -> None:
        token = {"name": "narrow", "allow": ["send:mine", "consume:mine", "read:mine"]}
        self._narrow = node.do("POST /tokens", token)["token"]

    def revoke_a_token(self, node: Node, nodes: list[Node]) -> None:
        name = new_id("revoked")
        node.do("POST /tokens", {"name": name, "allow": ["administer"], "token": name})
        await_that(
            lambda: all(other.ask("GET /queues", token=name).status == 200 for other in nodes),
            "a node lacks the token",
        )
        node.do(f"DELETE /tokens/{name}")
        self._revoked.append(name)

    def tokens_hold(self, node: Node) -> None:
        theirs = {"recipient": "theirs", "msg_id": new_id("refused")}
        forbidden = {
            "POST /send": theirs,
            "POST /send/batch": {"messages": [theirs]},
            f"POST /in/theirs?msg_id={new_id('refused')}": {},
            "POST /queue/theirs/take": {},
            "POST /queue/mine/settle": {
                "results": lease_at(node, "mine", self._narrow),
                "send": [theirs],
            },
            "POST /inbox/theirs/ack": {"seq": 1},
            "POST /tokens": {"name": "wider", "allow": ["administer"]},
            "POST /cluster/retention": {"recipient": "theirs", "max_messages": 1},
        }
        for request, body in forbidden.items():
            answer = node.ask(request, body, self._narrow)
            self.expect(answer.status == 403, node, "a narrow token stays narrow", answer)
        seen = {message["recipient"] for message in node.messages(self._narrow)}
        self.expect(seen == {"mine"}, node, "a narrow token reads only its own", seen)
        # Each refusal takes a second, so the oldest token and the newest stand for all.
        for token, request in ((self._revoked[0], "POST /send"), (self._revoked[-1], "POST /sync")):
            answer = node.ask(request, theirs, token)
            self.expect(answer.status == 401, node, "a revoked token is refused", answer)

    def send_bodies(self, node: Node) -> None:
        """Each body twice: one message stays, and one expires and leaves only its id."""
        for content_type, body in BODIES.items():
            for ttl in ("", "&ttl=1"):
                path = f"/in/bodies?msg_id={new_id('body')}{ttl}"
                answer = node.do(f"POST {path}", body, headers={"Content-Type": content_type})
                self._bodies.append((path, content_type, answer["seq"]))

    def await_expiry(self, nodes: list[Node]) -> None:
        expiring = {seq for path, _, seq in self._bodies if "ttl" in path}
        for node in nodes:
            await_that(
                lambda: not expiring & {message["seq"] for message in node.messages()},
                "the bodies with a ttl stay",
            )

    def bodies_are_known(self, node: Node) -> None:
        for path, content_type, seq in self._bodies:
            body = BODIES[content_type]
            answer = node.ask(f"POST {path}", body, headers={"Content-Type": content_type})
            same = answer["duplicate"] and answer["seq"] == seq and not answer["content_differs"]
            self.expect(same, node, f"a repeated {content_type} is a duplicate", answer)
            if "ttl" not in path:
                node.do(f"GET /messages?limit=1&min_seq={seq}")
                answer = node.ask(f"GET /messages/{seq}/body")
                same = answer.body == body and answer.content_type.startswith(content_type)
                self.expect(same, node, f"a body of {content_type} comes back", answer)

    def headers_are_kept(self, node: Node) -> None:
        for msg_id, answer in sends_with_headers(node, "kept"):
            self.expect(answer.status == 200, node, "headers are taken", answer)
            page = node.do(f"GET /messages?msg_id={msg_id}&consistency=linearizable")
            kept = [message.get("headers") for message in page["messages"]] == [HEADERS]
            self.expect(kept, node, "headers are kept", page)

    def take_is_minimal(self, node: Node) -> None:
        queue = new_id("minimal")
        node.do("POST /send", {"recipient": queue, "headers": HEADERS})
        prefer = {"Prefer": "return=minimal"}
        answer = node.do(f"POST /queue/{queue}/take", {"wait": 10}, headers=prefer)
        job = answer["messages"][0]
        short = "receive_ts" not in job and job.get("headers") == HEADERS
        self.expect(short, node, "a take honours Prefer", answer)

    def gone_worker_gets_nothing(self, node: Node) -> None:
        queue = new_id("gone")
        path = f"/queue/{queue}"
        link = begin(node.port, f"POST {path}/take", {"wait": 30, "lease": 600}, ADMIN)
        await_that(lambda: queue.encode() in node.do("GET /queues").body, "no take arrives")
        link.close()
        node.do(f"PUT {path}", {"attempts": 1})  # follows the news of the departure to the leader
        node.do("POST /send", {"recipient": queue})
        answer = node.do(f"POST {path}/take", {"wait": 2})
        got = [job["attempt"] for job in answer["messages"]] == [1]
        self.expect(got, node, "the job goes to the worker that has stayed", answer)

    def lane_is_complete(self, node: Node, lane: Lane, messages: list[Any]) -> None:
        sent = Counter(lane.said("sent"))
        jobs = Counter(m["msg_id"] for m in messages if m["recipient"] == f"jobs.{lane.name}")
        done = Counter(m["payload"] for m in messages if m["recipient"] == f"done.{lane.name}")
        for what, stored in (("job", jobs), ("follow-up message", done)):
            seen = f"missing {list(sent - stored)}, too many {list(stored - sent)}"
            self.expect(stored == sent, node, f"each {what} of {lane.name} is there once", seen)

        def is_idle() -> bool:
            queue = node.do(f"GET /queue/jobs.{lane.name}")
            jobs = sum(queue[state] for state in ("ready", "leased", "delayed", "blocked", "dead"))
            return not jobs and not node.do(f"GET /inbox/done.{lane.name}")["messages"]

        await_that(is_idle, f"the queue or the inbox of {lane.name} is not empty")
        queue = node.do(f"GET /queue/jobs.{lane.name}")
        holds = str(queue["settings"]["attempts"]) == lane.said("set")[-1]
        self.expect(holds, node, "the last setting holds", queue)

    def nothing_refused_is_stored(self, node: Node, messages: list[Any]) -> None:
        for message in messages:
            msg_id = message["msg_id"]
            seen = f"{msg_id} has the headers {message.get('headers')}"
            self.expect(not msg_id.startswith("refused"), node, "a refusal stores nothing", seen)

    def has_messages(self, node: Node, expected: list[Any]) -> None:
        def content(messages: list[Any]) -> set[str]:
            names = ("seq", "msg_id", "sender", "recipient", "key", "payload", "headers", "ts")
            return {repr([message.get(name) for name in names]) for message in messages}

        last = expected[-1]["seq"]  # later administrative requests add audit messages
        stored = [m for m in node.messages() if m["seq"] <= last or m["recipient"] != "dsmsg.audit"]
        different = sorted(content(stored) ^ content(expected))
        self.expect(not different, node, "all messages are unchanged", different[:4])
