# SPDX-License-Identifier: GPL-3.0-or-later
"""Forgotten ids, dropped jobs and the room on the disk, on real nodes with tokens."""

import json

from cluster import await_that
from links import Json
from processes import run
from teams import Principal, TeamsTest

RULES = "/cluster/retention"
MEGABYTE = 1 << 20


class SpaceTest(TeamsTest):
    def rule_of(self, recipient: str | None) -> Json:
        rules = self.root.ok("GET", RULES)["rules"]
        return next((rule for rule in rules if rule["recipient"] == recipient), {})

    def await_forgotten(self, principal: Principal, msg_id: str) -> None:
        await_that(lambda: principal.once("GET", f"/trace?msg_id={msg_id}").status == 404)

    def work_off(self, principal: Principal, queue: str, count: int) -> None:
        while count > 0:
            jobs = principal.take(queue, max=min(count, 100))
            principal.settle(queue, jobs)
            count -= len(jobs)

    def test_an_id_is_forgotten_only_for_the_recipient_of_the_rule(self) -> None:
        follower = self.root.at_follower
        follower.ok("POST", RULES, {"recipient": "brief", "forget_ids_after": 0})
        lasting = follower.send("lasting", "lasting-1", ttl=0.1)["seq"]
        first = follower.send("brief", "brief-1", ttl=0.1)["seq"]
        self.await_forgotten(self.root, "brief-1")
        again = follower.send("brief", "brief-1")
        self.assertEqual((again["seq"] > first, again.get("duplicate", False)), (True, False))
        self.assertEqual(follower.send("brief", "brief-1")["seq"], again["seq"])
        self.assertEqual(follower.send("lasting", "lasting-1")["seq"], lasting)
        self.assertTrue(self.root.ok("DELETE", f"/messages/{first}")["already_removed"])

    def test_a_brief_id_is_forgotten_without_a_rule(self) -> None:
        follower = self.root.at_follower
        self.assert_status(follower.ask("POST", "/send", {"brief_id": "yes"}), 400)
        large = "x" * 100_000
        first = follower.send("readings", "reading-1", ttl=0.1, brief_id=True, payload=large)["seq"]
        lasting = follower.send("readings", "reading-2", ttl=0.1, brief_id=False)["seq"]
        await_that(lambda: not self.root.messages(recipient="readings"))
        self.assertEqual(follower.send("readings", "reading-1", payload=large)["seq"], first)
        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.hand_over(emptied)
        await_that(lambda: self.root.once("GET", "/trace?msg_id=reading-1").status == 404,
                   seconds=120)
        self.assertEqual(self.root.send("readings", "reading-2")["seq"], lasting)

    def test_only_an_administrator_makes_a_queue_drop_jobs(self) -> None:
        team = self.cluster.team("shop").at_follower
        self.assert_status(team.ask("PUT", "/queue/shop.mail", {"keep_done": 0}), 403)
        team.ok("PUT", "/queue/shop.mail", team.ok("GET", "/queue/shop.mail")["settings"])
        for wrong in (-1, "1h", 1e30, True):
            self.assert_status(self.root.ask("PUT", "/queue/shop.mail", {"keep_done": wrong}), 400)
        self.dsmsg("queue", "shop.mail", "--keep-done", "0")
        self.assertEqual(team.ok("PUT", "/queue/shop.mail", {"lease": 9})["settings"]["keep_done"],
                         0)
        team.send_many("shop.mail", 5)
        self.work_off(team, "shop.mail", 3)
        await_that(lambda: len(team.messages(recipient="shop.mail")) == 2)
        self.assertEqual(team.ok("GET", "/queue/shop.mail")["totals"]["done"], 3)
        self.dsmsg("queue", "shop.mail", "--keep-done", "forever")
        self.assertIsNone(team.ok("GET", "/queue/shop.mail")["settings"]["keep_done"])

    def test_the_command_keeps_the_part_of_a_rule_that_it_does_not_name(self) -> None:
        def after(*options: str) -> tuple[object, ...]:
            self.dsmsg("retention", "--recipient", "parts", *options)
            rule = self.rule_of("parts")
            return rule.get("max_age"), rule.get("max_messages"), rule.get("forget_ids_after")

        self.assertEqual(after("--max-age", "1h"), (3600, None, None))
        self.assertEqual(after("--forget-ids-after", "1m"), (3600, None, 60))
        self.assertEqual(after("--max-messages", "5"), (None, 5, 60))
        self.assertEqual(after("--forget-ids-after", "never"), (None, 5, 5e11))
        self.assertEqual(after("--clear"), (None, None, None))
        self.assertEqual(after("--forget-ids-after", "0"), (None, None, 0))
        self.dsmsg("retention", "--forget-ids-after", "1d")
        self.dsmsg("retention", "--forget-ids-after", "never")
        self.assertEqual(self.rule_of(None), {})

    def test_a_job_with_a_forgotten_id_does_not_lose_its_output(self) -> None:
        self.root.ok("POST", RULES, {"recipient": "first", "forget_ids_after": 0})
        self.dsmsg("queue", "first", "--keep-done", "0", "--attempts", "1")
        for payload in ("one", "one", "two"):
            self.await_forgotten(self.root, "same")
            self.root.send("first", "same", payload=payload)
            self.dsmsg("work", "first", "--exec", "cat", "--send-output", "second", "--drain")
        self.assertEqual([one["payload"] for one in self.root.messages(recipient="second")],
                         ["one", "one", "two"])

    def test_a_repeated_result_that_takes_a_job_sends_nothing_again(self) -> None:
        self.root.send("stage", "stage-1")
        [job] = self.root.ok("POST", "/queue/stage/take", {"wait": 10})["messages"]
        request = {"results": [{"lease": job["lease"], "do": "done"}], "take": {},
                   "send": [{"recipient": "next", "msg_id": "next-1"}]}
        [first] = self.root.ok("POST", "/queue/stage/settle", request)["sent"]
        self.root.send("stage", "stage-2")
        repeat = self.root.ok("POST", "/queue/stage/settle", request)
        self.assertEqual([one["msg_id"] for one in repeat["messages"]], ["stage-2"])
        self.assertEqual(repeat["sent"], [first | {"duplicate": True}])

    def test_an_emptied_node_and_a_backup_get_a_state_with_gaps(self) -> None:
        self.root.ok("POST", RULES, {"recipient": "gaps", "forget_ids_after": 0})
        self.root.ok("PUT", "/queue/gaps", {"keep_done": 0})
        messages = [{"recipient": "gaps" if n % 50 else "between", "msg_id": f"gap-{n}"}
                    for n in range(3000)]
        self.root.ok("POST", "/send/batch", {"messages": messages})
        self.work_off(self.root, "gaps", 2940)
        self.await_forgotten(self.root, "gap-2999")
        kept = self.root.messages(recipient="between")
        self.assertEqual(len(kept), 60)

        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.hand_over(emptied)
        self.assertEqual(self.root.messages(recipient="between"), kept)
        self.assertTrue(self.root.send("between", "gap-50")["duplicate"])
        self.assertFalse(self.root.send("gaps", "gap-51").get("duplicate", False))

        backup, restored = (f"{self.cluster.folder}/{name}" for name in ("backup", "restored"))
        self.dsmsg("backup", backup)
        self.dsmsg("restore", backup, "--data-dir", restored, "--id", "r", "--url",
                   "http://127.0.0.1:1")
        self.dsmsg("verify", restored)

    def test_the_room_of_removed_messages_goes_back(self) -> None:
        def room() -> int:
            blocks = run("du", "-sB1", *(node.data for node in self.cluster.nodes), code=None)
            return max(int(line.split()[0]) for line in blocks.stdout.splitlines())

        for number in range(60):
            self.root.send("large", f"large-{number}", payload="x" * (MEGABYTE - 100))
        await_that(lambda: room() > 40 * MEGABYTE)
        await_that(lambda: self.root.ok("GET", "/status")["disk"]["used"]["messages"]
                   > 40 * MEGABYTE)
        self.root.ok("POST", RULES, {"recipient": "large", "max_messages": 1})
        await_that(lambda: len(self.root.messages(recipient="large")) == 1)
        self.assertLess(room(), 100 * MEGABYTE)  # The log and the state share the messages.

        def has_gone_back() -> bool:
            for node in range(3):
                self.root.at(node).ok("POST", "/cluster/snapshot", {})
            return room() < 30 * MEGABYTE

        await_that(has_gone_back)
        self.assertEqual([len(left["payload"]) for left in self.root.messages(recipient="large")],
                         [MEGABYTE - 100])
        status = json.loads(self.dsmsg("status", "--json").splitlines()[0])
        self.assertIn("full_in", json.dumps(status))
