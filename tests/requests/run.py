# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster under test: sends it requests, and judges each answer."""

import collections
import dataclasses
import random
import time

from conformance import Conformance
from description import operations_in
from doors import SCHEDULE, is_allowed
from edges import ABSENT
from encoding import from_json, in_url
from ledger import Ledger
from request import HUNG_UP, NO_ANSWER
from rights import ANYBODY, NARROW_RIGHTS, RAFT, SIGNED, STRANGER, Caller, changes_cluster
from samples import Samples
from wire import GLANCE_SECONDS, TIMEOUT_SECONDS, begin

# A request fails after this many 503s from a cluster that serves others and has kept its leader.
_STRIKES = 4
# How many answers per operation and status are checked against /openapi.json, which is slow.
_VALIDATED_MAX = 10
# These need no administrator, and still change what later requests get.
_LASTING = ("PUT /bridges/{name}", "PUT /queue/{name}", SCHEDULE)
_NO_LIMITS = {"paused": False, "concurrency": 0, "rate": 0, "max_time": 0, "keep_done": None,
              "group_concurrency": 0, "group_rate": 0}


class Run:
    def __init__(self, cluster, seed, findings, description=None, skipped=()):
        self.cluster, self.findings, self.skipped = cluster, findings, skipped
        self.rng = random.Random(seed)
        self.ledger = Ledger(cluster, self.report)
        self.samples = Samples(cluster, self.ledger, self.rng)
        self.recent = collections.deque(maxlen=3)
        self.succeeded = set()
        self.root, self.narrow = ANYBODY, []
        cluster.await_health()
        own = cluster.must("GET", "/openapi.json")
        self.operations = list(operations_in(description or own))
        self._conformance, self._validated = Conformance(own), collections.Counter()
        if cluster.setup.tokens:
            self.root = self.new_caller("root", ("administer",))
            self.narrow = [self.new_caller(f"t{n}", allow) for n, allow in enumerate(NARROW_RIGHTS)]
            self.narrow.append(STRANGER)
        else:  # a token would close the cluster
            self.operations = [one for one in self.operations
                               if not one.path.startswith(("/tokens", "/orphans/"))]
        self.ledger.check()

    def new_caller(self, name, allow, **members):
        token = f"{name}-{self.rng.getrandbits(128):032x}"
        self.cluster.token = self.cluster.token or token
        asked = {"name": name, "allow": allow, "token": token, **members}
        self.cluster.must("POST", "/tokens", asked)
        return Caller(name, allow, token)

    def named(self, *names):
        return [operation for operation in self.operations if operation.name in names]

    def any_node(self, operation):
        """The leader half of the time; more often where a follower would only refer to it."""
        cluster = self.cluster
        refers = not cluster.setup.tokens and cluster.setup.on_follower == "redirect"
        chance = 0.1 if refers or operation.frame == "pub" else 0.5
        followers = cluster.followers()
        return self.rng.choice(followers) if self.rng.random() < chance else cluster.leading

    def report(self, kind, what, request=None, answer=None):
        self.findings.add(kind, what, request, answer)

    def addressed(self, sample, caller=None, node=None):
        """A copy of the sample that is ready to be sent."""
        node = node or self.any_node(sample.operation)
        request = dataclasses.replace(sample, caller=caller or self.root, node=node)
        request.body = self.ledger.stamp(request.body, request)
        return request

    def ask(self, sample, caller=None, node=None):
        """Sends the request until it is answered, judges the answer, and undoes what disturbs."""
        request = self.addressed(sample, caller, node)
        disturbs = changes_cluster(request.operation) and is_allowed(request)
        if disturbs:
            self.ledger.check_news()
        self.recent.append(request)
        strikes, term, end = 0, None, time.monotonic() + TIMEOUT_SECONDS
        while True:
            answer = self._exchange(request)
            if answer.status == 307 and request.node is not self.cluster.leading:
                self.judge(request, answer)
                request.node = self.cluster.leading
                continue
            if answer.status not in (NO_ANSWER, 307, 503) or _may_be_unavailable(request, answer):
                break
            if disturbs:
                self.undo(request)
            self.findings.repeats += 1
            time.sleep(0.05 * strikes)
            term, before = self.cluster.await_health(), term
            strikes = strikes + 1 if term == before else 1
            if strikes == _STRIKES or time.monotonic() > end:
                self.report("5xx", "the cluster serves other requests meanwhile", request, answer)
                break
        self.judge(request, answer)
        if answer.done and (disturbs or request.operation.name in _LASTING):
            self.undo(request)
        return answer

    def _exchange(self, request):
        waits = any(field.word in ("wait", "min_seq") for field in request.changed)
        pending = begin(request, request.node.link)
        return pending.receive(wait=GLANCE_SECONDS) if waits else pending.receive()

    def judge(self, request, answer):
        """What holds for every answer, whatever state the cluster is in."""
        self.findings.requests += 1
        name = request.operation.name
        if answer.status >= 500 and answer.status != 503:
            self.report("5xx", "no request here deserves it", request, answer)
        if fault := _malformed(request, answer):
            self.report("malformed answer", fault, request, answer)
        elif fault := self._undescribed(request, answer):
            self.report("undescribed answer", fault, request, answer)
        if answer.done:
            self.succeeded.add(name)
        granted = name in RAFT and answer.json().get(RAFT[name]) or name in SIGNED and answer.done
        if granted or (answer.done and not is_allowed(request)):
            self.report("done without the right", "rights.py does not allow it", request, answer)
        self.ledger.note(request, answer)

    def _undescribed(self, request, answer):
        operation = request.operation
        if "{" in operation.path and not in_url(request.segment):
            return ""  # without its name, the path is not that of the operation
        kind = (operation.name, answer.status, "preference-applied" in answer.headers)
        self._validated[kind] += 1
        if answer.status in (NO_ANSWER, HUNG_UP) or self._validated[kind] > _VALIDATED_MAX:
            return ""
        method = "GET" if operation.frame else operation.method
        return "; ".join(self._conformance.of_answer(method, operation.path, answer))

    def undo(self, request):
        """Takes back what would make the rest of the run meaningless."""
        must, path = self.cluster.must, request.operation.path
        if path == "/faults":
            must("DELETE", "/faults", node=request.node)
        elif path.startswith("/bridges/"):
            for bridge in must("GET", "/bridges")["bridges"]:
                must("DELETE", f"/bridges/{in_url(bridge['name'])}", accept=(400, 404))
        elif path == "/queue/{name}":
            must("PUT", f"/queue/{in_url(request.segment)}", _NO_LIMITS)
        elif path == "/queue/{name}/schedules":
            target = f"/queue/{in_url(request.segment)}/schedules"
            for schedule in must("GET", target)["schedules"]:
                must("DELETE", f"{target}?name={in_url(schedule['name'])}")
        elif path == "/cluster/retention":
            self.remove_rules()
        elif path in ("/cluster/room", "/cluster/backup"):
            must("DELETE", path)
        elif path == "/cluster/members":
            own = [node.name for node in self.cluster.nodes]
            for member in must("GET", "/cluster/members")["members"]:
                if member["id"] not in own:
                    must("DELETE", f"/cluster/members?id={in_url(member['id'])}", accept=(404,))
        elif path == "/tokens":
            self.cluster.await_health()
            own = [caller.name for caller in (self.root, *self.narrow)]
            for token in must("GET", "/tokens")["tokens"]:
                if token["name"] not in own:
                    must("DELETE", f"/tokens/{in_url(token['name'])}", accept=(404,))
        elif path.startswith("/cluster/hooks"):
            self.cluster.await_health()
            for hook in must("GET", "/cluster/hooks")["hooks"]:
                if hook.get("exclusive"):
                    must("PUT", f"/cluster/hooks/{in_url(hook['name'])}", {"exclusive": False})
        elif path == "/cluster/transfer":
            self.cluster.await_health()
        if path.startswith(("/messages", "/cluster/retention", "/cluster/room")):
            self.samples.forget_messages()

    def remove_rules(self):
        listed = self.cluster.must("GET", "/cluster/retention")
        for rule in listed["rules"] + listed.get("quotas", []):
            scope = "filter" if "filter" in rule else "recipient"
            query = "" if rule[scope] is None else f"?{scope}={in_url(rule[scope])}"
            self.cluster.must("DELETE", "/cluster/retention" + query, accept=(404,))


def _may_be_unavailable(request, answer):
    """The manual allows 503 for a read with min_seq, and for /readyz/leader."""
    asks_for_more = request.query.get("min_seq", ABSENT) is not ABSENT
    return answer.status == 503 and (asks_for_more or request.operation.path == "/readyz/leader")


def _malformed(request, answer):
    if answer.malformed:
        return answer.malformed
    if answer.done and request.operation.path == "/messages/{seq}/body":
        return ""  # the bytes that were sent
    try:
        if answer.type.startswith("application/json"):
            from_json(answer.body)
        elif answer.type.startswith("text/event-stream"):
            for line in answer.body.split(b"\n"):
                if line.startswith(b"data:"):
                    from_json(line[5:])
        elif answer.status >= 400:
            return "a refusal is not JSON"
        else:
            answer.body.decode()
    except ValueError as error:
        return str(error)
    return ""
