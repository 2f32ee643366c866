# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules with a prefix, quotas, and the events of new hooks, on a cluster without a room."""

import hmac
import shlex

from cluster import await_that
from teams import TeamsTest

RULES = "/cluster/retention"


class RulesTest(TeamsTest):
    def send(self, recipient: str, count: int = 1) -> None:
        self.root.ok("POST", "/send/batch", {"messages": [{"recipient": recipient}] * count})

    def kept(self, recipient: str) -> int:
        return len(self.root.messages(recipient=recipient))

    def full_quotas(self) -> list[str]:
        concerns = self.root.ok("GET", "/concerns")["concerns"]
        return [one["name"] for one in concerns if one["kind"] == "full_quota"]

    def test_a_prefix_bounds_its_recipients_together(self) -> None:
        answer = self.root.at_follower.ok("POST", RULES, {"recipient": "bank.*", "max_messages": 3})
        self.assertIn("matches no", answer["warning"])
        self.assertIn("'bank.*' matches no", self.dsmsg("retention", "set", "bank.*",
                                                        "--max-messages", "5"))
        for recipient in "banker", "bank.a", "bank.b":
            self.send(recipient, 4)
        await_that(lambda: self.kept("bank.a") == 1)
        self.assertEqual((self.kept("banker"), self.kept("bank.b")), (4, 4))
        self.assertNotIn("'bank.*' matches no", self.dsmsg("retention"))

    def test_a_quota_refuses_and_removes_only_by_age(self) -> None:
        self.dsmsg("retention", "set", "shop.*", "--max-messages", "5", "--quota")
        self.send("shop.a", 50)
        await_that(lambda: "shop.*" in self.full_quotas())
        answer = self.root.at_follower.ask("POST", "/send", {"recipient": "shop.b"})
        self.assertEqual((answer.status, answer.body["code"]), (507, "no_room"))
        self.send("shopper")
        self.assertEqual(self.kept("shop.a"), 5)

        lower = {"recipient": "shop.*", "max_messages": 1, "quota": True}
        self.root.ok("POST", "/ordering/force_delivery", {})
        self.assertEqual(self.root.ok("POST", RULES + "/preview", lower)["removes"]["messages"], 0)
        self.root.ok("POST", RULES, lower | {"max_age": 0.001})
        await_that(lambda: "shop.*" not in self.full_quotas())
        self.send("shop.b")

    def test_the_advice_for_a_full_quota_is_a_whole_command(self) -> None:
        def advice() -> list[str]:
            concerns = self.root.ok("GET", "/concerns")["concerns"]
            return [one["advice"] for one in concerns if one["name"] == "it's.*"]

        self.dsmsg("retention", "set", "it's.*", "--max-messages", "5", "--quota")
        self.addCleanup(self.dsmsg, "retention", "remove", "it's.*")
        self.send("it's.a", 5)
        self.dsmsg(*shlex.split(await_that(advice)[0].partition(": dsmsg ")[2]), "--yes")
        await_that(lambda: "lower --max-age" in "".join(advice()))
        self.assertIn("--max-age 7d --max-messages 5 --quota", advice()[0])

    def test_a_quota_does_not_become_a_removing_rule_by_mistake(self) -> None:
        rule = {"recipient": "till", "max_bytes": 1}
        self.root.ok("POST", RULES, rule | {"quota": True})
        self.send("till")
        self.assertNotIn("till", str(self.root.ok("GET", RULES)["rules"]))
        self.assert_status(self.root.at_follower.ask("POST", RULES, rule), 409)
        self.assertRegex(self.dsmsg("retention", "set", "till", "--forget-ids-after", "1d"),
                         r"till \(quota\) +- +- +1 ")
        self.dsmsg("retention", "remove", "till")
        self.send("till")

    def test_a_rule_that_cannot_work_is_refused(self) -> None:
        for rule in ({"quota": True, "max_bytes": 1},
                     {"recipient": "a", "quota": True, "max_age": 1},
                     {"recipient": "a*", "forget_ids_after": 1}):
            self.assert_status(self.root.ask("POST", RULES, rule), 400)

    def test_only_a_rule_with_its_name_removes_the_events_of_a_new_hook(self) -> None:
        hook = {"name": "git", "from": "github", "to": "ci.git", "secret": "s"}
        for _ in range(2):
            self.root.ok("POST", "/cluster/hooks", hook)
        signature = hmac.new(b"s", b"{}", "sha256").hexdigest()
        headers = {"X-Hub-Signature-256": f"sha256={signature}"}
        self.assert_status(self.root.once("POST", "/hooks/git", {}, headers=headers), 200)
        self.send("ci.log")
        self.root.ok("POST", RULES, {"recipient": "ci.git", "max_messages": 1000})
        self.root.ok("POST", RULES, {"recipient": "ci.*", "max_age": 0.001})
        await_that(lambda: self.kept("ci.log") == 0)
        self.assertEqual(self.kept("ci.git"), 1)
        self.root.ok("POST", RULES, {"recipient": "ci.git", "max_age": 0.001})
        await_that(lambda: self.kept("ci.git") == 0)
