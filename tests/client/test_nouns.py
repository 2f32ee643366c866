# SPDX-License-Identifier: GPL-3.0-or-later
"""All nouns of `dsmsg` are listed and completed alike, and no slip sends to everybody."""

import json
import os
import pty
import re
import select
import shlex
import shutil

from cluster import PROGRAMS, await_that, environment_in
from mqtt_session import open_session
from processes import run, spawn
from teams import TeamsTest

# The words that list a noun; the member with an entry's name; where --json has the entries, if it
# gives one object.
NOUNS = (
    ("queue list", "queue", "queues"), ("inbox list", "recipient", "inboxes"),
    ("hook list", "name", "hooks"), ("token list", "name", "tokens"),
    ("retention list", "recipient", "rules"), ("bridges list", "name", "bridges"),
    ("cluster list", "id", "members"), ("endpoint list", "name", None),
    ("schedule list n0", "name", None), ("job list n0", "msg_id", None),
    ("messages list", "msg_id", None), ("mqtt user list", "name", None),
    ("mqtt session list", "id", None), ("mqtt client list", "client_id", None),
    ("mqtt retained list", "recipient", None), ("flow list", "id", None),
)
ODD = "odd $(touch evaluated) a:b'ü"


class NounsTest(TeamsTest):
    """Each noun has things with the names n0 and n1."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        port = cls.cluster.nodes[cls.cluster.leading].port
        for name in "n0", "n1":
            for line in ("queue create N", "inbox set N --rewind start", "pub n0 x --id N",
                         "hook create N --from github --not-exclusive --secret-file -",
                         "token create N --allow send", "retention set N --max-age 1h",
                         "endpoint create N --url https://shop.example --filter e",
                         "schedule create n0 N --every 1d x", "send --to n1 --flow N x",
                         "mqtt user create N --password-file - --allow publish"):
                cls.root.dsmsg(*line.replace("N", name).split(), stdin="a long secret", code=0)
            cls.root.ok("PUT", f"/bridges/{name}", {"engine": "test", "direction": "out"})
            cls.root.ok("POST", "/retained", {"messages": [{"topic": name, "text": "1"}]})
            cls.enterClassContext(open_session(port, name, cls.root.secret))
        for name in ODD, "host:port":
            cls.root.dsmsg("queue", "create", name, code=0)
        cls.cluster.await_everywhere()
        cls.folder = cls.cluster.folder
        (cls.folder / "root").write_text(cls.root.secret)
        cls.env = environment_in(cls.folder) | {
            "PATH": f"{PROGRAMS}:{os.environ['PATH']}", "HOME": str(cls.folder), "TERM": "dumb",
            "LC_ALL": "C.UTF-8", "DSMSG_NODES": cls.cluster.addresses}

    def objects(self, *words):
        return [json.loads(line) for line in self.dsmsg(*words).splitlines()]

    def names(self, line):
        return self.dsmsg("completion", "names", "--", "dsmsg", *line.split(" ")).splitlines()

    def test_the_table_has_every_command_that_lists(self):
        commands = re.findall(r"(?m)^  ([a-z]+)  ", self.dsmsg("--help"))
        listing = {one for one in commands if re.search(r"\blist \(ls\)", self.dsmsg("help", one))}
        self.assertEqual(listing, {line.split()[0] for line, *_ in NOUNS})

    def test_ndjson_has_a_line_for_each_entry_and_json_keeps_its_shape(self):
        for line, key, member in NOUNS:
            with self.subTest(line):
                names = [entry[key] for entry in self.objects(*line.split(), "--ndjson")]
                self.assertLessEqual({"n0", "n1"}, set(names))
                entries = self.objects(*line.split(), "--json")
                if member:
                    (whole,) = entries
                    entries = whole[member]
                self.assertEqual([entry[key] for entry in entries], names)

    def test_ndjson_of_nothing_of_a_page_and_of_one_thing(self):
        self.assertEqual(self.objects("queues", "--search", "nothing", "--ndjson"), [])
        page = self.root.dsmsg("queues", "--limit", 1, "--ndjson", code=0)
        self.assertEqual(len(page.stdout.splitlines()), 1)
        self.assertIn("--offset 1", page.stderr)
        for words in ("queue", "show", "n1"), ("queue", "n1"):
            self.assertEqual(self.objects(*words, "--ndjson")[0]["queue"], "n1")

    def test_names_are_completed_for_every_noun(self):
        lines = [line.replace("list", "remove") for line, *_ in NOUNS
                 if not line.startswith(("job", "messages", "flow"))]  # these have ids
        for line in (*lines, "job list", "schedule set", "work", "pub", "send --to", "queues ls -n",
                     "hook edit", "token revoke n0 --to", "mqtt close", "queue --json pause"):
            with self.subTest(line):
                expected = set() if line.endswith("-n") else {"n0", "n1"}
                self.assertEqual(set(self.names(f"{line} n")) - {"n2"}, expected)
                self.assertEqual(self.names(f"{line} n1"), sorted(expected)[1:])
        for line in "queue list ", "queue create ", "queue show n0 ", "job n0 ", "send ", "no ", "":
            self.assertEqual(self.names(line), [], line)

    def test_a_token_without_the_right_gets_no_names(self):
        done = self.cluster.token("blind", "send").dsmsg(
            "completion", "names", "--", "dsmsg", "queue", "show", "", code=0)
        self.assertEqual((done.stdout, done.stderr), ("", ""))

    def completed(self, start, setup, lines):
        """Types each line and a tab into a shell, and returns the last word that it then has."""
        if not shutil.which(start[0]):
            self.skipTest(f"{start[0]} is not installed")
        ours, theirs = pty.openpty()
        self.addCleanup(os.close, ours)
        self.addCleanup(os.close, theirs)
        spawn(self, "setsid", "--ctty", *start, stdin=theirs, stdout=theirs, stderr=theirs,
              env=self.env, cwd=self.folder)
        seen = bytearray()

        def answer(keys):
            seen.clear()
            os.write(ours, keys.encode())

            def last_word():
                while select.select([ours], [], [], 0)[0]:
                    seen.extend(os.read(ours, 4096))
                return re.search(r"«([^%]*)»", seen.decode(errors="replace"))
            return await_that(last_word, lambda: repr(seen))[1]

        answer(f"{setup}; source <(dsmsg completion {start[0]}); "
               "last() { printf '«%s»\\n' \"${@: -1}\"; }; last ready\n")
        return [answer(f"{line}\t\x01last \n") for line in lines]

    def typed(self):
        access = f"--node {self.cluster.addresses} --token-file ~/root"
        return {f"dsmsg queue show {access} od": ODD, f"dsmsg pub {access} host:p": "host:port",
                f"dsmsg send {access} --to odd\\ ": ODD, f"dsmsg work {access} ho": "host:port",
                f"dsmsg mqtt user show {access} n1": "n1", "dsmsg queue pau": "pause"}

    def test_bash_completes_names_and_evaluates_none(self):
        got = self.completed(("bash", "--norc", "-i"), ":", self.typed())
        self.assertEqual(got, list(self.typed().values()))
        self.assertFalse((self.folder / "evaluated").exists())

    def test_zsh_completes_names_and_evaluates_none(self):
        setup = "bindkey -e; autoload compinit; compinit -u -D"
        got = self.completed(("zsh", "-fi"), setup, self.typed())
        self.assertEqual(got, list(self.typed().values()))
        self.assertFalse((self.folder / "evaluated").exists())

    def test_fish_completes_names_and_evaluates_none(self):
        if not shutil.which("fish"):
            self.skipTest("fish is not installed")
        for line, name in self.typed().items():
            done = run("fish", "-Nc", "dsmsg completion fish | source; complete -C $argv[1]", line,
                       env=self.env, cwd=self.folder)
            offers = [offer.split("\t")[0] for offer in done.stdout.splitlines()]
            self.assertEqual(offers, [name], line)
        self.assertFalse((self.folder / "evaluated").exists())


class SlipTest(TeamsTest):
    def setUp(self):
        self.dsmsg("queue", "create", "payroll")
        self.after = self.root.send("mark", self.id())["seq"]

    def sent(self):
        return [(one["recipient"], one["payload"]) for one in self.root.messages(after=self.after)
                if one["recipient"] != "dsmsg.audit"]

    def test_pub_sends_to_its_name(self):
        self.dsmsg("pub", "payroll", "--value", '{"a":1}')
        self.dsmsg("pub", "home/lamp", "")
        self.root.dsmsg("pub", "payroll", stdin="piped\n", code=0)
        for words in (), ("", "x"), ("payroll", "two", "words"), ("payroll", "x", "--to", "all"):
            self.root.dsmsg("pub", *words, code=2)
        self.assertEqual(self.sent(),
                         [("payroll", {"a": 1}), ("home/lamp", ""), ("payroll", "piped")])

    def test_pub_stores_an_object_or_a_list_as_json(self):
        for text in '{"a":1}', "[1]", "21.5", "[sic]":
            self.dsmsg("pub", "payroll", text)
        self.root.dsmsg("pub", "payroll", stdin='{"b":2}\n', code=0)
        self.dsmsg("send", "--to", "payroll", "{}")
        self.assertEqual([payload for _, payload in self.sent()],
                         [{"a": 1}, [1], "21.5", "[sic]", {"b": 2}, "{}"])

    def test_a_message_without_a_recipient_is_refused_with_the_line_to_type(self):
        for words in (("payroll", '{"a":1}'), ("new", "it's", "late"), ("--from", "a b", "q", "$x"),
                      ("all", "--", "-1")):
            said = self.root.dsmsg("send", *words, code=2).stderr
            self.dsmsg(*shlex.split(said.partition("Type: dsmsg ")[2]))
        for words in ("payroll",), (), ("--repeat", "2", "x"), ("--file", "-"):
            self.assertIn("--to NAME", self.root.dsmsg("send", *words, stdin="x", code=2).stderr)
        self.assertEqual(self.sent(),
                         [("payroll", {"a": 1}), ("new", "it's late"), ("q", "$x"), ("all", "-1")])

    def test_lines_and_rows_need_a_recipient(self):
        lines = '{"payload":1}\n{"payload":2,"recipient":"payroll"}\n'
        refused = self.root.dsmsg("send", "--import", "-", "--yes", stdin=lines, code=1)
        self.assertIn("1 of 2 messages name no recipient", refused.stderr)
        skipped = self.root.dsmsg("send", "--ndjson", stdin=lines, code=1)
        self.assertIn("line 1: not sent: no recipient", skipped.stderr)
        self.assertEqual(self.sent(), [("payroll", 2)])

    def test_the_input_of_a_loop_is_left_alone(self):
        lines = ['{"n":1}', '{"n":2}']
        (self.cluster.folder / "lines").write_text("\n".join([*lines, ""]))
        loop = 'while read -r line; do "$0" send --to all "$line"; done'
        env = environment_in(self.cluster.folder) | {
            "DSMSG_NODES": self.cluster.addresses, "DSMSG_TOKEN": self.root.secret}
        for script in f"cat lines | {loop}", f"{loop} <lines":
            done = run("sh", "-c", script, PROGRAMS / "dsmsg", env=env, cwd=self.cluster.folder)
            self.assertEqual(done.stderr, "")
        run("sh", "-c", '"$0" send payroll <lines', PROGRAMS / "dsmsg", env=env, code=2,
            cwd=self.cluster.folder)
        self.assertEqual(self.sent(), [("all", line) for line in lines * 2])
