# SPDX-License-Identifier: GPL-3.0-or-later
"""Every operation of the interface, with success and with its typical errors."""

import hmac
import time
from urllib.parse import quote

from cluster import Node
from mqtt_session import open_session
from session import Session

ROOT, NARROW, WORKER = (name.ljust(32, "-") for name in ("root", "narrow", "worker"))
HOUR = 3600
TEXT = {"Content-Type": "text/plain"}
OTHER_CLUSTER = "ab" * 16


def give_token(s: Session, token: str, *allow: str, **members: object) -> None:
    shown, asked = s.cluster.token, {"name": token.strip("-"), "allow": allow, "token": token}
    s.cluster.token = shown or token  # the first token makes tokens mandatory
    s.ask("POST /tokens", asked | members, token=shown)


def sending(s: Session) -> None:
    rich = {
        "msg_id": "rich", "sender": "ann", "recipient": "bob", "payload": {"n": [1, None]},
        "ttl": HOUR, "key": "k", "at": 1, "headers": {"trace": "1", "via": ["a", "b"]},
        "priority": 1, "group": "g",
    }
    s.ask("POST /send?ack=all", rich)
    s.ask("POST /send?ack=quorum", rich | {"payload": "other", "keep_first": True})
    s.ask("POST /send", rich | {"payload": "other"}, 409)
    s.ask("POST /send", {"recipient": "all", "headers": [["a", 1], ["a", True]], "delay": 0,
                         "from_job": True})
    s.ask("POST /send?ack=leader",
          {"recipient": "all", "ts": 1, "clock": {"offset": 0, "error": 0.1}})
    s.ask("POST /send?ack=some", {}, 400)
    s.ask("POST /send", {"recipent": "bob"}, 400)
    s.ask("POST /send", {"recipient": "all", "headers": {"via": ["x"] * 257}}, 413)
    s.ask("POST /send", {}, 415, headers={"Content-Encoding": "br"})
    s.ask("POST /send/batch?ack=quorum", {"messages": [{"recipient": "bob"}, rich]})
    s.ask("POST /send/batch", b'{"recipient":"all"}\n{"ttl":-1}\n',
          headers={"Content-Type": "application/x-ndjson"})
    s.ask("POST /send/batch", {"messages": [{"ttl": -1}, {"headers": {"a": ["x"] * 257}}]}, 400)
    s.ask("POST /replicate", {"msg": {"recipient": "all", "msg_id": "copy", "original_ts": 2}})
    s.ask("POST /replicate", {"msg": rich | {"payload": "other"}})
    s.ask("POST /replicate", {}, 400)
    hook = "POST /in/hooks?msg_id=hook&sender=shop&ttl=3600&key=k&header=a:1&header=a:2"
    s.ask(hook, b"\xff\x00", headers={"Content-Type": "application/octet-stream"})
    s.ask(hook, b"other", 409, headers=TEXT)
    s.ask("POST /in/hooks", {"n": 1}, headers={"ce-id": "1", "ce-source": "shop"})
    s.ask("POST /in/hooks?ttl=never", b"text", 400, headers=TEXT)


def reading(s: Session) -> None:
    first = s.ask("GET /messages?msg_id=rich")["messages"][0]["seq"]
    hook = s.ask("GET /messages?msg_id=hook&consistency=leader")["messages"][0]["seq"]
    s.ask("GET /ordering/status")
    s.ask("POST /ordering/force_delivery")
    for query in (
        "", "after=2&limit=3&consistency=linearizable", "before=4", "order=delivery&limit=3",
        f"sender=ann&recipient=bob&from_ts=1&to_ts=4e9&min_seq={hook}", "recipient=x&wait=0.01",
        "msg_id=none", f"after=2&limit=1&cluster_id={OTHER_CLUSTER}",
    ):
        s.ask(f"GET /messages?{query}")
    s.ask("GET /messages?after=1&before=3", None, 400)
    s.ask(f"GET /messages/{hook}/body")
    s.ask(f"GET /messages/{first}/body")
    s.ask("GET /messages/900/body", None, 404)
    s.ask("POST /sync", {"since": first})
    s.ask(f"GET /trace?seq={first}")
    s.ask("GET /trace?msg_id=none", None, 404)
    s.ask(f"DELETE /messages/{first + 1}")
    s.ask(f"DELETE /messages/{first + 1}")
    s.ask("DELETE /messages/900", None, 404)
    s.ask("DELETE /messages/first", None, 400)
    s.ask(f"GET /messages?after={first}&limit=1")


