# SPDX-License-Identifier: GPL-3.0-or-later
"""Flows on real nodes: narrow tokens, followers, elections, and the command line."""

import json
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from teams import TeamsTest

MANY = 12_000


def fan_out(name, children):
    rows = [{"recipient": f"{name}.rows", "msg_id": f"{name}-{row}"} for row in range(children)]
    return [*rows, {"recipient": f"{name}.sums", "job": {"after": [row["msg_id"] for row in rows]},
                    "msg_id": f"{name}-sum"}]


class FlowsTest(TeamsTest):
    def planned(self, name, worker, children, **job):
        """The request by which the job `name` returns its children."""
        self.root.send(f"{name}.plans", name, group="acme", job={"ref": f"of {name}", **job})
        (plan,) = worker.take(f"{name}.plans")
        body = {"results": [{"lease": plan["lease"], "do": "done"}],
                "send": fan_out(name, children)}
        return "POST", f"/queue/{name}.plans/settle", body

    def test_a_token_sees_and_changes_only_what_its_rights_cover(self):
        team = self.cluster.team("a")
        team.ok(*self.planned("a", team, 2))
        team.settle("a.rows", team.take("a.rows"), "dead", reason="a secret")
        sender = self.cluster.token("sender", "send:a.plans,read:a.plans").at_follower
        shown = sender.ask("GET", "/flow?id=a")
        self.assertEqual(shown.body["flow"]["jobs"]["total"], 4)
        self.assertNotRegex(shown.text, "secret|a.rows|a-0")
        self.assertEqual(sender.ask("GET", "/flow?id=a-0").status, 404)
        planner = self.cluster.token("planner", "consume:a.plans")
        for token, status in (sender, 403), (planner, 403), (self.cluster.team("stranger"), 404):
            for action in "cancel", "retry":
                answer = token.ask("POST", "/flow", {"id": "a", "do": action})
                self.assertEqual(answer.status, status)
                self.assertNotIn("a.rows", answer.text)
        self.assertEqual(token.ok("GET", "/flows")["flows"], [])
        joiner = {"recipient": "stranger.jobs", "job": {"flow": "a", "fail_fast": True}}
        self.assertEqual(token.ask("POST", "/send", joiner).status, 403)
        self.assertEqual(sender.ask("POST", "/send", joiner | {"recipient": "a.plans"}).status, 403)
        retried = team.at_follower.ok("POST", "/flow", {"id": "a", "do": "retry"})
        self.assertEqual(retried["retried"], 1)
        sender.ok("POST", "/send", {"recipient": "a.plans", "msg_id": "own"})
        sender.ok("POST", "/send", {"recipient": "a.plans", "job": {"flow": "own"}})
        self.assertEqual(sender.ok("GET", "/flow?id=own")["flow"]["jobs"]["total"], 2)

    def test_a_large_output_is_whole_through_a_follower_and_an_election(self):
        worker = self.cluster.team("b").at_follower
        request = self.planned("b", worker, MANY)
        with ThreadPoolExecutor() as pool:
            settling = pool.submit(worker.ok, *request)
            await_that(lambda: self.root.ok("GET", "/flow?id=b")["flow"]["jobs"]["done"])
            self.cluster.hand_over(self.cluster.followers[1])
            self.assertEqual(settling.result()["status"], "ok")
        await_that(lambda: not worker.ok("GET", "/flow?id=b")["flow"]["growing"])
        self.assertEqual(worker.ok(*request)["status"], "ok")
        self.cluster.refill(self.cluster.followers[0])
        self.cluster.hand_over(self.cluster.followers[0])
        jobs = self.root.ok("GET", "/flow?id=b-sum")["flow"]["jobs"]
        self.assertEqual((jobs["waiting"], jobs["awaiting"], jobs["total"]), (MANY, 1, MANY + 2))
        self.assertEqual(worker.take("b.rows")[0]["group"], "acme")

    def test_a_rate_does_not_keep_a_large_output_from_being_stored(self):
        worker = self.cluster.team("c", limits={"rate": 500})
        worker.ok(*self.planned("c", worker, MANY))
        await_that(lambda: self.root.ok("GET", "/flow?id=c")["flow"]["jobs"]["total"] == MANY + 2)

    def test_a_refused_message_at_the_end_of_a_large_output_stores_nothing(self):
        worker = self.cluster.team("d")
        method, path, body = self.planned("d", worker, MANY)
        body["send"].append({"recipient": "forbidden"})
        self.assertEqual(worker.ask(method, path, body).status, 403)
        self.assertEqual(self.root.ok("GET", "/flow?id=d")["flow"]["jobs"]["total"], 1)
        self.assertEqual(self.root.ok("GET", "/queue/d.rows")["ready"], 0)

    def test_the_command_line_shows_awaits_retries_and_cancels(self):
        root = self.root
        root.ok(*self.planned("e", root, 2, fail_fast=True))
        self.assertRegex(root.dsmsg("flow", "show", "e-1", code=0).stdout, r"e-sum .*2 of its 2")
        root.dsmsg("flow", "wait", "e", "--for", "0.1", code=3)
        with ThreadPoolExecutor() as pool:
            waiting = pool.submit(root.dsmsg, "flow", "wait", "e", code=1)
            root.settle("e.rows", root.take("e.rows"), "dead", reason="no \x1b[2Jpaper")
            self.assertRegex(waiting.result().stdout, r"(?s)failed.*e-0 .*dead .*no [^\x1b]*paper")
        listed = root.dsmsg("flow", "list", "--state", "failed", "--ref", "of e", "--json", code=0)
        self.assertEqual(json.loads(listed.stdout)["id"], "e")
        self.assertIn("3 jobs run again", root.dsmsg("flow", "retry", "e", code=0).stdout)
        root.dsmsg("send", "--to", "e.rows", "--flow", "e", "more", code=0)
        self.assertIn("4 unfinished jobs", root.dsmsg("flow", "cancel", "e", code=2).stderr)
        cancelled = root.dsmsg("flow", "cancel", "e", "--yes", code=0)
        self.assertRegex(cancelled.stdout, "state +cancelled")
        self.assertIn("final", root.dsmsg("flow", "retry", "e", code=1).stderr)
