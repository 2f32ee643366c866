# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives a cluster some of all that its release can store, and checks later that it is there."""

import contextlib
import hashlib
import hmac
import json
import sys
import unittest
from pathlib import Path
from typing import Any

from cluster import await_that
from nodes import ADMIN, Answer, Node

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "mqtt"))
from wire import Device  # noqa: E402

RELEASES = {"0.1": "2f69449", "0.2": "7ae21f2", "1.0": "e41e61df", "1.1": "20eaaf63"}
TEAM = "the-token-of-a-team-in-the-upgrade-test"
HOOK_SECRET = "the secret of the hook"
LARGE = bytes(range(256)) * 400  # goes into an entry file
UNIQUE = {"recipient": "sums", "job": {"unique": "total"}}

# What is read back, by the release that brought it: each request, and the members that must stay.
QUESTIONS = {
    "0.1": {"/messages?limit=1000&consistency=linearizable": ["messages"],
            "/cluster/retention": ["rules"]},
    "0.2": {"/inbox/letters": ["messages"], "/tokens": ["tokens"], "/bridges": ["bridges"],
            "/queue/jobs": ["settings", "dead", "delayed"], "/queue/jobs/dead": ["messages"]},
    "1.0": {"/queue/ticks/schedules": ["schedules"], "/cluster/hooks": ["hooks"],
            "/queue/paid": ["settings", "ready"], "/retained": ["messages"]},
    "1.1": {"/endpoints/shop": ["url", "filters", "ready"], "/endpoints/shop/secret": ["secret"],
            "/mqtt/users": ["users"], "/queue/sums/job?id=sum": ["job"]},
}
# Members that follow the clock, the node, or the messages that come later.
CHANGING = {"works", "lag", "stored", "last_stored", "next", "last"}


def deliver_event(node: Node, event: str) -> Answer:
    """Posts a signed webhook as GitHub does, without a retry."""
    body = json.dumps({"event": event}).encode()
    signature = hmac.new(HOOK_SECRET.encode(), body, hashlib.sha256).hexdigest()
    headers = {"X-Hub-Signature-256": f"sha256={signature}", "X-GitHub-Delivery": event}
    return node.ask_once("POST /hooks/github", body, headers=headers | {"Authorization": ""})


def create_hook(node: Node) -> None:
    node.do("POST /cluster/hooks", {"name": "github", "from": "github", "secret": HOOK_SECRET})


def fill_as_0_1(node: Node) -> None:
    for number in range(30):
        recipient = ("letters", "jobs", "short")[number % 3]
        payload = {"n": number, "ä": 1.5}
        node.do("POST /send", {"recipient": recipient, "msg_id": f"m{number}", "payload": payload})
    node.do("POST /cluster/retention", {"recipient": "short", "max_messages": 2})
    await_that(lambda: len(node.do("GET /messages?recipient=short")["messages"]) == 2)


def fill_as_0_2(node: Node) -> None:
    node.do("POST /tokens", {"name": "admin", "allow": ["administer"], "token": ADMIN})
    node.do("POST /tokens", {"name": "team", "allow": ["read:letters"], "token": TEAM})
    node.do("POST /inbox/letters/ack", {"seq": 10})
    node.do("PUT /bridges/archive", {"engine": "kafka", "direction": "out", "seq": 7})
    node.do("PUT /queue/jobs", {"attempts": 3, "backoff": [7e5], "lease": 80000, "on_dead": "hold"})
    jobs = node.do("POST /queue/jobs/take", {"max": 4})["messages"]  # m1, m4, m7, m10
    results = [{"lease": job["lease"], "do": do} for job, do in zip(jobs, ("done", "dead", "done"))]
    node.do("POST /queue/jobs/settle", {"results": results})