def streams(s: Session) -> None:
    last = s.ask("POST /send?ack=all", {"recipient": "all", "msg_id": "last"})["seq"]
    s.ask("GET /events?after=0", until=b'"last"')
    s.ask(f"GET /events?cluster_id={OTHER_CLUSTER}", headers={"Last-Event-ID": "s:1"},
          until=b'"last"')
    s.ask("GET /events?after=900&cluster_id=", until=b"event: beyond_end")
    s.ask("GET /events?after=d:1", None, 400)
    s.ask("GET /observe?every_ms=100&after=0", until=b"event: raft")
    s.ask("GET /observe?every_ms=1", None, 400)
    s.ask("GET /messages?filter=%2B/a/%23")
    s.ask("GET /retained?filter=%23&limit=5")
    s.ask("GET /retained?filter=a%23", None, 400)
    s.ask("GET /clients?search=http&limit=1")
    s.ask("POST /retained", {"messages": [{"topic": "lamp", "text": "on"}]})
    s.ask("DELETE /retained?topic=lamp")
    s.ask("POST /mqtt/publish", {"messages": [{"topic": "lamp", "text": "off", "qos": 0}]})
    with open_session(s.node.port, "lamp", s.cluster.token):
        s.ask("POST /mqtt/close", {"id": "nobody"})
        s.ask("GET /mqtt/sessions")
        s.ask("DELETE /mqtt/sessions?id=lamp")
    s.ask("DELETE /mqtt/sessions?id=lamp", None, 404)
    s.ask("GET /mqtt/closed")
    s.ask("GET /mqtt", None, 426)
    s.ask("GET /ws", None, 426)
    s.frame({"type": "sub", "sub": 1, "after": last - 1, "credit": 1})
    s.frame({"type": "pub", "ref": 1, "ack": "quorum",
             "message": {"recipient": "all", "headers": {"a": "1"}}})
    s.frame({"type": "pub", "ref": 1, "message": {"ttl": -1}})
    s.frame({"type": "pub", "ref": 1})


def inboxes(s: Session) -> None:
    page = s.ask("GET /inbox/bob?limit=2")
    s.ask("POST /inbox/bob/ack", {"seq": page["next"], "cluster_id": page["cluster_id"]})
    s.ask("POST /inbox/bob/ack", {"seq": 900}, 400)
    s.ask("GET /inboxes?limit=5")
    s.ask("GET /inboxes?limit=0", None, 400)
    s.ask("POST /inbox/ann/cursor", {"seq": "last"})
    s.ask("POST /inbox/ann/cursor", {"seq": 1}, 415, headers=TEXT)
    s.ask("GET /inbox/ann?wait=0.01&consistency=local")
    s.ask("GET /inbox/bob?after=1")
    s.ask("GET /inbox/ann?wait=-1", None, 400)
    s.ask("DELETE /inbox/ann")
    s.ask("DELETE /inbox/ann?seq=1", None, 400)


def queues(s: Session) -> None:
    settle = "POST /queue/jobs/settle"
    s.ask("PUT /queue/jobs", {"lease": HOUR, "attempts": 3, "backoff": [HOUR], "on_dead": "hold"})
    s.ask("PUT /queue/jobs", {"atempts": 3}, 400)
    jobs = [{"recipient": "jobs", "key": key, "ttl": HOUR, "headers": {"a": "1"}}
            for key in "abcdefga"]
    s.ask("POST /send/batch?ack=all", {"messages": jobs})
    take = {"max": 6, "lease": HOUR, "take_id": "first", "worker": "w", "wait": 10}
    leases = [job["lease"] for job in s.ask("POST /queue/jobs/take", take)["messages"]]
    s.ask("POST /queue/jobs/take", take)
    s.ask("POST /queue/empty/take", {"wait": 0.01})
    s.ask("POST /queue/all/take", None, 400)
    s.ask("GET /queue/jobs")
    s.ask("GET /queue/all", None, 400)
    done = {"lease": leases[5], "do": "done"}
    s.ask(settle, {"results": [done], "send": [{"recipient": "results"}], "take": {"max": 1}})
    actions = zip(leases, ("extend", "dead", "dead", "retry", "return"))
    s.ask(settle, {"results": [{"lease": one, "do": do, "reason": "r"} for one, do in actions]})
    lost = [{"lease": leases[0], "do": "extend", "after": HOUR}, done | {"lease": leases[0] + "9"}]
    s.ask(settle, {"results": lost})
    s.ask(settle, {"results": lost, "send": [{"recipient": "results"}], "take": {}}, 409)
    s.ask(settle, {"results": lost, "send": []})
    s.ask(settle, {"results": lost, "send": {}}, 400)
    s.ask(settle, {"results": []}, 400)
    dead = s.ask("GET /queue/jobs/dead?limit=1")["next_after"]
    s.ask(f"GET /queue/jobs/dead?after={dead}")
    s.ask("GET /queue/jobs/dead?after=x", None, 400)
    s.ask("POST /queue/jobs/revive", {"seqs": [dead]})
    s.ask("POST /queue/jobs/revive", {"seqs": []}, 400)
    s.ask("GET /queues?limit=5&after=a")
    s.ask("GET /queues?limit=0", None, 400)
    s.ask("DELETE /queue/jobs?only=dead")
    s.ask("DELETE /queue/empty?forget=true")
    s.ask("DELETE /queue/jobs?only=some", None, 400)


