# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg` against a real node: the words that its commands share, missing names, and cut output."""

import json
import os
import pty
import subprocess
import unittest

from cluster import PROGRAMS, Cluster, environment_in
from processes import run_cli


class CommandTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(size=1))
        cls.cluster.leader()
        cls.env = environment_in(cls.cluster.folder) | {"DSMSG_NODES": cls.cluster.addresses}

    def dsmsg(self, line, *more, code=0, given=""):
        return run_cli(self.cluster.folder, *line.split(), *more, nodes=self.cluster.addresses,
                       code=code, input=given, timeout=90)

    def objects(self, line):
        return [json.loads(one) for one in self.dsmsg(line, "--json").stdout.splitlines()]

    def queue(self, name):
        return self.objects(f"queue show {name}")[0]

    def fill(self, name, count):
        self.dsmsg(f"send --recipient {name} --sender shop --repeat {count} parcel-{{{{n}}}}")

    def fail_all(self, name, reason):
        self.dsmsg(f"work {name} --drain --exec", f"printf '{reason}' >&2; exit 1")

    def declined(self, line):
        """Runs the command on a terminal, answers no, and returns its question."""
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        os.write(ours, b"n\n")
        done = subprocess.run([PROGRAMS / "dsmsg", *line.split()], env=self.env, stdin=theirs,
                              stderr=theirs, timeout=90, check=False)
        self.assertEqual(done.returncode, 1)
        seen = b""
        while b"dsmsg: " not in seen:
            seen += os.read(ours, 4096)
        return seen.decode()


class VerbsTest(CommandTest):
    def test_a_queue_has_all_verbs(self):
        self.dsmsg("queue add a/ü --attempts 3")
        self.fill("a/ü", 2)
        for line in ("queue list", "queue ls --search a/", "queues"):
            self.assertIn("a/ü", self.dsmsg(line).stdout)
        self.dsmsg("queue pause a/ü")
        self.dsmsg("queue create a/ü")
        self.assertTrue(self.queue("a/ü")["paused"])
        self.dsmsg("queues resume a/ü")
        self.dsmsg("queue edit a/ü --attempts 1")
        self.fail_all("a/ü", "no")
        self.fill("a/ü", 1)
        self.assertEqual(self.objects("queue purge a/ü --dead --yes")[0]["settled"], 2)
        self.assertEqual(self.objects("queue purge a/ü --yes")[0]["settled"], 1)
        self.assertIn("is removed", self.dsmsg("queue rm a/ü").stdout)
        self.assertIn("there is no queue", self.dsmsg("queue show a/ü", code=1).stderr)

    def test_an_inbox_has_its_verbs(self):
        self.fill("ann", 2)
        self.dsmsg("inbox set ann --rewind start")
        self.assertIn("ann", self.dsmsg("inbox list").stdout)
        self.assertEqual(len(self.objects("inbox show ann")), 2)
        self.dsmsg("inbox purge ann --yes")
        self.assertEqual(self.objects("inbox show ann"), [])
        self.dsmsg("inbox delete ann --yes")
        self.assertNotIn("ann", self.dsmsg("inboxes").stdout)

    def test_the_other_nouns_have_them_too(self):
        for create, show, remove, shown in (
            ("hook add pay --from github --secret-file -", "hook info pay",
             "hook rm pay", "/hooks/pay"),
            ("schedule create q n --every 1d " + "x" * 99, "schedule show q n",
             "schedules del q n", "x" * 99),
            ("retention set bob --max-age 90", "retention show bob",
             "retention remove bob", "90 s"),
            ("retention add --filter a/# --max-age 9 --yes", "retention show --filter a/#",
             "retention rm --filter a/#", "a/# (filter)"),
            ("endpoint new e --url https://shop.example --filter e", "endpoint get e",
             "endpoints rm e", "shop"),
        ):
            with self.subTest(create):
                self.dsmsg(create, given="a secret")
                self.assertIn(shown, self.dsmsg(show).stdout)
                self.dsmsg(remove)
                self.assertIn("there is no", self.dsmsg(show, code=1).stderr)
        self.assertIn("n0", self.dsmsg("cluster ls").stdout)
        self.assertIn("there is no bridge", self.dsmsg("bridge list").stdout)

    def test_options_have_the_same_names_everywhere(self):
        self.fill("same", 3)
        last = self.objects("tail --to same --from shop --limit 1")
        self.assertEqual([one["payload"] for one in last], ["parcel-3"])
        self.assertEqual(len(self.objects("messages --to same -n 2")), 2)
        self.assertEqual(self.objects(f"message show {last[0]['seq']}")[0]["payload"], "parcel-3")
        self.dsmsg("ordering force")
        self.dsmsg(f"message rm {last[0]['seq']} -y")
        self.dsmsg(f"message show {last[0]['seq']}", code=1)

    def test_all_jobs_that_await_a_retry_are_listed_and_run(self):
        self.dsmsg("queue create mail --backoff 1h")
        self.fill("mail", 2)
        self.fail_all("mail", "partner is down")
        self.dsmsg("send --to mail --id later --delay 1h x")
        self.assertRegex(self.dsmsg("job list mail").stdout, "delayed .* partner is down")
        self.assertIn("0 jobs", self.dsmsg("job run mail --all --reason other").stdout)
        self.assertIn("2 jobs", self.dsmsg("job run mail --all --reason down").stdout)
        self.dsmsg("work mail --drain --result --progress --exec",
                   "echo progress: half >&2; echo sent")
        self.dsmsg("job cancel mail later")
        jobs = self.objects("jobs ls mail")
        self.assertEqual([job["state"] for job in jobs], ["cancelled", "done", "done"])
        self.assertRegex(self.dsmsg(f"job show mail --seq {jobs[1]['seq']}").stdout,
                         r"(?s)result .*sent.*attempt +1 .*partner is down.*attempt +2 .* done")

    def test_a_wrong_word_gets_the_right_one(self):
        for line, hint in (
            ("queue pasue q", "'pause'"), ("queue q pause", "'dsmsg queue pause q'"),
            ("list queues", "'dsmsg queue list'"), ("publish x", "'pub'"),
            ("hook --list", "'dsmsg hook list'"), ("send --recipeint q", "'--recipient'"),
            ("hook pause h", "create, list, show"), ("mqtt user rmove u", "'remove'"),
            ("queue show q --purge", "--purge cannot be used with show"),
            ("inbox show a --ack", "--ack cannot"),
            ("job show q m --cancel", "--cancel cannot"), ("queue create q --forget", "only one"),
            ("queue set q", "what to set"), ("retention set", "limits"), ("jobs", "job list QUEUE"),
            ("retention rm a --to b", "--recipient cannot"),
        ):
            with self.subTest(line):
                self.assertIn(hint, self.dsmsg(line, code=2).stderr)
        self.dsmsg("retention remove", "", code=2)


