# SPDX-License-Identifier: GPL-3.0-or-later
"""No answer costs more because the log is long.

Each case runs on two nodes, one of which has ten times the messages of the other. Its cost is the
number of rows that the node reads for the whole answer, with all its pages.
"""

import re
import unittest
from pathlib import Path
from typing import Any, NamedTuple

from cluster import await_that
from long_log import IMPORTED, NARROW, PREFIXED, WRONG_CLOCK, LongLog

CORE = Path(__file__).resolve().parents[2] / "core"
SMALL = 1200
END = 10**9


class Case(NamedTuple):
    request: str  #: {middle} is the seq of a rare message, {at} and {past} enclose its time
    finds: int | None = None  #: for a list of messages or jobs: this many, or the first 5 or more
    body: Any = None
    token: str | None = None
    status: int = 200
    until: Any = None  #: it is repeated until this holds for the answer and the size of a part
    grows: str = ""  #: why this case is an exception


def pages(query, finds, **more):
    """In both orders and directions."""
    return [Case(f"GET /messages?{way}&order={order}&{query}", finds, **more)
            for order in ("seq", "delivery") for way in ("after=0", f"before={END}")]


def jobs(queue, query, finds, **more):
    return [Case(f"GET /queue/{queue}/jobs?limit=5&{query}&order={order}", finds, **more)
            for order in ("oldest", "newest")]


def each(method, paths, **more):
    return [Case(f"{method} {path}", **more) for path in paths.split()]


RECORDS = "no list has only the cancelled jobs, so the dead and failed ones between them are passed"
REASON = "a part of a text has no index, so all jobs of that state are looked at"
COUNTS = "it counts all that it would remove"

