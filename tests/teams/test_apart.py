# SPDX-License-Identifier: GPL-3.0-or-later
"""Queues, webhooks and MQTT stay apart unless a right joins them, and rights can be added."""

from urllib.parse import quote

from cluster import await_that
from owning import URL, OwningTest
from sources import create_hook, deliver
from teams import AUDIT, DAY, Principal

NOT_AUTHORIZED = 0x87


class UsersTest(OwningTest):
    def user(self, name, allow, **more):
        asked = {"name": name, "password": "pass", "allow": allow.split(","), **more}
        self.root.ok("POST", "/mqtt/users", {"users": [asked]})
        self.cluster.await_everywhere()

    def log_in(self, user, client="", **more):
        return self.device(Principal(self.cluster, "pass"), client or user, user=user, **more)

    def concerns(self):
        return {one["kind"]: one for node in range(3)
                for one in self.root.at(node).ok("GET", "/concerns")["concerns"]}


class ReservedNamesTest(UsersTest):
    def assert_no_way_to(self, recipient, principal):
        message = {"recipient": recipient}
        name = quote(recipient, safe="")
        self.root.send("work", f"for {recipient}")
        results = [{"lease": principal.take("work")[0]["lease"], "do": "done"}]
        for request in (
            ("POST", "/send", message),
            ("POST", f"/in/{name}", b"x"),
            ("POST", "/queue/work/settle", {"results": results, "send": [message]}),
            ("PUT", "/queue/work/schedules", {"name": "a", "every": 1, "message": message}),
            ("POST", "/mqtt/publish", {"messages": [{"topic": recipient, "text": "x"}]}),
        ):
            self.assertIn(principal.at_follower.ask(*request).status, (400, 403), request)
        self.assertEqual(self.device(principal, "").publish(recipient, "x"), NOT_AUTHORIZED)
        self.assertEqual(self.device(principal, "", will=(recipient, "x")).code, NOT_AUTHORIZED)

    def test_no_protocol_sends_under_the_names_of_the_cluster(self):
        wide = self.cluster.token("wide", "send,consume,publish:#,publish:$SYS/#")
        for recipient in (AUDIT, "dsmsg.endpoints", "dsmsg.deliveries", "$SYS/broker/uptime",
                          "$endpoint/shop", "$endpoints", "$share/g/a"):
            with self.subTest(recipient):
                self.assert_no_way_to(recipient, wide)
        self.cluster.token("drill", "send:dsmsg.endpoints").send("dsmsg.endpoints", "drill")
        wide.send("$SYS/broker/connection/a/state", "a bridge")

    def test_a_broadcast_needs_its_right_by_name(self):
        for name, allow, status in (("any", "send", 403), ("prefix", "send:a*", 403),
                                    ("crier", "send:all", 200)):
            sender = self.cluster.token(name, allow).at_follower
            self.assert_status(sender.ask("POST", "/send", {"recipient": "all"}), status)
            self.assert_status(sender.ask("POST", "/in/all", b"x"), status)

    def test_a_new_hook_locks_out_no_sender_unasked(self):
        self.root.send("orders", "from the shop")
        create = ("hook", "create", "pay", "--from", "github", "--secret-file", "-",
                  "--to", "orders")
        secret = "a secret that is long enough"
        self.assertIn("--not-exclusive", self.root.dsmsg(*create, stdin=secret, code=2).stderr)
        self.root.send("orders", "still allowed")
        self.root.dsmsg(*create, "--yes", stdin=secret, code=0)
        self.assert_status(self.root.ask("POST", "/send", {"recipient": "orders"}), 403)

    def test_an_exclusive_hook_is_the_only_sender_also_beside_earlier_wills_and_schedules(self):
        mortal = self.device(self.root, "mortal", will=("pushes", "forged"))
        self.root.ok("PUT", "/queue/pushes/schedules", {"name": "a", "every": 2})
        create_hook(self.root, "pushes", "github")
        known = self.root.messages(recipient="pushes")
        mortal.close()
        self.assert_no_way_to("pushes", self.root)
        self.assert_status(deliver(Principal(self.cluster, ""), "pushes", "github", "e1"), 200)
        await_that(lambda: "may send to pushes" in self.cluster.logs())
        later = self.root.messages(recipient="pushes")[len(known):]
        self.assertEqual([one["sender"] for one in later], ["hook:pushes"])
        self.dsmsg("hook", "change", "pushes", "--not-exclusive")
        self.root.send("pushes", "allowed")
        create_hook(self.root, "shared", "github", exclusive=False)
        self.root.send("shared", "allowed, too")
        self.assertNotIn("forgeable_hook", self.concerns())


