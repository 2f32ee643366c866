# SPDX-License-Identifier: GPL-3.0-or-later
"""What .ci/run and its scripts look at, in a small repository that has a copy of them."""

import os
import shutil
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[2]
TOOLS = ("git", "clang-format", "flake8", "mypy", "promtool", "shellcheck")
TIDY = shutil.which("clang-tidy-22") or shutil.which("clang-tidy-19")
PROJECT = """cmake_minimum_required(VERSION 3.25)
project(small CXX)
file(GLOB_RECURSE sources core/*.cpp)
add_library(dsmsg-node ${sources})
file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/python)
file(CREATE_LINK /usr/bin/python3 ${CMAKE_BINARY_DIR}/python/python3 SYMBOLIC)
file(GLOB_RECURSE sources tests/*.cpp)
add_library(suites ${sources})
include_directories(.)
"""
# The real ones would install packages, and need the whole project.
STUBS = {"test.sh": '#!/bin/sh\necho "test.sh $*"\nexit "${TESTS_EXIT:-0}"\n',
         "packaging/scripts/install.sh":
             "#!/bin/sh\ninstall_packages() { :; }\ninstall_from_npm() { :; }\n"
             "install_outside_programs() { :; }\n",
         "packaging/scripts/checking/translations.sh": "#!/bin/sh\n",
         "tests/budget/check.py": "import os\nexit(int(os.environ.get('BUDGET_EXIT', 0)))\n",
         "tests/docs/test_none.py": "from unittest import TestCase\n"
                                    "class Test(TestCase):\n    def test(self): pass\n",
         "tests/sim/mutations.py": ""}
RULES = "packaging/prometheus/dsmsg.rules.yml"


def faulty(name: str) -> str:
    """Four lines, with a finding of clang-tidy in the third."""
    return f"int* {name}()\n{{\n    return 0; // nothing for {name}\n}}\n"


def clean(name: str) -> str:
    return faulty(name).replace("0;", "nullptr;")


@unittest.skipUnless(TIDY and all(map(shutil.which, TOOLS)),
                     f"clang-tidy-22 or one of {', '.join(TOOLS)} is not installed")