def named_jobs(s: Session) -> None:
    change, settle = "POST /queue/named/jobs", "POST /queue/named/settle"
    for number in range(5):
        labels = {"name": "resize", "ref": f"r{number}", "summary": "a cat"}
        draft = {"recipient": "named", "payload": 1, "msg_id": f"n{number}", "job": labels}
        s.ask("POST /send", draft)
    taken = s.ask("POST /queue/named/take", {"max": 4, "lease": HOUR, "worker": "w", "wait": 10})
    ends = [{"do": "fail", "reason": "why", "result": 1, "ran": 0}, {"do": "resent"},
            {"do": "cancel"}, {"do": "extend", "once": True}]
    results = [{"lease": job["lease"]} | end for job, end in zip(taken["messages"], ends)]
    s.ask(settle, {"results": results})
    s.ask(settle, {"results": [results[0] | {"once": True}]}, 400)
    for query in ("state=failed", "name=resize&order=newest", "ref=r4&state=ready"):
        s.ask(f"GET /queue/named/jobs?{query}")
    s.ask("GET /queue/named/job?id=r0")
    s.ask("GET /find?id=n0")
    s.ask("GET /queue/named/names?limit=5&after=a")
    s.ask("GET /queue/named/names?limit=0", None, 400)
    s.ask("GET /workers?search=named")
    s.ask("POST /queue/named/revive", {"name": "resize", "ref": "r0"})
    s.ask("DELETE /queue/named?only=dead&name=resize&ref=r0")
    s.ask(change, {"do": "rerun", "state": "failed", "reason": "why"})
    s.ask(change, {"do": "cancel", "name": "resize", "ref": "r4"})
    s.ask(change, {"do": "cancel"}, 400)


def graphs(s: Session) -> None:
    parts = [{"recipient": "parts", "msg_id": f"part-{number}"} for number in (1, 2)]
    join = {"recipient": "join", "msg_id": "join",
            "job": {"after": ["part-1", "part-2"], "after_failure": "hold"}}
    s.ask("POST /send/graph?ack=quorum", {"messages": [join]}, 400)
    s.ask("POST /send/graph", b'{"payload":1}\n{"ttl":-1}\n', 400,
          headers={"Content-Type": "application/x-ndjson"})
    for misspelt in {"after": ["part-1"]}, {"job": {"depends_on": ["part-1"]}}:
        s.ask("POST /send/graph", {"messages": [*parts, misspelt]}, 400)
    s.ask("POST /send/graph", {"messages": [*parts, join]})
    s.ask("POST /send/graph", {"messages": [join]}, headers={"Prefer": "return=minimal"})
    first, second = s.ask("POST /queue/parts/take", {"max": 2, "wait": 10})["messages"]
    s.ask("POST /queue/parts/settle", {"results": [
        {"lease": first["lease"], "do": "done", "result": 1},
        {"lease": second["lease"], "do": "dead", "reason": "why"}]})
    for query in ("join/job?id=join", "join/job?id=join&list=predecessors&after=1",
                  "parts/job?id=part-1", "parts/job?id=part-1&list=successors"):
        s.ask(f"GET /queue/{query}")
    s.ask("GET /queue/join/job?id=join&list=parents", None, 400)
    s.ask("POST /queue/join/job", {"id": "join", "do": "run"})
    s.ask("POST /queue/join/take", {"lease": HOUR, "wait": 10})