CASES = [
    *pages("limit=5", 5),
    *pages("from_ts={at}&to_ts={past}", 1),
    *pages("from_ts={at}&limit=5", 5),
    *pages("to_ts={past}&from_ts=1500000000&limit=5", 5),
    *pages("to_ts=1", 0),
    *pages(f"from_ts={WRONG_CLOCK - 10}&to_ts={WRONG_CLOCK}", 0),
    *pages("recipient=backlog&from_ts={at}", 0),
    *pages("recipient=rare/a/b", 3),
    *pages("recipient=nobody", 0),
    *pages("recipient=gone", 0),
    *pages("sender=rare&advance=true", 3),
    *pages("sender=rare&recipient=backlog", 0),
    *pages("filter=rare/%23&complete=true", 3),
    *pages("filter=%2B/%2B/b", 3),
    *pages("limit=5", 3, token=NARROW),
    *pages("limit=5", 3, token=PREFIXED, grows="a prefix in a right has no postings"),
    *pages("filter=%2B/a/%2B", 3,
           grows="only the parents and the last level of a topic have postings"),
    *pages(f"from_ts={IMPORTED + 40_000.2}&to_ts={IMPORTED + 40_000.8}", 0,
           grows="the index of times cannot tell where times that are scattered at random lie"),
    Case("GET /messages?after={gone}&limit=5", 5),
    Case("GET /messages?before={middle}&limit=5", 5),
    Case("GET /messages?msg_id=m{middle}"),
    Case("GET /messages?recipient=rare/a/b&wait=1", 3),
    Case("GET /inbox/rare%2Fa%2Fb?wait=1", 3),
    Case("GET /inbox/backlog?limit=5", 5),
    Case("GET /inboxes", until=lambda page, size: page["inboxes"][0]["lag"] == size + 5,
         grows="a node counts the lags once, and then only adds to them"),
    Case("POST /sync", body={"since": 5}),
    Case("GET /events?after=0&recipient=rare/a/b", 3),
    Case("GET /events?after=d:0&sender=rare&order=delivery", 3),
    Case("GET /events?after=0&filter=rare/%23", 3),
    Case("GET /observe", 1),
    Case("GET /ws", body={"after": 0, "recipient": "rare/a/b"}),
    Case("GET /mqtt"),

    *(case for queue in ("backlog", "later") for case in jobs(queue, "state=done", 1)),
    *jobs("worked", "state=done&brief=true", 5),
    *(case for queue in ("backlog", "worked", "later")
      for case in jobs(queue, "state=cancelled", 1)),
    *(case for queue in ("backlog", "worked", "buried")
      for query, finds in (("state=failed", 1), ("state=leased", 1), ("name=rare", 5),
                           ("ref=rare", 5), ("name=rare&state=done", 1),
                           ("name=rare&state=cancelled", 1))
      for case in jobs(queue, query, finds)),
    *jobs("backlog", "name=common&state=done", 0),
    *jobs("backlog", "state=blocked", 5),
    *jobs("buried", "state=dead", 5),
    Case("GET /queue/backlog/jobs?state=ready&limit=5", 5),
    Case("GET /queue/later/jobs?state=delayed&limit=5&retrying=false", 5),
    Case("GET /queue/buried/dead?limit=5", 5),
    *jobs("buried", "state=cancelled", 1, grows=RECORDS),
    *jobs("buried", "state=done", 1, grows="a done job has no record, so the dead ones are passed"),
    *jobs("worked", "ref=common&state=dead", 0, grows="it passes all messages with that reference"),
    *jobs("buried", "state=dead&reason=rare", 0, grows=REASON),
    Case("GET /queue/buried/dead?reason=rare", 0, grows=REASON),
    Case("GET /queue/later/jobs?state=delayed&retrying=true", 0,
         grows="the jobs that await a retry have no list apart from the other delayed ones"),

    *each("GET", """
        /messages/{middle}/body /find?id=m{middle} /find?seqs=1,{middle} /trace?seq={middle}
        /trace?msg_id=m{middle} /inboxes /inboxes?search=rare&sort=name /retained
        /retained?filter=kept/%23 /queue/backlog /queue/worked /queue/buried /queue/later
        /queue/backlog/names /queue/backlog/groups /queue/backlog/groups?group=g
        /queue/backlog/schedules /queue/backlog/job?id=rare /queue/backlog/job?seq={job}
        /queue/backlog/job?seq={job}&list=successors /queues /queues?search=b&sort=worst&idle=0
        /flow?id={event} /flow?seq={job} /flows?state=running&ref=r&group=g
        /workers?search=w /endpoints?prefix=e /endpoints?search=e&sort=worst /endpoints/e
        /endpoints/e/secret /endpoints/e/attempts?failed=true /endpoints/e/attempts?id={event}
        /hooks/h?hub.verify_token=v&hub.challenge=c /bridges /mqtt/users /mqtt/sessions
        /mqtt/closed /clients /status /concerns / /heartbeat /openapi.json /livez /readyz
        /readyz/leader /metrics /observe/history /time /clock /time/stats /ordering/status
        /cluster/members /whoami /tokens /tokens/admin /orphans /cluster/hooks /cluster/room
        /cluster/retention /cluster/retention/preview /settings /faults
        /history/concerns?last=60 /history/figures?of=queues&last=60 /history/hooks/h?last=60
        /history/queues/backlog?last=60 /history/endpoints/e?last=60"""),
    Case("GET /orphans/1", status=404),
    Case("GET /cluster/state"),
    *each("POST", "/time/sync /ticket", body={}),
    Case("POST /time/correct", body={"timestamp": 1}, status=400),
    Case("POST /settings/check",
         body={"route": "PUT /queue/{name}", "name": "backlog", "body": {}}),
    Case("POST /cluster/room/preview", body={"bytes": 2**40}),
    Case("POST /cluster/retention/preview", body={"max_age": 86_400}),
    Case("POST /cluster/retention/preview", body={"recipient": "import", "max_messages": 1},
         grows=COUNTS),
    Case("GET /queue/import", until=lambda queue, size: queue["ready"] == size,
         grows="the first look at a recipient without a queue counts its messages"),
]

