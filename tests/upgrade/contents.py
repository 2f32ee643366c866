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

RELEASES = {"0.1": "2f69449", "0.2": "7ae21f2", "1.0": "e41e61df", "1.1": "20eaaf63",
            "1.2": "95aca1a9"}
TEAM = "the-token-of-a-team-in-the-upgrade-test"
HOOK_SECRET = "the secret of the hook"
WORKER = "the-token-of-a-worker-in-the-upgrade-test"
LEAVER = "the-revoked-token-of-the-upgrade-test"
CENTURY = 100 * 365 * 86400
LARGE = bytes(range(256)) * 400  # goes into an entry file
LONG_TOPIC = "meters/" + "x" * 1000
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
    "1.2": {"/cluster/room": ["room"], "/cluster/retention": ["quotas"],
            "/tokens/worker": ["owns"], "/orphans": ["orphans"],
            "/queue/reports": ["settings", "totals"], "/queue/reports/groups": ["groups"],
            "/queue/reports/jobs?state=failed": ["jobs"], "/queue/reports/jobs?ref=7": ["jobs"],
            "/queue/steps": ["ready", "blocked", "awaiting"], "/queue/steps/job?id=join": ["job"],
            "/endpoints/held": ["paused", "held", "max_concurrency"]},
}
# Members that follow the clock, the node, the wording, or the messages that come later.
CHANGING = {"works", "lag", "stored", "last_stored", "next", "last", "warning"}


def deliver_event(node: Node, event: str) -> Answer:
    """Posts a signed webhook as GitHub does, without a retry."""
    body = json.dumps({"event": event}).encode()
    signature = hmac.new(HOOK_SECRET.encode(), body, hashlib.sha256).hexdigest()
    headers = {"X-Hub-Signature-256": f"sha256={signature}", "X-GitHub-Delivery": event}
    return node.ask_once("POST /hooks/github", body, headers=headers | {"Authorization": ""})


def create_hook(node: Node) -> None:
    node.do("POST /cluster/hooks", {"name": "github", "from": "github", "secret": HOOK_SECRET})


def numbered(number: int) -> dict[str, Any]:
    recipient = ("letters", "jobs", "short")[number % 3]
    return {"recipient": recipient, "msg_id": f"m{number}", "payload": {"n": number, "ä": 1.5}}


def work(node: Node, queue: str, token: str = ADMIN, **result: Any) -> Any:
    """Takes the next job, settles it with `result`, and returns it."""
    job = node.do(f"POST /queue/{queue}/take", {"wait": 10}, token=token)["messages"][0]
    results = [{"lease": job["lease"], "do": "done"} | result]
    node.do(f"POST /queue/{queue}/settle", {"results": results}, token=token)
    return job


def fill_as_0_1(node: Node) -> None:
    for number in range(30):
        node.do("POST /send", numbered(number))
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
    work(node, "sums", result=3)
    node.do("POST /send", UNIQUE)


def fill_limits_and_owners(node: Node) -> None:
    node.do("POST /cluster/retention", {"forget_ids_after": CENTURY})  # a room forgets after a day
    node.do("POST /cluster/room", {"bytes": 2**26})
    node.do("POST /cluster/retention", {"recipient": "logs.*", "max_messages": 1000})
    node.do("POST /cluster/retention", {"recipient": "scarce", "max_messages": 1, "quota": True})
    node.do("POST /send", {"recipient": "scarce"})
    node.do("POST /tokens", {"name": "worker", "allow": ["consume:reports"], "token": WORKER})
    node.do("POST /tokens", {"name": "leaver", "allow": ["consume:left.*"], "token": LEAVER})
    node.do("PUT /queue/left.jobs", {"attempts": 2}, token=LEAVER)
    seq = node.do("POST /send", {"recipient": "left.inbox"})["seq"]
    node.do("POST /inbox/left.inbox/ack", {"seq": seq}, token=LEAVER)
    node.do("DELETE /tokens/leaver")
    loss = {"engine": "nats", "direction": "in", "lost": 4, "loss": "the stream was purged"}
    node.do("PUT /bridges/lossy", loss)
    hook = {"name": "bank", "from": "github", "secret": HOOK_SECRET, "exclusive": True}
    node.do("POST /cluster/hooks", hook)
    users = [{"name": f"reaches-{reach}", "password": "of the device", "allow": ["subscribe:#"],
              "reach": reach} for reach in ("mqtt", "all")]
    users.append({"name": "undecided", "password": "of the device", "allow": ["subscribe:#"]})
    node.do("POST /mqtt/users", {"users": users})
    node.do("POST /endpoints", {"name": "held", "url": "https://held.example/", "filters": ["x"]})
    node.do("PUT /endpoints/held", {"paused": True, "concurrency": 2})
    with contextlib.closing(Device(node.port, "meter", lasts=2**32 - 1, token=ADMIN)) as meter:
        meter.subscribe(LONG_TOPIC)