def flows(s: Session) -> None:
    options = {"ref": "r", "unique": "u", "unique_for": "flow", "fail_fast": True}
    s.ask("POST /send", {"recipient": "plans", "msg_id": "plan", "key": "k", "job": options})
    for line, body in (("POST /send", again := {"recipient": "plans", "job": options}),
                       ("POST /send/batch", {"messages": [again]})):
        s.ask(line, body, headers={"Prefer": "return=minimal"})
    lease = s.ask("POST /queue/plans/take", {"wait": 10})["messages"][0]["lease"]
    s.ask("POST /queue/plans/settle", {"results": [{"lease": lease, "do": "stopping"}]})
    done = {"results": [{"lease": lease, "do": "done", "sends": 2}]}
    s.ask("POST /queue/plans/settle", done, 400)
    s.ask("POST /queue/plans/settle",
          done | {"send": [{"recipient": "steps", "msg_id": f"step-{n}"} for n in (1, 2)]})
    s.ask("POST /send", {"recipient": "steps", "msg_id": "step-3", "job": {"flow": "plan"}})
    s.ask("GET /queue/plans/job?id=plan")
    s.ask("GET /flow?id=step-1&wait=0.01")
    s.ask("GET /flow?id=none", None, 404)
    page = s.ask("GET /flows?limit=1")
    s.ask(f"GET /flows?state=unfinished&ref=r&group=g&after={page['next_after']}")
    s.ask("GET /flows?state=ready", None, 400)
    for action, status in ("retry", 200), ("cancel", 200), ("retry", 409), ("pause", 400):
        s.ask("POST /flow", {"id": "plan", "do": action}, status)
    s.ask("POST /flow", {"seq": 10**9, "do": "cancel"}, 404)


def groups(s: Session) -> None:
    s.ask("PUT /queue/tenants", {"group_concurrency": 1, "group_rate": 9, "group_rate_period": 2})
    for name in ("big", "bigger"):
        s.ask("POST /queue/tenants/groups",
              {"group": name, "concurrency": 5, "rate": 50, "rate_period": 1, "paused": False})
    s.ask("POST /queue/tenants/groups", {"paused": True}, 400)
    page = s.ask("GET /queue/tenants/groups?limit=1")
    s.ask(f"GET /queue/tenants/groups?after={page['next_after']}")
    s.ask("GET /queue/tenants/groups?after=big", None, 400)
    for number in (1, 2):
        s.ask("POST /send", {"recipient": "tenants", "group": "small", "msg_id": f"g{number}"})
    job = s.ask("POST /queue/tenants/take", {"wait": 10})["messages"][0]
    [small] = s.ask("GET /queue/tenants/groups?group=small")["groups"]
    assert (small["leased"], small["limit"], small["until"]) == (1, "concurrency", None), small
    put_off = {"lease": job["lease"], "do": "return", "group": True}
    s.ask("POST /queue/tenants/settle", {"results": [put_off]}, 400)
    s.ask("POST /queue/tenants/settle", {"results": [put_off | {"after": HOUR}]})
    s.ask("GET /queue/tenants/job?id=g2")
    s.ask("GET /queue/tenants/groups?group=small")
    s.ask("GET /queue/tenants/groups?group=%ff", None, 400)


def queue_settings(s: Session) -> None:
    limits = {"concurrency": 5, "rate": 100, "rate_period": 0.5, "max_time": HOUR}
    s.ask("PUT /queue/limited", limits | {"paused": True})
    s.ask("PUT /queue/limited", {"rate": -1}, 400)
    s.ask("POST /send?ack=all", {"recipient": "limited"})
    s.ask("POST /queue/limited/take")
    s.ask("PUT /queue/limited", {"paused": False})
    job = s.ask("POST /queue/limited/take", {"lease": 2 * HOUR, "wait": 10})["messages"][0]
    extend = {"results": [{"lease": job["lease"], "do": "extend"}]}
    s.ask("POST /queue/limited/settle", extend)
    s.ask("POST /queue/jobs/settle", extend)
    for query in ("search=imit", "sort=ready&limit=1", "sort=dead&offset=1", "sort=worst",
                  f"idle={HOUR}"):
        s.ask(f"GET /queues?{query}")
    s.ask("GET /queues?sort=best", None, 400)


