# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that `dsmsg work` and `dsmsg inbox --exec` run, on real nodes."""

import contextlib
import json
import os
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import TIMEOUT_SECONDS, PROGRAMS, SMALL_MESSAGES, Cluster, await_that
from dsmsg import Client
from processes import spawn

# Writes the process id of its child to the file `child`, and waits.
PARENT = "sleep 600 & echo $! > child; wait"
DRAIN = ("--drain", "--wait", "0.1")


def runs(process: int) -> bool:
    with contextlib.suppress(OSError):
        return Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    return False


class CommandTest(unittest.TestCase):
    """The tests of a class share a cluster. Each has a queue and a folder of its own."""

    cluster: Cluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.enterClassContext(Cluster("--on-follower", "forward", *SMALL_MESSAGES))
        cls.cluster.leader()

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.client = Client(self.cluster.addresses)
        self.queue = self._testMethodName
        self.client.request("PUT", f"/queue/{self.queue}", {"attempts": 1})

    def start(self, *words: str) -> subprocess.Popen[bytes]:
        return spawn(
            self, PROGRAMS / "dsmsg", *words, "--node", self.cluster.addresses,
            cwd=self.folder,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )

    def dsmsg(self, *words: str, given: bytes = b"", code: int = 0) -> bytes:
        process = self.start(*words)
        output, errors = process.communicate(given, TIMEOUT_SECONDS)
        self.assertEqual(process.returncode, code, errors[-2000:])
        return output

    def work(self, command: str, *more: str, code: int = 0) -> list[dict[str, Any]]:
        """Drains the queue, and returns the results."""
        words = ["work", self.queue, "--exec", command, *DRAIN, "--json", *more]
        return [json.loads(line) for line in self.dsmsg(*words, code=code).splitlines()]

    def send(self, *payloads: str) -> None:
        for payload in payloads:
            self.client.send(payload, self.queue)

    def child(self) -> int:
        """The child of the command, as soon as it runs. Removes its file."""
        file = self.folder / "child"
        process = int(await_that(lambda: file.exists() and file.read_text()))
        file.unlink()
        return process


class Commands(CommandTest):
    def test_a_command_and_its_children_end_with_a_killed_dsmsg(self) -> None:
        self.send("job")
        for kind in ("work", "inbox"):
            with self.subTest(kind):
                process = self.start(kind, self.queue, "--exec", "trap '' TERM; " + PARENT)
                child = self.child()
                os.killpg(process.pid, signal.SIGKILL)
                await_that(lambda child=child: not runs(child))

    def test_what_a_finished_command_has_started_goes_on(self) -> None:
        self.send("job")
        waits = "until [ -e go ] || [ ! -d $PWD ]; do sleep 0.02; done"
        self.work(f"({waits}; : > alive) >/dev/null 2>&1 &")
        (self.folder / "go").touch()
        await_that((self.folder / "alive").exists)

    def test_the_time_limit_fails_the_job_whatever_the_exit_code(self) -> None:
        self.send("slow", "quick")
        command = "trap 'exit 0' TERM; grep -q quick && exit; " + PARENT
        slow, quick = self.work(command, "--max-time", "1")
        self.assertEqual((slow["state"], quick["state"]), ("dead", "done"))
        self.assertIn("ran longer than --max-time", slow["reason"])
        self.assertFalse(runs(self.child()))

    def test_a_child_may_clean_up_after_the_time_limit(self) -> None:
        self.send("job")
        command = f"(trap 'sleep 0.2; : > clean' TERM; {PARENT}); true"
        limits = ("--max-time", "1", "--retries", "0")
        self.dsmsg("inbox", self.queue, "--exec", command, *limits, code=1)
        self.assertTrue((self.folder / "clean").exists())

    def test_a_lost_lease_ends_the_command_and_is_logged(self) -> None:
        self.send("job")
        worker = self.start("work", self.queue, "--exec", PARENT, "--lease", "1", *DRAIN)
        child = self.child()
        worker.send_signal(signal.SIGSTOP)
        await_that(lambda: self.client.request("GET", f"/queue/{self.queue}")["dead"])
        worker.send_signal(signal.SIGCONT)
        _, log = worker.communicate(timeout=TIMEOUT_SECONDS)
        self.assertIn(b"the lease ended, so its command is ended", log)
        self.assertFalse(runs(child))

    def test_bytes_pass_from_stage_to_stage(self) -> None:
        self.send("hello")
        self.work("gzip", "--send-output", "packed")
        command = 'gunzip; echo " $DSMSG_CONTENT_TYPE"'
        for words in (("work", *DRAIN), ("inbox",)):
            output = self.dsmsg(*words, "packed", "--exec", command)
            self.assertEqual(output, b"hello application/octet-stream\n")

    def test_output_with_a_type_keeps_every_byte(self) -> None:
        table = b"\xef\xbb\xbfa;b\0\r\n"
        (self.folder / "table").write_bytes(table)
        self.send("job")
        self.work("cat table", "--send-output", "tables", "--output-type", "text/csv")
        self.assertEqual(self.dsmsg("inbox", "tables", "--exec", "cat"), table)
        self.work("cat", "--send-output", "tables", "--output-type", "csv", code=2)

    def test_a_missing_tool_fails_only_its_job(self) -> None:
        script = self.folder / "script"
        script.write_text("#!/bin/sh\ngrep -q good || missing-tool\n")
        script.chmod(0o700)
        for command in ("./script", "kind=$(cat); [ $kind = good ] || missing-tool"):
            self.send("bad", "good")
            self.assertEqual([result["state"] for result in self.work(command)], ["dead", "done"])

    def test_a_command_that_cannot_run_costs_no_attempt(self) -> None:
        (self.folder / "plain").touch()
        self.send("job")
        for command in ("missing-tool --fast", "./plain", 'A=1 "$PWD/missing"', "exec ./missing"):
            states = {result["state"] for result in self.work(command, code=1)}
            self.assertEqual(states, {"returned"})

    def test_a_reason_is_cut_between_characters(self) -> None:
        self.send("a" * 499 + "\U0001f600", "a" + "\U0001f600" * 30_000)
        results = self.work("cat >&2; exit 1")
        self.assertEqual([result["state"] for result in results], ["dead", "dead"])
        self.assertTrue(results[0]["reason"].endswith(": " + "a" * 499))
        self.assertTrue(results[1]["reason"].endswith(": " + "\U0001f600" * 250))
        stored = self.dsmsg("queue", self.queue, "--dead", "--json").decode()
        self.assertIn("\U0001f600", stored)
        self.assertNotIn("\ufffd", stored)

    def test_too_large_an_output_fails_only_its_job(self) -> None:
        self.send("2000000", "9000000", "100000000", "1")
        results = self.work("size=$(cat); yes abcdefg | head -c $size", "--send-output", "large")
        self.assertEqual([result["state"] for result in results], ["dead", "dead", "dead", "done"])
        for number, words in enumerate(("HTTP 413", "HTTP 413", "more than 64 MiB")):
            self.assertIn(words, results[number]["reason"])


class Outage(CommandTest):
    def test_a_signal_ends_a_worker_whose_result_no_node_takes(self) -> None:
        self.send("job")
        worker = self.start("work", self.queue, "--exec", PARENT)
        child = self.child()
        self.cluster.kill(0, 1, 2)
        os.kill(child, signal.SIGTERM)
        worker.terminate()
        _, log = worker.communicate(timeout=TIMEOUT_SECONDS)
        self.assertIn(b"the result is not confirmed", log)
        self.assertEqual(worker.returncode, 3)
