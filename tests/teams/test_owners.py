# SPDX-License-Identifier: GPL-3.0-or-later
"""What a token owns, and what becomes of it when the token is revoked."""

import json

from cluster import await_that
from owning import ONE_OF_EACH, URL, OwningTest
from teams import DAY


class OwningAndLeavingTest(OwningTest):
    def kept(self, recipient):
        return len(self.root.messages(recipient=recipient))

    def test_every_node_knows_what_a_token_owns_after_a_rotation_a_restart_and_a_snapshot(self):
        self.furnish(self.customer("all"), "all")
        self.root.ok("POST", "/tokens/all/rotate", {})
        self.cluster.restart_all()
        self.cluster.refill(self.cluster.followers[0])
        for node in range(3):
            self.assertEqual(self.owned("all", node), ONE_OF_EACH)
        shown = self.dsmsg("token", "show", "all")
        for line in ("queues 1: all.jobs", "schedules 1: leap day of all.jobs",
                     "endpoints 1: all.main", "retained 1: all/state", "messages to all.*,"):
            self.assertIn(line, shown)
        self.assertEqual(json.loads(self.dsmsg("token", "show", "all", "--json"))["name"], "all")
        self.revoke("all", "?purge=true")

    def test_a_node_counts_the_requests_and_refusals_of_a_token(self):
        user = self.cluster.team("counted")
        for _ in range(3):
            user.ok("POST", "/send", {"recipient": "counted.jobs"})
        self.assert_status(user.ask("POST", "/send", {"recipient": "other"}), 403)
        use = self.root.ok("GET", "/tokens/counted")["use"]
        self.assertEqual((use["requests"], use["refused"], use["subscriptions"]), (4, 1, 0))
        elsewhere = self.root.at_follower.ok("GET", "/tokens/counted")["use"]
        self.assertEqual(set(elsewhere.values()), {0})
        self.assertIn("since its start: requests", self.dsmsg("token", "show", "counted"))
        self.revoke("counted", "?purge=true")

    def test_what_is_removed_is_no_longer_owned(self):
        tidy = self.customer("tidy")
        self.furnish(tidy, "tidy")
        for path in ("/endpoints/tidy.main", "/queue/tidy.jobs?forget=true", "/inbox/tidy.box",
                     "/bridges/tidy.copy", "/retained?topic=tidy/state"):
            tidy.ok("DELETE", path)
        self.device(tidy, "tidy-1").leave()
        await_that(lambda: not self.owned("tidy"), lambda: str(self.owned("tidy")))
        self.revoke("tidy")
        self.assertIsNone(self.orphans("tidy"))

    def test_a_new_token_of_an_old_name_inherits_nothing(self):
        self.furnish(self.customer("old", limits={"queues": 2}), "old")
        self.root.send("old/paid", "old-event")
        self.assertIn("see dsmsg token orphans", self.root.dsmsg("token", "revoke", "old").stderr)
        new = self.customer("old", limits={"queues": 2})
        self.assertFalse(self.device(new, "old-1", lasts=DAY).resumed)
        await_that(lambda: self.root.ok("GET", "/endpoints/old.main")["state"] == "disabled")
        left = ONE_OF_EACH | {"sessions": 0, "subscriptions": 0}
        self.assertEqual(self.orphans("old")["owns"], left)
        self.assertEqual(self.owned("old"), {"sessions": 1})
        self.assertRegex(self.dsmsg("token", "orphans"), r"old .* orphaned +queues 1, schedules 1")

        self.assertEqual(new.ok("GET", "/endpoints")["endpoints"], [])
        for path in ("/endpoints/old.main", "/endpoints/old.main/secret"):
            self.assert_status(new.ask("GET", path), 404)
        self.assert_status(new.ask("PUT", "/endpoints/old.main", {"paused": False}), 404)
        self.assert_status(self.root.ask("PUT", "/endpoints/old.main", {"paused": False}), 409)
        secret = self.root.ok("GET", "/endpoints/old.main/secret")["secret"]
        made = new.ok("POST", "/endpoints", {"name": "old.main", "url": URL, "filters": ["old/#"]})
        self.assertNotEqual(made["secret"], secret)
        self.assertEqual(new.ok("GET", "/endpoints/old.main")["ready"], 0)
        self.assertEqual(self.owned("old"), {"sessions": 1, "endpoints": 1})

    def test_an_heir_gets_everything(self):
        self.furnish(self.customer("first"), "first")
        heir = self.customer("second", "subscribe:first/#,endpoint:first.*")
        self.root.send("first/set", "first-missed", payload="missed")
        for heir_name, status in (("nobody", 400), ("first", 400), ("second&purge=true", 400)):
            self.assert_status(self.root.ask("DELETE", f"/tokens/first?to={heir_name}"), status)
        self.revoke("first", "?to=second")
        self.assertEqual(self.owned("second"), ONE_OF_EACH)
        endpoint = heir.ok("GET", "/endpoints/first.main")
        self.assertEqual((endpoint["owner"], endpoint["state"]), ("second", "active"))
        device = self.device(heir, "first-1", lasts=DAY)
        self.assertTrue(device.resumed)
        self.assertEqual(device.message().payload, b'"missed"')
        self.revoke("second", "?purge=true")

    def test_a_purge_outlives_its_leader_and_leaves_the_counts_as_they_were(self):
        before = self.counts()
        gone = self.customer("gone")
        self.furnish(gone, "gone")
        self.root.send_many("gone/paid", 3000)
        topics = [{"topic": f"gone/{number}", "text": "x"} for number in range(1000)]
        gone.ok("POST", "/retained", {"messages": topics})
        self.root.ok("DELETE", "/tokens/gone?purge=true")
        self.cluster.restart(self.cluster.leading)
        self.cluster.find_leader()
        await_that(lambda: not self.orphans("gone"), lambda: str(self.orphans("gone")))
        self.assertEqual(self.counts() | {"usage": []}, before | {"usage": []})

    def test_orphans_can_be_handed_over_or_purged_later(self):
        for name in ("given", "dropped"):
            self.furnish(self.customer(name), name)
            self.revoke(name)
        self.customer("taker")
        given, dropped = (str(self.orphans(name)["id"]) for name in ("given", "dropped"))
        self.assertIn("messages to dropped.*,", self.dsmsg("token", "orphans", dropped))
        self.dsmsg("token", "orphans", given, "--to", "taker")
        refused = self.root.dsmsg("token", "orphans", dropped, "--purge", code=2)
        self.assertIn("messages to dropped.*,", refused.stderr)
        self.dsmsg("token", "orphans", dropped, "--purge", "--yes")
        await_that(lambda: not self.orphans("given") and not self.orphans("dropped"))
        self.assertEqual(self.owned("taker").keys(), {*ONE_OF_EACH} - {"sessions", "subscriptions"})
        self.assertEqual((self.kept("given.jobs"), self.kept("dropped.jobs")), (1, 0))
        self.assert_status(self.root.ask("DELETE", f"/orphans/{dropped}?purge=true"), 404)
        self.revoke("taker", "?purge=true")

    def test_a_purge_spares_the_names_and_queues_of_others_but_no_own_message(self):
        leaver = self.customer("both", "send:foreign,send:watched,read:watched")
        worker = self.cluster.token("everywhere", "consume:*")
        self.cluster.token("watcher", "read:watched")
        for principal in (leaver, worker):
            principal.ok("POST", "/queue/both.jobs/take", {})
            principal.ok("POST", "/inbox/both.box/ack", {"seq": 0})
        recipients = ("both.jobs", "both.box", "watched", "foreign", "both.other")
        for recipient in recipients:
            leaver.send(recipient, f"to-{recipient}")
        self.revoke("both", "?purge=true")
        self.assertEqual([self.kept(one) for one in recipients], [0, 0, 1, 1, 0])
        self.assertEqual(self.owned("everywhere"), {"queues": 1, "cursors": 1})
        self.root.send("both.jobs", "later")
        self.assertEqual([job["msg_id"] for job in worker.take("both.jobs", max=9)], ["later"])

    def test_a_purge_awaits_a_running_job_and_takes_the_predecessors_of_graphs(self):
        leaver, worker = self.customer("graph"), self.cluster.token("shared", "consume:*")
        leaver.ok("POST", "/send/graph", {"messages": [
            {"recipient": "graph.parts", "msg_id": "done"},
            {"recipient": "graph.parts", "msg_id": "running"},
            {"recipient": "graph.totals", "job": {"after": ["done", "running"]}}]})
        worker.settle("graph.parts", worker.take("graph.parts"))
        running = worker.take("graph.parts")
        self.root.ok("DELETE", "/tokens/graph?purge=true")
        await_that(lambda: self.kept("graph.parts") == 1)
        self.assertTrue(self.orphans("graph"))
        worker.settle("graph.parts", running)
        await_that(lambda: not self.orphans("graph"))
        self.assertEqual((self.kept("graph.parts"), self.kept("graph.totals")), (0, 0))

    def test_a_purge_leaves_what_came_after_the_revocation(self):
        self.furnish(self.customer("former"), "former")
        self.revoke("former")
        self.root.send("former.jobs", "for the next owner")
        self.root.ok("DELETE", f"/orphans/{self.orphans('former')['id']}?purge=true")
        await_that(lambda: not self.orphans("former"))
        jobs = self.customer("former").take("former.jobs", max=9)
        self.assertEqual([job["msg_id"] for job in jobs], ["for the next owner"])

    def test_a_purge_lets_no_finished_job_run_again(self):
        shop = self.cluster.token("shop", "send:pay")
        worker = self.cluster.token("w1", "consume:pay")
        done, waiting = (shop.send("pay", f"charge {number}")["seq"] for number in (1, 2))
        worker.settle("pay", worker.take("pay"))
        worker.ok("POST", "/inbox/pay/ack", {"seq": done})
        self.root.ok("DELETE", "/tokens/w1?purge=true")
        await_that(lambda: self.orphans("w1")["state"] == "orphaned")
        worker = self.cluster.token("w2", "consume:pay")
        self.assertEqual([job["seq"] for job in worker.take("pay", max=9)], [waiting])
        unread = worker.ok("GET", "/inbox/pay")["messages"]
        self.assertEqual([one["seq"] for one in unread], [waiting])

    def test_a_purge_removes_events_also_after_an_administrator_has_resumed_their_endpoint(self):
        app = self.cluster.token("app", "publish:acme/#")
        acme = self.cluster.token("acme", "endpoint:acme.*,subscribe:acme/#")
        acme.ok("POST", "/endpoints", {"name": "acme.a", "url": URL, "filters": ["acme/#"]})
        app.send("acme/paid", "invoice")
        self.root.ok("PUT", "/endpoints/acme.a", {"paused": True})
        self.cluster.change("acme", allow=["endpoint:acme.*", "subscribe:acme/paid"])
        self.assertIsNone(self.root.ok("PUT", "/endpoints/acme.a", {"paused": False})["owner"])
        self.revoke("acme", "?purge=true")
        self.assert_status(self.root.ask("GET", "/endpoints/acme.a"), 404)
        self.assertEqual(self.kept("acme/paid"), 0)

    def test_an_orphan_keeps_its_jobs_for_its_next_user(self):
        reader = self.customer("lab", "subscribe:feed/#")
        reader.ok("PUT", "/queue/lab.try", {"filter": "feed/#"})
        reader.ok("POST", "/endpoints", {"name": "lab.a", "url": URL, "filters": ["feed/#"]})
        reader.ok("PUT", "/bridges/lab.copy", {"engine": "t", "direction": "out", "needed": True})
        self.root.ok("POST", "/cluster/retention", {"filter": "feed/#", "max_messages": 2})
        self.root.send_many("feed/a", 20)
        self.revoke("lab")
        await_that(lambda: "its token is revoked" in self.root.dsmsg("status").stdout)
        self.root.ok("DELETE", "/endpoints/lab.a")

        heir = self.cluster.token("next", "consume:lab.try,subscribe:feed/#")
        heir.settle("lab.try", heir.take("lab.try", max=5))
        self.assertEqual(self.owned("next"), {"queues": 1})
        self.root.ok("POST", "/cluster/retention", {"recipient": "fed", "max_messages": 1})
        self.root.send_many("fed", 5)
        await_that(lambda: self.kept("fed") == 1)
        self.assertEqual(self.kept("feed/a"), 20)  # the orphaned bridge has forwarded none
        self.root.ok("DELETE", "/bridges/lab.copy")
        await_that(lambda: self.kept("feed/a") == 15)
        self.assertEqual(heir.ok("GET", "/queue/lab.try")["ready"], 15)

    def test_the_jobs_of_a_revoked_worker_wait_for_the_next_one(self):
        self.cluster.token("leaked", "consume:orders").ok("POST", "/queue/orders/take", {})
        self.revoke("leaked")
        self.root.ok("POST", "/cluster/retention", {"recipient": "order*", "max_messages": 1})
        self.root.send_many("orders", 5)
        self.root.send_many("ordered", 5)
        await_that(lambda: self.kept("ordered") <= 1)
        fresh = self.cluster.token("fresh", "consume:orders")
        self.assertEqual(len(fresh.take("orders", max=9)), 5)

    def test_a_deleted_user_loses_its_sessions_and_publishes_no_will(self):
        user = {"name": "meter", "password": "pass", "allow": ["publish:m/#", "subscribe:m/#"]}
        self.root.ok("POST", "/mqtt/users", {"users": [user]})
        self.cluster.await_everywhere()
        meter = type(self.root)(self.cluster, "pass")
        device = self.device(meter, "meter-1", user="meter", lasts=DAY, will=("m/will", "gone"))
        self.assertEqual(device.subscribe("$share/g/m/#"), [1])
        self.assertEqual(self.owned("user:meter"), {"sessions": 1, "subscriptions": 1, "queues": 1})
        self.root.ok("POST", "/mqtt/users", {"users": [{"name": "meter", "remove": True}, user]})
        await_that(lambda: not self.orphans("user:meter"))
        self.assertEqual(self.root.ok("GET", "/mqtt/sessions?id=meter-1")["sessions"], [])
        self.assertNotIn("$share/g/m/#", self.counts()["queues"])
        self.assertEqual(self.kept("m/will"), 0)


