# SPDX-License-Identifier: GPL-3.0-or-later
"""Which events the cluster hands to deliverers, and when."""

import time

from cluster import await_that
from pool import POOL, URL, PoolTest


class Handing(PoolTest):
    def test_each_endpoint_gets_a_message_once(self):
        self.send("earlier")
        secret = self.create(filters=[f"{self.name}/#", f"{self.name}/a", "+/a"],
                             headers={"X-Team": "7"})["secret"]
        self.create(name="all", filters=[f"{self.name}/a"])
        self.send("both")
        jobs = {job["endpoint"]["name"]: job for job in self.take()}
        self.assertEqual(jobs[self.name]["endpoint"], {
            "name": self.name, "url": URL, "sign": "standard", "secrets": [secret],
            "headers": {"X-Team": "7"}, "pass_headers": []})
        self.assertEqual(self.answer(list(jobs.values())), ["both", "both"])
        self.assertEqual(self.ask("GET")["totals"]["sent"], 1)
        self.assert_nothing_is_due()

    def test_endpoints_take_turns(self):
        self.create()
        self.create(name="small", filters=["small"])
        self.root.send_many(self.name, 50)
        self.answer(self.take())
        self.root.send("small", "small")
        self.assertIn("small", [self.take(max=1)[0]["msg_id"] for _ in range(2)])

    def test_only_a_working_receiver_gets_several_at_once(self):
        self.create(concurrency=4)
        self.root.send_many(self.name, 20)
        counts = [len(self.answer(self.take(), status)) for status in (200, 500, 500, 200, 200)]
        self.assertEqual(counts, [1, 4, 1, 1, 4])

    def test_retry_after_only_lengthens_the_backoff(self):
        self.create(backoff=[100])
        for least in (1, 2, 3, 1000):
            self.send(str(least))
            self.answer(self.take(), 500, retry_after=least)
        longest, *others = [one["due"] - one["ended"]
                            for one in self.ask("GET", "/attempts")["attempts"]]
        self.assertTrue(999 < longest < 1200 and 99 < min(others) and max(others) < 120, others)
        self.assertGreater(max(others) - min(others), 0.05, "there is no jitter")
        self.ask("PUT", "", {"url": URL + "/mended"})
        self.assertEqual(len(self.deliver(4)), 4)

    def test_a_pause_and_a_rate_hold_all_events_back(self):
        self.create(backoff=[0], rate=2, rate_period=1)
        self.root.send_many(self.name, 2)
        began = time.monotonic()
        self.answer(self.take(), 429, pause=0.4)
        for seconds in (0.39, 0.98):
            self.answer(self.take())
            self.assertGreater(time.monotonic() - began, seconds)

    def test_a_person_need_not_await_a_long_pause(self):
        self.create()
        self.send("x")
        for request in (("POST", "/replay", {"failed": True}), ("PUT", "", {"paused": False}),
                        ("POST", "/test", {"payload": "test"})):
            self.assertEqual(self.answer(self.take(), 429, pause=3600, retry_after=3600), ["x"])
            self.assert_nothing_is_due()
            self.ask(*request)
        self.assertEqual(self.deliver(1), ["test"])

    def test_a_dead_deliverer_costs_no_attempt(self):
        self.create(attempts=1)
        self.send("x")
        self.take(lease=0.1)
        self.assertEqual([job["attempt"] for job in self.take()], [1])
        self.assertEqual(self.ask("GET")["state"], "active")

    def test_gone_disables_and_keeps_the_order(self):
        self.create(attempts=1)
        for word in "ab":
            self.send(word, key="k")
        self.answer(self.take(), 410)
        self.assertIn("410", self.await_disabled())
        self.send("c", key="k")
        self.assertIsNone(self.ask("PUT", "", {"paused": False})["disabled"])
        self.assertEqual(self.deliver(3), list("abc"))

    def test_long_failure_disables_also_after_an_election(self):
        self.create(attempts=0, backoff=[0.1], disable_after=0.1)
        self.send("x")
        for _ in range(5):
            self.answer(self.take(), 0)
        self.cluster.hand_over(self.cluster.followers[0])
        self.assertIn("5 attempts", self.await_disabled())
        self.assertEqual(self.ask("GET")["ready"], 1)

    def test_new_filters_begin_now_and_lose_nothing_unasked(self):
        a, b = self.name + "/a", self.name + "/b"
        self.create(filters=[a], paused=True)
        self.root.send_many(a, 9000)
        self.send("unsubscribed", "b")
        self.ask("PUT", "", {"filters": [a, b]})
        self.send("subscribed", "b")
        self.assertEqual(self.ask("GET")["ready"], 9001)
        self.assert_status(self.root.ask("PUT", "/endpoints/" + self.name, {"filters": [b]}), 409)
        self.ask("PUT", "", {"filters": [b], "drop_unmatched": True, "paused": False})
        self.assertEqual(self.deliver(1), ["subscribed"])
        self.assertEqual(self.ask("GET")["totals"]["dropped"], 9000)
        self.assertEqual(self.ask("POST", "/replay", {"since": 0})["replayed"], 1)
        self.ask("PUT", "", {"filters": [a], "drop_unmatched": True})
        self.assertEqual([one["topic"] for one in self.ask("GET", "/attempts")["attempts"]], [b])

    def test_a_removed_endpoint_spoils_no_other_result(self):
        self.create()
        self.create(name="gone")
        self.send("x")
        results = [{"lease": job["lease"], "do": "done"} for job in self.take()]
        self.root.ok("DELETE", "/endpoints/gone")
        settled = self.deliverer.ok("POST", f"/queue/{POOL}/settle", {"results": results})
        self.assertCountEqual([one["status"] for one in settled["results"]], ["ok", "lost"])
        self.assertEqual(self.root.ok("GET", "/queues")["count"], 1)

    def test_retention_spares_what_is_undelivered(self):
        self.create(filters=["other", self.name + "/#"], backoff=[1000])
        for word, status in (("failed", 500), ("done", 200)):
            self.send(word)
            self.answer(self.take(), status)
        self.root.ok("POST", "/cluster/retention", {"filter": self.name + "/#", "max_age": 0.01})
        await_that(lambda: len(self.ask("GET", "/attempts")["attempts"]) == 1)
        self.assertEqual(self.ask("POST", "/replay", {"since": 0})["replayed"], 1)
        self.assertEqual(self.deliver(1), ["failed"])

    def test_all_outlives_a_snapshot_and_a_restart(self):
        self.create(filters=["other", self.name + "/#"], backoff=[0])
        self.send("x")
        self.answer(self.take(), 500, body="no")
        before = self.ask("GET", "/attempts"), self.ask("GET")["failing_since"]
        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.restart_all()
        await_that(lambda: self.root.ask("POST", "/cluster/transfer", {"to": f"n{emptied}"})
                   and self.cluster.leader() == emptied)
        self.cluster.find_leader()
        self.assertEqual((self.ask("GET", "/attempts"), self.ask("GET")["failing_since"]), before)
        self.assertEqual(self.deliver(1), ["x"])