def single_jobs(s: Session) -> None:
    change, show = "POST /queue/mail/job", "GET /queue/mail/job"
    common = {"recipient": "mail", "priority": 2, "group": "g", "headers": {"a": "1"}}
    sent = s.ask("POST /send/batch?ack=all", {"messages": [
        common | {"msg_id": "leased", "key": "k"},
        *(common | {"msg_id": name} for name in ("dead", "revived", "purged", "done")),
        common | {"msg_id": "blocked", "key": "k"},
        common | {"msg_id": "delayed", "delay": HOUR},
        *({"recipient": "mail", "msg_id": name, "ttl": 2 * HOUR}
          for name in ("ready", "cancelled")),
    ]})["results"]
    taken = s.ask("POST /queue/mail/take", {"max": 5, "lease": HOUR, "worker": "w", "wait": 10})
    s.ask("POST /queue/mail/settle", {"results": [
        {"lease": job["lease"], "do": do, "reason": job["msg_id"]}
        for job, do in zip(taken["messages"][1:], ("dead", "dead", "dead", "done"))]})
    for _ in range(2):
        s.ask(change, {"id": "cancelled", "do": "cancel"})
    for state in ("ready", "delayed", "blocked", "leased", "dead"):
        s.ask(f"GET /queue/mail/jobs?state={state}")
        s.ask(f"{show}?id={state}")
    s.ask(f"{show}?seq={sent[4]['seq']}")
    s.ask("GET /find?id=dead")
    s.ask(f"GET /find?seqs={sent[0]['seq']},{sent[4]['seq']}")
    s.ask("GET /find", None, 400)
    s.ask(f"{show}?id=rich", None, 404)
    s.ask(show, None, 400)
    after = s.ask("GET /queue/mail/jobs?state=dead&limit=1")["next_after"]
    s.ask(f"GET /queue/mail/jobs?state=dead&reason=purged&after={quote(after)}")
    s.ask("GET /queue/mail/jobs?state=dead&order=newest&brief=true&limit=2")
    s.ask("GET /queue/mail/jobs?state=ready&order=newest", None, 400)
    s.ask("GET /queue/mail/jobs", None, 400)
    s.ask(change, {"id": "ready", "do": "reschedule", "delay": HOUR})
    s.ask(change, {"id": "ready", "do": "reschedule", "delay": 3 * HOUR}, 409)
    s.ask(change, {"seq": sent[6]["seq"], "do": "reschedule", "at": 4e9})
    s.ask(change, {"id": "dead", "do": "run"})
    s.ask(change, {"id": "dead", "do": "reschedule"}, 400)
    s.ask(change, {"id": "none", "do": "cancel"}, 404)
    for name in ("leased", "done", "cancelled"):
        s.ask(change, {"id": name, "do": "run"}, 409)
    s.ask("GET /queue/mail/jobs?state=delayed&retrying=false")
    s.ask("POST /queue/mail/revive", {"which": "retrying"})
    s.ask("POST /queue/mail/revive", {"reason": "revived"})
    s.ask("DELETE /queue/mail?only=dead&reason=purged")
    s.ask("GET /queue/mail/jobs?state=purged")
    s.ask("GET /queue/mail")


def schedules(s: Session) -> None:
    put, leap_day = "PUT /queue/mail/schedules", {"name": "leap day", "cron": "0 0 29 2 *"}
    message = {
        "payload": {"n": 1}, "sender": "ann", "key": "k", "priority": 1, "group": "g",
        "headers": {"a": "1"}, "ttl": HOUR,
    }
    s.ask(put, leap_day | {"timezone": "Europe/Berlin", "missed": "skip", "message": message})
    s.ask(put, leap_day | {"name": "plain"})
    s.ask(put, leap_day | {"cron": "61 * * * *"}, 400)
    s.ask(put, leap_day | {"timezone": "Europe/Atlantis"}, 400)
    s.ask("GET /queue/mail/schedules")
    s.ask("GET /queue/all/schedules", None, 400)
    for _ in range(2):
        s.ask("DELETE /queue/mail/schedules?name=plain")
    s.ask("DELETE /queue/mail/schedules", None, 400)


def endpoints(s: Session) -> None:
    secret = "whsec_" + "abcd" * 8
    new = {"name": "shop", "url": "https://shop.example", "filters": ["shop/+"], "secret": secret}
    s.ask("POST /endpoints", new | {"headers": {"a": "1"}, "pass_headers": ["ce-*"], "from": "now"})
    s.ask("POST /endpoints", new | {"rate": 1}, 409)
    s.ask("POST /endpoints", new | {"url": "shop"}, 400)
    s.ask("POST /endpoints/shop/rotate", {"secret": secret + "efgh"})
    seq = s.ask("POST /endpoints/shop/test", {"msg_id": "1"})["seq"]
    lease = s.ask("POST /queue/$endpoints/take", {"wait": 5})["messages"][0]["lease"]
    result = {"lease": lease, "do": "done", "answer": {"status": 200, "duration": 1, "body": "ok"}}
    s.ask("POST /queue/$endpoints/settle", {"results": [result]})
    s.ask("GET /endpoints?prefix=sh")
    s.ask("GET /endpoints?search=ho&sort=worst&offset=0")
    s.ask("GET /endpoints?limit=0", None, 400)
    s.ask("POST /endpoints/shop/replay", {}, 400)
    for status in (200, 404):
        for path in ("", "/secret", "/attempts", f"/attempts?seq={seq}"):
            s.ask("GET /endpoints/shop" + path, None, status)
        s.ask("PUT /endpoints/shop", {"paused": True}, status)
        s.ask("POST /endpoints/shop/replay", {"failed": True}, status)
        s.ask("DELETE /endpoints/shop", None, status)


