# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters over HTTP: pages, streams, queues, inboxes, retention and rights."""

import os
import threading
import unittest

from cluster import await_that
from dsmsg import Client, Draft
from teams import TeamsTest


class TopicsTest(TeamsTest):
    options = ("--replication-mode", "async")

    def send(self, *topics):
        for topic in topics:
            self.root.ok("POST", "/send?ack=quorum", {"recipient": topic})

    def recipients(self, path, principal=None):
        page = (principal or self.root.at_follower).ok("GET", path + "&consistency=linearizable")
        return [one["recipient"] for one in page["messages"]]

    def finish(self, queue, count):
        jobs = []
        while len(jobs) < count:
            jobs += self.root.at_follower.take(queue, max=count - len(jobs))
        results = [{"lease": job["lease"], "do": "done"} for job in jobs]
        self.root.ok("POST", f"/queue/{queue}/settle", {"results": results})
        return [job["recipient"] for job in jobs]

    def test_an_empty_page_passes_other_messages_on_request(self):
        self.send("skip/a/1", "skip/b/1", "skip/b/2")
        reader = self.root.at_follower
        page = reader.ok("GET", "/messages?filter=skip/%23&consistency=linearizable")
        first, _, last = (one["seq"] for one in page["messages"])

        def next_after(query):
            return reader.ok("GET", f"/messages?consistency=linearizable&{query}")["next_after"]

        for wanted in ("filter=skip/a/%23", "recipient=skip/a/1"):
            self.assertEqual(next_after(f"{wanted}&after=0&advance=true"), first)
            self.assertEqual(next_after(f"{wanted}&after={first}"), first)
            self.assertEqual(next_after(f"{wanted}&after={first}&advance=true&wait=0.1"), last)
            self.assertEqual(next_after(f"{wanted}&after={last + 9}&advance=true"), last + 9)

    def test_pages_in_each_direction(self):
        self.send("p", "p/1/paid", "p/2/sent", "p//paid", "p/1/paid/x", "pp/1/paid")
        for text, expected in (
            ("p/+/paid", ["p/1/paid", "p//paid"]),
            ("p/%2B/sent", ["p/2/sent"]),
            ("p/1/%23", ["p/1/paid", "p/1/paid/x"]),
            ("p/%23", ["p", "p/1/paid", "p/2/sent", "p//paid", "p/1/paid/x"]),
            ("p", ["p"]),
        ):
            with self.subTest(text):
                self.assertEqual(self.recipients(f"/messages?filter={text}"), expected)
                backwards = self.recipients(f"/messages?filter={text}&before=999999")
                self.assertEqual(backwards, expected[::-1])
        self.assertNotIn("dsmsg.audit", self.recipients("/messages?filter=%23"))
        self.assertEqual(len(self.dsmsg("messages", "--filter", "p/+/paid").splitlines()), 2)
        for wrong in ("", "a/%23/b", "a%2Bb", "x" * 257):
            self.assert_status(self.root.ask("GET", f"/messages?filter={wrong}"), 400)

    def test_a_rare_topic_is_found_in_one_page_behind_many_others(self):
        self.send("rare/1/x")
        for _ in range(100):
            batch = [{"recipient": f"often/{n}", "payload": "." * 1000} for n in range(100)]
            self.root.ok("POST", "/send/batch", {"messages": batch})
        self.send("rare/2/x")
        for text in ("rare/%23", "+/+/x"):
            self.assertEqual(self.recipients(f"/messages?filter={text}")[-1:], ["rare/2/x"])

    def test_streams(self):
        events = self.stream(self.root.at_follower, "/events?filter=s/+")
        socket = self.held(self.root.websocket())
        self.assertEqual(socket.ask(type="sub", sub=1, credit=9, filter="s/+")["type"], "sub")
        self.send("s", "s/1/2", "s/1")
        self.assertIn("'s/1'", str(socket.frame()["messages"][0]))
        self.assertRegex(
            str(await_that(lambda: "recipient" in str(e := events.event()) and e)), "s/1[^/]"
        )
        self.assertEqual(socket.ask(type="sub", sub=2, filter="s+")["type"], "error")

    def test_queues_share_their_messages(self):
        self.send("o/1/paid")
        self.root.at_follower.ok("PUT", "/queue/billing", {"filter": "o/+/paid"})
        self.dsmsg("queue", "stock", "--filter", "o/#", "--from-first")
        self.send("billing", "o/2/paid", "o/2/sent")
        self.assertEqual(self.finish("billing", 1), ["o/2/paid"])
        self.cluster.refill(self.cluster.followers[0])
        self.cluster.hand_over(self.cluster.followers[0])
        self.assertEqual(self.root.ok("GET", "/queue/billing")["ready"], 0)
        self.assert_status(self.root.ask("PUT", "/queue/stock", {"filter": "other"}), 409)
        self.assertEqual(self.finish("stock", 3), ["o/1/paid", "o/2/paid", "o/2/sent"])
        settings = self.root.ok("PUT", "/queue/billing", {"filter": None, "from": "first"})
        self.assertNotIn("filter", settings["settings"])
        self.assertEqual(self.finish("billing", 1), ["billing"])

    @unittest.skipIf(os.getenv("DSMSG_TEST_EMULATED"), "QEMU refuses the clone() of QProcess.")
    def test_two_queues_send_their_own_successors_of_one_message(self):
        for queue in ("left", "right"):
            self.root.ok("PUT", f"/queue/{queue}", {"filter": "both/#"})
        self.send("both/1")
        client = Client(self.cluster.addresses, self.root.secret)
        threading.Thread(target=client.work, args=("left", lambda _: Draft(1, "sum"))).start()
        self.addCleanup(client.stop)
        await_that(lambda: self.root.messages(recipient="sum"))
        self.dsmsg("work", "right", "--exec", "echo 2", "--send-output", "sum", "--drain")
        self.assertEqual(len(self.root.messages(recipient="sum")), 2)
        self.assertEqual(next(client.subscribe(filter="both/+")).recipient, "both/1")

    def test_retention_spares_what_any_queue_has_open(self):
        self.root.ok("PUT", "/queue/slow", {"filter": "r/a"})
        self.root.ok("PUT", "/queue/r%2Fa", {"keep_done": 0})
        self.send("r/a", "r/b", "r/c", "r/d", "rr")
        self.finish("r%2Fa", 1)
        self.dsmsg("retention", "--filter", "r/#", "--max-messages", "1", "--yes")
        await_that(lambda: self.recipients("/messages?filter=r/%23") == ["r/a", "r/d"])
        rules = self.root.ok("GET", "/cluster/retention")
        self.assertEqual((rules["rules"], rules["filter_rules"][0]["filter"]), ([], "r/#"))
        self.finish("slow", 1)
        await_that(lambda: self.recipients("/messages?filter=r/%23") == ["r/d"])
        self.assertEqual(self.recipients("/messages?filter=rr"), ["rr"])
        self.dsmsg("retention", "--filter", "r/#", "--clear")
        self.assertNotIn("filter_rules", self.root.ok("GET", "/cluster/retention"))
        wrong = {"filter": "r/#", "forget_ids_after": 1}
        self.assert_status(self.root.ask("POST", "/cluster/retention", wrong), 400)

    def test_a_filter_does_not_hide_the_jobs_that_wait_for_a_new_queue(self):
        self.send("waited")
        self.assert_status(self.root.ask("PUT", "/queue/waited", {"filter": "w/#"}), 409)
        self.assertEqual(self.finish("waited", 1), ["waited"])
        self.root.ok("PUT", "/queue/waited", {"filter": "w/#"})

    def test_an_inbox(self):
        self.send("i/old")
        self.dsmsg("inbox", "watch", "--rewind", "now", "--filter", "i/+")
        self.send("watch", "i/new", "i/new/deep")
        self.assertEqual(self.recipients("/inbox/watch?"), ["i/new"])
        self.root.at_follower.ok("POST", "/inbox/watch/cursor", {"seq": 0})
        self.assertEqual(self.recipients("/inbox/watch?"), ["i/old", "i/new"])
        await_that(lambda: self.root.ok("GET", "/inboxes?search=watch")["inboxes"][0]["lag"] == 2)
        self.root.ok("DELETE", "/inbox/watch")
        self.assertEqual(self.recipients("/inbox/watch?"), ["watch"])

    def test_a_complete_page_needs_the_right_to_all_that_matches(self):
        narrow = self.cluster.token("narrow", "read:whole/a/*")
        wide = self.cluster.token("wide", "read")
        self.send("whole/a/1", "whole/b/1")
        for query in ("filter=whole/a/%2B", "recipient=whole/a/1"):
            path = f"/messages?complete=true&{query}"
            self.assertEqual(self.recipients(path, narrow), ["whole/a/1"])
        missing = {"filter=whole/%2B/1": "read:whole/*", "sender=root": "read:*", "": "read:*"}
        for query, right in missing.items():
            answer = narrow.at_follower.ask("GET", f"/messages?complete=true&{query}")
            self.assert_status(answer, 403)
            self.assertIn(right, answer.text)
            self.assertEqual("filter" in answer.text, "filter" in query)
            narrow.ok("GET", f"/messages?complete=false&{query}")
            wide.ok("GET", f"/messages?complete=true&{query}")

    def test_rights_apply_to_what_is_delivered(self):
        reader = self.cluster.token("reader", "read:home/a/*,consume:mine")
        self.send("home/a/1", "home/b/1")
        self.assertEqual(self.recipients("/messages?filter=home/%23", reader), ["home/a/1"])
        self.assert_status(reader.ask("GET", "/messages?filter=work/%23"), 403)
        self.assert_status(reader.ask("PUT", "/queue/mine", {"filter": "home/+/1"}), 403)
        reader.ok("PUT", "/queue/mine", {"filter": "home/a/+"})
        self.root.ok("PUT", "/queue/mine", {"filter": "home/+/1", "from": "first"})
        self.root.ok("POST", "/inbox/mine/cursor", {"seq": 0, "filter": "home/+/1"})
        self.cluster.await_everywhere()
        for request in (
            ("POST", "/queue/mine/take", {}),
            ("GET", "/queue/mine/jobs?state=ready"),
            ("GET", "/queue/mine/job?seq=1"),
            ("GET", "/inbox/mine"),
            ("POST", "/inbox/mine/ack", {"seq": 1}),
            ("POST", "/inbox/mine/cursor", {"seq": "last"}),
            ("DELETE", "/inbox/mine"),
        ):
            answer = reader.at_follower.ask(*request)
            self.assert_status(answer, 403)
            self.assertIn("read:home/*", answer.text)