#: They choose a part of a list that is in memory, or do not change what is read.
IRRELEVANT = {"limit", "after", "offset", "cluster_id", "id_space", "consistency", "min_seq"}
IRRELEVANT_AT = {
    "/clients": {"search"}, "/cluster/hooks": {"name"}, "/cluster/state": {"reading"},
    "/endpoints/{name}/attempts": {"seq"}, "/mqtt/closed": {"id"}, "/mqtt/sessions": {"id"},
    "/observe": {"every_ms"}, "/observe/history": {"from", "to", "step"}, "/retained": {"from"},
    "/queue/{name}/job": {"wait"}, "/flow": {"wait"},
}


def reading_routes():
    operations = (CORE / "front/access/Operation.h").read_text()
    reads = re.findall(r"Operation (\w+)\{[^}]*Effect::Reads", operations)
    routes = (CORE / "api/Routes.cpp").read_text()
    table = re.findall(r'\{Method::(\w+), "([^"]+)", op::(\w+)', routes)
    return [(method.upper(), path) for method, path, operation in table if operation in reads]


def run(log, case):
    middle = log.rare[1]
    method, path = case.request.format(
        middle=middle, at=log.time_of(middle) - 0.005, past=log.time_of(middle) + 0.005,
        gone=middle - log.size - 1, job=log.rare[0] + 2, event=f"m{middle + 1}").split()
    token = {"token": case.token} if case.token else {}
    if path.startswith("/events") or path == "/observe":
        log.stream(path, case.finds)
    elif path == "/ws":
        log.subscribe(**case.body)
    elif path == "/mqtt":
        log.open_mqtt()
    elif case.until:
        await_that(lambda: case.until(log.ok(method, path), log.size))
    elif case.finds is not None:
        found = log.whole(path, **token)
        assert min(len(found), 5) == case.finds, f"it has found {len(found)}"
    else:
        answer = log.ask(method, path, case.body)
        assert answer.status == case.status, answer.text


class Growth(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.logs = [cls.enterClassContext(LongLog(size)) for size in (SMALL, 10 * SMALL)]
        for log in cls.logs:
            log.fill()
            # Each reader once reads the names of up to 512 rows that are not in the postings yet.
            log.whole("/messages?recipient=nobody")
            log.ok("GET", "/queue/nobody")
            # The metrics count the lag of an inbox once, a bounded part in each answer.
            await_that(lambda log=log: log.ok("GET", "/inbox/later?limit=1")["lag"] == log.size + 5)

    def cost(self, log, case):
        before = log.rows_read()
        run(log, case)
        return log.rows_read() - before

    def check_cost(self, case, usual):
        """The case is repeated, because the rows of a node's own work are counted too."""
        rows = []

        def is_as_expected():
            rows[:] = (self.cost(log, case) - n for log, n in zip(self.logs, usual))
            # A walk through one part of the log reads at least 30 rows, and then 300.
            return (rows[1] > 2 * rows[0] + 150) == bool(case.grows)

        advice = "This is no longer an exception." if case.grows else "Use an index."
        await_that(is_as_expected, lambda: f"{rows[0]} rows, then {rows[1]}. {advice}", seconds=10)

    def test_the_cost_of_an_answer_does_not_grow(self):
        usual = [min(self.cost(log, Case("GET /livez")) for _ in range(5)) for log in self.logs]
        for case in CASES:
            with self.subTest(case.request, body=case.body, token=case.token):
                self.check_cost(case, usual)

    def test_every_reading_route_and_parameter_has_a_case(self):
        description = self.logs[0].ok("GET", "/openapi.json")
        routes = reading_routes()
        self.assertGreater(len(routes), 60)
        for method, path in routes:
            with self.subTest(f"{method} {path}"):
                pattern = f"{method} " + re.sub(r"\{\w+\}", "[^/?]+", path) + r"(\?.*)?"
                requests = [case.request for case in CASES if re.fullmatch(pattern, case.request)]
                self.assertTrue(requests, "It needs a case.")
                tried = set(re.findall(r"[?&]([\w.]+)=", " ".join(requests)))
                parameters = description["paths"][path][method.lower()].get("parameters", [])
                untried = {one["name"] for one in parameters if one["in"] == "query"} - tried
                self.assertEqual(untried - IRRELEVANT - IRRELEVANT_AT.get(path, set()), set())
