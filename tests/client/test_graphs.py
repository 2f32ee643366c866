# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg` against a real node: jobs that wait for other jobs."""

import json
import subprocess
from pathlib import Path

from cluster import PROGRAMS
from processes import spawn
from test_words import CommandTest


def line(queue, name, *after):
    return json.dumps({"recipient": queue, "msg_id": name, "payload": name,
                       "job": {"after": after}}) + "\n"


def fan_in(queue, count):
    """The lines of `count` jobs, and of one in QUEUE-join that awaits them."""
    names = [f"{queue}-{number}" for number in range(count)]
    return [line(queue, name) for name in names] + [line(f"{queue}-join", queue, *names)]


class SendingTest(CommandTest):
    def stored(self, queue):
        return len(self.objects(f"messages --to {queue} --limit 1000"))

    def test_the_sender_chooses_what_a_failure_means(self):
        self.dsmsg("send --to risky --id risky x")
        for choice in ("hold", "cancel", "RUN"):
            self.dsmsg(f"send --to next --id {choice} --after risky --after-failure {choice} x")
        self.dsmsg("work risky --drain --on-error dead --exec false")
        self.assertEqual([self.objects(f"job next {name}")[0]["state"]
                          for name in ("hold", "cancel", "RUN")], ["blocked", "cancelled", "ready"])

    def test_a_file_is_one_graph_in_any_order(self):
        path = Path(self.cluster.folder) / "graph.ndjson"
        lines = [one.replace('"payload": "', '"payload": "' + "x" * 400)
                 for one in reversed(fan_in("file", 3000))]
        path.write_text("".join(lines))
        self.assertIn("3 001 acknowledged in", self.dsmsg("send --ndjson --file", path).stdout)
        self.assertIn("3 001 stored before", self.dsmsg("send --import", path).stdout)
        self.assertEqual(self.objects("job file-join file")[0]["awaits"]["open"], 3000)

    def test_each_line_gets_its_result(self):
        given = line("each", "each-2", "each-1") + "\n" + line("each", "each-1")
        results = self.dsmsg("send --ndjson --json", given=given).stdout.splitlines()
        self.assertEqual([(one["line"], one["msg_id"]) for one in map(json.loads, results)],
                         [(1, "each-2"), (3, "each-1")])

    def test_nothing_of_a_wrong_graph_is_stored(self):
        good = "".join(fan_in("wrong", 3))
        for wrong, words in (
            (line("wrong", "orphan", "nowhere"), "nowhere"),
            (line("wrong", "egg", "hen") + line("wrong", "hen", "egg"), "the graph: refused"),
            ('{"payload":1,"job":{"after":"wrong-1"}}\n', "line 5: not sent"),
            ('{"payload":1,"job":{"after":["a"],"after_failure":"go"}}\n', "line 5: not sent"),
        ):
            with self.subTest(wrong):
                errors = self.dsmsg("send --ndjson", given=good + wrong, code=1).stderr
                self.assertEqual(errors.count(words), 1, errors)
                self.assertEqual(self.stored("wrong"), 0)

    def test_a_graph_beyond_one_request_is_stored_in_parts(self):
        self.dsmsg("send --ndjson", given="".join(fan_in("long", 10_500)))
        self.assertEqual(self.objects("job long-join long")[0]["awaits"]["open"], 10_500)

    def test_a_pipe_that_stays_open_is_not_held_up(self):
        sender = spawn(self, PROGRAMS / "dsmsg", "send", "--ndjson", "--json", env=self.env,
                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE,
                       text=True)
        sender.stdin.write("".join(fan_in("open", 1)))
        sender.stdin.flush()
        self.assertIn("in parts", sender.stderr.readline())
        self.assertEqual({json.loads(sender.stdout.readline())["msg_id"] for _ in range(2)},
                         {"open-0", "open"})

    def test_a_listed_job_can_be_sent_again(self):
        self.dsmsg("send --ndjson", given="".join(fan_in("again", 1)))
        listed = [self.dsmsg(f"job {job} --json").stdout
                  for job in ("again again-0", "again-join again")]
        self.assertIn("2 stored before", self.dsmsg("send --ndjson", given="".join(listed)).stdout)

    def test_wrong_options_are_named(self):
        for words, hint in (
            ("send --to q --after-failure run x", "needs it"),
            ("send --to all --after a x", "with --to"),
            ("send --to q --after= x", "takes the ID"),
            ("job q a --predecessors --cancel", "without other actions"),
            ("job q --state ready --successors", "with one job"),
        ):
            with self.subTest(words):
                self.assertIn(hint, self.dsmsg(words, code=2).stderr)


