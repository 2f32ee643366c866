# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg apply` and `dsmsg export` against real nodes."""

import os
import pty
import re
import signal
import subprocess
import tomllib
import unittest
import urllib.error
from unittest import mock

from applying import EVERYTHING, PAYLOAD, ROOT, SECRET, Site
from cluster import PROGRAMS, await_that, environment_in
from processes import spawn


def titles(changes):
    return [" ".join([one["action"], one["kind"], *one["names"]]) for one in changes]


class ApplyTest(unittest.TestCase):
    def test_a_repeat_writes_nothing_and_an_export_makes_an_equal_cluster(self):
        site = Site(self, size=3)
        planned = site.apply(EVERYTHING, "--check", code=1).stdout
        self.assertIn('+ queue orders\n    backoff = [0.5, "10s", "90m"]\n', planned)
        self.assertEqual((site.token("root"), site.get("/queues")["count"]), ("", 0))
        self.assertEqual(site.apply(EVERYTHING).stdout, planned)
        self.assertEqual((site.folder / "bank.token").stat().st_mode & 0o777, 0o600)
        self.assertEqual(site.get("/whoami", by="bank")["limits"]["queues"], 3)
        self.assertIn(PAYLOAD, site.dsmsg("schedule list orders --json").stdout)
        self.assertEqual(site.get("/cluster/retention")["quotas"][0]["max_bytes"], 10 << 20)

        index = site.log_index()
        exported = site.dsmsg("export").stdout
        for text in (EVERYTHING, exported):
            self.assertEqual(site.apply(text, "--prune").stdout, "nothing to change\n")
        self.assertEqual(site.log_index(), index)

        other = Site(self)
        self.assertIn("there is no file ./hook-pay.secret", other.apply(exported, code=2).stderr)
        for name in re.findall('file = "((?:hook|endpoint).*?)"', exported):
            source = {"secret": "pay", "url": "url"}.get(name.rsplit(".")[-1], "header")
            other.write(name, (site.folder / "secrets" / source).read_text())
        for name in ("root", "bank"):
            other.write(f"{name}.token", site.token(name))
            other.write(f"token-{name}.secret", site.token(name))
        other.apply(exported)
        self.assertEqual(other.dsmsg("export").stdout, exported)
        self.assertEqual(other.changes(EVERYTHING), [])

    def test_an_address_that_may_be_a_secret_is_exported_as_a_file(self):
        site = Site(self)
        site.apply(ROOT)
        urls = {"path": "https://a.example/T1/hush", "query": "https://a.example?token=hush",
                "bare": "https://a.example/"}
        for name, url in urls.items():
            site.get("/endpoints", {"name": name, "url": url, "filters": ["a"]})
        exported = site.dsmsg("export").stdout  # Site fails if any output has "hush"
        self.assertEqual(tomllib.loads(exported)["endpoint"]["bare"]["url"], urls["bare"])
        self.assertEqual(site.changes(exported), [])
        site.write("endpoint-path.url", urls["path"] + "\n")
        site.write("endpoint-query.url", "https://b.example/hush")
        self.assertEqual(titles(site.changes(exported, "--dry-run")), ["change endpoint query"])
        site.apply(exported)
        self.assertEqual(site.get("/endpoints/query")["url"], "https://b.example/hush")

    def test_a_hook_is_exclusive_unless_the_file_says_otherwise(self):
        site = Site(self)
        hook = ROOT + '[hook.pay]\nfrom = "github"\nsecret = { file = "secrets/pay" }\n'
        for line, expected in (("", True), ("exclusive = false", False), ("", True)):
            site.apply(hook + line, "--yes")
            self.assertIs(site.get("/cluster/hooks")["hooks"][0]["exclusive"], expected)
            self.assertEqual("exclusive" in site.dsmsg("export").stdout, not expected)
        site.apply(hook + "exclusive = false")
        self.assertIn("locks out", site.apply(hook, code=2).stderr)
        site.apply(hook + "exclusive = true")

    def test_a_key_with_very_many_parts_is_refused(self):
        site = Site(self)
        for key in "a." * 200_000 + "a", '"a" . ' * 200_000 + "a":
            for line in f"{key} = 1", f"[{key}]", f"x = {{b = 1, {key} = 1}}":
                self.assertIn("line 2 has a key", site.apply("\n" + line, code=2).stderr)
        text = "a." * 99
        site.apply(ROOT + f'[schedule.q.a]\nevery = 60\nmessage.payload = "{text}"')

    def test_all_mistakes_are_named_with_their_lines_and_nothing_changes(self):
        site = Site(self)
        site.apply(ROOT)
        index = site.log_index()
        secret = 'secret = { file = "secrets/pay" }'
        lines = [
            ("[queue.good]", None), ("lease = 5", None),
            ("[queue.bad]", None), ("atempts = 3", "did you mean 'attempts'"),
            ('lease = "soon"', "not a duration"), ("rate = -1", "rate must be"),
            ('on_dead = "x"', "on_dead must be"),
            ("[queue.a.b]", 'needs quotes, as in "a.b"'), ("[queues.c]", "did you mean 'queue'"),
            ("[queue.all]", "every inbox"), ('[queue."$endpoint/x"]', "not allowed"),
            ("[schedule.q.a]", None), ('cron = "61 * * * *"', "61"),
            ("[schedule.q.b]", None), ("every = 60", None),
            ('timezone = "Mars/Base"', "Mars/Base"),
            ("[schedule.q.c]", None), ("every = 5", None), ('message.recipient = "r"', "no filter"),
            ("[endpoint.e]", None), (secret, None), ('filters = ["a"]', None),
            ('url = "ftp://x"', "url must be"),
            ("[hook.h]", None), ('from = "github"', None), ('secret = "hush"', "do not belong"),
            ("[hook.i]", None), ('from = "github"', None),
            ('secret = { env = "UNSET" }', "UNSET is not set"),
            ("[[rule]]", None), ('max_bytes = "1,5G"', "not a size"),
            ("[token.root]", None), ('allow = ["observe"]', "administer"),
            ("[token.t]", None), ('secret = { file = "t.token" }', None),
            ('allow = ["sned:x"]', "sned")]
        said = site.apply("\n".join(line for line, _ in lines), code=2).stderr
        found = re.findall(r"c\.toml, line (\d+): (.*)", said)
        expected = {str(at): words for at, (_, words) in enumerate(lines, 1) if words}
        self.assertEqual({at for at, _ in found} - {"32"}, set(expected), said)
        for at, words in expected.items():
            self.assertIn(words, " ".join(text for line, text in found if line == at))
        self.assertEqual((site.log_index(), site.token("t")), (index, ""))

    def test_what_is_left_out_is_reset_except_a_pause(self):
        site = Site(self)
        site.apply('[queue.q]\nlease = 5\nkeep_done = "1d"\n[schedule.q.s]\nevery = "1h"')
        site.dsmsg("queue pause q")
        due = site.get("/queue/q/schedules")["schedules"][0]["next"]
        self.assertEqual(
            site.apply('[queue.q]\n[schedule.q.s]\nevery = "1h"\nmessage.key = "k"').stdout,
            '~ queue q\n    keep_done: "1d" -> (none)\n    lease: "5s" -> "30s"\n'
            '~ schedule q.s\n    message.key: (none) -> "k"\n')
        self.assertTrue(site.get("/queue/q")["paused"])
        self.assertEqual(site.get("/queue/q/schedules")["schedules"][0]["next"], due)
        self.assertIn("has the schedule q.s", site.apply('[queue.q]\nfilter = "a"', code=2).stderr)
        site.apply("[queue.q]\npaused = false")
        self.assertFalse(site.get("/queue/q")["paused"])

    def test_a_changed_secret_is_rotated_once(self):
        site = Site(self)
        site.apply(EVERYTHING)
        site.write("old.token", site.token("bank"))
        site.write("bank.token", "b" * 40)
        site.write("secrets/pay", "whsec_" + "b3RoZXIh" * 5)
        site.write("secrets/header", "Bearer hush2")
        changed = {one["names"][0]: list(one["after"])
                   for one in site.changes(EVERYTHING, "--rotate")}
        self.assertEqual(changed, {"crm": ["headers", "secret"], "pay": ["secret"],
                                   "chat": ["secret", "verify_token"], "bank": ["secret"]})
        self.assertEqual(site.changes(EVERYTHING), [])
        for name in ("old", "bank"):
            self.assertEqual(site.get("/whoami", by=name)["name"], "bank")

    def test_a_secret_comes_from_a_variable(self):
        site = Site(self)
        text = ROOT + ('[token.bank]\nallow = ["observe"]\nsecret.env = "BANK"\n'
                       '[hook.pay]\nfrom = "github"\nsecret.env = "PAY"\n')
        site.write("bank.token", "b" * 40)
        with mock.patch.dict(os.environ, BANK="b" * 40 + "\r\n", PAY=SECRET):
            self.assertIn("takes the existing secret in the variable BANK", site.apply(text).stdout)
            self.assertEqual(site.changes(text), [])
        self.assertEqual(site.get("/whoami", by="bank")["name"], "bank")
        from_files = text.replace('env = "PAY"', 'file = "secrets/pay"')
        self.assertEqual(
            site.changes(from_files.replace('env = "BANK"', 'file = "bank.token"')), [])

    def test_an_old_file_does_not_undo_a_rotation(self):
        site = Site(self)
        site.apply(EVERYTHING)
        site.dsmsg("token rotate bank --overlap 0 --out new.token")
        for options in ("", "--rotate"):
            self.assertIn("token bank: a rotation has replaced this secret",
                          site.apply(EVERYTHING, options, code=2).stderr)
        site.dsmsg("token rotate bank --overlap 0 --out new.token")
        site.write("other", "whsec_" + "b3RoZXIh" * 5)
        site.dsmsg("hook rotate pay --secret-file other")
        site.dsmsg("endpoint rotate crm")
        index = site.log_index()
        said = site.apply(EVERYTHING + "[queue.more]", code=1).stderr
        self.assertEqual(re.findall(r"(\w+ \w+): the cluster's secret differs.*--rotate", said),
                         ["endpoint crm", "hook pay", "token bank"])
        self.assertEqual(titles(site.changes(EVERYTHING, "--check", code=1)),
                         ["change endpoint crm", "change hook pay", "change token bank"])
        self.assertEqual(site.log_index(), index)
        site.dsmsg("whoami", by="bank", code=1)

        site.write("bank.token", site.token("new"))
        self.assertEqual(len(site.changes(EVERYTHING, "--rotate")), 2)
        site.write("secrets/header", "Bearer hush2")
        self.assertIn("hook chat: the cluster's secret", site.apply(EVERYTHING, code=1).stderr)
        endpoint = re.search(r"(?s)\[endpoint.*?(?=\[\[rule)", EVERYTHING)[0]
        self.assertEqual(titles(site.changes(endpoint)), ["change endpoint crm"])

    def test_an_old_file_does_not_undo_a_revocation(self):
        site = Site(self, size=3)
        name = "pröm/%41?"
        text = ROOT + f'[token."{name}"]\nallow = ["observe"]\nsecret.file = "prom.token"\n'
        site.write("prom.token", "p" * 40)
        self.assertIn("! takes the existing secret in ./prom.token", site.apply(text).stdout)
        site.apply("".join(f"[queue.q{n}]\nlease = 9\n" for n in range(1001)))  # a page of audit
        site.dsmsg(f"token revoke {name}")
        self.assertRegex(site.apply(text, code=1).stderr, "it was revoked.*--rotate")
        self.assertIn("+ token", site.apply(text, "--check", code=1).stdout)
        site.dsmsg("whoami", by="prom", code=1)
        site.apply(text, "--rotate")
        site.dsmsg("whoami", by="prom")

        site.dsmsg(f"token revoke {name} --to root")
        self.assertIn("it was revoked", site.apply(text, code=1).stderr)
        (site.folder / "prom.token").unlink()
        site.apply(text)
        self.assertNotEqual(site.token("prom"), "p" * 40)
        self.assertEqual(site.changes(text), [])

        hook = '[hook.pay]\nfrom = "github"\nsecret.file = "secrets/pay"\n'
        site.apply(hook)
        site.dsmsg("hook remove pay")
        self.assertIn("hook pay: it was removed", site.apply(hook, code=1).stderr)

    def test_only_prune_removes_and_it_spares_jobs_and_the_caller(self):
        site = Site(self)
        site.apply(EVERYTHING)
        site.dsmsg("send --to orders job")
        site.dsmsg("token create guest --allow observe --expires 1h")
        self.assertEqual(site.changes(""), [])
        self.assertIn("is empty", site.apply("# nothing", "--prune --yes", code=2).stderr)
        self.assertIn("--yes", site.apply("[queue]", "--prune", code=2).stderr)
        site.dsmsg("send --to shop/x event")
        self.assertIn("has jobs", site.apply("[queue]", "--prune --yes", code=2).stderr)
        site.dsmsg("queue purge events --yes")
        ours, theirs = (self.enterContext(open(end, "r+b", 0)) for end in pty.openpty())
        ours.write(b"n\n")
        asked = subprocess.run(
            [PROGRAMS / "dsmsg", "apply", "c.toml", "--prune", "--node", site.url,
             "--token-file", "root.token"], cwd=site.folder, env=environment_in(site.folder),
            stdin=theirs, stderr=theirs, timeout=90, check=False)
        self.assertEqual(asked.returncode, 1)
        changes = site.changes("[queue]", "--prune --yes")
        self.assertIn("discards 1 undelivered events", [one["note"] for one in changes])
        self.assertEqual(site.get("/queue/orders")["ready"], 1)
        self.assertEqual([one["name"] for one in site.get("/tokens")["tokens"]], ["guest", "root"])
        left = tomllib.loads(site.dsmsg("export").stdout)
        self.assertEqual((sorted(left), left["queue"]["orders"]), (["queue", "room", "token"], {}))
        self.assertEqual(site.changes("[queue]", "--prune"), [])

    def test_prune_leaves_the_tokens_that_operate_the_cluster_and_says_so(self):
        site = Site(self)
        site.apply(ROOT)
        for name, rights in (("anna", "administer"), ("nightly", "send:log,backup"),
                             ("chart-observe", "observe"), ("charter", "observe")):
            site.dsmsg(f"token create {name} --allow {rights} --out {name}.token")
        done = site.apply("[queue]", "--prune --yes", by="anna")
        left = ["anna", "chart-observe", "nightly", "root"]
        self.assertEqual(re.findall(r"leaves the token (\S+),.*token revoke", done.stderr), left)
        self.assertEqual([one["name"] for one in site.get("/tokens")["tokens"]], left)
        site.apply("[queue]", "--prune --check")
        self.assertEqual(site.apply("[queue]").stderr, "")

    def test_a_hook_alone_makes_no_queue(self):
        site = Site(self)
        text = '[hook.pay]\nfrom = "github"\nsecret.file = "secrets/pay"\n'
        site.apply(text)
        self.assertNotIn("[queue", site.dsmsg("export").stdout)
        self.assertEqual(titles(site.changes(text + "[queue.pay]")), ["create queue pay"])
        self.assertIn("[queue.pay]", site.dsmsg("export").stdout)

    def test_a_rule_says_what_it_removes(self):
        site = Site(self)
        site.dsmsg("send --to bob --repeat 5 hello")
        await_that(lambda: "! removes 3 messages now" in site.apply(
            '[[rule]]\nrecipient = "bob"\nmax_messages = 2', "--dry-run").stdout)

    def test_an_open_cluster_is_closed_only_with_an_administrator(self):
        site = Site(self)
        said = site.apply('[token.t]\nallow = ["observe"]\nsecret.file = "t.token"', code=2).stderr
        self.assertIn('needs a token with allow = ["administer"]', said)

    def test_a_team_applies_and_prunes_only_its_own(self):
        site = Site(self)
        site.apply(EVERYTHING + '[queue."bank.old"]\nkeep_done = "1d"')
        own = site.dsmsg("export", by="bank").stdout
        self.assertEqual(tomllib.loads(own), {"queue": {"bank.old": {"keep_done": "1d"}}})
        own += 'lease = 9\n[queue."bank.new"]\nlease = 7\n'
        self.assertEqual(len(site.changes(own, by="bank")), 2)
        index = site.log_index()
        self.assertEqual(site.changes(own, "--prune", by="bank"), [])
        for more, words in (
                ("[queue.orders]\nlease = 1", "consume:orders"),
                ("[[rule]]\nmax_age = 1", "administer"),
                ('[endpoint."bank.e"]\nurl = "https://a.example"\nfilters = ["#"]\n'
                 'secret.file = "secrets/pay"', "lacks the right read"),
                ("".join(f'[queue."bank.{n}"]\nlease = 1\n' for n in range(3)), "limit of queues")):
            self.assertIn(words, site.apply(own + more, code=2, by="bank").stderr)
        self.assertEqual(site.log_index(), index)
        self.assertEqual(titles(site.changes("[queue]", "--prune --yes", by="bank")),
                         ["remove queue bank.new", "remove queue bank.old"])
        self.assertEqual(site.changes(EVERYTHING), [])

    def test_a_narrow_token_is_told_which_right_it_lacks(self):
        site = Site(self)
        site.apply(EVERYTHING + '[queue."bank.q"]\n[token.prom]\nallow = ["observe"]\n'
                   'secret.file = "prom.token"')
        whole = site.dsmsg("export")
        text = whole.stdout.replace('[queue.events]\nfilter = "shop/#"', "")
        said = site.apply(text, "--check", code=2, by="prom").stderr
        lacked = dict(re.findall(r"line \d+: (.*): your token lacks the right (.*), so", said))
        self.assertEqual(len(lacked), said.count(", line "), said)
        self.assertEqual(
            [lacked[title] for title in ("token prom", "room", "endpoint crm", "queue orders",
                                         "schedule events.often")],
            ["administer", "administer", "endpoint:crm", "consume:orders", "consume:events"])

        said = site.dsmsg("export --out none.toml", code=1, by="prom").stderr
        self.assertIn("nothing to export: your token lacks the right administer", said)
        self.assertFalse((site.folder / "none.toml").exists())
        self.assertIn("the export is incomplete", site.dsmsg("export", by="bank").stderr)
        self.assertEqual(whole.stderr, "")

    def test_an_export_replaces_a_file_only_on_request(self):
        site = Site(self)
        text = "# by hand\n[queue.q]\n"
        site.apply(text)
        self.assertIn("--force", site.dsmsg("export -o c.toml", code=1).stderr)
        self.assertEqual((site.folder / "c.toml").read_text(), text)
        site.write("empty.toml", "")
        exported = site.dsmsg("export --out /dev/stdout").stdout
        for name, options in (("c.toml", "--force"), ("new.toml", ""), ("empty.toml", "")):
            site.dsmsg(f"export --out {name} {options}")
            self.assertEqual((site.folder / name).read_text(), exported)

    def test_files_as_editors_save_them(self):
        site = Site(self)
        text = '[queue."größe"]\nmax-time = "1 hour"\n'
        site.dsmsg("apply -", input=text)
        self.assertEqual(site.get("/queue/gr%C3%B6%C3%9Fe")["settings"]["max_time"], 3600)
        for encoding in ("utf-8-sig", "utf-16", "utf-16-be"):
            (site.folder / "c.toml").write_bytes(text.replace("\n", "\r\n").encode(encoding))
            site.dsmsg("apply c.toml --check")
        (site.folder / "c.toml").write_bytes(text.encode("latin-1"))
        self.assertIn("line 1 is not UTF-8", site.dsmsg("apply c.toml", code=2).stderr)

    def begin(self, site, text, nodes):
        """Returns the process when it has made its first change."""
        site.write("c.toml", text)
        run = spawn(self, PROGRAMS / "dsmsg", "apply", "c.toml", "--json", "--node", nodes,
                    cwd=site.folder, env=environment_in(site.folder), text=True,
                    stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        run.stdout.readline()
        return run

    def test_a_run_that_is_interrupted_says_what_it_did_and_a_repeat_finishes(self):
        site = Site(self)
        count = 1100  # more than a page
        text = "".join(f"[queue.q{n}]\nattempts = 9\n" for n in range(count))
        run = self.begin(site, text, site.url)
        run.send_signal(signal.SIGINT)
        done = 1 + len(run.stdout.readlines())
        self.assertIn(f"after {done} of {count} changes", run.stderr.read())
        self.assertEqual((run.wait(), site.get("/queues")["count"]), (130, done))
        self.assertEqual(len(site.changes(text)), count - done)
        self.assertEqual(len(tomllib.loads(site.dsmsg("export").stdout)["queue"]), count)

    def test_a_run_goes_on_through_an_election(self):
        site = Site(self, size=3)
        text = "".join(f'[hook.h{n}]\nfrom = "github"\nsecret.file = "secrets/pay"\n'
                       for n in range(100))
        run = self.begin(site, text, site.cluster.addresses)
        site.cluster.kill(site.cluster.leader())
        self.assertEqual((len(run.stdout.readlines()), run.stderr.read(), run.wait()), (99, "", 0))
        self.assertEqual(site.changes(text), [])

    def test_a_refusal_shows_a_name_with_a_percent_sign_as_it_is(self):
        site = Site(self)
        site.apply(EVERYTHING)
        said = site.dsmsg("queue pause a%2Fb", code=1, by="bank").stderr
        self.assertIn("consume:a%2Fb (HTTP 403)", said)

    def test_a_check_takes_no_other_route(self):
        site = Site(self)
        with self.assertRaises(urllib.error.HTTPError) as refused:
            site.get("/settings/check", {"route": "POST /send", "body": {"payload": 1}})
        with refused.exception as answer:
            self.assertEqual((answer.code, site.get("/messages")["messages"]), (400, []))
