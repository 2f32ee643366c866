# SPDX-License-Identifier: GPL-3.0-or-later
"""mutations.py on a project of three sources, with the real compiler."""

import contextlib
import io
import shutil
import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

import mutations

PROJECT = """cmake_minimum_required(VERSION 3.25)
project(small CXX)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY bin)
include_directories(${CMAKE_SOURCE_DIR})
add_library(core core/Core.cpp)
link_libraries(core)
add_executable(dsmsg-sim app/main.cpp)
add_executable(suites_raft tests/main.cpp)
target_precompile_headers(suites_raft PRIVATE core/Core.h)
enable_testing()
add_test(NAME votes COMMAND suites_raft votes)
"""
MAIN = '#include <stdio.h>\n#include "core/Core.h"\nint main(int, char** words) { %s; }'
FILES = {"core/Core.h": "#pragma once\nint badSeed();\ninline int votes() { return 2; }",
         "core/Core.cpp": "#include <unistd.h>\nint badSeed() { return '0'; }",
         "app/main.cpp": MAIN % 'puts("FAILED seed, checker Log:"); return *words[2] == badSeed()',
         "tests/main.cpp": MAIN % 'puts("Start testing"); return votes() != 2',
         "packaging/empty": ""}
TABLE = [("source", "Core.cpp", "'0'", "'3'"), ("header", "Core.h", "2", "1 + 2"),
         ("harmless", "Core.cpp", "'0'", "'9'"), ("hanging", "Core.cpp", "'0'", "pause()"),
         ("malformed", "Core.cpp", "'0'", "("), ("moved", "Gone.cpp", "a", "b")]


@unittest.skipUnless(shutil.which("clang++-19"), "clang++-19 is not installed")
class Mutations(unittest.TestCase):
    def setUp(self):
        self.tree = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            (self.tree / name).parent.mkdir(exist_ok=True)
            (self.tree / name).write_text(text)
        self.enterContext(patch.multiple("mutant_build", PROJECT=PROJECT, TESTS="raft"))
        self.enterContext(patch.object(mutations, "MUTATIONS", TABLE))

    def table(self, code, *words):
        command = ["", str(self.tree), str(self.tree / "build"), "--seeds", "4", "--only", *words]
        with (patch("sys.argv", command), contextlib.redirect_stdout(io.StringIO()) as output,
              contextlib.redirect_stderr(output)):
            self.assertEqual(mutations.main(), code, output.getvalue())
        return output.getvalue()

    def test_each_outcome(self):
        table = self.table(0, "source", "Core.h")
        self.assertIn("| source | Log | 3 |", table)
        self.assertIn("| header | test votes | - |", table)
        self.assertIn("| harmless | SURVIVED |", self.table(1, "harmless"))
        self.assertIn("| malformed | ERROR |", self.table(1, "malformed"))
        self.assertIn("| moved | STALE", self.table(1, "moved", "source"))
        with patch.object(mutations, "SEED_TIMEOUT", 0.1):
            self.assertIn("| hanging | timeout", self.table(0, "hanging"))

    def test_what_fails_without_a_mutation_catches_nothing(self):
        (self.tree / "core/Core.cpp").write_text("int badSeed() { return '1'; }")
        self.assertIn("dsmsg-sim 1 fails without a mutation", self.table(1, "header"))
        (self.tree / "core/Core.h").write_text(FILES["core/Core.h"].replace("2", "-2"))
        with self.assertRaisesRegex(SystemExit, "votes fails without a mutation"):
            self.table(1, "header")