def bridges(s: Session) -> None:
    s.ask("PUT /bridges/out", {"engine": "e", "direction": "out", "needed": False, "seq": 1})
    s.ask("PUT /bridges/in", {"direction": "in", "waiting": 2, "trouble": "away", "moved": 1})
    s.ask("PUT /bridges/out", {"direction": "both"}, 400)
    s.ask("PUT /bridges/in", {"direction": "in", "lost": 2, "loss": "removed"})
    s.ask("GET /bridges")
    s.ask("DELETE /bridges/in/loss")
    s.ask("DELETE /bridges/unknown/loss", None, 404)
    s.ask("DELETE /bridges/in")
    s.ask("DELETE /bridges/in?now=true", None, 400)


def hooks(s: Session) -> None:
    asked = {"name": "desk", "from": "hmac", "secret": "s", "header": "X-Sign", "id_from": "body:n"}
    s.ask("POST /cluster/hooks", asked)
    s.ask("POST /cluster/hooks", asked | {"secret": "other"}, 409)
    s.ask("PUT /cluster/hooks/desk", {"secret": "next", "overlap": HOUR})
    s.ask("PUT /cluster/hooks/desk", {"hash": "md5"}, 400)
    s.ask("POST /cluster/hooks", {"name": "ad", "from": "meta", "secret": "s", "verify_token": "v"})
    s.ask("GET /messages?limit=1&consistency=linearizable")
    s.ask("GET /hooks/ad?hub.verify_token=v&hub.challenge=1")
    for name, status in (("ad", 403), ("none", 404), ("desk", 405)):
        s.ask(f"GET /hooks/{name}", None, status)
    for body, status in ((b'{"n":1}', 200), (b'{"n":1,"m":2}', 409)):
        signed = {"X-Sign": hmac.digest(b"s", body, "sha256").hex()}
        s.ask("POST /hooks/desk", body, status, headers=signed)
    s.ask("POST /hooks/desk", b"{}", 403)
    s.ask("POST /hooks/none", b"{}", 404)
    s.ask("GET /cluster/hooks")
    s.ask("GET /cluster/hooks?name=desk")
    s.ask("DELETE /cluster/hooks/desk")
    s.ask("DELETE /cluster/hooks/desk", None, 404)


def retention(s: Session) -> None:
    rule = {"recipient": "hooks", "max_messages": 1}
    s.ask("POST /ordering/force_delivery")
    s.ask("POST /cluster/retention/preview", rule)
    s.ask("POST /cluster/retention?preview=true", {"recipient": None, "max_age": HOUR})
    s.ask("POST /cluster/retention", rule | {"max_messages": 100, "max_bytes": 10**6})
    s.ask("POST /cluster/retention", {"recipient": "hooks"}, 400)
    s.ask("GET /cluster/retention")
    s.ask("GET /cluster/retention/preview")
    s.ask("DELETE /cluster/retention?recipient=hooks")
    s.ask("DELETE /cluster/retention?recipent=hooks", None, 400)
    s.ask("GET /settings")
    s.ask("POST /settings/check", {"route": "POST /cluster/room"}, 400)
    s.ask("POST /settings/check", {"route": "PUT /queue/{name}", "name": "orders"})
    s.ask("POST /cluster/room/preview", {"bytes": 2**20})
    s.ask("POST /cluster/room", {"bytes": 2**28})
    s.ask("POST /cluster/room", {"bytes": 1}, 400)
    s.ask("GET /cluster/room")
    s.ask("DELETE /cluster/room")


