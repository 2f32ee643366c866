# SPDX-License-Identifier: GPL-3.0-or-later
"""Restarts, an emptied node and a restore, while callers without the right keep asking."""

import concurrent.futures
import contextlib
import itertools
import shutil
import threading

from doors import is_allowed
from request import NO_ANSWER
from rights import STRANGER, Caller
from sweeps import report_changes, state_of
from wire import TIMEOUT_SECONDS, TolerantLink, begin

_INTRUDERS = 4
# A node without data that reaches no leader tells about itself, so that it can be diagnosed.
_ABOUT_ITSELF = (
    "GET /status", "GET /metrics", "GET /time", "GET /heartbeat", "GET /clock", "GET /time/stats",
    "GET /cluster/members", "GET /observe", "GET /observe/history", "GET /ordering/status",
    "POST /time/sync", "POST /time/correct",
)


def _forbidden(run, node, callers):
    operations = [one for one in run.operations if one.name not in _ABOUT_ITSELF]
    samples = [run.samples.valid(operation, "other") for operation in operations]
    requests = [run.addressed(sample, caller, node) for sample in samples for caller in callers]
    return [request for request in requests if not is_allowed(request)]


def _tidy(run, requests):
    for request in {request.operation.path: request for request in requests}.values():
        run.undo(request)


@contextlib.contextmanager
def _intruding(run, requests):
    """Sends the requests round and round while the block runs, and judges the answers."""
    over = threading.Event()

    def intrude(own):
        link, answers = TolerantLink(own[0].node.port), {}
        for number, request in itertools.cycle(enumerate(own)):
            answer = begin(request, link).receive()
            answers[number, answer.status] = (request, answer)
            if over.wait(0.005 if answer.status == NO_ANSWER else 0.001):
                link.close()
                return answers.values()

    orders = [run.rng.sample(requests, len(requests)) for _ in range(_INTRUDERS)]
    with concurrent.futures.ThreadPoolExecutor(_INTRUDERS) as pool:
        intruders = [pool.submit(intrude, order) for order in orders]
        try:
            yield
        finally:
            over.set()
    for intruder in intruders:
        for request, answer in intruder.result():
            run.judge(request, answer)


def _start_alone(run, node, requests):
    """The node has all requests before it hears of another node, however fast the machine is."""
    cluster = run.cluster
    others = [other for other in cluster.running() if other is not node]
    with concurrent.futures.ThreadPoolExecutor(len(requests) or 1) as pool:
        for other in others:
            other.pause()
        try:
            node.start()
            cluster.await_that(lambda: cluster.ask(node, "GET", "/livez").done, "no start")
            answers = [pool.submit(begin(request).receive) for request in requests]
        finally:
            for other in others:
                other.resume()
    for request, answer in zip(requests, answers):
        run.judge(request, answer.result())


def _await_voters(cluster):
    def all_vote():
        told = cluster.must("GET", "/cluster/members")
        now = {one["incarnation"] for one in told["members"] if one["role"] == "voter"}
        own = {cluster.must("GET", "/status", node=node)["incarnation"] for node in cluster.nodes}
        return own <= now and not told["changing"]

    cluster.await_health()
    cluster.await_that(all_vote, "not all nodes become voters")


def emptied_node(run):
    cluster = run.cluster
    node = run.rng.choice(cluster.followers())
    requests = _forbidden(run, node, [STRANGER, run.narrow[0]]) if run.narrow else []
    run.ledger.check()
    before = state_of(run)
    node.kill()
    shutil.rmtree(node.data)
    with _intruding(run, requests) if requests else contextlib.nullcontext():
        _start_alone(run, node, requests)
        _await_voters(cluster)
    report_changes(run, before)
    run.ledger.check()
    _tidy(run, requests)


def revoked_while_down(run):
    """A node that has missed a revocation may still show messages, but changes nothing."""
    cluster = run.cluster
    former = run.new_caller("former", ("administer",))
    cluster.await_health()
    node = run.rng.choice(cluster.followers())
    own_business = ("/faults", "/time/", "/cluster/snapshot", "/ticket", "/sync")
    requests = [
        request for request in _forbidden(run, node, [Caller(former.name, (), former.token)])
        if request.operation.method != "GET" and request.operation.frame in ("", "pub")
        and not request.operation.path.startswith(own_business)
    ]
    node.kill()
    cluster.must("DELETE", "/tokens/former", accept=(404,))
    _start_alone(run, node, requests)
    run.ledger.check()
    _tidy(run, requests)


def _lasting_messages(cluster, last):
    return [
        (one["seq"], one["msg_id"], one["recipient"], one["payload"])
        for one in cluster.messages() if one["seq"] <= last and "ttl" not in one
    ]


@contextlib.contextmanager
def _keeping_messages(run, event):
    run.ledger.check()
    last = run.samples.store("other")["seq"]
    before = _lasting_messages(run.cluster, last)
    yield
    if (after := _lasting_messages(run.cluster, last)) != before:
        differing = [one[:3] for one in before + after if (one in before) != (one in after)][:5]
        run.report("not stored", f"the messages are not the same after {event}: {differing}")
    works(run)


def restart(run):
    with _keeping_messages(run, "a restart of all nodes"):
        for node in run.cluster.nodes:
            node.kill()
        for node in run.cluster.nodes:
            node.start()
        run.cluster.await_health()


def _start_without_peers(node, *options):
    node.peers = []
    node.start(*options)


def restore(run):
    """A new cluster from a backup, at the addresses of the old one."""
    cluster = run.cluster
    first, *others = cluster.nodes
    backup = cluster.folder / f"{run.samples.new_id()}.backup"
    requests = [one for node in cluster.nodes for one in _forbidden(run, node, run.narrow[-1:])]
    with _keeping_messages(run, "a restore"), contextlib.ExitStack() as intruders:
        cluster.await_health()
        cluster.command("backup", backup, "--node", first.url, "--timeout", str(TIMEOUT_SECONDS))
        for node in cluster.nodes:
            node.kill()
            shutil.rmtree(node.data)
        cluster.command(
            "restore", backup, "--data-dir", first.data, "--id", first.name, "--url", first.url)
        for node in cluster.nodes if requests else []:
            intruders.enter_context(_intruding(run, [one for one in requests if one.node is node]))
        _start_without_peers(first)
        cluster.await_health()
        for node in others:
            _start_without_peers(node, "--join", first.url)
        _await_voters(cluster)
    run.ledger.check()
    _tidy(run, requests)


def works(run):
    """The cluster sends and hands out a job, and all nodes come to the same state."""
    cluster, queue = run.cluster, run.samples.new_id()
    results = [{"lease": run.samples.job(queue)["lease"], "do": "done"}]
    cluster.must("POST", f"/queue/{queue}/settle", {"results": results})

    def level():
        states = [cluster.must("GET", "/status", node=node) for node in cluster.nodes]
        return len({state["applied_index"] for state in states}) == 1 and states

    hashes = [state["state_hash"] for state in cluster.await_that(level, "a node stays behind")]
    if len(set(hashes)) != 1:
        run.report("states differ", f"the nodes have the state hashes {hashes}")
