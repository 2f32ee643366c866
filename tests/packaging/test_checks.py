# SPDX-License-Identifier: GPL-3.0-or-later
"""What .ci/run and its scripts look at, in a small repository that has a copy of them."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[2]
TOOLS = ("git", "clang-format", "flake8", "mypy")
TIDY = any(shutil.which(f"clang-tidy-{version}") for version in range(16, 20))
PROJECT = """cmake_minimum_required(VERSION 3.25)
project(small CXX)
file(GLOB_RECURSE sources core/*.cpp)
add_library(dsmsg-node ${sources})
add_custom_target(dsmsg)
file(GLOB_RECURSE sources tests/*.cpp)
add_library(suites ${sources})
include_directories(.)
"""
# The real ones would install packages and run every suite.
STUBS = {"test.sh": "#!/bin/sh\nexit ${TESTS_EXIT:-0}\n",
         "packaging/scripts/install.sh": "install_packages() { :; }\nnpm() { false; }\n"}


def faulty(name: str) -> str:
    """Four lines, with a finding of clang-tidy in the third."""
    return f"int* {name}()\n{{\n    return 0; // nothing for {name}\n}}\n"


def clean(name: str) -> str:
    return faulty(name).replace("0;", "nullptr;")


@unittest.skipUnless(TIDY and all(map(shutil.which, TOOLS)),
                     "git, clang-format, clang-tidy-16, flake8 or mypy is not installed")
class TestChecks(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.tree = folder / "tree"
        self.passed = folder / "dsmsg/passed-commits"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder),
                            "XDG_STATE_HOME": str(folder)}
        shutil.copytree(ROOT / "packaging/scripts", self.tree / "packaging/scripts")
        for name in (".ci/run", ".clang-tidy", ".clang-format", ".gitignore", "CMakePresets.json",
                     "test.sh", "tests/.clang-tidy", "tests/bench/bench.sh"):
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.tree / name)
        self.git("init")
        self.first = self.commit({
            **STUBS, "CMakeLists.txt": PROJECT, "tests/tst_old.cpp": clean("old"),
            "core/Old.cpp": faulty("firstOldFunction") + "\n" + faulty("secondOldFunction"),
            "tests/old.py": "import os\n"})
        self.commit({".ci/checked": self.first + "\n"})

    def git(self, *arguments: str) -> str:
        command = ["git", "-c", "user.name=a", "-c", "user.email=a@example.org", *arguments]
        return subprocess.check_output(command, cwd=self.tree, env=self.environment, text=True,
                                       stderr=subprocess.DEVNULL).strip()

    def commit(self, files: dict[str, str]) -> str:
        for name, text in files.items():
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            (self.tree / name).write_text(text)
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "--message", "a change")
        return self.git("rev-parse", "HEAD")

    def run_script(self, code: int, *command: str, **environment: str) -> str:
        ran = subprocess.run(command, cwd=self.tree, env=self.environment | environment, text=True,
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertEqual(ran.returncode, code, ran.stdout)
        return ran.stdout

    def check(self, code: int, *arguments: str) -> str:
        return self.run_script(code, "packaging/scripts/checking/check-change.sh", *arguments)

    def ci(self, code: int, **environment: str) -> str:
        return self.run_script(code, ".ci/run", **environment)

    def test_faults_of_an_earlier_commit_are_found_in_sources_headers_and_tests(self) -> None:
        self.commit({"core/New.h": "inline " + faulty("inHeader"),
                     "core/New.cpp": '#include "core/New.h"\n\n' + faulty("inSource"),
                     "core/Other.cpp": "int divide(int n)\n{\n    return n ? 1 : 1 / n;\n}\n",
                     "tests/tst_new.cpp": faulty("inTest") + '\n#include "tst_new.moc"\n'})
        self.commit({"README.md": "the last commit\n"})
        said = self.ci(1)
        for place in ("core/New.h:3:", "core/New.cpp:5:", "tests/tst_new.cpp:3:", "DivideZero"):
            self.assertIn(place, said)
        self.assertFalse(self.passed.exists())

    def test_moved_lines_are_not_new(self) -> None:
        self.git("mv", "core/Old.cpp", "core/Moved.cpp")
        self.commit({"core/Moved.cpp": faulty("firstOldFunction") + "\n" + clean("added"),
                     "core/Split.cpp": faulty("secondOldFunction")})
        self.check(0)
        self.commit({"core/Split.cpp": faulty("secondOldFunction") + "\nint*  late = 0;\n"})
        said = self.check(1)
        self.assertIn("core/Split.cpp:6:", said)
        self.assertIn("+int* late = 0;", said)
        self.assertIn("clang-tidy: 1 found", said)

    def test_sources_that_use_one_name_are_checked_apart(self) -> None:
        self.commit({"core/A.cpp": "static " + clean("twice"),
                     "core/B.cpp": "static " + faulty("twice")})
        said = self.check(1)
        self.assertIn("core/B.cpp:3:", said)
        self.assertNotIn("redefinition", said)

    def test_what_gets_no_time_is_named_and_checked_later(self) -> None:
        self.commit({"core/New.cpp": clean("added")})
        said = self.check(3, "--seconds", "0")
        self.assertIn("(no time was left):\n  core/New.cpp", said)
        self.assertIn("the rest: packaging/scripts/checking/check-change.sh " + self.first[:7], said)
        self.check(0)
        self.assertIn("1 had passed before", self.check(0, "--seconds", "0"))
        self.commit({"core/New.cpp": faulty("added")})
        self.check(1)

    def test_python_is_checked_when_it_is_modified_unless_it_is_old(self) -> None:
        script = self.tree / "packaging/scripts/checking/check-change.sh"
        script.write_text(script.read_text().replace("=2f69449", "=" + self.first))
        base = self.commit({"tool.py": "number: int = 1\n"})
        self.commit({"tests/old.py": "import os\nimport re\n"})
        self.check(0, base)
        self.commit({"tool.py": "import re\nnumber: int = ''\n"})
        said = self.check(1, base)
        self.assertIn("F401", said)
        self.assertIn("tool.py:2: error", said)

    def test_ci_begins_after_the_last_commit_of_this_history_that_passed(self) -> None:
        self.assertIn("has not seen: 1,", self.ci(0))
        self.commit({"README.md": "passes, and is then dropped\n"})
        self.assertIn("has not seen: 1,", self.ci(0))
        self.git("reset", "--hard", "HEAD~1")
        self.commit({})
        self.ci(8, TESTS_EXIT="8")
        self.commit({})
        self.assertIn("has not seen: 2,", self.ci(0))
        self.passed.unlink()
        self.assertIn("has not seen: 3,", self.ci(0))

    def test_a_run_that_may_have_missed_something_is_not_recorded(self) -> None:
        self.assertIn("has not seen: 0,", self.ci(0, DSMSG_CHECKED="HEAD"))
        run = (self.tree / ".ci/run").read_text()
        base = self.commit({".ci/run": run.replace("lint_seconds=", "lint_seconds=0 #")})
        self.commit({".ci/checked": base + "\n", "tests/tst_new.cpp": clean("added")})
        self.assertIn("the next run starts from the same commit", self.ci(0))
        self.assertFalse(self.passed.exists())

    def test_measurements_cover_the_range_or_say_that_they_have_no_time(self) -> None:
        self.commit({"core/Old.cpp": clean("changed")})
        self.commit({"README.md": "the last commit\n"})
        self.run_script(0, "cmake", "--preset", "release")
        self.run_script(0, "cmake", "--build", "--preset", "release")
        for name in ("dsmsg", "dsmsg-node"):
            program = self.tree / "build/release/bin" / name
            program.parent.mkdir(exist_ok=True)
            program.touch(0o755)
        for script in ("packaging/scripts/checking/build-cost.sh", "packaging/scripts/checking/speed-change.sh"):
            said = self.run_script(0, script, "--seconds", "20")
            self.assertIn(f"Without a limit: {script} {self.first[:7]}", said)
        self.assertIn("1 of 1 changed objects take",
                      self.run_script(0, "packaging/scripts/checking/build-cost.sh"))

    def test_a_record_that_is_not_in_the_history_stops_ci(self) -> None:
        self.commit({".ci/checked": "0" * 40 + "\n"})
        self.assertIn("git fetch --unshallow", self.ci(1))
