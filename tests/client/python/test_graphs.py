# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs that wait for others: sending a graph, returning one, and reading its results."""

import asyncio
import json
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from dsmsg import AsyncClient, Client, Dead, Draft, Postpone, Refused, Result, parallel
from own_cluster import ClusterTest
from relay import Relay, answer
from shared_node import SharedNodeTest


def double(jobs):
    return [Result(2 * job.payload) for job in jobs]


class TestGraphs(SharedNodeTest):
    def setUp(self):
        super().setUp()
        self.parts, self.joins = self.name + ".parts", self.name + ".joins"

    def fan(self, count, **job):
        return parallel(Draft(n, self.parts) for n in range(count)).then(
            Draft("join", self.joins, job=job))

    def joined(self):
        """Runs the parts, and gives the results that each join gets."""
        seen = []
        self.client.work_batches(self.parts, double, size=1000, drain=True)
        self.client.work(self.joins, lambda job: seen.append(list(job.results())), drain=True)
        return seen

    def relayed(self):
        relay = Relay(int(self.url.rpartition(":")[2]))
        self.addCleanup(relay.close)
        return relay, self.enterContext(Client(relay.url))

    def test_a_job_shows_what_it_waits_for_and_what_waits_for_it(self):
        *parts, join = self.client.send_graph(self.fan(150))
        joins = self.client.queue(self.joins)
        joins.configure(attempts=1)
        job = joins.job(join)
        self.assertEqual(job.awaits, {"total": 150, "open": 150, "unsuccessful": 0, "held": False})
        self.assertEqual((job.state, len(job.predecessors), job.more_predecessors),
                         ("blocked", 100, True))
        self.assertRaisesRegex(RuntimeError, "queue.predecessors", job.results)
        self.assertEqual([one["id"] for one in joins.predecessors(join.msg_id)],
                         [part.msg_id for part in parts])
        (successor,) = self.client.queue(self.parts).job(parts[0]).successors
        self.assertEqual((successor["seq"], successor["queue"]), (join.seq, self.joins))
        self.assertEqual((joins.numbers().awaiting, joins.numbers().held), (1, 0))
        self.assertEqual(self.joined(), [list(range(0, 300, 2))])

    def test_stages_run_in_their_order_and_an_empty_one_is_skipped(self):
        def draft(letter):
            return Draft(letter, self.name, priority=ord(letter) - ord("a"))

        def note(job):
            seen.append((job.payload, "".join(job.results())))
            return Result(job.payload)

        seen = []
        start = parallel([]).then(draft("a"))
        self.client.send_graph(start.then(map(draft, "bc")).then([]).then(draft("d")))
        self.client.work(self.name, note, drain=True)
        self.assertEqual(seen, [("a", ""), ("c", "a"), ("b", "a"), ("d", "bc")])
        self.assertEqual(len(self.client.send_graph(start)), 1)

    def test_graphs_nest_and_a_receipt_names_a_predecessor(self):
        def draft(letter, **job):
            return Draft(letter, self.name, job=job)

        def note(job):
            seen[job.payload] = "".join(job.results())
            return Result(job.payload)

        seen = {}
        first = draft("a", after=[self.client.send("0", self.name)])
        chains = [parallel(draft(one)).then(draft(one.upper())) for one in "bc"]
        stage = [*chains, parallel([]), draft("d")]
        self.client.send_graph(parallel(first).then(stage).then(draft("e")))
        self.client.work(self.name, note, drain=True)
        self.assertEqual(seen, {"0": "", "a": "0", "b": "a", "B": "b", "c": "a", "C": "c", "d": "a",
                                "e": "BCd"})

    def test_a_result_that_is_gone_is_an_error(self):
        self.client.queue(self.parts).configure(keep_done=0)
        _, join = self.client.send_graph(self.fan(1))
        self.assertEqual(self.joined(), [[0]])
        joins = self.client.queue(self.joins)
        await_that(lambda: joins.job(join).predecessors[0].get("removed"), "the part is kept")
        self.assertRaisesRegex(LookupError, "were removed", list, joins.job(join).results())

    def test_a_stage_keeps_its_own_ids_and_predecessors(self):
        self.client.send(5, self.parts, msg_id=770)
        graph = parallel(Draft(1, self.parts, msg_id=0))
        self.client.send_graph(graph.then(Draft(0, self.joins, job={"after": [770]})))
        self.assertEqual(self.joined(), [[2, 10]])

    def test_a_dead_predecessor_holds_cancels_or_runs_its_successors(self):
        def refuse(_):
            raise Dead("no paper")

        part = self.client.send(4, self.parts)
        held, cancelled, _ = (
            self.client.send(end, self.joins, job={"after": [part.msg_id], "after_failure": end})
            for end in ("hold", "cancel", "run"))
        self.client.work(self.parts, refuse, drain=True)
        seen, joins = [], self.client.queue(self.joins)
        self.client.work(self.joins, seen.append, drain=True)
        ((dead,),) = (job.all_predecessors() for job in seen)
        self.assertEqual((dead["state"], dead["reason"]), ("dead", "no paper"))
        self.assertEqual(list(seen[0].results()), [None])
        self.assertEqual(joins.job(cancelled).state, "cancelled")
        self.assertEqual((joins.job(held).awaits["held"], joins.numbers().held), (True, 1))
        self.client.queue(self.parts).revive()
        self.assertEqual(self.joined(), [[8]])

    def test_a_refused_graph_stores_nothing_and_spares_other_calls(self):
        async def send_both(wrong):
            async with AsyncClient(self.url) as client:
                return await asyncio.gather(client.send(1, self.name), client.send_many(wrong),
                                            client.send(2, self.name), return_exceptions=True)

        for after in ("missing", "itself"):
            wrong = [Draft(0, self.parts), Draft(0, self.parts, msg_id="itself",
                                                 job={"after": [after]})]
            _, error, _ = asyncio.run(send_both(wrong))
            self.assertEqual((type(error), error.status, len(error.drafts)), (Refused, 400, 2))
            self.assertIn(after, str(error))
        self.assertEqual((self.payloads(), self.payloads(".parts")), ([1, 2, 1, 2], []))

    def test_mistakes_are_found_before_anything_is_sent(self):
        self.assertRaisesRegex(TypeError, "list of ids", Draft, 1, "q", job={"after": "one"})
        self.assertRaisesRegex(TypeError, "must be a dsmsg.Draft", parallel, ["a payload"])

    def test_a_graph_waits_for_earlier_calls_with_another_ack(self):
        def delay_the_first(data):
            if b"ack=quorum" in data and not delayed:
                delayed.append(data)
                return answer(503, '{"reason":"not now"}')

        async def send_both():
            async with AsyncClient(relay.url) as client:
                await asyncio.gather(client.send(3, self.parts, "quorum", msg_id="slow"),
                                     client.send(0, self.joins, job={"after": ["slow"]}))

        (relay, _), delayed = self.relayed(), []
        relay.intercept = delay_the_first
        with self.assertLogs("dsmsg"):
            asyncio.run(send_both())
        self.assertEqual(self.joined(), [[6]])

    def test_a_node_without_graphs_never_gets_a_job_that_it_would_run_at_once(self):
        relay, client = self.relayed()
        relay.intercept = lambda data: b"/send/graph" in data and answer(404, "{}")
        part = client.send(1, self.parts)
        with self.assertRaisesRegex(Refused, "release 1.2 on every node"):
            client.send(0, self.joins, job={"after": [part.msg_id]})
        self.assertEqual(self.payloads(".joins"), [])

    def test_a_worker_reports_nothing_that_release_1_1_would_misread(self):
        def take_of_old_node(data):
            if b"/take" in data and taken:
                return answer(200, json.dumps({"release": "1.1", "messages": [taken.pop()]}))

        self.add("graph", "group")
        taken = self.client.request("POST", f"/queue/{self.name}/take", {"max": 2})["messages"]
        relay, client = self.relayed()
        relay.intercept = take_of_old_node
        ends = {"graph": self.fan(1), "group": Postpone("later", 60, group=True)}
        with self.assertLogs("dsmsg") as logged:
            client.work(self.name, lambda job: ends[job.payload], drain=True)
        self.assertIn("only the job was postponed", "".join(logged.output))
        self.assertIn("release 1.2 on every node", self.queue.job(seq=self._seqs[0]).reason)
        self.assertEqual(relay.requests(r'/settle.*"(send|group)":'), [])

    def test_a_graph_of_many_messages_goes_in_parts_and_its_results_in_pages(self):
        relay, client = self.relayed()
        self.assertEqual(len(client.send_graph(self.fan(10_500))), 10_501)
        self.assertEqual(len(relay.requests("^POST /send/graph")), 2)
        self.assertEqual(self.joined(), [list(range(0, 21_000, 2))])

    def test_a_graph_of_many_bytes_goes_in_parts_and_an_error_has_the_rest(self):
        relay, client = self.relayed()
        relay.intercept = lambda data: (
            len(relay.requests("^POST /send/graph")) > 1 and b'"after"' in data
            and answer(403, "{}"))
        graph = parallel([Draft("é" * 450_000, self.parts)] * 10).then(Draft(0, self.joins))
        with self.assertRaises(Refused) as raised:
            client.send_graph(graph)
        self.assertEqual(len(raised.exception.drafts), 2)
        join = self.client.send_graph(raised.exception.drafts)[-1]
        self.assertEqual(self.client.queue(self.joins).job(join).awaits["open"], 10)

    def test_a_handler_returns_a_graph_beside_its_result(self):
        job = self.client.send(0, self.name)
        self.client.work(self.name, lambda _: [Result("planned"), self.fan(2)], drain=True)
        self.assertEqual(self.queue.job(job).result, "planned")
        self.assertEqual(self.client.flow(job).status().jobs.total, 4)
        self.assertEqual(self.joined(), [[0, 2]])

    def test_the_join_of_a_rerun_waits_for_the_new_parts(self):
        job = self.client.send(0, self.name)
        for payload in 1, 2:
            graph = parallel(Draft(payload, self.parts)).then(Draft(0, self.joins))
            self.client.work(self.name, lambda _: graph, drain=True)
            self.assertEqual(self.joined(), [[2 * payload]])
            self.queue.rerun(job)

    def test_the_large_graph_of_a_handler_is_stored_once_although_an_attempt_fails(self):
        def plan(job):
            after = ["missing"] if job.attempt == 1 else []
            return self.fan(1500, after=after)

        self.queue.configure(backoff=[0])
        job = self.client.send(0, self.name)
        with self.assertLogs("dsmsg"):
            self.client.work(self.name, plan, drain=True)
        self.assertEqual(self.queue.wait(job).attempts, 2)
        self.assertEqual(self.joined(), [list(range(0, 3000, 2))])
        self.assertEqual(self.client.queue(self.parts).numbers().totals["done"], 1500)

    def test_a_refused_graph_fails_only_its_own_job_of_a_batch(self):
        self.queue.configure(attempts=1)
        self.add("wrong", "right")
        wrong = parallel(Draft(0, self.parts, job={"after": ["missing"]})).then(
            [Draft(0, self.parts)] * 1000)
        with self.assertLogs("dsmsg"):
            self.client.work_batches(self.name, lambda _: [wrong, self.fan(1)], drain=True)
        self.assertEqual((self.states(), self.joined()), (["dead", "done"], [[0]]))

    def test_asyncio_returns_a_large_graph_and_reads_all_pages(self):
        async def plan(_):
            return self.fan(1200)

        async def join(job):
            seen.extend([result async for result in job.results()])

        async def main():
            async with AsyncClient(self.url) as client:
                root = parallel(Draft(0, self.name)).then([Draft(0, self.name + ".idle")] * 1200)
                first, *later = await client.send_graph(root)
                successors = [one["seq"] async for one in client.queue(self.name).successors(first)]
                self.assertEqual(sorted(successors), [receipt.seq for receipt in later])
                await client.work(self.name, plan, drain=True)
                await client.work_batches(self.parts, double, size=1000, drain=True)
                await client.work(self.joins, join, drain=True)

        seen = []
        asyncio.run(main())
        self.assertEqual(seen, list(range(0, 2400, 2)))


class TestFailover(ClusterTest):
    def test_a_graph_in_parts_is_stored_once_through_the_death_of_the_leader(self):
        self.addCleanup(self.client.close)
        graph = parallel(Draft(n, "parts") for n in range(21_000)).then(Draft(0, "joins"))
        parts, leader = self.client.queue("parts"), self.cluster.leader()
        parts.configure(attempts=1)
        observer = self.enterContext(Client(self.cluster.addresses)).queue("parts")
        with ThreadPoolExecutor() as pool:
            sending = pool.submit(self.client.send_graph, graph, timeout=120)
            await_that(lambda: observer.numbers().ready)
            self.cluster.kill(leader)
            join = sending.result()[-1]
        self.assertEqual(self.client.queue("joins").job(join).awaits["open"], 21_000)
        self.assertEqual(parts.numbers().ready, 21_000)
