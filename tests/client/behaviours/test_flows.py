# SPDX-License-Identifier: GPL-3.0-or-later
"""A graph that is sent in parts is one flow, and a large output holds up no other job."""

import contextlib
from typing import Any

from dsmsg import Draft, Refused, Unavailable
from relay import Relay, answer
from rows import Rows

COUNT = 10_010  #: more than one request can have


class TestFlows(Rows):
    def rows(self, **first_job: Any) -> list[Draft]:
        """The first message is an event, which belongs to no flow."""
        rows = [Draft(number, "rows") for number in range(1, COUNT)]
        return [Draft("begun", "events"), Draft(0, "rows", job=first_job or None), *rows]

    def relayed(self) -> tuple[Relay, Any]:
        port = self.cluster.nodes[self.cluster.leader()].port
        relay = self.enterContext(contextlib.closing(Relay(port)))
        return relay, self.connect(relay.url)

    def total(self, which: Any) -> int:
        return self.client.flow(which).status().jobs.total

    def row_a_graph_in_parts_is_one_flow_even_if_it_is_interrupted(self) -> None:
        relay, client = self.relayed()
        relay.intercept = lambda data: b'"flow"' in data and answer(403, "{}")
        with self.assertRaises(Refused) as refusal:
            client.send_graph(self.rows())
        last = self.client.send_graph(refusal.exception.drafts)[-1]
        self.assertEqual(self.total(last), COUNT)

    def row_all_parts_join_the_flow_that_a_job_names(self) -> None:
        root = self.client.send(0, "imports", msg_id="root")
        self.client.send_graph([*self.rows(), Draft(0, "rows", job={"flow": "root"})])
        self.assertEqual(self.total("root"), COUNT + 2)
        self.assertEqual(self.client.queue("imports").job(root).flow, root.seq)

    def row_a_cluster_without_flows_gets_the_parts_without_the_option(self) -> None:
        relay, client = self.relayed()
        relay.intercept = lambda data: b'"flow"' in data and answer(400, "{}")
        self.assertEqual(len(client.send_graph(self.rows())), COUNT + 1)

    def row_no_part_of_a_second_unique_flow_is_stored(self) -> None:
        rows = self.rows(unique="import", unique_for="flow", fail_fast=True)
        holder = self.client.send_graph(rows)[1]
        receipts = self.client.send_graph(rows)
        self.assertEqual([(one.seq, one.already_open) for one in receipts],
                         [(holder.seq, True)] * len(rows))
        flow = self.client.flow(holder)
        self.assertEqual((self.total(holder), flow.status().fail_fast), (COUNT, True))
        self.assertRaisesRegex(Unavailable, "still running", flow.wait, timeout=0.3)

    def row_an_output_beyond_the_limits_fails_only_its_attempt(self) -> None:
        queue = self.client.queue("jobs")
        queue.configure(attempts=1)
        large, small = self.client.send_many([Draft(70, "jobs"), Draft(1, "jobs")])
        self.work_on(2, lambda job: [Draft("x" * 800_000, "out")] * job.payload, jobs=2)
        self.assertRegex(queue.job(large).reason, "output was refused.*413")
        self.assertEqual((queue.job(small).state, len(self.stored("out"))), ("done", 1))

    def row_other_jobs_are_settled_while_a_large_output_is_on_its_way(self) -> None:
        def settle_the_other_first(data: bytes) -> None:
            if b'"sends"' in data:
                seen.append(queue.wait(self.client.send(0, "jobs"), timeout=20).state)
                worker.stop()

        (relay, worker), queue, seen = self.relayed(), self.client.queue("jobs"), []
        relay.intercept = settle_the_other_first
        large = self.client.send(1500, "jobs")
        worker.work("jobs", lambda job: [Draft(0, "rows")] * job.payload, jobs=2)
        self.assertEqual((seen, self.total(large)), (["done"], 1501))
