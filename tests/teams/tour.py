# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests for every route of /openapi.json.

A route that is not named here is asked without a query, and with an empty body. If that is not
enough for it, the tests that make the tour fail until it has its line.
"""

import contextlib
import itertools
import time
from collections.abc import Iterator
from typing import Any, NamedTuple

from links import Json
from teams import DAY, Principal

_numbers = itertools.count()


class Target(NamedTuple):
    """What requests are about. The message may belong to another name."""

    name: str  # of a recipient, queue, inbox or bridge
    msg_id: str
    seq: int
    lease: str
    id_space: str


class Call(NamedTuple):
    method: str
    path: str
    body: Json | None


def routes(principal: Principal) -> list[str]:
    """Routes such as "GET /queue/{name}", with DELETE last in each path. /mqtt is left out."""
    paths = principal.ok("GET", "/openapi.json")["paths"]
    found = [f"{method.upper()} {path}" for path, methods in paths.items() if path != "/mqtt"
             for method in sorted(methods, key=lambda method: method == "delete")]
    return sorted(found, key=lambda route: route == "DELETE /bridges/{name}")  # after its subpaths


def _samples(to: Target) -> dict[str, list[Any]]:
    """For each route its requests: a text is a query, a dictionary a body."""
    def message() -> Json:
        return {"recipient": to.name, "msg_id": f"tour-{next(_numbers)}"}

    same_id = {"recipient": to.name, "msg_id": to.msg_id}
    by_id, by_seq = f"id={to.msg_id}&id_space={to.id_space}", f"seq={to.seq}"
    before, rule = f"after={to.seq - 1}", {"recipient": to.name, "max_messages": 10**6}
    return {
        "POST /send": [message(), same_id, same_id | {"id_space": to.id_space}],
        "POST /send/batch": [{"messages": [message(), same_id]}],
        "POST /send/graph": [{"messages": [message() | {"job": {"after": [to.msg_id]}}]},
                             {"messages": [message(), same_id]}],
        "POST /replicate": [{"msg": same_id}],
        "POST /in/{recipient}": ["", f"msg_id={to.msg_id}"],
        "GET /messages": [before, f"before={to.seq + 1}", "order=delivery", "msg_" + by_id,
                          f"recipient={to.name}", f"msg_id={to.msg_id}", before + "&wait=0.01",
                          before + "&filter=%23", f"filter={to.name}"],
        "GET /find": [f"id={to.msg_id}", f"id=@{to.id_space}/{to.msg_id}", f"seqs={to.seq}"],
        "GET /retained": ["", f"filter={to.name}"],
        "POST /retained": [{"messages": [{"topic": to.name, "text": "1"}]}],
        "POST /mqtt/publish": [{"messages": [{"topic": to.name, "text": "1"}]}],
        "DELETE /retained": [f"topic={to.name}"],
        "POST /mqtt/users": [{"users": [{"name": to.name, "login": "certificate"}]}],
        "POST /mqtt/close": [{"id": to.name}],
        "DELETE /mqtt/sessions": [f"id={to.name}"],
        "POST /sync": [{"since": to.seq - 1}],
        "GET /events": [before, f"{before}&recipient={to.name}"],
        "GET /ws": [{"type": "sub", "sub": 1, "credit": 50, "after": to.seq - 1},
                    {"type": "sub", "sub": 1, "credit": 50, "after": 0, "recipient": to.name},
                    {"type": "pub", "ref": 1, "message": same_id}],
        "GET /observe": ["after=0&every_ms=100"],
        "GET /trace": ["msg_" + by_id, by_seq],
        "POST /inbox/{recipient}/ack": [{"seq": to.seq}],
        "POST /inbox/{recipient}/cursor": [{"seq": 0}],
        "PUT /queue/{name}": [{"attempts": 7}],
        "DELETE /queue/{name}": ["only=dead", "", "forget=true"],
        "POST /queue/{name}/settle": [
            {"results": [{"lease": to.lease, "do": "extend"}], "send": [same_id], "take": {}},
            {"results": [{"lease": to.lease, "do": "dead"}]}],
        "POST /queue/{name}/revive": [{"seqs": [to.seq]}, {}],
        "GET /queue/{name}/jobs": [f"state={state}" for state in ("ready", "leased", "dead")],
        "POST /queue/{name}/jobs": [{"do": "rerun", "state": "failed"}],
        "POST /queue/{name}/groups": [{"group": "tour", "paused": True}],
        "GET /queue/{name}/job": [by_id, by_seq, by_seq + "&list=predecessors",
                                  by_seq + "&list=successors"],
        "POST /queue/{name}/job": [{"seq": to.seq, "do": "run"},
                                   {"id": to.msg_id, "id_space": to.id_space, "do": "cancel",
                                    "running": True}],
        "GET /flow": [by_id, by_seq],
        "POST /flow": [{"seq": to.seq, "do": "retry"}, {"seq": to.seq, "do": "cancel"}],
        "PUT /queue/{name}/schedules": [{"name": "yearly", "cron": "0 0 29 2 *"}],
        "DELETE /queue/{name}/schedules": ["name=yearly"],
        "POST /endpoints": [{"name": to.name, "url": "https://a.example", "filters": [to.name]}],
        "POST /endpoints/{name}/replay": [{"since": 0}, {"seq": to.seq}],
        "GET /endpoints/{name}/attempts": ["", by_id, by_seq],
        "PUT /bridges/{name}": [{"engine": "test", "direction": "out", "needed": True}],
        "POST /time/correct": [{"timestamp": time.time()}],
        "POST /cluster/backup": [{"warn_after": DAY}],
        "POST /cluster/room": [{"bytes": 2**30}],
        "POST /cluster/room/preview": [{"bytes": 2**20}],
        "POST /settings/check": [
            {"route": "PUT /queue/{name}", "name": to.name, "body": {"filter": None}},
            {"route": "PUT /endpoints/{name}", "name": to.name}],
        "POST /cluster/retention": [rule],
        "POST /cluster/retention/preview": [rule, {"max_messages": 1}],
        "DELETE /cluster/retention": [f"recipient={to.name}"],
        "POST /tokens": [{"name": to.name, "allow": ["administer"]}],
        "PUT /tokens/{name}": [{"expires_in": DAY}],
        "POST /cluster/hooks": [
            {"name": to.name, "from": "github", "secret": "...", "exclusive": False}],
        "PUT /cluster/hooks/{name}": [{"overlap": 0}],
        "POST /faults": [{"kind": "delay", "value": 1, "for_s": 1}],
        "POST /request_vote": [
            {"term": 1, "candidate_id": "none", "last_log_index": 0, "last_log_term": 0}],
        "POST /append_entries": [{"term": 1, "leader_id": "none", "prev_log_index": 0,
                                  "prev_log_term": 0, "entries": [], "leader_commit": 0}],
    }


def calls(route: str, to: Target) -> Iterator[Call]:
    method, path = route.split()
    path = path.format(name=to.name, recipient=to.name, seq=to.seq, id=1)
    empty = {} if method in ("POST", "PUT") else None
    for sample in _samples(to).get(route, [""]):
        if isinstance(sample, dict):
            yield Call(method, path, sample)
        else:
            yield Call(method, f"{path}?{sample}".rstrip("?"), empty)


def perform(principal: Principal, call: Call) -> tuple[int, str]:
    """The status and the text of the answer. Of a stream, only the first event is read.

    A stream must have a message for the principal.
    """
    if call.path == "/ws":
        return _over_websocket(principal, call.body)
    if call.path == "/readyz/leader":  # A follower's 503 is final.
        principal = principal.at(principal.cluster.leading)
    if not call.path.startswith(("/events", "/observe?")):
        answer = principal.ask(*call)
        return answer.status, f"{answer.text} {answer.headers}"
    with contextlib.closing(principal.link()) as link:
        answer = link.ask(*call)
        return answer.status, str(link.event()) if answer.status == 200 else answer.text


def _over_websocket(principal: Principal, frame: Json) -> tuple[int, str]:
    with contextlib.closing(principal.websocket()) as socket:
        if socket.status != 101:
            return socket.status, ""
        frames = [socket.hello, socket.ask(**frame)]
        if frames[-1]["type"] == "sub":
            frames.append(socket.frame())
        return 200, str(frames)


def own_target(principal: Principal, name: str, id_space: str) -> Target:
    """A new job of that queue, and the lease of this or an earlier one."""
    msg_id = f"own-{next(_numbers)}"
    seq = principal.send(name, msg_id)["seq"]
    lease = principal.take(name)[0]["lease"]
    return Target(name, msg_id, seq, lease, id_space)
