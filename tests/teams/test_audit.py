# SPDX-License-Identifier: GPL-3.0-or-later
"""What the audit has, and what it never has."""

import json
import os
import socket
import time
import unittest

from cluster import await_that
from links import Json
from mqtt_session import open_session
from teams import DAY, Principal, TeamsTest
from tour import Call, Target, calls, own_target, routes

# Besides every GET, only these are left out of the audit.
FLOW_OF_MESSAGES = {
    "POST /send", "POST /send/batch", "POST /send/graph", "POST /replicate", "POST /in/{recipient}",
    "POST /queue/{name}/take", "POST /queue/{name}/settle", "POST /inbox/{recipient}/ack",
    "PUT /bridges/{name}", "POST /request_vote", "POST /append_entries", "POST /retained",
    "POST /mqtt/publish", "POST /cluster/backup"}
READS = {"POST /sync", "POST /ticket", "POST /time/correct", "POST /time/sync",
         "POST /cluster/retention/preview", "POST /cluster/room/preview", "POST /settings/check"}
REFUSALS_AT_ONCE = 10
FULL = os.environ.get("DSMSG_TEST_FULL") == "1"


class Audited(TeamsTest):
    def notes_of(self, name: str, count: int) -> list[Json]:
        def enough() -> list[Json]:
            notes = [note for note in self.cluster.audit() if note["by"] == name]
            return notes if len(notes) >= count else []

        return await_that(enough)

    def flush(self, name: str) -> None:
        """Awaits a later note of each node. A node writes its notes in their order."""
        for node in range(3):
            self.root.at(node).ok("DELETE", f"/inbox/flush-{name}")
        await_that(lambda: sum(f"flush-{name}" in one["did"] for one in self.cluster.audit()) == 3)

    def address_noted(self, name: str, forwarded_for: str) -> str:
        """At a follower, which has the leader carry the request out."""
        team = self.cluster.team(name).at_follower
        headers = {"X-Forwarded-For": forwarded_for}
        self.assert_status(team.once("DELETE", f"/inbox/{name}.a", headers=headers), 200)
        self.assert_status(team.once("GET", "/tokens", headers=headers), 403)
        (address,) = {note["address"] for note in self.notes_of(name, 2)}
        return address