def fill_as_1_0(node: Node) -> None:
    node.do("PUT /queue/jobs", {"concurrency": 50, "rate": 99})
    node.do("PUT /queue/ticks/schedules", {"name": "leap", "cron": "0 0 29 2 *", "message": {}})
    node.do("PUT /queue/paid", {"filter": "orders/+/paid"})
    node.do("PUT /tokens/team", {"limits": {"rate": 1000}, "id_space": "team"})
    node.do("POST /send", {"recipient": "orders/1/paid", "priority": 3, "headers": {"a": "b"}})
    node.do("POST /in/files?msg_id=large", LARGE, headers={"Content-Type": "image/png"})
    node.do("POST /cluster/retention", {"filter": "home/#", "max_messages": 1000})
    create_hook(node)
    await_that(lambda: deliver_event(node, "first").status == 200)
    device = Device(node.port, "lamp", lasts=2**32 - 1, token=ADMIN)
    device.subscribe("home/#")
    device.leave()
    with contextlib.closing(Device(node.port, token=ADMIN)) as switch:
        switch.publish("home/lamp", "on", retain=True)


def fill_as_1_1(node: Node) -> None:
    endpoint = {"name": "shop", "url": "https://shop.example/", "filters": ["sold"]}
    node.do("POST /endpoints", endpoint)
    node.do("POST /send", {"recipient": "sold", "payload": 12})
    user = {"name": "sensor", "password": "of the sensor", "allow": ["publish:sensors/#"]}
    node.do("POST /mqtt/users", {"users": [user]})
    node.do("POST /send", {"recipient": "sums", "msg_id": "sum"})
    lease = node.do("POST /queue/sums/take", {"wait": 10})["messages"][0]["lease"]
    node.do("POST /queue/sums/settle", {"results": [{"lease": lease, "do": "done", "result": 3}]})
    node.do("POST /send", UNIQUE)


def fill(node: Node, release: str) -> dict[str, Any]:
    """Returns what the node shows afterwards. Nothing expires, since samples are kept for years."""
    for since, step in zip(RELEASES, (fill_as_0_1, fill_as_0_2, fill_as_1_0, fill_as_1_1)):
        if since <= release:
            step(node)
    page = "GET /messages?limit=1000"
    await_that(lambda: all(message["delivery_seq"] for message in node.do(page)["messages"]))
    return shown_by(node, release)


def shown_by(node: Node, release: str) -> dict[str, Any]:
    return {
        f"{path} {member}": node.do(f"GET {path}")[member]
        for since, questions in QUESTIONS.items() if since <= release
        for path, members in questions.items() for member in members
    }


def part_of(now: Any, before: Any) -> Any:
    """`now` without the members that a later release has added."""
    if isinstance(now, dict) and isinstance(before, dict):
        return {name: part_of(now.get(name), before[name]) for name in before.keys() - CHANGING}
    if isinstance(now, list) and isinstance(before, list) and len(now) == len(before):
        return [part_of(*pair) for pair in zip(now, before)]
    return now


def check(test: unittest.TestCase, node: Node, release: str, before: dict[str, Any]) -> None:
    """Changes the cluster, so it can be called only once."""
    for question, answer in shown_by(node, release).items():
        expected = before[question]
        test.assertIsNotNone(expected, question)
        if question.startswith("/messages"):  # the audit goes on
            answer = answer[:len(expected)]
        test.assertEqual(part_of(answer, expected), part_of(expected, expected), question)
    for recipient, msg_id in (("jobs", "m1"), ("short", "m2")):  # one is kept, one was removed
        repeated = node.do("POST /send", {"recipient": recipient, "msg_id": msg_id})
        test.assertTrue(repeated["duplicate"])
    jobs = node.do("POST /queue/jobs/take", {"wait": 10})["messages"]
    test.assertEqual(jobs[0]["msg_id"], "m1" if release == "0.1" else "m13")
    if release >= "0.2":
        test.assertEqual({message["recipient"] for message in node.messages(TEAM)}, {"letters"})
    if release >= "1.0":
        test.assertEqual([deliver_event(node, id).status for id in ("first", "next")], [200, 200])
        events = [one["msg_id"] for one in node.messages() if one["recipient"] == "github"]
        test.assertEqual(events, ["first", "next"])
        with contextlib.closing(Device(node.port, "lamp", lasts=60, token=ADMIN)) as lamp:
            test.assertEqual((lamp.resumed, lamp.message().payload), (True, b"on"))
    if release >= "1.1":
        test.assertTrue(node.do("POST /send", UNIQUE)["duplicate"])
