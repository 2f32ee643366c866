# SPDX-License-Identifier: GPL-3.0-or-later
"""One team asks for everything over every route. The other is neither changed nor shown."""

import re
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from cluster import await_that
from links import Json
from teams import DAY, Principal, TeamsTest
from tour import Call, Target, calls, own_target, perform, routes

# The other team's names begin with the first word, and all its content with the second.
MARKED = re.compile(r"(?:zebra|hush)[\w.-]*")
QUEUE, INBOX, BRIDGE, LOG = "zebra.jobs", "zebra.inbox", "zebra.bridge", "zebra.log"
NAMED_FOR_OBSERVERS = ("GET /concerns", "GET /history/concerns",
                       "GET /metrics", "GET /bridges", "GET /status", "GET /cluster/retention",
                       "GET /cluster/retention/preview", "POST /cluster/retention/preview",
                       "GET /cluster/room", "POST /cluster/room/preview",
                       "GET /queues", "GET /inboxes")
MOVES_BY_ITSELF = ("oldest_age", "lag", "works", "expires", "expires_in", "delivery_seq", "late",
                   "idle")


def steady(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: steady(one) for key, one in value.items() if key not in MOVES_BY_ITSELF}
    return [steady(one) for one in value] if isinstance(value, list) else value


class IsolationTest(TeamsTest):
    options = ("--fault-injection",)
    theirs: list[Target]

    @classmethod
    def setUpClass(cls) -> None:
        """The other team has a job in each state, an inbox, a schedule, a bridge and a rule."""
        super().setUpClass()
        rights = "send:zebra.*,send:reply.*,consume:zebra.*,as:hush*"
        other = cls.cluster.token("hush-token", rights, id_space="hush-space")
        content = {"sender": "hush-sender", "payload": "hush-payload", "group": "hush-group",
                   "headers": {"hush-header": "hush-text"}}
        for state in ("leased", "dead", "ready"):
            other.send(QUEUE, f"hush-{state}", key=f"hush-key-{state}", **content)
        leased, dead = other.take(QUEUE, max=2, worker="hush-worker")
        action = {"lease": dead["lease"], "do": "dead", "reason": "hush-reason"}
        other.ok("POST", f"/queue/{QUEUE}/settle", {"results": [action]})
        other.send(QUEUE, "hush-blocked", key="hush-key-leased", **content)
        delayed = other.send(QUEUE, "hush-delayed", delay=DAY, **content)
        schedule = {"name": "yearly", "cron": "0 0 29 2 *", "message": content}
        other.ok("PUT", f"/queue/{QUEUE}/schedules", schedule)
        seqs = [other.send(name, f"hush-{name}-{number}", **content)["seq"]
                for name in (INBOX, LOG) for number in range(2)]
        other.send("reply.hush-question", "re:hush-question", **content)
        other.ok("POST", f"/inbox/{INBOX}/ack", {"seq": seqs[0]})
        other.ok("PUT", f"/bridges/{BRIDGE}", {"engine": "test", "direction": "out", "seq": 1})
        cls.root.ok("POST", "/cluster/retention", {"recipient": LOG, "max_age": DAY})
        cls.theirs = [Target(QUEUE, job["msg_id"], job["seq"], lease, "hush-space") for job, lease
                      in ((leased, leased["lease"]), (dead, dead["lease"]),
                          (delayed, leased["lease"]))]

    def state_of_the_other(self) -> Json:
        states = ("ready", "delayed", "blocked", "leased", "dead")
        paths = [f"/queue/{QUEUE}", f"/queue/{QUEUE}/schedules", "/cluster/members", "/faults",
                 *(f"/queue/{QUEUE}/jobs?state={state}" for state in states)]
        state = {path: self.root.ok("GET", path) for path in paths}
        for path, member in (("/queues", "queues"), ("/inboxes", "inboxes"), ("/tokens", "tokens"),
                             ("/bridges", "bridges"), ("/cluster/retention", "rules")):
            state[path] = [one for one in self.root.ok("GET", path)[member]
                           if path in ("/tokens", "/cluster/retention") or MARKED.search(str(one))]
        state["messages"] = [one for one in self.root.messages()
                             if MARKED.search(f"{one['recipient']} {one.get('id_space')}")]
        return steady(state)

    def tour(self, team: Principal, name: str, space: str, may_name: tuple[str, ...]) -> set[str]:
        """Returns the routes that have answered 200 about the team's own things."""
        served = set()
        for route in routes(team):
            own = own_target(team, name, space)
            targets = [own, *(one._replace(name=name) for one in self.theirs),
                       *(self.theirs[0]._replace(name=one) for one in (QUEUE, INBOX, BRIDGE, LOG))]
            asked: list[Call] = []
            for target in targets:
                for call in (call for call in calls(route, target) if call not in asked):
                    asked.append(call)
                    status, said = perform(team, call)
                    self.assertIn(status, (200, 206, 403, 404, 409), f"{call}: {said}")
                    told = set(MARKED.findall(said)) - set(MARKED.findall(str(call)))
                    told -= {QUEUE, INBOX, BRIDGE, LOG} if route in may_name else set()
                    # The team's own messages may have the ids of the other, in its own space.
                    told -= {one.msg_id for one in self.theirs}
                    if told:
                        self.shown.append(f"{call} shows {told}")
                    if target is own and status in (200, 206, 403):
                        served.add(route)
        return served

    def check_tours(self, name: str, also: str, may_name: tuple[str, ...]) -> None:
        limits = {"rate": 100000, "connections": 100, "subscriptions": 100, "queues": 10}
        team = self.cluster.team(name, also, id_space=name, limits=limits)
        before = self.state_of_the_other()
        self.shown: list[str] = []
        with ThreadPoolExecutor(2) as pool:
            tours = [pool.submit(self.tour, team.at(node), f"{name}.{node}", name, may_name)
                     for node in (self.cluster.leading, self.cluster.followers[0])]
        for tour in tours:
            # A team can have no hook of its own.
            signed = {"POST /hooks/{name}", "GET /hooks/{name}"}
            self.assertEqual(set(routes(team)) - tour.result(), signed)
        for part, after in self.state_of_the_other().items():
            self.assertEqual(after, before[part], part)
        self.assertFalse(self.shown)

    def test_a_team_neither_changes_nor_sees_anything_of_another_over_any_route(self) -> None:
        self.check_tours("plain", "", ())

    def test_an_observer_sees_only_names_of_another_team_and_changes_nothing(self) -> None:
        self.check_tours("watchful", "observe", NAMED_FOR_OBSERVERS)

    def test_a_team_lists_and_counts_only_its_own(self) -> None:
        team = self.cluster.team("lister")
        team.ok("PUT", "/queue/lister.jobs", {"attempts": 1})
        seq = team.ok("POST", "/send", {"recipient": "lister.jobs"})["seq"]
        team.ok("POST", "/inbox/lister.box/ack", {"seq": seq})
        for asker in (team, team.at_follower):
            queues = asker.ok("GET", "/queues")
            self.assertEqual([one["queue"] for one in queues["queues"]], ["lister.jobs"])
            self.assertEqual((queues["count"], queues["own_only"]), (1, True))
            self.assertEqual((queues["sums"]["ready"], sum(queues["sums"].values())), (1, 1))
        inboxes = team.ok("GET", "/inboxes")
        self.assertEqual([one["recipient"] for one in inboxes["inboxes"]], ["lister.box"])
        self.assertEqual((inboxes["count"], inboxes["own_only"]), (1, True))
        everything = self.cluster.token("onlooker", "observe").at_follower.ok("GET", "/queues")
        self.assertEqual((everything["own_only"], everything["sums"]["dead"]), (False, 1))
        self.assertEqual(self.cluster.token("poster", "send").ask("GET", "/queues").status, 403)

    def test_a_hidden_message_is_answered_like_one_that_does_not_exist(self) -> None:
        team = self.cluster.team("curious", "observe", id_space="curious")
        team.ok("POST", "/queue/curious.a/take", {})
        absent = Target("curious.a", "hush-absent", 987654321, "", "hush-space")
        lookups = ("GET /trace", "GET /find", "GET /messages/{seq}/body", "GET /queue/{name}/job",
                   "POST /queue/{name}/job", "POST /queue/{name}/revive")

        def answers(asker: Principal, to: Target) -> list[tuple[int, str]]:
            by_id = Call("GET", f"/messages?msg_id={to.msg_id}&id_space={to.id_space}", None)
            asked = [by_id, *(call for route in lookups for call in calls(route, to))]
            return [(answer.status, re.sub(rf"{to.msg_id}|(?<=[ /]){to.seq}\b", "IT", answer.text))
                    for answer in (asker.ask(*call) for call in asked)]

        for asker in (team, team.at_follower):
            for hidden in self.theirs:
                self.assertEqual(answers(asker, hidden._replace(name="curious.a")),
                                 answers(asker, absent))

    def test_an_observer_learns_no_id_and_no_sender_from_status_or_trace(self) -> None:
        watcher = self.cluster.token("watcher", "observe")
        self.root.send("payroll", "dismissal-4711", sender="personnel")
        self.root.ok("POST", "/ordering/force_delivery", {})
        await_that(lambda: "dismissal-4711" in self.root.ask("GET", "/status").text)
        self.assertNotRegex(watcher.ask("GET", "/status").text, "dismissal|personnel|hush|" + INBOX)
        there, absent = (watcher.ask("GET", f"/trace?msg_id={msg_id}").text.replace(msg_id, "ID")
                         for msg_id in ("dismissal-4711", "none-4712"))
        self.assertEqual(there, absent)

    def test_a_prefix_does_not_give_the_right_to_send_to_all(self) -> None:
        team = self.cluster.token("letter", "send:a*")
        team.send("ann", "to-ann")
        self.assert_status(team.ask("POST", "/send", {"recipient": "all"}), 403)
