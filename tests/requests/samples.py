# SPDX-License-Identifier: GPL-3.0-or-later
"""A valid request for each operation, with the leases, seqs and members that it needs.

An operation that is not named here gets a request from its schema. A rich request also has the
optional parts.
"""

import time
from unittest import mock

from edges import ABSENT, AUDIT, is_address
from encoding import in_url
from ledger import CANARY
from request import Request

LONG_SECONDS = 86400
_BY_TYPE = {"integer": 1, "number": 1, "boolean": False, "array": [], "object": {}}


class Samples:
    def __init__(self, cluster, ledger, rng):
        self._cluster, self._ledger, self._rng = cluster, ledger, rng
        self._count = 0
        self._latest = {}  # a stored message for each recipient

    def new_id(self):
        self._count += 1
        return f"id-{self._count}"

    def store(self, recipient, **members):
        message = {"recipient": recipient, "payload": CANARY, "msg_id": self.new_id(), **members}
        return self._cluster.must("POST", "/send?ack=quorum", self._ledger.stamp(message))

    def take(self, queue, **members):
        asked = {"lease": LONG_SECONDS, "take_id": self.new_id(), **members}
        return self._cluster.must("POST", f"/queue/{in_url(queue)}/take", asked)["messages"]

    def job(self, queue):
        """A message of the queue, with its lease."""
        self.store(queue)
        return self._cluster.await_that(
            lambda: self.take(queue, wait=1), f"the queue {queue} hands out no job")[0]

    def forget_messages(self):
        self._latest = {}

    def _stored(self, name):
        if name not in self._latest:
            self._latest[name] = self.store(name) if name != AUDIT else next(
                (one for one in self._cluster.messages() if one["recipient"] == AUDIT), {"seq": 1})
        return {"msg_id": "none", **self._latest[name]}

    def _message(self, name, rich):
        message = {"recipient": name, "payload": CANARY, "msg_id": self.new_id()}
        more = {"sender": "boss", "ts": time.time(), "clock": {"offset": 0, "error": 0.1}}
        more |= {"priority": -1, "group": "shop"}
        return message | more if rich else message

    def _settle(self, name, rich):
        queue = "mine" if name in ("all", AUDIT) else name  # these two have no queue to lease from
        do = self._rng.choice(("extend", "retry") if rich else ("done", "return", "dead"))
        after = {"after": LONG_SECONDS} if rich else {}
        body = {"results": [{"lease": self.job(queue)["lease"], "do": do, **after}]}
        more = {"send": [self._message(name, rich)], "take": {"lease": LONG_SECONDS}}
        return body | more if rich else body

    def _dead(self, name):
        if name in ("all", AUDIT):
            return 1
        job = self.job(name)
        results = [{"lease": job["lease"], "do": "dead", "reason": "test"}]
        self._cluster.must("POST", f"/queue/{name}/settle", {"results": results})
        return job["seq"]

    def _waiting(self, name, word):
        """Names a job that no worker takes, by its "id" or its "seq"."""
        job = self._stored(name) if name == AUDIT else self.store(name, delay=LONG_SECONDS)
        return {word: job["msg_id" if word == "id" else word]}

    def _job_change(self, name, rich):
        if rich:
            return {**self._waiting(name, "id"), "do": "reschedule", "delay": LONG_SECONDS}
        return {**self._waiting(name, "seq"), "do": self._rng.choice(("cancel", "run"))}

    def _jobs(self, name, rich):
        self._dead(name)
        return {"state": "dead", "limit": 5, **({"reason": "e"} if rich else {})}

    def _schedule(self, rich):
        message = {"payload": CANARY, "sender": "boss", "key": "k", "priority": 1, "group": "shop"}
        more = {"timezone": "Europe/Berlin", "missed": "skip", "message": message}
        return {"name": "scratch", "cron": "0 0 29 2 *", **(more if rich else {})}

    def _scheduled(self, name):
        if name not in ("all", AUDIT):
            self._cluster.must("PUT", f"/queue/{name}/schedules", self._schedule(rich=False))
        return {"name": "scratch"}

    def _take(self, name):
        if name != AUDIT:
            self.store(name)
        else:
            self._cluster.must("POST", "/time/reset")  # which the audit notes
        return {"lease": LONG_SECONDS}

    def _delivered(self):
        seq = self.store("scratch")["seq"]
        self._cluster.must("POST", "/ordering/force_delivery")
        return seq

    def _spare_member(self):
        return {"id": "spare", "url": self._cluster.own_url, "role": "learner"}

    def _orphans(self):
        """The id of a revoked token that has left a queue."""
        cluster = self._cluster
        for one in cluster.must("GET", "/orphans")["orphans"]:
            if one["state"] == "orphaned":
                return str(one["id"])
        cluster.must("DELETE", "/tokens/leaver", accept=(404,))
        made = cluster.must("POST", "/tokens", {"name": "leaver", "allow": ["consume:left*"]})
        with mock.patch.object(cluster, "token", made["token"]):
            cluster.must("PUT", f"/queue/left{time.monotonic_ns()}", {})
        cluster.must("DELETE", "/tokens/leaver")
        return self._orphans()

    def _existing(self, target, body, name):
        self._cluster.must("POST", target, body, accept=(400, 409))  # it may be there already
        return name

    def _parts(self, name, rich):
        """For each operation a function that gives the members of Request that differ."""
        message, stored = lambda: self._message(name, rich), lambda: self._stored(name)
        rule = {"recipient": "scratch", "max_age": LONG_SECONDS}
        only = {"recipient": name} if rich else {}
        token = {"name": "scratch", "allow": ["read:scratch"]}
        hook = {"name": "scratch", "from": "github", "secret": "scratch", "exclusive": False}
        bridge = {"engine": "test", "direction": "out", "needed": rich}

        def near():
            return {"after": stored()["seq"] - 1, **only}

        endpoint = {"name": "scratch", "url": self._cluster.own_url, "filters": ["scratch/#"]}

        def of_endpoint(**more):
            return lambda: {"segment": self._existing("/endpoints", endpoint, "scratch"), **more}

        return {
            "POST /send": lambda: {"body": message()},
            "POST /send/batch": lambda: {"body": {"messages": [message(), message()]}},
            "POST /send/graph": lambda: {"body": {"messages": [message(), message()]}},
            "POST /replicate": lambda: {"body": {"msg": message()}},
            "POST /in/{recipient}": lambda: {"body": CANARY, "query": (
                {"msg_id": self.new_id(), "sender": "boss"} if rich else {})},
            "frame pub": lambda: {"body": {"type": "pub", "ref": 1, "messages": [message()]}},
            "frame sub": lambda: {"body": {"type": "sub", "sub": 1, "credit": 5, **near()}},
            "frame credit": lambda: {"body": {"type": "credit", "sub": 1, "n": 5}},
            "frame unsub": lambda: {"body": {"type": "unsub", "sub": 1}},
            "GET /messages": lambda: {"query": self._rng.choice(
                (near(), {"limit": 5, **only}, {"msg_id": stored()["msg_id"]}))},
            "GET /find": lambda: {"query": (
                {"id": stored()["msg_id"]} if rich else {"seqs": str(stored()["seq"])})},
            "GET /events": lambda: {"query": near()},
            "POST /sync": lambda: {"body": {"since": stored()["seq"] - 1}},
            "GET /messages/{seq}/body": lambda: {"segment": stored()["seq"]},
            "DELETE /messages/{seq}": lambda: {"segment": self._delivered()},
            "GET /trace": lambda: {"query": {
                word: stored()[word] for word in ["msg_id" if rich else "seq"]}},
            "POST /inbox/{recipient}/ack": lambda: {"body": {"seq": stored()["seq"]}},
            "POST /inbox/{recipient}/cursor": lambda: {"body": {"seq": "last" if rich else 0}},
            "PUT /queue/{name}": lambda: {"body": {"attempts": 7, "backoff": [LONG_SECONDS]}},
            "POST /queue/{name}/take": lambda: {"body": self._take(name)},
            "POST /queue/{name}/settle": lambda: {"body": self._settle(name, rich)},
            "POST /queue/{name}/revive": lambda: {"body": {"seqs": [self._dead(name)]}},
            "GET /queue/{name}/jobs": lambda: {"query": self._jobs(name, rich)},
            "POST /queue/{name}/jobs": lambda: {"body": {"do": "cancel", "name": "scratch"}},
            "POST /queue/{name}/groups": lambda: {"body": {"group": "scratch", "concurrency": 0}},
            "GET /queue/{name}/job": lambda: {
                "query": self._waiting(name, "id" if rich else "seq")},
            "POST /queue/{name}/job": lambda: {"body": self._job_change(name, rich)},
            "GET /flow": lambda: {"query": self._waiting("scratch", "id" if rich else "seq")},
            "POST /flow": lambda: {"body": {**self._waiting("scratch", "seq"), "do": "cancel"}},
            "PUT /queue/{name}/schedules": lambda: {"body": self._schedule(rich)},
            "DELETE /queue/{name}/schedules": lambda: {"query": self._scheduled(name)},
            "POST /endpoints": lambda: {"body": endpoint},
            **{"GET /endpoints/{name}" + end: of_endpoint()
               for end in ("", "/secret", "/attempts")},
            "PUT /endpoints/{name}": of_endpoint(body={"paused": False}),
            "DELETE /endpoints/{name}": of_endpoint(),
            "POST /endpoints/{name}/rotate": of_endpoint(body={}),
            "POST /endpoints/{name}/test": of_endpoint(body={}),
            "POST /endpoints/{name}/replay": of_endpoint(body={"since": 0}),
            "PUT /bridges/{name}": lambda: {"body": bridge},
            "POST /time/correct": lambda: {"body": {"timestamp": time.time()}},
            "POST /cluster/members": lambda: {
                "body": {"changes": [self._spare_member()]} if rich else self._spare_member()},
            "DELETE /cluster/members": lambda: {"query": {
                "id": self._existing("/cluster/members", self._spare_member(), "spare")}},
            "POST /cluster/transfer": lambda: {"body": {"to": self._cluster.followers()[0].name}},
            "POST /cluster/backup": lambda: {"body": {"warn_after": 172_800}},
            "POST /cluster/room": lambda: {"body": {"bytes": 2**30}},
            "POST /cluster/room/preview": lambda: {"body": {"bytes": 2**20}},
            "POST /settings/check": lambda: {"body": {"route": "PUT /queue/{name}", "name": name}},
            "POST /cluster/retention": lambda: {"body": rule},
            "POST /cluster/retention/preview": lambda: {"body": rule},
            "DELETE /cluster/retention": lambda: {"query": {
                "recipient": self._existing("/cluster/retention", rule, "scratch")}},
            "POST /tokens": lambda: {"body": token},
            "PUT /tokens/{name}": lambda: {
                "segment": self._existing("/tokens", token, "scratch"), "body": {"overlap": 0}},
            "POST /tokens/{name}/rotate": lambda: {
                "segment": self._existing("/tokens", token, "scratch"), "body": {}},
            "DELETE /tokens/{name}": lambda: {
                "segment": self._existing("/tokens", token, "scratch")},
            "GET /tokens/{name}": lambda: {"segment": self._existing("/tokens", token, "scratch")},
            "GET /orphans/{id}": lambda: {"segment": self._orphans()},
            "DELETE /orphans/{id}": lambda: {
                "segment": self._orphans(), "query": {"purge": "true"}},
            "POST /cluster/hooks": lambda: {"body": hook},
            "PUT /cluster/hooks/{name}": lambda: {
                "segment": self._existing("/cluster/hooks", hook, "scratch"), "body": {}},
            "DELETE /cluster/hooks/{name}": lambda: {
                "segment": self._existing("/cluster/hooks", hook, "scratch")},
            "POST /faults": lambda: {"body": {"kind": "delay", "value": 1, "for_s": 60}},
        }

    def valid(self, operation, name="mine", rich=False):
        """`name`: the recipient, queue or bridge that the request is about."""
        if parts := self._parts(name, rich).get(operation.name):
            return Request(operation, **{"segment": name, **parts()})
        request = Request(operation, name)
        for field in operation.fields:
            if field.place == "body" and len(field.steps) <= 1:
                request.put(field, self._plausible(field))
            elif field.place == "path" and field.schema.get("type") != "string":
                request.segment = 1
        request.changed = []
        return request

    def _plausible(self, field):
        if is_address(field):
            return ABSENT
        if "enum" in field.schema:
            return field.schema["enum"][0]
        return {"string": "mine", **_BY_TYPE}.get(field.schema.get("type"), CANARY)