class TestChecks(unittest.TestCase):
    def setUp(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.tree = folder / "tree"
        self.passed = folder / "dsmsg/passed-commits"
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder),
                            "XDG_STATE_HOME": str(folder)}
        shutil.copytree(ROOT / "packaging/scripts", self.tree / "packaging/scripts")
        for name in (".ci/run", ".ci/quick", ".clang-tidy", ".clang-format", ".gitignore",
                     "CMakePresets.json", "test.sh", "tests/.clang-tidy", RULES,
                     "tests/packaging/alerts.yml"):
            (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.tree / name)
        self.git("init")
        self.first = self.commit({
            **STUBS, "CMakeLists.txt": PROJECT, "tests/tst_old.cpp": clean("old"),
            "core/Old.cpp": faulty("firstOldFunction") + "\n" + faulty("secondOldFunction"),
            "tests/old.py": "import os\n"})
        base = self.tree / "packaging/scripts/checking/base.sh"
        base.write_text(base.read_text().replace("=2f69449", "=" + self.first))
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

    def quick(self, code: int, *arguments: str) -> str:
        return self.run_script(code, ".ci/quick", *arguments)

    def tidy(self, code: int, *arguments: str) -> str:
        return self.run_script(code, "packaging/scripts/checking/tidy.sh", *arguments)

    def ci(self, code: int, **environment: str) -> str:
        return self.run_script(code, ".ci/run", **environment)

    def test_faults_of_the_oldest_of_20_commits_are_found_in_sources_headers_and_tests(self):
        self.commit({"core/New.h": "inline " + faulty("inHeader"),
                     "core/Unread.h": "inline " + faulty("inUnreadHeader"),
                     "core/New.cpp": '#include "core/New.h"\n\n' + faulty("inSource"),
                     "tests/tst_new.cpp": faulty("inTest") + '\n#include "tst_new.moc"\n'})
        for number in range(19):
            self.commit({f"core/Later{number}.cpp": clean(f"later{number}")})
        said = self.ci(1)
        for place in ("core/New.h:3:", "core/Unread.h:3:", "core/New.cpp:5:", "tst_new.cpp:3:"):
            self.assertIn(place, said)
        self.assertIn("4 found in 23 of 23 files", said)
        self.assertNotIn("test.sh --ci", said)
        self.assertFalse(self.passed.exists())

    def test_the_analyzer_meets_a_source_in_exactly_one_share(self):
        self.commit({"core/Other.cpp": "int divide(int n)\n{\n    return n ? 1 : 1 / n;\n}\n"})
        self.assertIn("DivideZero", self.tidy(1, "--analyzer", "1/1"))
        script = "packaging/scripts/checking/tidy.sh"
        each_share = f"for k in 1 2 3; do {script} --analyzer $k/3; done; :"
        said = self.run_script(0, "sh", "-c", each_share)
        self.assertEqual(said.count("DivideZero"), 1)

    def test_a_broken_alert_rule_ends_ci_before_anything_is_built(self):
        rules = (self.tree / RULES).read_text()
        self.commit({RULES: rules.replace("expr: ", "expr: sum(", 1)})
        self.assertIn("Alert rules:\n", self.ci(1))
        self.assertFalse((self.tree / "build/release").exists())

    def test_missing_german_texts_are_shown_although_they_pass(self):
        self.commit({"packaging/scripts/checking/translations.sh": "#!/bin/sh\necho Lease\n"})
        self.assertIn("Lease", self.quick(0))

    def test_an_exceeded_budget_fails_ci(self):
        self.assertIn("a budget is exceeded", self.ci(1, BUDGET_EXIT="1"))
        self.assertFalse(self.passed.exists())

    def test_moved_lines_are_not_new(self) -> None:
        self.git("mv", "core/Old.cpp", "core/Moved.cpp")
        self.commit({"core/Moved.cpp": faulty("firstOldFunction") + "\n" + clean("added"),
                     "core/Split.cpp": faulty("secondOldFunction")})
        self.quick(0)
        self.tidy(0)
        self.commit({"core/Split.cpp": faulty("secondOldFunction") + "\nint*  late = 0;\n"})
        self.assertIn("+int* late = 0;", self.quick(1))
        said = self.tidy(1)
        self.assertIn("core/Split.cpp:6:", said)
        self.assertIn("clang-tidy: 1 found", said)

    def test_a_file_with_only_new_comments_and_includes_is_not_read(self):
        old = (self.tree / "core/Old.cpp").read_text().replace("nothing for", "null in")
        self.commit({"core/Old.cpp": "/// A comment.\n#include <absent.h>\n\n" + old})
        self.assertIn("in 0 of 0 files", self.tidy(0))

    def test_a_line_is_new_if_its_nolint_goes_or_a_string_with_slashes_changes(self):
        base = self.commit({"core/A.cpp": 'int* a = 0; // NOLINT\nauto b = "//b";\nint c; // c\n'})
        self.commit({"core/A.cpp": 'int* a = 0; // null\nauto b = "//B";\nint c; // C\n'})
        script = "packaging/scripts/checking/new-lines.py"
        self.assertEqual(self.run_script(0, script, base, "--code"), "core/A.cpp\t1:2\n")
        self.assertEqual(self.run_script(0, script, base), "core/A.cpp\t1:3\n")

    def test_sources_that_use_one_name_are_checked_apart(self) -> None:
        self.commit({"core/A.cpp": "static " + clean("twice"),
                     "core/B.cpp": "static " + faulty("twice")})
        said = self.tidy(1)
        self.assertIn("core/B.cpp:3:", said)
        self.assertNotIn("redefinition", said)

    def test_a_source_that_cannot_be_read_fails(self):
        self.commit({"core/New.cpp": "#include <absent.h>\n" + clean("added")})
        self.assertIn("in 0 of 1 files", self.tidy(1))

    def test_another_clone_knows_the_findings_whatever_its_base(self):
        base = self.commit({"core/New.cpp": faulty("added")})
        self.commit({"core/New.cpp": faulty("added") + "\n" + clean("later")})
        self.assertIn("0 were known", self.tidy(0, base))
        self.git("clone", ".", "../clone")
        self.tree = self.tree.with_name("clone")
        self.assertIn("1 found in 1 of 1 files with new code; 1 were known", self.tidy(1))
        self.commit({"core/New.cpp": clean("added")})
        self.assertIn("0 were known", self.tidy(0))

    def test_a_changed_header_voids_what_is_known_of_a_source(self):
        source = '#include "core/Type.h"\n\nType nothing()\n{\n    return 0;\n}\n'
        self.commit({"core/Type.h": "using Type = int;\n", "core/New.cpp": source})
        self.tidy(0)
        self.commit({"core/Type.h": "using Type = int*;\n"})
        self.assertIn("core/New.cpp:5:", self.tidy(1))

    def test_python_is_checked_when_it_is_modified_unless_it_is_old(self) -> None:
        base = self.commit({"tool.py": "number: int = 1\n"})
        self.commit({"tests/old.py": "import os\nimport re\n"})
        self.quick(0, base)
        self.commit({"tool.py": "import re\nnumber: int = ''\n"})
        said = self.quick(1, base)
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

    def test_the_share_moves_on_only_after_a_run_that_passed(self):
        self.assertIn("--share 2/6", self.ci(8, TESTS_EXIT="8"))
        self.assertIn("--share 2/6", self.ci(0))
        self.assertIn("--share 3/6", self.ci(0))

    def test_the_deadline_is_the_55th_minute_and_a_backlog_keeps_the_record_on_this_machine(self):
        began = int(time.time())
        said = self.ci(0)
        deadline = int(said.split("--deadline ")[1].split()[0])
        self.assertTrue(began <= deadline - 55 * 60 <= time.time())
        self.assertIn(">.ci/checked", said)
        self.passed.with_name("suite-backlog").write_text("late postponed\n")
        self.assertNotIn(">.ci/checked", self.ci(0))

    def test_a_run_that_may_have_missed_something_is_not_recorded(self) -> None:
        self.assertIn("has not seen: 0,", self.ci(0, DSMSG_CHECKED="HEAD"))
        self.assertFalse(self.passed.exists())

    def test_a_record_that_is_not_in_the_history_stops_ci(self) -> None:
        self.commit({".ci/checked": "0" * 40 + "\n"})
        self.assertIn("git fetch --unshallow", self.ci(1))