class Replaying(PoolTest):
    def test_one_the_failed_and_all_since_a_time(self):
        self.send("earlier")
        self.create(backoff=[1000])
        for word, status, attempts in (("a", 200, 1), ("b", 500, 1), ("c", 500, 2), ("d", 200, 1)):
            self.send(word, job={"attempts": attempts}, id_space="shop/1")
            pause = {"retry_after": 1000} if status == 500 else {}  # or a success ends the wait
            self.answer(self.take(), status, body=word.upper(), **pause)
        self.send("tomorrow", delay=86400)
        failed = self.ask("GET", "/attempts?failed=true")["attempts"]
        self.assertEqual([(one["state"], one["answer"]) for one in failed], [
            ("delayed", {"status": 500, "duration": 0.25, "body": "C"}),
            ("dead", {"status": 500, "duration": 0.25, "body": "B"})])
        for asked, words in (({"failed": True}, "bc"),
                             ({"id": f"@shop%252F1/{self.name}%2Ea"}, "a"),
                             ({"since": 0}, "abcd"), ({"since": failed[1]["ended"]}, "cd"),
                             ({"since": 0, "until": failed[1]["ended"]}, "ab")):
            self.assertEqual(self.ask("POST", "/replay", asked)["replayed"], len(words), asked)
            self.assertEqual(self.deliver(len(words)), list(words))

    def test_thousands(self):
        self.create(concurrency=100)
        self.root.send_many(self.name, 2500)
        self.deliver(2500)
        pages = [self.ask("GET", "/attempts?limit=400")]
        while pages[-1]["next"]:
            pages.append(self.ask("GET", "/attempts?limit=400&after=" + pages[-1]["next"]))
        seqs = [one["seq"] for page in pages for one in page["attempts"]]
        self.assertEqual(seqs, list(range(seqs[0], seqs[0] - 1000, -1)))
        self.assertEqual(self.ask("POST", "/replay", {"since": 0})["replayed"], 2500)
        self.assertEqual(self.ask("GET")["ready"], 2500)

    def test_a_test_goes_first_and_once(self):
        self.create()
        self.send("real")
        self.create(name="everything", filters=["#"])
        seq = self.ask("POST", "/test", {"payload": "test"})["seq"]
        self.assertEqual(self.answer(self.take(), 500), ["test"])
        (attempt,) = self.ask("GET", f"/attempts?seq={seq}")["attempts"]
        self.assertEqual(attempt["state"], "cancelled")
        self.assertEqual(self.ask("POST", "/replay", {"since": 0})["replayed"], 0)