class ReachTest(UsersTest):
    def test_a_wildcard_that_reaches_only_mqtt_reads_no_job_and_makes_none(self):
        self.user("plug", "publish:#,subscribe:#,publish:named/#,subscribe:named/#")
        self.root.ok("PUT", "/queue/asked", {"filter": "shop/#"})
        self.root.ok("POST", "/endpoints", {"name": "out", "url": URL, "filters": ["+/paid"]})
        away, member, plug = (self.log_in("plug", name, lasts=DAY) for name in "abc")
        for device, subscription in ((away, "#"), (member, "$share/g/#"), (plug, "#")):
            self.assertEqual(device.subscribe(subscription), [1])
        away.leave()
        for recipient in ("mail", "shop/paid", "named/set"):
            self.root.send(recipient, f"real {recipient}", payload=recipient)
        for topic in ("mail", "shop/paid", "named/paid"):
            self.assertEqual(plug.publish(topic, topic), 0)
        self.root.ok("POST", "/mqtt/publish", {"messages": [{"topic": "a", "text": "end"}]})
        seen = [b'"named/set"', b"mail", b"shop/paid", b"named/paid"]
        for device in (plug, member, self.log_in("plug", "a", lasts=DAY)):
            self.assertEqual(device.payloads_until(), seen)

        def senders(queue):
            found = []
            while jobs := self.root.ok("POST", f"/queue/{queue}/take", {"wait": 0.5})["messages"]:
                self.root.settle(queue, jobs)
                found += [(job["sender"], job["recipient"]) for job in jobs]
            return found

        self.assertEqual(senders("mail"), [("unknown", "mail")])
        self.assertEqual(senders("$endpoints"),
                         [("unknown", "shop/paid"), ("user:plug", "named/paid")])
        self.assertEqual(senders("asked"), [("unknown", "shop/paid"), ("user:plug", "shop/paid")])
        cancelled = self.root.ok("GET", "/queue/mail/jobs?state=cancelled")["jobs"]
        self.assertIn("give the user a right that names this topic", cancelled[0]["reason"])

        def withheld():
            return {(one["name"], one["count"])
                    for one in self.root.ok("GET", "/concerns")["concerns"]
                    if one["kind"] == "withheld_jobs"}

        await_that(lambda: withheld() == {("mail", 1), ("$endpoint/out", 1)})

    def test_its_shared_subscription_holds_back_only_what_it_will_get(self):
        self.user("away", "subscribe:#,publish:#", reach="mqtt")
        device = self.log_in("away", lasts=DAY)
        self.assertEqual(device.subscribe("$share/away/held/#"), [1])
        device.leave()
        self.root.ok("POST", "/mqtt/publish", {"messages": [{"topic": "held/a", "text": "x"}]})
        self.root.send("held/a", "not of MQTT")
        self.root.ok("POST", "/cluster/retention", {"filter": "held/#", "max_age": 0.1})
        await_that(lambda: ["mqtt"] == [one.get("id_space")
                                        for one in self.root.messages(recipient="held/a")])


class WithheldTest(UsersTest):
    def test_a_command_that_the_reach_withholds_is_reported_until_the_right_names_it(self):
        remark = self.root.dsmsg("mqtt", "user", "create", "valve", "--password-file", "-",
                                 "--allow", "subscribe:#", stdin="pass", code=0).stderr
        self.assertIn("--reach all", remark)
        self.cluster.await_everywhere()
        everything = self.log_in("valve", "all-topics")
        everything.subscribe("#")
        self.root.send("mail", "a job")
        await_that(lambda: "reach mqtt" in self.dsmsg("mqtt", "why", "all-topics"))
        self.assertFalse({"withheld_messages", "far_reaching_users"} & set(self.concerns()))

        for count, subscription in enumerate(("$share/g/farm/+", "farm/valve"), 1):
            device = self.log_in("valve", f"valve-{count}")
            device.subscribe(subscription)
            self.root.send("farm/valve", subscription, payload="open")
            await_that(lambda: self.concerns().get("withheld_messages", {}).get("count") == count)
        self.assertIn('"farm/valve"', self.concerns()["withheld_messages"]["reason"])

        self.user("valve", "subscribe:#,subscribe:farm/#")
        await_that(lambda: "withheld_messages" not in self.concerns())
        self.root.send("farm/valve", "last", payload="close")
        self.assertEqual(device.message().payload, b'"close"')

    def test_the_reach_all_is_a_choice_without_a_concern(self):
        self.root.ok("PUT", "/queue/any", {})
        self.user("panel", "subscribe:#", reach="all")
        self.user("panel", "subscribe:#,publish:#")
        device = self.log_in("panel")
        device.subscribe("any")
        self.root.send("any", "seen", payload=1)
        self.assertEqual(device.message().payload, b"1")
        self.assertNotIn("far_reaching_users", self.concerns())


