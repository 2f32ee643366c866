# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists that the cluster keeps: a full one refuses a new name only, until an old one is removed."""

from bounded import LimitTest, big


class Lists(LimitTest):
    def test_bridges(self):
        def report(name):
            bridge = {"engine": "postgresql", "direction": "out", "needed": False, "seq": 0}
            return "PUT", f"/bridges/{name}", bridge

        self.start()
        self.all_ok(report(f"b{n}") for n in range(100))
        reason = self.refused(507, *report("new"))
        self.ok(*report("b1"))
        self.check_work("other")
        self.follow(reason, "dsmsg bridges remove NAME", "b0")
        self.ok(*report("new"))

    def test_rules_of_retention(self):
        def rule(name, age=3600):
            return "POST", "/cluster/retention", {"recipient": name, "max_age": age}

        self.start()
        self.all_ok(rule(f"r{n}") for n in range(1000))
        self.assertIn("1000 retention rules", self.refused(507, *rule("new")))
        self.ok(*rule("r1", 7200))
        self.check_work("other")
        self.dsmsg("retention", "--recipient", "r0", "--clear")
        self.ok(*rule("new"))

    @big
    def test_inboxes(self):
        def ack(name, seq=1):
            return "POST", f"/inbox/{name}/ack", {"seq": seq}

        self.start()
        self.all_ok(("POST", "/send", {"recipient": "all", "msg_id": name}) for name in "ab")
        self.all_ok(ack(f"i{n}") for n in range(50_000))
        self.hand_over(self.refill_follower())
        reason = self.refused(507, *ack("new"))
        self.ok(*ack("i1", 2))
        self.assertEqual(len(self.ok("GET", "/inbox/new")["messages"]), 2)
        self.assertIn("i0", self.follow(reason, "dsmsg inbox list", "i0"))
        self.follow(reason, "dsmsg inbox remove NAME", "i0", "--yes")
        self.ok(*ack("new"))

    @big
    def test_queues(self):
        self.start()
        self.all_ok(("PUT", f"/queue/q{n}", {"attempts": 3}) for n in range(50_000))
        self.hand_over(self.refill_follower())
        reason = self.refused(507, "POST", "/queue/new/take", {})
        self.check_work("q1")
        self.follow(reason, "dsmsg queue remove NAME", "q0")
        self.check_work("new")


class Tokens(LimitTest):
    token = "admin".ljust(32, "_")

    @big
    def test_tokens(self):
        def create(name, right="send:jobs"):
            token = {"name": name, "allow": [right], "token": name.ljust(32, "_")}
            return "POST", "/tokens", token

        self.start()
        self.ok(*create("admin", "administer"))
        for first in range(0, 9999, 33):  # more at once would be refused, and repeated
            self.all_ok(create(f"t{n}") for n in range(first, first + 33))
        self.assertIn("10000 tokens", self.refused(507, *create("new")))
        self.ok("POST", "/send", {"recipient": "jobs"}, token="t1".ljust(32, "_"))
        self.dsmsg("token", "revoke", "t0")
        self.ok(*create("new"))
