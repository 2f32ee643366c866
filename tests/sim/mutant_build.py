# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the programs for mutations.py.

The unmutated tree is built once and never changed. A mutant compiles only the objects that read a
mutated file, into its own folder, and links them before the libraries that hold their originals.
So nothing is restored, and several mutants can be built at once.
"""

import functools
import json
import os
import re
import shlex
import shutil
import subprocess
from pathlib import Path

LAYERS = "raft signing timesync messaging queues state replica"  # between base and storage
TESTS = "sim raft messaging timesync replica storage"  # folders of tests
SIMULATOR = "dsmsg-sim"
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(dsmsg_mutations VERSION 0 LANGUAGES CXX)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${{CMAKE_BINARY_DIR}}/bin)
list(APPEND CMAKE_MODULE_PATH ${{CMAKE_SOURCE_DIR}}/packaging/cmake)
add_compile_options(-w -Wno-narrowing)
add_link_options(-s)
include(DsmsgCompile)
include(DsmsgDependencies)
include(DsmsgTest)
enable_testing()
add_subdirectory(core/base)
block()
  set(DSMSG_BATCH 1) # a mutation compiles its own source and no other
  foreach(layer {LAYERS})
    add_subdirectory(core/${{layer}})
  endforeach()
endblock()
add_subdirectory(core/storage)
add_subdirectory(app/sim)
foreach(folder support {TESTS})
  add_subdirectory(tests/${{folder}})
endforeach()
"""


class BuildError(Exception):
    pass


def copy_if_changed(source: str, target: str) -> None:
    if not os.path.exists(target) or Path(source).read_bytes() != Path(target).read_bytes():
        shutil.copy(source, target)


class Original:
    """A configured copy of the sources, so that they may be edited during a run."""

    def __init__(self, source: Path, build: Path) -> None:
        self.tree, self.out = build / "tree", build / "original"
        for name in ("app", "core", "packaging", "tests"):
            shutil.copytree(source / name, self.tree / name, copy_function=copy_if_changed,
                            dirs_exist_ok=True)
        (self.tree / "CMakeLists.txt").write_text(PROJECT)
        self.out.mkdir(exist_ok=True)
        self.shell("cmake ../tree -G Ninja -DCMAKE_CXX_COMPILER=clang++-19 -DDSMSG_QUICK_BUILD=ON "
                   "-DDSMSG_CCACHE=OFF")
        self.files_read: dict[str, set[str]] = {}  # by object

    def shell(self, command: str) -> str:
        ran = subprocess.run(command, shell=True, cwd=self.out, capture_output=True, text=True)
        if ran.returncode != 0:
            raise BuildError((ran.stdout + ran.stderr)[-6000:])
        return ran.stdout

    def build(self, jobs: int) -> None:
        programs = [SIMULATOR, *(f"suites_{folder}" for folder in TESTS.split())]
        self.shell(f"ninja -j {jobs} {' '.join(programs)}")
        for entry in self.shell("ninja -t deps").strip().split("\n\n"):
            head, *files = entry.splitlines()
            self.files_read[head.split(":")[0]] = {
                os.path.normpath(self.out / file.strip()) for file in files if "/core/" in file}

    def suites(self) -> list[tuple[str, str]]:
        """The program and the name of each suite of Qt Test."""
        tests = json.loads(self.shell("ctest --show-only=json-v1"))["tests"]
        return [(Path(command[0]).name, command[1]) for test in tests
                if (command := test.get("command")) and Path(command[0]).match("suites_*")]

    def program(self, name: str) -> Path:
        return self.out / "bin" / name

    @functools.cache
    def commands(self, program: str) -> dict[str, str]:
        """The calls of the compiler that make a program, by their output."""
        return {output[1]: line for line in self.shell(f"ninja -t commands {program}").splitlines()
                if (output := re.search(r" -o (\S+)", line))}


class Mutant:
    """The programs with other texts for some files of core. Each is built when first asked for."""

    def __init__(self, original: Original, texts: dict[str, str], folder: Path) -> None:
        self.original, self.folder = original, folder
        self.copies: dict[str, Path] = {}  # the mutated file for each original
        for number, (file, text) in enumerate(texts.items()):
            (copy := folder / f"{number}-{Path(file).name}").write_text(text)
            self.copies[str(original.tree / "core" / file)] = copy

    def changed_objects(self, program: str) -> list[str]:
        """A precompiled header is among them, before the objects that use it."""
        return [name for name in self.original.commands(program)
                if self.copies.keys() & self.original.files_read.get(name, ())]

    def compile(self, name: str, command: str) -> Path:
        if not (path := self.folder / name).exists():
            path.parent.mkdir(parents=True, exist_ok=True)
            self.original.shell(command.replace(name, shlex.quote(str(path))) + "".join(
                " -Xclang -remap-file -Xclang " + shlex.quote(f"{file};{copy}")
                for file, copy in self.copies.items()))
        return path

    def program(self, name: str) -> Path:
        if not (path := self.folder / name).exists():
            commands = self.original.commands(name)
            link, objects = commands[f"bin/{name}"], []
            for changed in self.changed_objects(name):
                made = str(self.compile(changed, commands[changed]))
                if changed.endswith(".pch"):
                    commands = {key: command.replace(str(self.original.out / changed), made)
                                for key, command in commands.items()}
                else:
                    objects.append(made)
                    link = link.replace(f" {changed} ", " ")
            output = shlex.join([*objects, "-o", str(path)])
            self.original.shell(link.replace(f"-o bin/{name}", output))
        return path