class SchedulesTest(OwningTest):
    def sent(self, queue):
        return self.root.ok("GET", f"/queue/{queue}")["totals"]["sent"]

    def tick(self, principal, queue, name="one"):
        principal.ok("PUT", f"/queue/{queue}/schedules", {"name": name, "every": 1})

    def ticks_during(self, queue, seconds):
        """Counts by the ticks of a neighbour, which thereby must not be held up."""
        self.tick(self.root, "metronome")
        start, before = self.sent("metronome"), self.sent(queue)
        await_that(lambda: self.sent("metronome") >= start + seconds)
        return self.sent(queue) - before

    def test_ticks_keep_to_the_rate_of_their_token_also_as_orphans(self):
        busy = self.customer("busy")
        for number in range(40):
            self.tick(busy, "busy.poll", str(number))
        self.cluster.change("busy", limits={"rate": 3})
        self.assertIn(self.ticks_during("busy.poll", 3), range(3, 21))
        self.revoke("busy")
        self.assertIn(self.ticks_during("busy.poll", 3), range(3, 21))
        self.assertIn('"busy" has reached its limit rate = 3', self.cluster.logs())

    def test_ticks_wait_for_the_right_to_send_and_for_room(self):
        self.tick(self.customer("shop"), "shop.poll")
        self.cluster.change("shop", allow=["consume:shop.*"])
        self.assertEqual(self.ticks_during("shop.poll", 3), 0)
        await_that(lambda: '"shop.poll" has 1 late schedule' in self.root.dsmsg("status").stdout)
        quota = self.sent("shop.poll") + 2
        rule = {"recipient": "shop.poll", "max_messages": quota, "quota": True}
        self.root.ok("POST", "/cluster/retention", rule)
        self.cluster.change("shop", allow=["send:shop.*"])
        self.ticks_during("shop.poll", 3)
        self.assertEqual(self.sent("shop.poll"), quota)
