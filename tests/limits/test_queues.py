# SPDX-License-Identifier: GPL-3.0-or-later
"""A queue that is full of delayed or dead messages refuses its own senders, and nobody else."""

from bounded import LimitTest, big
from cluster import await_that

SHARE = 500_000
BATCH = 10_000
DAY = 86400
LATER = ("POST", "/send", {"recipient": "full", "delay": DAY})
NOW = ("POST", "/send", {"recipient": "full"})


@big
class FullQueue(LimitTest):
    def fill(self, count, keyed=False, **members):
        for first in range(0, count, BATCH):
            messages = [
                {"recipient": "full", "msg_id": f"m{n}", **members}
                | ({"key": f"k{n}"} if keyed else {})
                for n in range(first, min(first + BATCH, count))]
            while messages:
                results = self.ok("POST", "/send/batch", {"messages": messages})["results"]
                messages = [one for one, got in zip(messages, results) if got["status"] != "ok"]

    def kill_all(self, count):
        """Each with the longest reason that is kept."""
        for first in range(0, count, 1000):
            jobs = self.take("full", max=1000, take_id=str(first))
            self.assertEqual(len(jobs), 1000)
            self.settle("full", jobs, "dead", reason="x" * 200)

    def check_others(self):
        self.ok("POST", "/send", {"recipient": "other", "delay": DAY})
        self.check_work("other")

    def check_delayed(self, keyed):
        self.start()
        self.fill(SHARE, keyed, delay=DAY)
        for upheaval in (lambda: self.hand_over(self.refill_follower()), self.restart_all, None):
            await_that(lambda: self.ask(*LATER).status == 507)
            reason = self.refused(507, *LATER)
            self.refused(507, *LATER, node=self.followers[0])
            self.check_others()
            self.check_work("full")
            if upheaval:
                upheaval()
        self.follow(reason, "dsmsg queue NAME --purge", "full")
        self.ok(*LATER)
        self.check_work("full")

    def test_delayed(self):
        self.check_delayed(keyed=False)

    def test_delayed_with_keys(self):
        self.check_delayed(keyed=True)

    def test_delayed_that_no_take_has_seen_count_after_a_restart(self):
        self.start()
        self.fill(SHARE, delay=DAY)
        self.restart_all()
        self.check_others()
        batch = ("POST", "/send/batch", {"messages": [LATER[2]] * BATCH})
        self.assertIn(507, [self.ask(*batch).status for _ in range(3)])  # the first begins to count

    def test_dead_are_revived(self):
        self.start()
        self.fill(SHARE)
        self.kill_all(SHARE)
        for after, kept in ((0, "x" * 200), (SHARE - 1, "...")):
            dead = self.ok("GET", f"/queue/full/dead?limit=1&after={after}")["messages"]
            self.assertEqual(dead[0]["dead_reason"], kept)
        self.hand_over(self.refill_follower())
        reason = self.refused(507, *NOW)
        self.check_others()
        self.follow(reason, "dsmsg queue NAME --revive", "full")
        self.assertEqual(self.ok("GET", "/queue/full")["dead"], 0)
        self.ok(*NOW)
        self.assertEqual(self.take("full", take_id="revived")[0]["msg_id"], "m0")

    def test_dead_are_purged(self):
        self.start()
        self.fill(SHARE, keyed=True)
        self.kill_all(SHARE)
        self.restart_all()
        reason = self.refused(507, *NOW)
        self.check_others()
        self.follow(reason, "dsmsg queue NAME --purge-dead", "full")
        self.check_work("full")