class NamedLikeAVerbTest(CommandTest):
    def test_what_changes_data_keeps_its_meaning(self):
        self.dsmsg("queue ls --attempts 1")
        self.assertEqual(self.queue("ls")["settings"]["attempts"], 1)
        self.fill("4", 1)
        self.dsmsg("queue purge --revive 4")
        self.assertEqual(self.queue("4")["ready"], 1)
        self.dsmsg("send --to remove --id 4 x")
        self.assertEqual(self.objects("job remove 4")[0]["state"], "ready")
        self.assertEqual(self.objects("job remove 4 --cancel")[0]["state"], "cancelled")
        self.assertEqual(self.objects("inbox ls --ack"), [])

    def test_list_is_a_name_once_the_cluster_knows_it(self):
        self.assertIn("queues", self.objects("queue list")[0])
        self.assertIn("inboxes", self.objects("inbox list")[0])
        self.dsmsg("send --to list --id m x")
        self.assertEqual(self.objects("queue list")[0]["ready"], 1)
        self.assertEqual(self.objects("inbox list")[0]["payload"], "x")
        self.assertEqual(self.objects("job list m")[0]["payload"], "x")
        self.assertIn("queues", self.objects("queues")[0])


class TruthTest(CommandTest):
    def test_a_missing_name_is_named_and_only_a_verb_fails(self):
        self.fill("orders", 1)
        for line in ("queue create orders", "inbox orders --ack",
                     "retention set orders --max-age 1h"):
            self.dsmsg(line)
        for plain, verb in (
            ("queue ordres", "queue show ordres"), ("queue ordres --forget", "queue remove ordres"),
            ("queue ordres --dead", "queue pause ordres"),
            ("job ordres --state dead", "job list ordres"),
            ("inbox ordres", "inbox purge ordres"), ("inbox ordres --delete", "inbox rm ordres"),
            ("retention --recipient ordres --clear", "retention rm ordres"),
            ("schedule list ordres", "job show ordres m"),
        ):
            for line, code in ((plain, 0), (verb, 1)):
                with self.subTest(line):
                    self.assertRegex(self.dsmsg(line, code=code).stderr,
                                     "there is no .*'ordres'; did you mean 'orders'")
        self.assertIn("no bridge 'b'", self.dsmsg("bridges --forget b").stderr)
        self.assertIn("no such message", self.dsmsg("messages --id nothing").stderr)
        self.assertIn("is new; did you mean 'orders'", self.dsmsg("queue odrers --pause").stderr)
        for line in ("queue orders", "queue orders --pause", "inbox orders",
                     "inbox orders --delete --yes", "retention --to orders --clear",
                     "queue orders --forget --yes"):
            self.assertEqual(self.dsmsg(line).stderr, "", line)

    def test_a_cut_list_says_how_it_goes_on(self):
        self.fill("many", 51)
        *_, seq, _ = (one["seq"] for one in self.objects("messages --to many --all"))
        self.assertIn(f"more: continue with --after {seq},",
                      self.dsmsg("messages --to many").stderr)
        self.assertIn("1 more are waiting", self.dsmsg("inbox many").stderr)
        self.assertIn("--state ready --after", self.dsmsg("job list many").stderr)
        for line in ("messages --to many", "inbox many", "job list many"):
            self.assertEqual(self.dsmsg(f"{line} --limit 51").stderr, "", line)

    def test_a_cut_text_says_how_to_see_it_whole(self):
        self.dsmsg("queue create long --attempts 1")
        self.dsmsg("send --to long", "x" * 59 + "😀" * 9)
        self.fail_all("long", r"first\nlast")
        for line in ("queue long --dead", "job list long"):
            done = self.dsmsg(line)
            self.assertRegex(done.stdout, r"x\[…\] +\[…\]last")
            self.assertIn("--json", done.stderr)

    def test_the_question_before_a_purge_has_the_counts(self):
        self.dsmsg("queue create full --attempts 1")
        self.fill("full", 1)
        self.fail_all("full", "no")
        self.fill("full", 3)
        self.dsmsg("send --to full --delay 1h x")
        for line in ("queue purge full", "queue full --purge-dead", "queue remove full"):
            self.assertIn("3 ready, 0 leased, 1 delayed, 0 blocked and 1 dead",
                          self.declined(line))
        self.assertIn("it has 5 waiting", self.declined("inbox purge full"))
        self.assertEqual(self.queue("full")["ready"], 3)