class AuditTest(Audited):
    options = ("--fault-injection", "--trusted-proxy", "192.0.2.1", "--log-level", "debug")

    def request_for(self, route: str, target: Target, spare_port: int) -> Call:
        spare = {"id": "spare", "url": f"http://127.0.0.1:{spare_port}", "role": "learner"}
        if route == "POST /cluster/members":
            return Call("POST", "/cluster/members", spare)
        if route == "DELETE /cluster/members":
            return Call("DELETE", "/cluster/members?id=spare", None)
        if route == "DELETE /orphans/{id}":
            self.cluster.team("leaver").ok("PUT", "/queue/leaver.jobs", {})
            self.root.ok("DELETE", "/tokens/leaver")
            number = self.root.ok("GET", "/orphans")["orphans"][-1]["id"]
            return Call("DELETE", f"/orphans/{number}?purge=true", None)
        if route == "POST /tokens/{name}/rotate":
            self.cluster.token(target.name, "observe")
        if route.startswith("POST /endpoints/{name}/"):
            self.root.ok(*next(calls("POST /endpoints", target)))
        if route == "DELETE /mqtt/sessions":
            self.held(open_session(self.cluster.nodes[0].port, target.name, self.root.secret))
        if route == "DELETE /messages/{seq}":
            self.root.ok("POST", "/ordering/force_delivery", {})
        if route == "POST /queue/{name}/job":
            target = target._replace(seq=self.root.send(target.name, "later", delay=DAY)["seq"])
        return next(calls(route, target))

    def test_every_route_that_changes_something_is_in_the_audit(self) -> None:
        admin = self.cluster.token("thorough", "administer")
        spare = socket.create_server(("127.0.0.1", 0))  # the learner, which never answers
        self.addCleanup(spare.close)
        changing = [route for route in routes(admin) if not route.startswith("GET ")]
        self.assertLess(FLOW_OF_MESSAGES | READS, set(changing))
        changing.remove("POST /hooks/{name}")  # a flow of messages, which no token opens
        expected = []
        for route in changing:
            target = own_target(self.root, "audited", "")
            call = self.request_for(route, target, spare.getsockname()[1])
            answer = admin.at_follower.ask(*call)
            self.assertIn(answer.status, (200, 206), f"{call}: {answer.text}")
            if route not in FLOW_OF_MESSAGES | READS:
                expected.append((f"{call.method} {call.path}", call.body or None, "127.0.0.1",
                                 f"n{self.cluster.followers[0]}"))
            if route == "POST /cluster/transfer":
                self.cluster.find_leader()
        self.flush("routes")
        notes = [(note["did"], note["body"] or None, note["address"], note["node"])
                 for note in self.notes_of("thorough", len(expected)) if note["status"] == 200]
        self.assertCountEqual(notes, expected)

    def test_a_refusal_is_noted_with_its_route_and_nothing_that_the_client_wrote(self) -> None:
        team = self.cluster.team("refused", limits={"queues": 1})
        team.ok("POST", "/queue/refused.a/take", {})
        refused = [(403, "GET /inbox/{recipient}", ("GET", "/inbox/other?limit=1")),
                   (403, "POST /send", ("POST", "/send", {"recipient": "other"})),
                   (403, "DELETE /queue/{name}", ("DELETE", "/queue/other?only=dead")),
                   (429, "POST /queue/{name}/take", ("POST", "/queue/refused.b/take", {})),
                   (429, "PUT /queue/{name}", ("PUT", "/queue/refused.b", {"attempts": 1})),
                   (429, "PUT /bridges/{name}", ("PUT", "/bridges/refused.b",
                                                 {"engine": "test", "direction": "in"})),
                   (400, "PUT /queue/{name}", ("PUT", "/queue/refused.a", {"attempts": "many"}))]
        team.ok("PUT", "/bridges/refused.a", {"engine": "test", "direction": "in"})
        for status, _, request in refused:
            self.assert_status(team.ask(*request), status)
        self.flush("refused")
        self.assertEqual([(note["status"], note["did"], note["body"])
                          for note in self.notes_of("refused", 1)],
                         [(status, route, None) for status, route, _ in refused])
        self.assertEqual([note["did"] for note in self.notes_of("refused", 1)
                          if "reason" not in note and note["status"] != 400], [])

    def test_refusals_are_noted_at_a_bounded_rate_and_hide_no_change(self) -> None:
        noisy, other = self.cluster.team("noisy"), self.cluster.team("rare")
        link = self.held(noisy.link())
        for _ in range(200):
            self.assert_status(link.ask("GET", "/tokens"), 403)
        noisy.ok("DELETE", "/inbox/noisy.a")
        self.assert_status(other.ask("GET", "/tokens"), 403)
        self.flush("noisy")
        self.assertEqual([note["status"] for note in self.notes_of("noisy", 1)],
                         [403] * REFUSALS_AT_ONCE + [200])
        self.assertEqual([note["status"] for note in self.notes_of("rare", 1)], [403])

    @unittest.skipUnless(FULL, "takes a minute; set DSMSG_TEST_FULL=1")
    def test_the_next_note_counts_the_refusals_that_were_left_out(self) -> None:
        team = self.cluster.team("counted")
        for _ in range(REFUSALS_AT_ONCE + 5):
            self.assert_status(team.once("GET", "/tokens"), 403)
        time.sleep(30)  # A note is due after a minute, which is the whole timeout of await_that.
        self.assertEqual(self.notes_of("counted", REFUSALS_AT_ONCE + 1)[-1]["skipped"], 4)

    def test_strangers_share_one_bound_of_refusals(self) -> None:
        node = self.cluster.followers[1]
        links = [self.held(Principal(self.cluster, f"guess-{number}").at(node).link())
                 .begin("GET", "/messages") for number in range(30)]
        self.assertEqual({link.answer().status for link in links}, {401})
        self.flush("strangers")
        notes = [note for note in self.cluster.audit()
                 if (note["status"], note["node"]) == (401, f"n{node}")]
        self.assertIn(len(notes), range(1, REFUSALS_AT_ONCE + 2))
        self.assertIn("GET /messages", [note["did"] for note in notes])

    def test_no_secret_is_in_the_audit_or_in_a_log(self) -> None:
        secret, team = "SECRET" + "x" * 40, self.cluster.team("careless")
        asked = json.dumps({"name": "new", "allow": ["observe"], "token": secret})
        bodies = [asked[:-1], asked[:-1] + ",}", f"[{asked}]", f'"{secret}"', f"token={secret}",
                  asked.replace('"token"', '"tokn"'), asked.replace('"token"', '"Token"'),
                  asked.replace('["observe"]', f'["{secret}"]'), json.dumps({secret: 1}),
                  json.dumps({"name": "new", "allow": ["observe"], "limits": {"token": secret}}),
                  asked[:-1] + f', "token": "{secret}2"}}',
                  asked.replace('"new"', '"escaped"').replace('"token": "S', '"\\u0074oken": "3S'),
                  json.dumps({"token": secret + "4", "overlap": "long"})]
        requests = [(method, path, body.encode()) for body in bodies for method, path in (
            ("POST", "/tokens"), ("POST", "/tokens/careless/rotate"), ("PUT", "/tokens/careless"))]
        requests += [
            ("POST", "/tokens", asked.replace("new", "wide").replace("SECRET", "5SECRET")
             .encode("utf-16")),
            ("POST", f"/tokens?token={secret}", {"name": "query", "allow": ["observe"]}),
            ("POST", f"/tokens/careless/rotate?token={secret}", {}),
            ("POST", f"/time/reset?access_token={secret}", {}),
            ("DELETE", f"/inbox/careless.a?token={secret}"),
            ("DELETE", f"/tokens/{secret}"), ("DELETE", f"/tokens/{team.secret}"),
            ("POST", f"/tokens/{secret}/rotate", {}), ("PUT", f"/tokens/{secret}", {"overlap": 1}),
            ("GET", f"/{secret}"), ("GET", f"/tokens?{secret}")]
        clumsy = self.cluster.team("clumsy")
        for request in requests:
            self.root.at_follower.ask(*request)
        for request in requests[-9:]:
            clumsy.ask(*request)
        ticket = self.root.ok("POST", "/ticket")["ticket"]
        wrong, stranger = Principal(self.cluster, secret + "6"), Principal(self.cluster, "")
        links = [self.held(wrong.link()).begin("DELETE", "/inbox/a"),
                 self.held(stranger.link()).begin("GET", f"/events?ticket={secret}"),
                 self.held(stranger.link()).begin("POST", f"/time/reset?ticket={ticket}", {})]
        for link in links:
            link.answer()
        self.flush("secrets")
        self.assertTrue(self.notes_of("clumsy", 1))
        lines = [*map(str, self.cluster.audit()), *self.cluster.logs().splitlines()]
        hidden = ("SECRET", ticket, team.secret, clumsy.secret, self.root.secret)
        self.assertEqual([line for line in lines if any(one in line for one in hidden)], [])

    def test_the_header_of_a_proxy_that_is_not_trusted_is_not_believed(self) -> None:
        self.assertEqual(self.address_noted("untrusted", "198.51.100.7"), "127.0.0.1")


class ProxyTest(Audited):
    options = ("--trusted-proxy", "127.0.0.1,192.0.2.0/24")

    def test_behind_a_trusted_proxy_the_audit_has_the_address_of_the_client(self) -> None:
        for name, forwarded_for, address in (
                ("direct", "198.51.100.7", "198.51.100.7"),
                ("forged", "203.0.113.9, 198.51.100.7", "198.51.100.7"),
                ("chained", "198.51.100.7:4711, 192.0.2.5", "198.51.100.7"),
                ("six", "[2001:db8::1]:4711", "2001:db8::1"),
                ("garbled", "somebody", "127.0.0.1")):
            with self.subTest(name):
                self.assertEqual(self.address_noted(name, forwarded_for), address)
