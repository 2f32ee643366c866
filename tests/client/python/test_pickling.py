# SPDX-License-Identifier: GPL-3.0-or-later
"""What crosses the border of a process pool can be pickled."""

import asyncio
import pickle
from concurrent.futures import ProcessPoolExecutor
from decimal import Decimal
from multiprocessing import get_context
from typing import Any

from own_cluster import ClusterTest

import dsmsg
from dsmsg._errors import Limited


def copied(value: Any) -> Any:
    return pickle.loads(pickle.dumps(value))


def render(client: dsmsg.Client, job: dsmsg.Message) -> None:
    client.send(Decimal(job.payload), "out")
    raise dsmsg.Postpone("not yet", 600, group=True)


class TestPickling(ClusterTest):
    def test_a_handler_passes_its_client_and_its_job_to_a_pool(self) -> None:
        client = self.enterContext(dsmsg.Client(self.cluster.addresses, encode=str))
        receipt = client.send(7, "films", group="a")
        with ProcessPoolExecutor(1, get_context("spawn")) as pool:
            client.work("films", lambda job: pool.submit(render, client, job).result(), drain=True)
        job = copied(copied(client.queue("films")).job(receipt))
        self.assertEqual((job.state, self.stored("out")[0]["payload"]), ("delayed", "7"))
        in_loop = copied(dsmsg.AsyncClient(self.cluster.addresses))
        self.assertEqual(asyncio.run(in_loop.flow(receipt).status()).jobs.total, 1)

    def test_errors_keep_their_text_and_their_fields(self) -> None:
        flow = self.client.flow(self.client.send(1, "films", msg_id="film"))
        flow.cancel()
        with self.assertRaisesRegex(dsmsg.FlowFailed, "flow film was cancelled") as cancelled:
            flow.wait()
        for error in (
            cancelled.exception, dsmsg.JobFailed(self.client.queue("films").job("film")),
            dsmsg.Postpone("later", 5, group=True), dsmsg.Retry("again", 5), dsmsg.Dead("no"),
            dsmsg.Refused("no", 403, {"a": 1}, "forbidden"), dsmsg.Unavailable("down"),
            Limited("slowly", "3"),
        ):
            copy = copied(error)
            self.assertEqual((type(copy), str(copy), vars(copy)),
                             (type(error), str(error), vars(error)))
