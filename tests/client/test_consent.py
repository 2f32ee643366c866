# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg` against real nodes: no command loses or repeats work unless it is told to."""

import json
import subprocess
import unittest

from cluster import PROGRAMS, Cluster, await_that
from processes import run_cli, spawn
from test_words import CommandTest


class ScriptTest(CommandTest):
    def needs_yes(self, line: str, amount: str) -> None:
        """The command refuses, and says how much would go. Then it runs with --yes."""
        for _ in range(2):  # the first refusal has changed nothing
            said = self.dsmsg(line, code=2).stderr
            self.assertIn(amount, said)
            self.assertIn("add --yes", said)
        self.dsmsg(line, "--yes")

    def test_unfinished_jobs_need_yes(self) -> None:
        for number, line in enumerate(("queue purge Q", "queue remove Q", "queue Q --forget")):
            name = f"open{number}"
            self.dsmsg(f"queue create {name}")
            self.fill(name, 3)
            self.needs_yes(line.replace("Q", name), "3 ready")
            self.assertEqual(self.objects(f"queue {name}")[0]["ready"], 0)

    def test_jobs_without_a_queue_are_not_said_to_be_removed(self) -> None:
        self.fill("early", 1)
        self.assertIn("queue purge early", self.dsmsg("queue remove early --yes", code=1).stderr)

    def test_only_the_selected_jobs_count(self) -> None:
        self.dsmsg("queue create some --attempts 1")
        self.fill("some", 2)
        self.fail_all("some", "timeout")
        self.dsmsg("send --to some --name resize x")
        self.dsmsg("queue purge some --dead --reason other")
        self.needs_yes("queue purge some --dead --reason timeout", "2 jobs")
        self.dsmsg("queue purge some --dead")
        self.dsmsg("job cancel some --all --name other")
        self.needs_yes("job cancel some --all --name resize", "1 job")
        self.dsmsg("queue purge some")
        self.dsmsg("queue remove some")

    def test_a_cursor_skips_and_repeats_only_with_yes(self) -> None:
        self.dsmsg("inbox set ann --rewind now")
        self.fill("ann", 3)
        first, _, last = (one["seq"] for one in self.objects("inbox show ann"))
        self.dsmsg(f"inbox set ann --rewind {first}")
        self.needs_yes(f"inbox set ann --rewind {last}", "3 waiting")
        self.needs_yes("inbox purge ann", "1 waiting")
        self.dsmsg("inbox purge ann")
        self.needs_yes("inbox remove ann", "again")

    def test_a_message_goes_unasked_only_when_it_is_finished(self) -> None:
        self.fill("paid", 1)
        self.dsmsg("work paid --drain --exec true")
        self.fill("paid", 1)
        self.fill("unread", 1)
        self.dsmsg("ordering force")
        done, waiting = (one["seq"] for one in self.objects("messages --to paid"))
        self.dsmsg(f"messages remove {done}")
        self.needs_yes(f"messages remove {waiting}", "a ready job of the queue paid")
        self.needs_yes(f"messages remove {self.objects('messages --to unread')[0]['seq']}",
                       "no consumer")

    def test_a_rule_needs_yes_if_it_removes_messages_now(self) -> None:
        self.fill("logs", 5)
        self.dsmsg("ordering force")
        self.dsmsg("retention set logs --max-messages 5")
        self.dsmsg("room 1G")
        self.dsmsg("apply -", given='[[rule]]\nrecipient = "logs"\nmax_messages = 6')
        refused = self.dsmsg("apply -", given='[[rule]]\nrecipient = "logs"\nmax_messages = 1',
                             code=2)
        self.assertIn("removes 4 messages now", refused.stderr)
        self.needs_yes("retention set logs --max-messages 2", "removes 3 messages")

    def test_waiting_events_need_yes(self) -> None:
        for name in "idle", "busy":
            self.dsmsg(f"endpoint create {name} --url https://example.com/ --filter {name}/#")
        self.fill("busy/a", 2)
        self.dsmsg("endpoint remove idle")
        self.needs_yes("endpoint remove busy", "2 ready")


class FollowingTest(CommandTest):
    def test_following_acknowledges_only_with_ack(self) -> None:
        self.fill("eve", 5)
        for options, count, left in ((), 6, 6), (("--ack",), 7, 0):
            with spawn(self, PROGRAMS / "dsmsg", "inbox", "eve", "-f", "--json", "--limit", "2",
                       *options, env=self.env, stdout=subprocess.PIPE) as reader:
                seqs = [json.loads(reader.stdout.readline())["seq"] for _ in range(count - 1)]
                self.dsmsg("send --to all later")
                seqs.append(json.loads(reader.stdout.readline())["seq"])
                reader.terminate()
                self.assertEqual((reader.wait(60), len(reader.stdout.read())), (0, 0))
            self.assertEqual(seqs, list(range(seqs[0], seqs[0] + count)))
            self.assertEqual(len(self.objects("inbox show eve")), left)


class RemovedQueueTest(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = self.enterContext(Cluster())
        self.cluster.leader()

    def dsmsg(self, line: str, code: int | None = 0) -> str:
        done = run_cli(self.cluster.folder, *line.split(), nodes=self.cluster.addresses, code=code,
                       timeout=90)
        return str(done.stdout)

    def test_payments_run_once_unless_they_are_replayed(self) -> None:
        work = "work pay --drain --exec cat"
        self.dsmsg("send --to pay --id paid a")
        self.assertEqual(self.dsmsg(work), "a")
        self.dsmsg("send --to pay --id open b")
        self.assertIn("1 job is purged", self.dsmsg("queue remove pay --yes"))
        leader = self.cluster.leader()
        self.cluster.kill(leader)
        await_that(lambda: "pay" not in self.dsmsg("queue list"))
        self.cluster.restart(leader)

        for wait in "", "--wait 1m":
            shown = json.loads(self.dsmsg(f"job show pay open --json {wait}", 1 if wait else 0))
            self.assertEqual(shown["state"], "purged")
            self.assertEqual(json.loads(self.dsmsg(f"job show pay paid --json {wait}"))["state"],
                             "done")
        self.dsmsg("send --to next --id after-open --after open c")
        self.dsmsg("send --to next --id after-paid --after paid d")
        self.assertEqual(self.dsmsg("work next --drain --exec cat"), "d")
        self.dsmsg("send --to pay e")
        self.assertEqual(self.dsmsg(work), "e")
        self.assertIn("open", self.dsmsg("job list pay --state purged"))

        self.dsmsg("queue create pay --from-first", code=1)
        self.dsmsg("queue remove pay")
        self.dsmsg("queue create pay --from-first")
        self.assertEqual(self.dsmsg(work), "abe")