class ShowingTest(CommandTest):
    def test_a_held_job_says_why_and_goes_on(self):
        self.dsmsg("send --to parts --id", "part\x1b[2J", "x")
        self.dsmsg("send --to whole --id whole x --after", "part\x1b[2J")
        self.assertRegex(self.dsmsg("job parts", "part\x1b[2J").stdout, "before +whole in whole")
        self.dsmsg("work parts --drain --on-error dead --exec", "echo no paper >&2; exit 1")
        job = self.dsmsg("job whole whole").stdout
        self.assertRegex(
            job, r"held .*run or cancel.*\nawaits .*0 open.*\nafter +part.* parts: dead: no")
        listed = self.dsmsg("job show whole whole --predecessors").stdout
        self.assertRegex(listed, "parts .* dead +no paper")
        self.assertNotIn("\x1b", job + listed)
        self.assertRegex(self.dsmsg("queue whole").stdout, "1 awaiting other jobs; 1 held")
        self.assertIn("held", self.dsmsg("queue").stdout)
        self.assertIn("held", self.dsmsg("job whole --state blocked").stdout)
        self.assertRegex(self.dsmsg("job whole whole --run").stdout, "state +ready")

    def test_all_predecessors_and_successors_are_listed(self):
        self.dsmsg("send --ndjson", given="".join(fan_in("many", 2100)))
        self.dsmsg("send --to later --after many --repeat 1100 x")
        job = self.dsmsg("job many-join many").stdout
        self.assertRegex(job, "(?s)--predecessors lists all.*--successors lists all")
        self.assertLess(len(job), 2000)
        self.assertEqual([one["id"] for one in self.objects("job many-join many --predecessors")],
                         [f"many-{number}" for number in range(2100)])
        successors = self.objects("job many-join many --successors")
        self.assertEqual(len({one["seq"] for one in successors}), 1100)
        self.assertIn("waits for no job", self.dsmsg("job many many-0 --predecessors").stdout)


class WorkingTest(CommandTest):
    def test_a_command_reads_the_results_of_all_predecessors(self):
        self.dsmsg("send --ndjson", given="".join(fan_in("wide", 12)))
        self.dsmsg("work wide --drain --result --exec",
                   'test -z "$DSMSG_PREDECESSORS" && cat && printf %060000d 0')
        output = self.dsmsg("work wide-join --drain --exec",
                            'echo "$DSMSG_PREDECESSORS"; cat "$DSMSG_PREDECESSORS"').stdout
        path, text = output.split("\n", 1)
        self.assertEqual([(one["state"], one["result"]) for one in json.loads(text)],
                         [("done", f"wide-{number}" + "0" * 60_000) for number in range(12)])
        self.assertFalse(Path(path).exists())

    def test_without_a_temporary_file_the_job_is_given_back(self):
        self.dsmsg("send --ndjson", given="".join(fan_in("roomless", 1)))
        self.dsmsg("work roomless --drain --exec true")
        done = subprocess.run(
            [PROGRAMS / "dsmsg", "work", "roomless-join", "--drain", "--exec", "echo ran"],
            env=self.env | {"TMPDIR": "/dev/null"}, capture_output=True,
            text=True, timeout=90, check=False)
        self.assertIn("set TMPDIR", done.stderr)
        self.assertNotIn("ran", done.stdout)
        self.assertEqual(self.objects("job roomless-join roomless")[0]["attempts"], 0)
