# SPDX-License-Identifier: GPL-3.0-or-later
"""How test.sh chooses suites, and which failures CI repeats; with real runs of ctest."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
CHECKING = ROOT / "packaging/scripts/checking"
sys.path.append(str(CHECKING))
from suites import SETTINGS, suites_of  # noqa: E402

# Fails once, with the words of its file.
ONCE = '#!/bin/sh\n[ -e "$0.ran" ] && exit 0\ntouch "$0.ran"\ncat "$0.says"\nexit 1\n'
LATE = "FAIL!  : TestData::nothingIsLost() 'leader >= 0' returned FALSE. ()\n   Loc: [a.cpp(1)]\n"
LOST = ("FAIL!  : TestData::restart() Compared lists have different sizes.\n"
        "   Actual   (verify(cluster(), sent)) size: 1\n")


class Project(unittest.TestCase):
    """The real suites against tests/suites.toml."""

    @classmethod
    def setUpClass(cls):
        # ctest rewrites its log even when it only lists, so it gets a folder of its own.
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (folder / "CTestTestfile.cmake").write_text(f'subdirs("{os.environ["DSMSG_BUILD"]}")')
        cls.suites = suites_of(folder, [])

    def test_every_name_means_a_suite(self):
        names = [*SETTINGS["quick"], *SETTINGS["not_quick"], *SETTINGS["never_repeated"],
                 *(name for names in SETTINGS["changed"].values() for name in names)]
        # Builds with a sanitizer, and machines without Node.js, lack some.
        names = [name for name in names if name != "simulation_500" and "javascript" not in name]
        self.assertEqual([name for name in names
                          if not any(suite.is_among([name]) for suite in self.suites)], [])

    def test_every_layer_and_program_has_its_suites(self):
        folders = {str(path.relative_to(ROOT)) for top in ("core", "app")
                   for path in (ROOT / top).iterdir() if path.is_dir()}
        self.assertEqual(folders - SETTINGS["changed"].keys(), set())
        self.assertEqual([path for path in SETTINGS["changed"] if not (ROOT / path).exists()], [])


class Small(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.build = self.tree / "build/release"
        self.build.mkdir(parents=True)
        self.flaky = self.tree / "flaky.txt"
        (self.tree / "CMakePresets.json").write_text(json.dumps({
            "version": 6, "testPresets": [{"name": "release", "configurePreset": "release"}],
            "configurePresets": [{"name": "release", "binaryDir": str(self.build)}]}))

    def add(self, name, folder, command="true", needs=""):
        with (self.build / "CTestTestfile.cmake").open("a") as file:
            print(f"add_test({name} {command})", file=file)
            labels = f"in:{folder};{needs}"
            print(f'set_tests_properties({name} PROPERTIES LABELS "{labels}")', file=file)

    def add_failing_once(self, name, folder, says):
        (self.build / name).write_text(ONCE)
        (self.build / name).chmod(0o700)
        (self.build / f"{name}.says").write_text(says)
        self.add(name, folder, self.build / name)

    def script(self, code, name, *arguments):
        ran = subprocess.run([sys.executable, "-B", CHECKING / name, self.build, *arguments],
                             cwd=self.tree, text=True, capture_output=True)
        self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
        return ran.stdout + ran.stderr

    def chosen(self, *arguments):
        return self.script(0, "choose-suites.py", *arguments).splitlines()

    def run_in_ci(self, code, *names):
        report = self.build / "r.xml"
        return self.script(code, "run-suites.py", report, *names, "--flaky", self.flaky)

    def test_the_quick_tier_names_what_it_needs(self):
        self.add("raft_log", "raft", needs="needs:suites_raft")
        self.add("simulation_500", "sim")
        self.add("client_behaviours_queues", "client/behaviours")
        self.add("client_python_work", "client/python")
        self.add("cluster_kills", "cluster")
        self.assertEqual(self.chosen("--quick"),
                         ["client_behaviours_queues", "raft_log suites_raft"])

    def test_names_folders_and_arguments_of_ctest(self):
        for name in ("raft_log", "raft_votes"):
            self.add(name, "raft")
        self.add("quorum", "net")
        self.assertEqual(self.chosen("--named=tests/raft/"), ["raft_log", "raft_votes"])
        self.assertEqual(self.chosen("--named=*", "--ctest", "-E", "raft"), ["quorum"])
        self.assertIn("Did you mean raft", self.script(2, "choose-suites.py", "--named=rafts"))

    def test_the_shares_have_every_suite_once(self):
        names = sorted(f"suite{number}" for number in range(30))
        for name in names:
            self.add(name, "cluster")
        shares = [self.chosen("--share", f"{turn}/3") for turn in (7, 8, 9)]
        self.assertEqual(sorted(sum(shares, [])), names)

    def test_a_change_chooses_the_suites_near_it(self):
        for name, folder in (("mqtt_rights", "mqtt"), ("cli", "client"), ("bridge_nats", "bridge"),
                             ("client_python_work", "client/python")):
            self.add(name, folder)
        git = ["git", "-c", "user.name=a", "-c", "user.email=a@example.org"]
        subprocess.run([*git, "init", "--quiet"], cwd=self.tree, check=True)
        subprocess.run([*git, "commit", "-qm", "a", "--allow-empty"], cwd=self.tree, check=True)
        for path in (self.tree / "core/mqtt/codec/New.h", self.tree / "tests/client/python/a.py"):
            path.parent.mkdir(parents=True)
            path.touch()
        subprocess.run([*git, "add", "core", "tests"], cwd=self.tree, check=True)
        self.assertEqual(self.chosen("--since", "HEAD"), ["client_python_work", "mqtt_rights"])

    def test_a_suite_that_passes_alone_is_flaky(self):
        self.add_failing_once("cluster_reads", "cluster", LATE)
        self.run_in_ci(0, "cluster_reads")
        self.assertRegex(self.flaky.read_text(), r"^- cluster_reads: FAIL.*leader >= 0")

    def test_only_ci_repeats(self):
        self.add_failing_once("cluster_reads", "cluster", LATE)
        self.script(8, "run-suites.py", self.build / "r.xml", "cluster_reads")

    def test_a_suite_that_fails_again_or_has_no_program_fails(self):
        self.add_failing_once("flaky", "cluster", LATE)
        self.add("broken+", "cluster", "false")
        self.add("absent", "cluster", self.build / "absent")
        self.run_in_ci(8, "flaky", "broken+")
        (self.build / "flaky.ran").unlink()
        self.run_in_ci(8, "flaky", "absent")

    def test_a_lost_message_a_failed_checker_and_a_crash_are_never_excused(self):
        for name, folder, says in (
                ("cluster_reads", "cluster", LOST),
                ("cluster_modes", "cluster", "QWARN  : A::b() The verifier found: gap\n" + LATE),
                ("cluster_log", "cluster", "Received signal 11 (SIGSEGV)\n"),
                ("mqtt_rights", "mqtt", "AssertionError: Lists differ: [1, 3] != [1, 2, 3]\n"),
                ("simulation_50", "sim", "FAILED seed 3\n"),
                ("mqtt_sessions", "mqtt", "FAIL: test_it (a.B.test_it)\nAssertionError: 3 lost\n"),
                ("teams_audit", "teams", "cluster.Stuck: n0 has crashed:\n")):
            with self.subTest(name):
                self.add_failing_once(name, folder, says)
                self.assertIn("is not repeated", self.run_in_ci(8, name))
        self.assertFalse(self.flaky.exists())
