# SPDX-License-Identifier: GPL-3.0-or-later
"""Two teams use the same ids, and an answer is for the token that asked."""

from cluster import await_that
from links import Json
from teams import Principal, TeamsTest

NAMES = ("red", "blue")


class IdSpacesTest(TeamsTest):
    teams: dict[str, Principal]

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.teams = {name: cls.cluster.team(name, "observe", id_space=name) for name in NAMES}

    def store_for_each(self, msg_id: str, place: str = "a") -> dict[str, int]:
        """Sends this id as each team, and returns the seq by team."""
        return {name: team.send(f"{name}.{place}", msg_id, payload=name)["seq"]
                for name, team in self.teams.items()}

    def assert_known(self, msg_id: str, seqs: dict[str, int], **also: bool) -> None:
        """A repeated send gets the seq of the team's own first one."""
        self.assertNotEqual(seqs["red"], seqs["blue"])
        for name, team in self.teams.items():
            again = team.at_follower.send(f"{name}.a", msg_id, payload=name)
            expected = {"seq": seqs[name], "duplicate": True, "content_differs": None, **also}
            self.assertEqual({key: again.get(key) for key in expected}, expected)

    def test_two_teams_both_count_from_1(self) -> None:
        """The requests of both are in flight together, at the leader and through followers."""
        def batch(name: str, first: int) -> Json:
            return {"messages": [{"recipient": f"{name}.count", "msg_id": number, "payload": name}
                                 for number in range(first, first + 10)]}

        for duplicate in (False, True):
            links = [self.held(team.at((node + duplicate) % 3).link())
                     .begin("POST", "/send/batch", batch(name, 1 + 10 * node))
                     for node in range(3) for name, team in self.teams.items()]
            results = [result for link in links for result in link.answer().body["results"]]
            self.assertEqual({(one["status"], one["duplicate"]) for one in results},
                             {("ok", duplicate)})
            self.assertEqual(len({one["seq"] for one in results}), 60)
        for name, team in self.teams.items():
            team.send(f"{name}.a", "committed-after-the-others")
            stored = team.messages(recipient=f"{name}.count")
            self.assertEqual(
                sorted((int(one["msg_id"]), one["id_space"], one["payload"]) for one in stored),
                [(number, name, name) for number in range(1, 31)])

    def test_every_way_of_sending_uses_the_space_of_the_token(self) -> None:
        for name, team in self.teams.items():
            to, follower = f"{name}.ways", team.at_follower
            follower.ok("POST", "/send", {"recipient": to, "msg_id": "send"})
            follower.ok("POST", "/replicate", {"msg": {"recipient": to, "msg_id": "replicate"}})
            self.held(team.websocket()).publish({"recipient": to, "msg_id": "ws"})
            follower.ok("POST", f"/in/{to}?msg_id=in", b"1")
            self.assertEqual(
                [(one["msg_id"], one["id_space"]) for one in team.messages(recipient=to)],
                [(way, name) for way in ("send", "replicate", "ws", "in")])

    def test_a_lookup_by_id_finds_the_message_of_the_own_space(self) -> None:
        seqs = self.store_for_each("wanted", "lookup")
        common = self.root.send("common", "wanted")["seq"]
        self.cluster.await_everywhere()
        for name, team in self.teams.items():
            asker, job = team.at_follower, f"/queue/{name}.lookup/job"
            found = [asker.find(msg_id="wanted")["messages"][0],
                     asker.ok("GET", "/trace?msg_id=wanted"),
                     asker.ok("GET", job + "?id=wanted")["job"],
                     asker.ok("POST", job, {"id": "wanted", "do": "run"})["job"],
                     self.root.find(msg_id="wanted", id_space=name)["messages"][0],
                     self.root.ok("GET", f"/trace?msg_id=wanted&id_space={name}"),
                     self.root.at_follower.ok("GET", f"{job}?id=wanted&id_space={name}")["job"]]
            self.assertEqual([one["seq"] for one in found], [seqs[name]] * len(found))
        (found,) = self.root.find(msg_id="wanted")["messages"]
        self.assertEqual((found["seq"], found.get("id_space")), (common, None))

    def test_an_empty_id_space_names_the_common_one(self) -> None:
        seq, red = self.root.send("red.gift", "gift")["seq"], self.teams["red"].at_follower
        self.assertEqual(red.find(msg_id="gift")["messages"], [])
        self.assertEqual(red.find(msg_id="gift", id_space="")["messages"][0]["seq"], seq)
        cancel = {"id": "gift", "do": "cancel"}
        self.assert_status(red.ask("POST", "/queue/red.gift/job", cancel), 404)
        cancelled = red.ok("POST", "/queue/red.gift/job", cancel | {"id_space": ""})
        self.assertEqual(cancelled["job"]["seq"], seq)

    def test_only_an_administrator_sends_in_the_space_of_another(self) -> None:
        message = {"recipient": "red.a", "msg_id": "planted", "id_space": "blue"}
        for team in (self.teams["red"], self.cluster.token("common", "send:red.a")):
            self.assert_status(team.at_follower.ask("POST", "/send", message), 403)
        seq = self.root.send("blue.a", "planted", id_space="blue")["seq"]
        self.assertEqual(self.teams["blue"].send("blue.a", "planted")["seq"], seq)

    def test_what_a_settle_sends_is_in_the_space_of_the_token(self) -> None:
        self.store_for_each("order", "orders")
        seqs = {}
        for name, team in self.teams.items():
            results = [{"lease": team.take(f"{name}.orders")[0]["lease"], "do": "done"}]
            invoice = {"recipient": f"{name}.a", "msg_id": "invoice", "payload": name}
            settle = ("POST", f"/queue/{name}.orders/settle",
                      {"results": results, "send": [invoice]})
            first, again = (team.at_follower.ok(*settle)["sent"][0] for _ in range(2))
            self.assertEqual((first["duplicate"], again["seq"]), (False, first["seq"]))
            seqs[name] = first["seq"]
        self.assert_known("invoice", seqs)

    def test_the_job_of_a_schedule_is_in_the_space_of_the_token_that_set_it(self) -> None:
        for name, team in self.teams.items():
            tick = {"name": "tick", "cron": "* * * * * *"}
            team.at_follower.ok("PUT", f"/queue/{name}.ticks/schedules", tick)
        for name, team in self.teams.items():
            job = team.take(f"{name}.ticks")[0]
            team.ok("DELETE", f"/queue/{name}.ticks/schedules?name=tick")
            self.assertEqual(job.get("id_space"), name)
            self.assertEqual(team.find(msg_id=job["msg_id"])["messages"][0]["seq"], job["seq"])

    def test_ids_stay_apart_after_retention_a_restart_and_a_snapshot(self) -> None:
        red, blue = self.teams["red"], self.teams["blue"]
        removed = self.store_for_each("removed")
        only_red = red.send("red.a", "only-red", payload="red")["seq"]
        kept = self.store_for_each("kept")
        for name in NAMES:
            rule = {"recipient": f"{name}.a", "max_messages": 1}
            self.root.ok("POST", "/cluster/retention", rule)
        for name in NAMES:
            await_that(lambda: len(self.root.messages(recipient=f"{name}.a")) == 1)
            self.root.ok("DELETE", f"/cluster/retention?recipient={name}.a")
        later = {"red": only_red, "blue": blue.send("blue.a", "only-red", payload="blue")["seq"]}

        def check() -> None:
            self.assert_known("removed", removed, expired=True)
            self.assert_known("only-red", later)
            self.assert_known("kept", kept)
            for name, team in self.teams.items():
                (found,) = team.find(msg_id="kept")["messages"]
                self.assertEqual((found["seq"], found["id_space"]), (kept[name], name))

        check()
        self.cluster.restart_all()
        check()
        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.hand_over(emptied)
        check()

    def test_an_answer_to_a_private_address_is_for_the_token_that_asked(self) -> None:
        rights = "send:prices,as:reply.*,read:reply.*,consume:reply.*"
        askers = {name: self.cluster.token(name, rights, id_space=name) for name in ("ann", "bob")}
        service = self.cluster.token("service", "consume:prices,send:reply.*", id_space="service")
        for name, asker in askers.items():
            asker.send("prices", "1", sender=f"reply.@{name}:1")
        for question in service.ok("GET", "/inbox/prices")["messages"]:
            service.at_follower.send(question["sender"], "re:" + question["msg_id"],
                                     sender="prices", payload="for " + question["id_space"])
        for name, asker in askers.items():
            for answers in (asker.messages(), asker.find(msg_id="re:1")["messages"]):
                self.assertEqual([one["payload"] for one in answers], ["for " + name])

        ann = askers["ann"]
        for request in (("GET", "/messages?recipient=reply.@bob:1"), ("GET", "/inbox/reply.@bob:1"),
                        ("GET", "/events?recipient=reply.@bob:1"),
                        ("POST", "/queue/reply.@bob:1/take", {}),
                        ("POST", "/send", {"recipient": "prices", "sender": "reply.@bob:2"})):
            self.assert_status(ann.ask(*request), 403)
        self.assertEqual(ann.find(msg_id="re:1", id_space="bob")["messages"], [])
        self.assert_status(service.ask("POST", "/send", {"recipient": "reply.x", "sender": "bank"}),
                           403)


class AsyncTest(IdSpacesTest):
    options = ("--replication-mode", "async")
