# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of endpoints, and who may do what with them."""

from cluster import await_that
from pool import POOL, PoolTest


class Customers(PoolTest):
    def customer(self, **more):
        rights = f"endpoint:{self.name}*,subscribe:{self.name}/#"
        principal = self.cluster.token(self.name, rights, **more).at_follower
        self.assertEqual(principal.ok("POST", "/endpoints", self.settings())["owner"], self.name)
        return principal

    def test_a_customer_has_only_its_own(self):
        customer, own = self.customer(limits={"queues": 1}), "/endpoints/" + self.name
        self.create(name="other")
        self.assertEqual(customer.ok("GET", "/endpoints")["count"], 1)
        customer.ok("POST", own + "/test", {})
        for request in (("GET", "/endpoints/other"), ("GET", "/endpoints/other/secret"),
                        ("POST", "/endpoints", self.settings(name="third")),
                        ("PUT", own, {"filters": [self.name, "#"]}), ("PUT", own, {"keep_done": 0}),
                        ("POST", f"/queue/{POOL}/take", {})):
            self.assert_status(customer.ask(*request), 403)
        second = self.settings(name=self.name + "2")
        refusal = customer.ask("POST", "/endpoints", second)
        self.assert_status(refusal, 403)
        self.assertIn("remove endpoints", refusal.reason)

    def test_a_customer_lists_its_stuck_events_and_gives_them_up(self):
        customer, queue = self.customer(), f"/queue/$endpoint%2F{self.name}"
        self.create(name="other")
        for word, attempts in (("dead", 1), ("retrying", 2)):
            self.send(word, job={"attempts": attempts})
            self.answer(self.take(), 400)
        (dead,) = customer.ok("GET", queue + "/dead")["messages"]
        (retrying,) = customer.ok("GET", queue + "/jobs?state=delayed")["jobs"]
        self.assertEqual((dead["payload"], retrying["payload"]), ("dead", "retrying"))
        customer.ok("POST", queue + "/job", {"seq": retrying["seq"], "do": "cancel"})
        self.assertEqual(customer.ok("DELETE", queue + "?only=dead")["settled"], 1)
        self.assertEqual([self.ask("GET")[state] for state in ("dead", "delayed")], [0, 0])
        for request in (("GET", "/queue/$endpoint%2Fother/dead"), ("POST", queue + "/take", {}),
                        ("DELETE", queue.replace("queue", "inbox", 1)),
                        ("DELETE", queue.replace("queue", "bridges", 1)),
                        ("PUT", queue, {"keep_done": 0}), ("PUT", queue, {"backoff": [0.5]})):
            self.assert_status(customer.ask(*request), 403)

    def test_a_wider_endpoint_cannot_be_redirected(self):
        customer, own = self.customer(), "/endpoints/" + self.name
        self.assertIsNone(self.ask("PUT", "", {"filters": ["#"]})["owner"])
        self.assert_status(customer.ask("PUT", own, {"url": "https://example.com"}), 403)
        queue = f"/queue/$endpoint%2F{self.name}"
        seq = self.root.send("elsewhere", "elsewhere")["seq"]
        for path in (own + "/attempts", queue + "/jobs?state=ready", f"{queue}/job?seq={seq}"):
            self.assert_status(customer.ask("GET", path), 403)

    def test_earlier_rights_do_not_cover_endpoints(self):
        self.create()
        old = self.cluster.token("old", "send,read,consume,observe")
        for request in (("GET", "/endpoints"), ("POST", f"/queue/{POOL}/take", {}),
                        ("DELETE", f"/queue/$endpoint%2F{self.name}")):
            self.assert_status(old.ask(*request), 403)

    def test_a_list_is_searched_and_has_the_worst_first(self):
        def names(query):
            page = self.root.at_follower.ok("GET", "/endpoints?" + query)
            return [one["name"] for one in page["endpoints"]]

        for name, status in (("a.well", 200), ("b.failing", 500), ("c.gone", 410)):
            self.create(name=name, filters=[f"{self.name}/{name}"])
            self.send(name, name)
            self.answer(self.take(), status)
        self.assert_nothing_is_due()
        await_that(lambda: names("sort=worst") == ["c.gone", "b.failing", "a.well"])
        self.assertEqual(names("sort=worst&offset=1&limit=1"), ["b.failing"])
        self.assertEqual(names("search=in"), ["b.failing"])  # not the "in" of $endpoint/
        self.assertEqual(names("prefix=well"), [])
        self.assert_status(self.root.ask("GET", "/endpoints?prefix=a&search=b"), 400)
        watcher = self.cluster.token("watcher", "observe").at_follower
        queues = watcher.ok("GET", "/queues?search=$endpoint/&sort=worst")["queues"]
        self.assertEqual([one["endpoint"]["last_status"] for one in queues], [410, 500, 200])
        self.assertNotIn("url", queues[0] | queues[0]["endpoint"])

    def test_a_revoked_token_gets_nothing_more(self):
        self.customer()
        self.root.ok("DELETE", "/tokens/" + self.name)
        self.send("x")
        self.assertIn("revoked", self.await_disabled())
        concern, = await_that(lambda: [
            one for one in self.root.at(self.cluster.leading).ok("GET", "/concerns")["concerns"]
            if (one["kind"], one["name"]) == ("disabled_endpoint", self.name)])
        self.assertIn("hand it over", concern["reason"])
        self.assertNotIn("receiver", concern["advice"])
        self.assert_status(self.root.ask("PUT", f"/endpoints/{self.name}", {"paused": False}), 409)
        orphans, = [one for one in self.root.ok("GET", "/orphans")["orphans"]
                    if one["name"] == self.name]
        self.root.ok("DELETE", f"/orphans/{orphans['id']}?to=root")
        await_that(lambda: self.root.ask("PUT", f"/endpoints/{self.name}", {"paused": False}))
        self.assertIsNone(self.ask("GET")["owner"])
        self.assertEqual(self.deliver(1), ["x"])

    def test_a_narrowed_token_gets_nothing_more(self):
        customer = self.customer()
        self.cluster.change(self.name, allow=["endpoint", f"read:{self.name}/b"])
        self.send("x")
        self.assertIn("lacks", self.await_disabled())
        self.assert_status(customer.ask("PUT", "/endpoints/" + self.name, {"paused": False}), 403)

    def test_a_repeated_creation_changes_nothing(self):
        self.assertEqual(self.create(), self.create())
        self.assert_status(self.root.ask("POST", "/endpoints", self.settings(rate=1)), 409)

    def test_all_secrets_sign_during_the_overlap(self):
        old = self.create()["secret"]
        second, new = (self.ask("POST", "/rotate", {})["secret"] for _ in range(2))
        for word, secrets in (("during", [new, second, old]), ("after", [new])):
            self.send(word)
            (job,) = self.take()
            self.assertEqual(job["endpoint"]["secrets"], secrets)
            self.answer([job])
            self.ask("PUT", "", {"overlap": 0})

    def test_a_kind_with_one_signature_promises_no_overlap(self):
        self.create(sign="github")
        self.assertIsNone(self.ask("POST", "/rotate", {})["overlap_ends"])

    def test_the_audit_has_no_secret(self):
        self.create(url="https://a:HIDDEN@audited.example/HIDDEN?HIDDEN", headers={"a": "HIDDEN"},
                    secret="whsec_" + "HIDDEN" * 8)
        await_that(lambda: "https://audited.example" in str(self.cluster.audit()))
        self.assertNotIn("HIDDEN", str(self.cluster.audit()) + self.cluster.logs())

    def test_wrong_settings_are_named(self):
        for word, values in {
            "url": ("", "example.com", "file:///x", "https://a b", "https://" + "a" * 2048),
            "filters": ([], "a", [1], [""], ["a/#/b"], ["invoice.*"], ["a/+, b"], ["a"] * 257),
            "headers": ({"Host": "a"}, {"a b": ""}, {"a": "1\r\nb: 2"}, {"a": 1},
                        {"a": "x" * 9000}),
            "name": ("", "a/b", ".."), "concurrency": (0, 101), "secret": ("", "?"), "sign": ("x",),
        }.items():
            for value in values:
                with self.subTest(word, value=str(value)[:40]):
                    answer = self.root.ask("POST", "/endpoints", self.settings(**{word: value}))
                    self.assertIn(answer.status, (400, 413))
                    self.assertIn(word.rstrip("s"), answer.text)