class LossTest(CommandTest):
    def test_a_rule_shows_what_it_replaces_and_what_is_stricter(self):
        self.assertRegex(self.dsmsg("retention --max-age 30d").stdout, r"all messages\) +30d +- +-")
        longer = self.dsmsg("retention --recipient payments --max-age 365d").stdout
        self.assertIn("an age above the 30d for all messages has no effect", longer)
        replaced = self.dsmsg("retention --max-messages 999").stdout
        self.assertRegex(replaced, r"all messages\) +- +999")
        self.assertNotIn("no effect", replaced)

    def test_a_taken_id_is_refused(self):
        self.dsmsg("send --to mail --id 12 a")
        self.assertEqual(self.dsmsg("send --to mail --id 12 a").stderr, "")
        self.assertIn("not stored", self.dsmsg("send --to invoices --id 12 b", code=1).stderr)
        self.dsmsg("send --ndjson --to mail", given='{"msg_id":"12","payload":"b"}', code=1)
        self.assertNotIn("on disk", self.dsmsg("send --to mail --id 12 --keep-first b").stdout)


class TokenTest(CommandTest):
    def test_a_narrow_token_is_not_troubled_by_what_it_may_not_ask(self):
        self.dsmsg("token add root --allow administer --out root")
        self.dsmsg("token add shop --allow consume:mine,observe --out shop --token-file root")
        self.assertIn("consume:mine", self.dsmsg("token show shop --token-file root").stdout)
        self.dsmsg("queue create mine --token-file shop")
        self.assertIn("mine", self.dsmsg("queue list --token-file shop").stdout)
        piped = (self.cluster.folder / "shop").read_text()
        paused = self.dsmsg("queue pause mine --token-file /dev/stdin", given=piped)
        self.assertEqual(paused.stderr, "")
        self.assertIn("did you mean 'shop'",
                      self.dsmsg("token rm shpo --token-file root", code=1).stderr)
        self.dsmsg("token rm shop --token-file root")
        self.dsmsg("queue list --token-file shop", code=1)


class GuessTest(CommandTest):
    def test_a_topic_in_the_wrong_place_gets_a_hint(self):
        self.assertIn("--to shop/x", self.dsmsg("send shop/x hello", code=2).stderr)
        self.assertIn("in quotes", self.dsmsg("send --to shop/x a/b c", code=2).stderr)
        self.assertIn("--filter", self.dsmsg("messages --recipient shop/#").stderr)
        self.assertIn("'status'", self.dsmsg("health", code=2).stderr)
