# SPDX-License-Identifier: GPL-3.0-or-later
"""Celery with TLS and a narrow token loses no task when leaders and workers are killed."""

from celery_shop import CeleryTest
from cluster import await_that
from dsmsg import Client
from own_cluster import TOKEN, SecuredCluster

TASKS = 600


class TestCeleryOnce(CeleryTest):
    def setUp(self):
        super().setUp()
        self.cluster = self.enterContext(SecuredCluster(self.folder, "--replication-mode", "async"))
        self.cluster.leader()
        self.root = self.enterContext(Client(self.cluster.addresses, TOKEN, self.folder / "ca.pem"))
        self.root.request("POST", "/tokens", {"name": "root", "allow": ["administer"]})
        rights = [f"send:{self.namespace}.*", f"consume:{self.namespace}.*"]
        made = self.root.request("POST", "/tokens", {"name": "shop", "allow": rights})
        self.token = made["token"]
        urls = [url.replace("http://", f"dsmsgs://:{self.token}@") for url in self.cluster.urls]
        self.url = ";".join(f"{url}/{self.namespace}?ca=ca.pem" for url in urls)
        self.queue = self.root.queue(f"{self.namespace}.celery")

    def test_no_task_is_lost(self):
        self.queue.configure(lease=3, keep_done=600)
        first = self.start_worker()
        id = self.evaluate(f"""
            parts = [work.s(n) for n in range({TASKS})]
            parts.insert({TASKS // 2}, hold.s("go") | add.si(0, 0))
            chord(parts, total.s())().id
        """)
        self.cluster.restart(self.cluster.leader())
        await_that(lambda: "go" in self.runs(), self.logs)
        self.kill(first)
        self.cluster.kill(self.cluster.leader())
        self.start_worker()
        await_that(lambda: self.runs().count("go") == 2, self.logs)
        self.release("go")
        self.assertEqual(self.evaluate(f"app.AsyncResult({id!r}).get(120)"), sum(range(TASKS)))
        self.assertEqual(set(self.runs()), {"go", "total", *map(str, range(TASKS))})
        self.assertEqual(self.runs().count("total"), 1)
        self.assertEqual(self.queue.numbers().dead, 0)

    def test_a_chain_goes_on_after_an_outage_that_is_longer_than_the_timeout(self):
        self.url = self.url.replace("?", "?timeout=2&")
        self.start_worker()
        id = self.evaluate("(hold.s('go') | echo.s()).delay().id")
        self.await_runs(1)
        self.cluster.kill(0, 1, 2)
        self.release("go")
        refusal = self.launch("from celery_app import *; add.apply_async([1, 1], retry=False)")
        self.assertRegex(refusal.stderr, "OperationalError: no definite response")
        self.cluster.restart(0, 1, 2)
        self.assertEqual(self.evaluate(f"app.AsyncResult({id!r}).get(120)"), "go")
        self.assertEqual(self.runs(), ["go", "'go'"])

    def test_tasks_get_no_ttl_although_the_token_cannot_drop_done_ones(self):
        self.evaluate("add.delay(1, 1).id")
        self.assertEqual(self.said, "")
        self.assertEqual([getattr(job, "ttl", None) for job in self.queue.jobs("ready")], [None])

    def test_the_token_is_shown_nowhere_and_a_wrong_one_is_refused(self):
        self.start_worker()
        shown = self.evaluate("""
            inspect = app.control.inspect(timeout=60, limit=1)
            repr([inspect.stats(), inspect.conf(), inspect.report(), app.connection()])
        """)
        self.assertIn("w1@test", shown)
        self.assertNotIn(self.token, shown + self.logs())
        self.url = self.url.replace(self.token, "wrong")
        self.assertIn("HTTP 401", self.launch("from celery_app import *; add.delay(1, 1)").stderr)
