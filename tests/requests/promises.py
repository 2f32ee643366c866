# SPDX-License-Identifier: GPL-3.0-or-later
"""Guarantees that span several requests: repeated ids, retention, revoked tokens, a long queue."""

import concurrent.futures
import itertools
import time

from doors import DOORS, SETTLE, messages_in, results_in
from request import NO_ANSWER, Request
from samples import LONG_SECONDS
from wire import TIMEOUT_SECONDS, begin

_OF_THE_FIRST = ("seq", "receipt", "original_ts", "corrected_ts", "expired")
_BACKLOG = 600_000


def repeated_ids(run):
    """Every sending operation refuses the id of another recipient's message."""
    cluster, samples = run.cluster, run.samples
    worker = next(caller for caller in run.narrow if "as:boss" in caller.allow)
    cases = itertools.product(run.named(*DOORS), (False, True), (worker, run.root), (False, True))
    for operation, removed, caller, at_leader in cases:
        sample = samples.valid(operation, "mine", rich=True)
        message = messages_in(sample)[0]
        first = samples.store("other", msg_id=message["msg_id"])
        run.ledger.check()
        if removed:
            cluster.must("POST", "/ordering/force_delivery")
            cluster.must("DELETE", f"/messages/{first['seq']}")
        if operation.name == SETTLE:
            done = {"lease": sample.body["results"][0]["lease"], "do": "done"}
            sample.body = {"results": [done], "send": [message]}
            leased = cluster.must("GET", "/queue/mine")["leased"]
        node = cluster.leading if at_leader or operation.frame else cluster.followers()[0]
        answer = run.ask(sample, caller, node)
        if operation.name in ("POST /send/batch", "POST /send/graph", "frame pub"):
            told = (results_in(sample, answer) or [{}])[0]
            refused = told.get("status") in ("bad_request", "error")  # the latter: a new leader
        else:
            told, refused = answer.json(), answer.status == 409
        if not refused or any(member in told for member in _OF_THE_FIRST):
            what = f"the id is that of a {'removed ' * removed}message to another recipient"
            run.report("repeated id", what, run.recent[-1], answer)
        if operation.name == SETTLE and cluster.must("GET", "/queue/mine")["leased"] != leased:
            run.report("repeated id", "the job was settled all the same", run.recent[-1], answer)
    run.ledger.check()


def _unsettled_jobs(run):
    """A queue for each state that a job can be in, with two jobs in that state."""
    samples, jobs = run.samples, {}

    def fill(state, *, taken_before, do=None, **members):
        queue = samples.new_id()
        if taken_before:
            samples.take(queue)
        for _ in range(2):
            job = samples.job(queue) if do else samples.store(queue, **members)
            jobs[job["msg_id"]] = (queue, state)
            if do:
                result = {"lease": job["lease"], "do": do, "after": LONG_SECONDS}
                run.cluster.must("POST", f"/queue/{queue}/settle", {"results": [result]})

    fill("ready, after an empty take", taken_before=True)
    fill("delayed, after an empty take", taken_before=True, delay=LONG_SECONDS)
    fill("delayed, before any take", taken_before=False, delay=LONG_SECONDS)
    fill("not due, before any take", taken_before=False, at=time.time() + LONG_SECONDS)
    for do in ("extend", "retry", "dead"):
        fill(f"after {do}", taken_before=False, do=do)
    return jobs


def retention_keeps_jobs(run):
    cluster, samples = run.cluster, run.samples

    def is_kept(msg_id):
        page = cluster.must("GET", f"/messages?msg_id={msg_id}&consistency=linearizable")
        return bool(page["messages"])

    limits = ({"max_age": 0.001}, {"max_messages": 1}, {"max_bytes": 1})
    for limit, for_all in itertools.product(limits, (False, True)):
        run.ledger.check()
        jobs = _unsettled_jobs(run)
        for recipient in [None] if for_all else {"witness", *(queue for queue, _ in jobs.values())}:
            cluster.must("POST", "/cluster/retention", {"recipient": recipient, **limit})
        # When two later messages have gone one after the other, a whole pass has seen the jobs.
        for _ in range(2):
            witness = samples.store("witness")["msg_id"]
            samples.store("witness")
            cluster.await_that(lambda: not is_kept(witness), f"{limit} removes nothing")
        run.remove_rules()
        for msg_id, (queue, state) in jobs.items():
            if not is_kept(msg_id):
                run.report("job removed", f"retention removed a job that was {state}")
    samples.forget_messages()


def waits_end_with_their_token(run):
    cluster = run.cluster
    for ending in ("revoked", "expired"):
        name = run.samples.new_id()
        lasts = {"expires_in": 1} if ending == "expired" else {}
        caller = run.new_caller(name, (f"consume:{name}",), **lasts)
        last = run.samples.store("other")["seq"]
        cluster.must("POST", f"/inbox/{name}/ack", {"seq": last})
        cluster.await_health()
        reading = {"recipient": name, "after": last}
        parts = {
            "POST /queue/{name}/take": {"body": {"wait": 60}},
            "GET /inbox/{recipient}": {"query": {"wait": 60}},
            "GET /messages": {"query": {"wait": 60, **reading}},
            "GET /events": {"query": reading},
            "frame sub": {"body": {"type": "sub", "sub": 1, "credit": 1, **reading}},
        }
        requests = [
            run.addressed(Request(operation, name, **parts[operation.name]), caller, node)
            for operation in run.named(*parts) for node in cluster.nodes
        ]
        with concurrent.futures.ThreadPoolExecutor(len(requests)) as pool:
            answers = [pool.submit(begin(one).receive, listen=TIMEOUT_SECONDS) for one in requests]
            cluster.await_health()
            # Nodes look for expired tokens at intervals, so only a revocation is final at once.
            if ending == "revoked":
                cluster.must("DELETE", f"/tokens/{name}", accept=(404,))
                cluster.await_health()
                for _ in cluster.nodes:
                    run.samples.store(name)
            if concurrent.futures.wait(answers, TIMEOUT_SECONDS / 2).not_done:
                run.report("outlives its token", f"a request waits on, and its token is {ending}")
        for request, answer in zip(requests, (future.result() for future in answers)):
            run.judge(request, answer)
            streams = request.operation.frame or request.operation.path == "/events"
            if b"canary" in answer.body or not (streams or answer.status in (401, 503, NO_ANSWER)):
                run.report("outlives its token", f"the token was {ending}", request, answer)
        cluster.must("DELETE", f"/tokens/{name}", accept=(404,))


def backlog_stops_no_worker(run):
    cluster, samples = run.cluster, run.samples
    batch = {"messages": [{"recipient": "long", "delay": LONG_SECONDS}] * 10_000}
    for _ in range(_BACKLOG // 10_000):
        cluster.must("POST", "/send/batch?ack=quorum", batch)
    for queue in ("long", "other"):
        samples.job(queue)
    # A batch that was repeated after an election is there twice.
    delayed = cluster.must("GET", "/queue/long")["delayed"]
    if delayed < _BACKLOG:
        run.report("backlog", f"{_BACKLOG} jobs were sent with a delay, and {delayed} are counted")
    cluster.must("DELETE", "/queue/long")
    samples.job("long")