class AdministrationTest(UsersTest):
    def test_an_added_right_applies_to_open_connections_and_a_lost_one_closes_them(self):
        self.user("tv", "subscribe:tv/%c/#,publish:tv/#")
        device = self.log_in("tv", "one", will=("tv/will", "gone"))
        self.assertEqual(device.subscribe("#"), [1])
        reader = self.cluster.token("reader", "read:news")
        stream = self.stream(reader.at_follower, "/events")
        self.user("tv", "subscribe:tv/%c/#,publish:tv/#,subscribe:time,publish:asked")
        self.cluster.change("reader", allow=["read:new*", "read:time"])
        self.root.send("time", "noon", payload="noon")
        self.assertEqual(device.message().payload, b'"noon"')
        self.assertEqual(device.publish("asked", "x"), 0)
        await_that(lambda: stream.event()[1].get("msg_id") == "noon")
        self.assertEqual(self.root.messages(recipient="tv/will"), [])

        self.user("tv", "subscribe:tv/%c/#,publish:tv/#,subscribe:time,publish:asked,deny:tv/x")
        self.cluster.change("reader", allow=["read:news"])
        self.assertRaises(ConnectionError, device.message)
        await_that(lambda: stream.event() is None)

    def test_the_command_line_sets_and_shows_the_limits_of_a_user(self):
        self.user("dash", "subscribe:d/#")
        self.dsmsg("mqtt", "user", "dash", "--rate", "50", "--queues", "1")
        self.assertIn("rate 50, queues 1", self.dsmsg("mqtt", "users", "dash"))
        self.cluster.await_everywhere()
        device = self.log_in("dash")
        self.assertEqual(device.subscribe("$share/a/d/#"), [1])
        self.assertGreater(device.subscribe("$share/b/d/#")[0], 0x80)
        self.dsmsg("mqtt", "user", "dash", "--queues", "0")
        self.assertEqual(device.subscribe("$share/b/d/#"), [1])

    def test_a_viewer_sees_jobs_reasons_and_results_and_changes_nothing(self):
        self.root.send_many("mail", 2)
        failed, done = self.root.take("mail", max=2)
        self.root.settle("mail", [failed], "dead", reason="no such address")
        self.root.settle("mail", [done], result="sent")
        viewer = self.cluster.token("support", "observe,read:mail").at_follower
        self.assertIn("no such address", viewer.dsmsg("queue", "mail", "--dead", code=0).stdout)
        shown = viewer.ok("GET", f"/queue/mail/job?seq={done['seq']}")
        self.assertEqual(shown["job"]["result"], "sent")
        viewer.ok("GET", "/queue/mail/schedules")
        for request in (
            ("GET", "/queue/other/jobs"), ("POST", "/queue/mail/take", {}),
            ("PUT", "/queue/mail", {}), ("POST", "/queue/mail/revive", {}),
            ("DELETE", "/queue/mail"),
            ("POST", "/queue/mail/job", {"seq": failed["seq"], "do": "cancel"}),
        ):
            self.assert_status(viewer.ask(*request), 403)
        for allow in ("observe", "read:mail"):
            self.assert_status(self.cluster.token(allow, allow).ask("GET", "/queue/mail/jobs"), 403)

    def test_a_viewer_of_an_endpoint_gets_neither_its_secret_nor_foreign_events(self):
        self.root.ok("POST", "/endpoints", {"name": "shop", "url": URL, "filters": ["shop/#"]})
        jobs = "/queue/$endpoint%2Fshop/jobs?state=dead"
        viewer = self.cluster.token("desk", "observe,read:*")
        viewer.ok("GET", jobs)
        for path in ("/endpoints/shop", "/endpoints/shop/secret"):
            self.assert_status(viewer.ask("GET", path), 403)
        narrow = self.cluster.token("narrow", "observe,read:$endpoint/*")
        self.assert_status(narrow.ask("GET", jobs), 403)
