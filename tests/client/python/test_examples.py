# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples do what they promise, although their workers are killed."""

import http.client
import json
import os
import re
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

from cluster import await_that
from own_cluster import ClusterTest
from processes import spawn
from sources import OTHER_SECRET, SECRET, headers_of

EXAMPLES = Path(__file__).parents[3] / "examples"


class TestExamples(ClusterTest):
    def start(self, example, *arguments, **more):
        environment = {
            **os.environ,
            "DSMSG_NODES": self.cluster.addresses,
            "WEBHOOK_SECRET": SECRET,
        }
        program = [sys.executable, EXAMPLES / example, *arguments]
        return spawn(self, *program, env=environment, text=True, **more)

    def test_webhooks_are_booked_once(self):
        endpoint = self.start("webhooks/webhooks.py", "serve", "0", stdout=subprocess.PIPE,
                              stderr=subprocess.DEVNULL)
        port = int(endpoint.stdout.readline().rpartition(":")[2])

        def deliver(id, body, secret=SECRET):
            headers = headers_of("standard", id, body, secret)
            headers["webhook-signature"] = "v1,b2xk " + headers["webhook-signature"].split()[1]
            with closing(http.client.HTTPConnection("127.0.0.1", port, timeout=30)) as connection:
                connection.request("POST", "/", body, headers)
                return connection.getresponse().status

        def pay(number):
            return deliver(f"pay-{number}", json.dumps({"account": "anna", "cents": 1}).encode())

        self.assertEqual(deliver("forged", b"{}", OTHER_SECRET), 401)
        self.assertEqual(deliver("broken", b"{"), 400)
        database = f"{self.cluster.folder}/payments.db"
        worker = self.start("webhooks/webhooks.py", "work", database)

        def booked():
            try:
                with closing(sqlite3.connect(database, timeout=30)) as accounts:
                    return accounts.execute("SELECT cents FROM accounts").fetchone()[0]
            except (sqlite3.OperationalError, TypeError):
                return 0  # no table, or no payment yet

        with ThreadPoolExecutor(8) as senders:
            answers = senders.map(pay, [number for number in range(100)] * 3)
            for least in (10, 40):
                await_that(lambda least=least: booked() >= least)
                worker.kill()
                worker.wait()
                worker = self.start("webhooks/webhooks.py", "work", database)
            self.assertEqual(set(answers), {204})
        await_that(lambda: self.client.request("GET", "/queue/payments")["ready"] == 0)
        await_that(lambda: booked() == 100)
        self.assertEqual(len(self.stored("payments")), 100)

    def test_jobs_of_a_customer_keep_their_order(self):
        steps = [str(number) for number in range(12)]
        for customer in ("anna", "ben", "cleo"):
            self.assertEqual(self.start("jobs-in-order/jobs.py", "add", customer, *steps).wait(), 0)
        log = self.cluster.folder / "jobs.log"

        def done():  # a killed worker may have printed "done" without settling the job
            lines = re.findall(r"(?m)^(?:anna|ben|cleo): \d+ is done$", log.read_text())
            return list(dict.fromkeys(lines))

        with open(log, "a") as output:
            workers = [
                self.start("jobs-in-order/jobs.py", "work", stdout=output) for _ in range(2)
            ]
            await_that(lambda: len(done()) > 6)
            self.assertRegex(log.read_text(), "begins\n.* begins\n")  # side by side
            workers[0].kill()
            await_that(lambda: len(done()) == 36)
        for customer in ("anna", "ben", "cleo"):
            own = [line.split()[1] for line in done() if line.startswith(customer + ":")]
            self.assertEqual(own, steps)
