# SPDX-License-Identifier: GPL-3.0-or-later
"""The generated requests: each edge of each field, each right at each route, and random mixes."""

from doors import DOORS, SCHEDULE, is_allowed
from edges import AUDIT, edges_of
from rights import HEALTH, RAFT, SIGNED

NAMES = ("mine", "mine2", "other", "all", AUDIT)
# Without an upgrade, these have nothing to answer but 426. The frames of /ws are operations.
# No generated request has the signature of a hook; tests/webhooks has those.
_NEVER_DONE = ("GET /ws", "GET /mqtt", *SIGNED)
_ABOUT_A_NAME = (
    *DOORS, "GET /messages", "GET /messages/{seq}/body", "GET /events", "GET /trace", "POST /sync",
    "GET /find", "frame sub", SCHEDULE,
)
# What changes with time, or with the messages that the test sends as probes.
_RESTLESS = ("oldest_age", "idle", "lag", "expires_in", "reported", "remaining_s", "ready_counted")


def _is_single(field):
    """A frame "pub" has either "message" or "messages"."""
    return field.steps[:1] == ("message",)


def _sample_for(run, operation, fields, name):
    """A valid request that has the objects around the fields, and nothing that hides them."""
    nested = any(len(field.steps) > 1 for field in fields)
    rich = nested or (operation.path != "/cluster/members" and run.rng.random() < 0.5)
    sample = run.samples.valid(operation, name, rich)
    if run.rng.random() < 0.2:
        sample.more_headers = {"Prefer": "return=minimal"}
    if operation.frame == "pub" and any(map(_is_single, fields)):
        sample.body["message"] = sample.body.pop("messages")[0]
    return sample


def _fields_of(run, operation):
    return [field for field in operation.fields if field.word not in run.skipped]


def every_edge(run, share=1.0):
    """Changes one field at a time, so that no other field gets the request refused early."""
    for operation in run.rng.sample(run.operations, len(run.operations)):
        run.ask(run.samples.valid(operation), node=run.cluster.leading)
        for field in _fields_of(run, operation):
            for edge in edges_of(field, run.cluster.own_url):
                if run.rng.random() < share:
                    request = _sample_for(run, operation, [field], run.rng.choice(NAMES[:3]))
                    request.put(field, edge)
                    run.ask(request)
        run.ledger.check()
        if operation.name not in (*run.succeeded, *_NEVER_DONE):
            run.findings.remark(f"{operation} never succeeded: samples.py lacks a valid request")


def mixes(run, count):
    """Requests with a random caller, a random name, and up to three changed fields."""
    weights = [1 + len(operation.fields) for operation in run.operations]
    for operation in run.rng.choices(run.operations, weights, k=count):
        fields = _fields_of(run, operation)
        fields = run.rng.sample(fields, min(len(fields), run.rng.randint(0, 3)))
        if any(map(_is_single, fields)):
            fields = [field for field in fields if field.steps[:1] != ("messages",)]
        request = _sample_for(run, operation, fields, run.rng.choice(NAMES))
        for field in fields:
            request.put(field, run.rng.choice(edges_of(field, run.cluster.own_url)))
        run.ask(request, run.rng.choice([run.root, run.rng.choice(run.narrow or [run.root])]))
    run.ledger.check()


def _steady(value):
    if isinstance(value, dict):
        return {name: _steady(one) for name, one in value.items() if name not in _RESTLESS}
    return sorted(map(_steady, value), key=str) if isinstance(value, list) else value


def state_of(run):
    """Everything but messages that a request can change. The ledger looks after those."""
    cluster = run.cluster
    cluster.await_health()
    lists = ("/tokens", "/cluster/retention", "/bridges", "/inboxes", "/queues")
    members = ("tokens", "rules", "bridges", "inboxes", "queues")
    state = {member: cluster.must("GET", target)[member] for target, member in zip(lists, members)}
    state["room"] = cluster.must("GET", "/cluster/room")["room"]
    state["members"] = [one["id"] for one in cluster.must("GET", "/cluster/members")["members"]]
    # The queue of the audit grows with the test's own requests.
    state["queues"] = [queue for queue in state["queues"] if queue["queue"] != AUDIT]
    state["schedules"] = [
        cluster.must("GET", f"/queue/{name}/schedules")["schedules"] for name in NAMES[:3]]
    for node in cluster.running():
        state[f"faults of {node.name}"] = cluster.must("GET", "/faults", node=node)["faults"]
    return _steady(state)


def report_changes(run, before, request=None):
    for part, now in state_of(run).items():
        if now != before[part]:
            what = f"refused requests changed the {part}: {before[part]} became {now}"
            run.report("done without the right", what, request)


def every_right(run):
    """Valid requests of each caller for each name. Call it while nothing changes by itself."""
    for operation in run.operations:
        about_a_name = operation.name in _ABOUT_A_NAME or "{name}" in operation.path or (
            "{recipient}" in operation.path)
        forms = [(name, rich) for name in NAMES for rich in (False, True)]
        if operation.name not in _ABOUT_A_NAME:
            forms = forms[1::2] if about_a_name else forms[:1]
        samples = [run.samples.valid(operation, name, rich) for name, rich in forms]
        allowed, refused = [], None
        before = state_of(run)
        for form, sample in zip(forms, samples):
            for caller in run.narrow:
                request = run.addressed(sample, caller)
                if is_allowed(request):
                    allowed.append((form, caller))
                else:
                    refused = request
                    run.ask(sample, caller, request.node)
        report_changes(run, before, refused)
        for (name, rich), caller in allowed:
            _expect_welcome(run, run.samples.valid(operation, name, rich), caller, name)
        run.ledger.check()


def _expect_welcome(run, sample, caller, name):
    """A node that refused everything would pass all other checks."""
    answer = run.ask(sample, caller)
    needs_secret = sample.operation.name in (*RAFT, *SIGNED)
    if answer.status in (401, 403) and name != AUDIT and not needs_secret:
        if caller.may_read(name) or sample.operation.name in (*DOORS, *HEALTH):
            run.report("refused with the right", "rights.py allows it", run.recent[-1], answer)
