# SPDX-License-Identifier: GPL-3.0-or-later
"""The list of skips at the end of test.sh, made of real runs of ctest, unittest and Node.js."""

import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).parents[2]
QT = """PASS   : TestDisk::skipped()
SKIP   : dsmsg::TestDisk::full(a (small) disk) mounting needs root.
   Loc: [tst_disk.cpp(67)]
SKIP   : dsmsg::TestDisk::fuller() mounting needs root
QINFO  : TestDisk::senders() Left out: Sender.java (java is not installed).
QINFO  : TestDisk::senders() 5 lines are left out: none of them matters
Totals: 1 passed, 0 failed, 2 skipped, 0 blacklisted, 852ms
"""
PYTHON = '''import unittest
class Some(unittest.TestCase):
    @unittest.skip("it's late")
    def test_one(self):
        """A sentence."""
class Others(unittest.TestCase):
    @classmethod
    def setUpClass(cls): raise unittest.SkipTest("no server")
    def test_two(self): pass
'''


class TestSkips(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def ctest(self, tests: str, report: str = "release/tests.xml") -> Path:
        path = self.folder / report
        path.parent.mkdir(exist_ok=True)
        (path.parent / "CTestTestfile.cmake").write_text(tests)
        subprocess.run(["ctest", "--output-junit", path], cwd=path.parent, capture_output=True)
        return path

    def file(self, name: str, text: str) -> Path:
        (self.folder / name).write_text(text)
        return self.folder / name

    def listed(self, *arguments: Path | str) -> list[str]:
        script = ROOT / "packaging/scripts/checking/list-skips.py"
        output = subprocess.check_output([script, *arguments], text=True)
        return output.replace(":\n    ", ": ").splitlines()

    def test_a_passed_qt_suite_tells_its_skips(self) -> None:
        report = self.ctest(f"add_test(disk cat {self.file('qt', QT)})")
        self.assertEqual(self.listed(report), ["- Sender.java (java is not installed): disk",
                                               "- mounting needs root: disk (2 times)"])

    def test_unittest_skips_tests_and_classes(self) -> None:
        self.file("test_some.py", PYTHON)
        report = self.ctest(f"add_test(some {sys.executable} -B -m unittest discover -vs ..)")
        self.assertEqual(self.listed(report), ["- it's late: some", "- no server: some"])

    @unittest.skipUnless(shutil.which("node"), "Node.js is not installed")
    def test_node_skips_with_either_reporter(self) -> None:
        test = self.file("a.mjs", 'import test from "node:test"; test("a", { skip: "no npm" });')
        report = self.ctest("\n".join(f"add_test({name} node --test --test-reporter={name} {test})"
                                      for name in ("spec", "tap")))
        self.assertEqual(self.listed(report), ["- no npm: spec, tap"])

    def test_ctest_skips_and_disables(self) -> None:
        report = self.ctest("""
            add_test(off true)
            set_tests_properties(off PROPERTIES DISABLED ON)
            add_test(code false)
            set_tests_properties(code PROPERTIES SKIP_RETURN_CODE 1)
            add_test(tool echo "Left out: no tool")
            set_tests_properties(tool PROPERTIES SKIP_REGULAR_EXPRESSION "Left out")""")
        self.assertEqual(self.listed(report), ["- ctest did not run it: SKIP_RETURN_CODE=1: code",
                                               "- disabled in its CMakeLists.txt: off",
                                               "- no tool: tool"])

    def test_a_suite_that_ran_whole_in_another_stage_is_not_listed(self) -> None:
        short = self.ctest('add_test(limits echo "Left out: takes minutes")')
        full = self.ctest("add_test(limits true)", "release/full.xml")
        self.assertEqual(self.listed(short, full), ["Nothing."])

    def test_a_sanitizer_adds_only_its_own_skips(self) -> None:
        both = 'add_test(disk echo "Left out: no root")\n'
        asan = self.ctest(both + 'add_test(service echo "Left out: preloads")', "asan/tests.xml")
        self.assertEqual(self.listed(self.ctest(both), asan),
                         ["- no root: disk", "- preloads: service in asan"])

    def test_stages_are_listed_when_ctest_wrote_no_report(self) -> None:
        self.assertEqual(self.listed(self.folder / "none.xml", "--also", "only --full", "fuzzing"),
                         ["- only --full: fuzzing"])

    def test_ci_allows_a_skip_for_the_machine_but_not_for_a_missing_program(self) -> None:
        self.listed("--strict", self.ctest('add_test(disk echo "Left out: mounting needs root")'))
        with self.assertRaises(subprocess.CalledProcessError) as failed:
            self.listed("--strict", self.ctest(f"add_test(disk cat {self.file('qt', QT)})"))
        self.assertIn("no skip for this reason: Sender.java", failed.exception.output)
        self.assertNotIn("no skip for this reason: mounting", failed.exception.output)