def the_node(s: Session) -> None:
    s.ask("POST /send?ack=all", {"recipient": "bob"})
    fault = s.ask("POST /faults", {
        "kind": "delay", "peers": ["n2"], "direction": "out", "value": 1, "for_s": HOUR})["fault"]
    s.ask("POST /time/sync")
    for path in (
        "", "concerns", "history/concerns?last=60", "history/figures?of=mqtt&last=60",
        "history/queues/q?last=60", "history/endpoints/e?last=60", "history/hooks/h?last=60",
        "faults", "status", "heartbeat", "openapi.json", "livez", "readyz", "metrics", "time",
        "clock", "time/stats", "observe/history?from=1&to=4e9&step=1", "cluster/state?after=0",
    ):
        s.ask(f"GET /{path}")
    s.ask("GET /readyz/leader", None, 200 if s.node is s.cluster.leading else 503)
    s.ask("GET /observe/history?step=0", None, 400)
    s.ask("GET /cluster/state?after=900", None, 404)
    s.ask(f"DELETE /faults?id={fault['id']}")
    s.ask(f"DELETE /faults?id={fault['id']}", None, 404)
    s.ask("POST /faults", {"kind": "delay"}, 400)
    s.ask("POST /time/correct", {"timestamp": time.time(), "sender": "ann"})
    s.ask("POST /time/correct", {"timestamp": 1}, 400)
    s.ask("POST /time/reset")
    s.ask("GET /clock")
    s.ask("POST /cluster/backup", {"warn_after": 172_800})
    s.ask("POST /cluster/backup", {"warn_after": 0}, 400)
    s.ask("DELETE /cluster/backup")
    s.ask("POST /cluster/snapshot", {})
    s.ask("POST /cluster/snapshot", {"now": True}, 400)
    s.ask("POST /request_vote",
          {"term": 0, "candidate_id": "n2", "last_log_index": 0, "last_log_term": 0})
    s.ask("POST /append_entries", {
        "term": 0, "leader_id": "n2", "prev_log_index": 0, "prev_log_term": 0, "leader_commit": 0,
        "entries": [{"term": 0, "kind": "noop"}]})


def members(s: Session) -> None:
    spare = {"id": "spare", "url": s.cluster.own_url, "role": "learner"}
    s.ask("POST /cluster/members", spare)
    s.ask("GET /cluster/members")
    s.ask("DELETE /cluster/members?id=spare")
    s.ask("DELETE /cluster/members?id=nobody", None, 400)
    s.ask("POST /cluster/members", {"changes": [{"action": "demote", "id": "n2"}]})
    s.ask("POST /cluster/members", spare | {"replaces": "nobody"}, 404)
    s.ask("POST /cluster/members", {"action": "promote", "id": "n2"})


def broken_bodies(s: Session) -> None:
    for name, (line, body) in list(s.first_successes.items()):
        if isinstance(body, dict) and body:
            s.ask(line, b"{", 400)


def owners(s: Session) -> None:
    asked = {"name": "leaver", "allow": ["consume:left", "send:left"]}
    secret = s.ask("POST /tokens", asked)["token"]
    s.ask("PUT /queue/left/schedules", {"name": "leap day", "cron": "0 0 29 2 *"}, token=secret)
    s.ask("GET /tokens/leaver")
    s.ask("DELETE /tokens/leaver?to=nobody", None, 400)
    s.ask("DELETE /tokens/leaver")
    s.ask("GET /tokens/leaver", None, 404)
    number = s.ask("GET /orphans")["orphans"][-1]["id"]
    s.ask(f"GET /orphans/{number}")
    s.ask(f"DELETE /orphans/{number}?purge=true")
    s.ask("GET /orphans/0", None, 404)
    s.ask("DELETE /orphans/0?purge=true", None, 404)


def tokens(s: Session) -> None:
    s.ask("GET /whoami")
    s.ask("POST /ticket")
    if not s.cluster.token:
        give_token(s, ROOT, "administer")
    give_token(s, NARROW, "as:nobody", expires_in=HOUR)
    give_token(s, WORKER, "consume:jobs", "send:jobs")
    s.ask("POST /tokens", {"name": "scratch", "allow": ["read"]})
    s.ask("POST /tokens", {"name": "scratch", "allow": ["read"]}, 409)
    s.ask("POST /tokens", {"name": "other", "allow": ["fly"]}, 400)
    s.ask("PUT /tokens/scratch", {"id_space": "team", "limits": {"rate": 10}})
    s.ask("PUT /tokens/scratch", {"overlap": HOUR}, 409)
    s.ask("POST /tokens/scratch/rotate", {"overlap": HOUR})
    s.ask("POST /tokens/nobody/rotate", {}, 404)
    s.ask("GET /tokens")
    s.ask("POST /mqtt/users", {"users": [{"name": "plug", "password": "1", "allow": ["publish"]}]})
    s.ask("POST /mqtt/users", {"users": [{"name": "plug", "generate_password": True}]})
    kept = {"name": "plug", "password_hash": f"$6$${'A' * 86}==", "keep_password": True}
    s.ask("POST /mqtt/users", {"users": [kept]}, 409)
    s.ask("GET /mqtt/users")
    s.ask("POST /mqtt/users", {"users": [{"name": "plug", "remove": True}]})
    s.ask("POST /mqtt/users", {"users": [{"name": "plug", "remove": True}]}, 404)
    owners(s)
    s.ask("DELETE /tokens/scratch")
    s.ask("DELETE /tokens/scratch", None, 404)