def fill_jobs(node: Node) -> None:
    node.do("PUT /queue/reports", {"group_concurrency": 2, "group_rate": 50}, token=WORKER)
    node.do("POST /queue/reports/groups", {"group": "slow", "concurrency": 1, "paused": True})
    for name, do in (("daily", "done"), ("weekly", "fail")):
        job = {"name": name, "ref": "7", "summary": f"the {name} report"}
        node.do("POST /send", {"recipient": "reports", "msg_id": name, "job": job})
        work(node, "reports", WORKER, do=do, result={"pages": 2})
    node.do("POST /send", {"recipient": "reports", "msg_id": "paused", "group": "slow"})
    join = {"msg_id": "join", "job": {"after": ["left", "right"], "after_failure": "run"}}
    graph: list[dict[str, Any]] = [{"msg_id": "left"}, {"msg_id": "right"}, join]
    node.do("POST /send/graph", {"messages": [one | {"recipient": "steps"} for one in graph]})
    work(node, "steps", result="of the left")
    for queue in ("purged", "removed"):
        node.do(f"PUT /queue/{queue}", {"attempts": 4})
        node.do("POST /send", {"recipient": queue, "msg_id": queue})
    node.do("DELETE /queue/purged")
    work(node, "removed")
    node.do("DELETE /queue/removed?forget=true")


def fill_as_1_2(node: Node) -> None:
    fill_limits_and_owners(node)
    fill_jobs(node)


def fill(node: Node, release: str) -> dict[str, Any]:
    """Returns what the node shows afterwards. Nothing expires, since samples are kept for years."""
    steps = fill_as_0_1, fill_as_0_2, fill_as_1_0, fill_as_1_1, fill_as_1_2
    for since, step in zip(RELEASES, steps, strict=True):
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


def past_of(node: Node) -> dict[str, float]:
    """When each kind of concern first began, by the node's file `history`."""
    episodes = node.do(f"GET /history/concerns?last={CENTURY}")["concerns"]
    return {one["kind"]: one["began"] for one in sorted(episodes, key=lambda one: -one["began"])}


def check_as_1_2(test: unittest.TestCase, node: Node) -> None:
    def send(recipient: str) -> Answer:
        return node.ask("POST /send", {"recipient": recipient})

    await_that(lambda: "the quota of" in str(send("scarce")), lambda: str(send("scarce")))
    test.assertEqual([send("bank").status, send("github").status], [403, 200])
    test.assertEqual(node.ask_once("POST /queue/reports/take", {})["messages"], [])
    test.assertEqual(work(node, "steps", result="of the right")["msg_id"], "right")
    results = [one["result"] for one in work(node, "steps")["predecessors"]]
    test.assertEqual(results, ["of the left", "of the right"])
    test.assertEqual(node.do("POST /queue/purged/take", {})["messages"], [])
    test.assertIn(node.do("GET /queue/purged/job?id=purged")["job"]["state"], ("done", "purged"))
    test.assertNotIn("removed", [queue["queue"] for queue in node.do("GET /queues")["queues"]])
    with contextlib.closing(Device(node.port, "meter", lasts=60, token=ADMIN)) as meter:
        meter.publish(LONG_TOPIC, "12")
        test.assertEqual((meter.resumed, meter.message().payload), (True, b"12"))


def check(test: unittest.TestCase, node: Node, release: str, before: dict[str, Any]) -> None:
    """Changes the cluster, so it can be called only once."""
    for question, answer in shown_by(node, release).items():
        expected = before[question]
        test.assertIsNotNone(expected, question)
        if question.startswith("/messages"):  # the audit goes on
            answer = answer[:len(expected)]
        test.assertEqual(part_of(answer, expected), part_of(expected, expected), question)
    for number in (1, 2):  # one is kept, one was removed
        test.assertTrue(node.do("POST /send", numbered(number))["duplicate"])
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
    if release >= "1.2":
        check_as_1_2(test, node)