def narrow_rights(s: Session) -> None:
    own, foreign, taken = {"recipient": "jobs"}, {"recipient": "bob"}, {"msg_id": "rich"}
    leap_day = {"name": "leap day", "cron": "0 0 29 2 *"}
    for line, body, status in (
        ("GET /whoami", None, 200),
        ("POST /send", own, 200),
        ("POST /send", foreign, 403),
        ("POST /send", own | {"sender": "ann"}, 403),
        ("POST /send", own | taken, 409),
        ("POST /in/jobs", b"1", 200),
        ("POST /send/batch", {"messages": [own, foreign, own | taken]}, 200),
        ("POST /send/batch", {"messages": [foreign]}, 403),
        ("POST /send/batch", {"messages": [own | taken]}, 409),
        ("GET /messages", None, 200),
        ("GET /inbox/jobs", None, 200),
        ("GET /queue/other", None, 403),
        ("GET /queues", None, 200),
        ("GET /inboxes", None, 200),
        ("GET /queue/jobs/job?id=rich", None, 404),
        ("POST /queue/jobs/job", {"id": "rich", "do": "cancel"}, 404),
        ("PUT /queue/jobs/schedules", leap_day, 200),
        ("PUT /queue/jobs/schedules", leap_day | {"message": {"sender": "ann"}}, 403),
    ):
        s.ask(line, body, status, token=WORKER)
    job = s.ask("POST /queue/jobs/take", None, token=WORKER)["messages"][0]
    results = {"results": [{"lease": job["lease"], "do": "done"}]}
    s.ask("POST /queue/jobs/settle", results | {"send": [foreign]}, 403, token=WORKER)
    s.ask("POST /queue/jobs/settle", results | {"send": [own | taken]}, 409, token=WORKER)
    s.ask("POST /queue/jobs/settle", results, token=WORKER)


def missing_rights(s: Session) -> None:
    """Each operation is refused exactly where the description has 401 and 403."""
    for name, (line, body) in list(s.first_successes.items()):
        method, path = name.split()
        responses = s.conformance.paths[path][method.lower()]["responses"]
        for token, status in (("", 401), (NARROW, 403)):
            if path not in ("/readyz/leader", "/hooks/{name}"):
                s.ask(line, body, status if str(status) in responses else 200, token=token)
    s.ask("GET /ws", None, 401, token="")
    s.ask("GET /messages?recipient=dsmsg.audit&limit=1000")


def handover(s: Session) -> None:
    s.ask("POST /cluster/transfer", {"to": "nobody"}, 404)
    s.ask("POST /cluster/transfer", {"to": s.cluster.leading.name}, 400)
    s.ask("POST /cluster/transfer", {}, 403, token=NARROW)
    s.ask("POST /cluster/transfer", {"to": "n2"})


def full_disk(s: Session) -> None:
    cluster = s.cluster

    def knows_of(node: Node) -> bool:
        status = cluster.must("GET", "/status")
        if node is cluster.leading:
            return not status["disk"]["sufficient"]
        return status["progress"][node.url]["no_space"]

    for node in reversed(cluster.nodes):  # the leader last, or it hands over
        cluster.must("POST", "/faults", {"kind": "disk_full", "for_s": HOUR}, node=node)
        cluster.await_that(lambda: knows_of(node), f"the disk of {node.name} has room")
    s.ask("POST /send", {"recipient": "all"}, 507)
    s.ask("POST /send/batch", {"messages": [{"recipient": "all"}]}, 507)


def alone(s: Session) -> None:
    cluster = s.cluster
    for node in cluster.nodes:
        if node is not s.node:
            node.kill()
    cluster.leading = s.node
    cluster.await_that(lambda: not cluster.ask(s.node, "GET", "/readyz").done, "it is still ready")
    s.ask("GET /readyz", None, 503)
    s.ask("POST /time/sync", None, 206)
    s.ask("POST /send", {"recipient": "all"}, 503)
    s.ask("POST /send/batch", {"messages": [{"recipient": "all"}]}, 503)
    s.ask("POST /queue/jobs/take", None, 503)


PARTS = (
    sending, reading, streams, inboxes, queues, queue_settings, single_jobs, named_jobs,
    graphs, flows, groups, schedules, bridges,
    hooks, endpoints, retention, the_node, members, broken_bodies, tokens, narrow_rights,
    missing_rights, handover,
)
