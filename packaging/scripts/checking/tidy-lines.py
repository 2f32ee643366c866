#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on the lines that new-lines.py prints; a part of check-change.sh.

Most of the time of the ordinary checks goes to Qt's headers, so they read several sources as one,
and a header through a source that includes it. The analyzer comes second: it is slow, and sees one
source at a time. Files that passed are remembered by their content, so a run that is cut short
continues where it stopped.
Exit codes: 0 nothing was found, 1 something was, 3 nothing was found, but time ran out.
"""

import argparse
import functools
import hashlib
import json
import os
import re
import subprocess
import sys
import textwrap
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

Lines = dict[str, set[int]]  # new lines, by file
Batch = dict[str, Lines]  # sources that are read as one, each with the files that it stands for

BATCH_MAX = 12
# What each of the two passes takes away from the checks of .clang-tidy.
ORDINARY = "-clang-analyzer-*"
ANALYZER = "-bugprone-*,-modernize-*,-performance-*,-readability-*"
NO_CODE = re.compile(r"\s*($|//|#include )")
MOC_OUTPUT = re.compile(r"moc_\w+\.cpp|\w+\.moc")
DIAGNOSTIC = re.compile(r"(?:(.+?):(\d+):\d+: )?(warning|error): ")


def text_of(path: str) -> str:
    return Path(path).read_text(errors="replace")


def relative(path: str) -> str:
    return os.path.relpath(os.path.realpath(path))


def read_lines() -> Lines:
    """The files of the input whose new lines are more than comments and includes."""
    lines = {}
    for entry in sys.stdin.read().splitlines():
        path, ranges = entry.split("\t")
        numbers = {number for first, last in re.findall(r"(\d+):(\d+)", ranges)
                   for number in range(int(first), int(last) + 1)}
        if any(number in numbers and not NO_CODE.match(line)
               for number, line in enumerate(text_of(path).split("\n"), 1)):
            lines[path] = numbers
    return lines


def include_names(path: str) -> list[str]:
    return re.findall(r'^#include "(.+)"', text_of(path), re.MULTILINE)


@functools.cache
def includes(path: str) -> list[str]:
    return [os.path.normpath(file) for name in include_names(path)
            for file in (Path(path).parent / name, Path(name)) if file.is_file()]


@functools.cache
def files_read(source: str) -> set[str]:
    found, waiting = {source}, [source]
    while waiting:
        new = set(includes(waiting.pop())) - found
        found |= new
        waiting += new
    return found


def reader_of(path: str, sources: list[str], planned: set[str]) -> str:
    """The cheapest source that reads the file. Tests come last: they have fewer checks."""
    def rank(source: str) -> tuple[bool, bool, bool, int]:
        return (source.startswith("tests/") != path.startswith("tests/"), source not in planned,
                Path(source).stem != Path(path).stem, len(files_read(source)))

    return min((source for source in sources if path in files_read(source)), key=rank)


def batches_for(lines: Lines, flags: dict[str, str], size: int) -> list[Batch]:
    """Groups the sources by their flags."""
    plan: Batch = {}
    for path in lines:
        source = reader_of(path, list(flags), {*lines, *plan})
        plan.setdefault(source, {})[path] = lines[path]
    batches: dict[tuple[str, int], Batch] = {}
    counts: Counter[str] = Counter()
    for source, files in plan.items():
        batches.setdefault((flags[source], counts[flags[source]] // size), {})[source] = files
        counts[flags[source]] += 1
    return list(batches.values())


def flags_by_source(build: Path) -> dict[str, str]:
    commands = json.loads((build / "compile_commands.json").read_text())
    flags = {relative(entry["file"]): entry["command"].split(" -o ")[0] for entry in commands}
    return {source: flags[source] for source in flags if not source.startswith("build/")}


def findings_in(output: str, lines: Lines) -> list[tuple[str, str]]:
    """File and text of each error, and of each warning on one of the lines."""
    found = []
    for text in re.split(r"^(?=(?:\S.*:\d+: )?(?:warning|error): )", output, flags=re.MULTILINE):
        if match := DIAGNOSTIC.match(text):
            path = relative(match[1] or ".")
            if match[3] == "error" or int(match[2] or 0) in lines.get(path, ()):
                found.append((path, "\n".join(text.splitlines()[:3])))
    return found


class Tidy(NamedTuple):
    """One set of checks."""

    options: argparse.Namespace
    checks: str
    deadline: float

    def stamp(self, path: str, numbers: set[int]) -> Path:
        """A file that exists once these lines have passed these checks."""
        settings = [text_of(str(folder / ".clang-tidy")) for folder in Path(path).parents
                    if (folder / ".clang-tidy").is_file()]
        key = (self.options.program, self.checks, settings, path, text_of(path), sorted(numbers))
        return Path(self.options.passed, hashlib.sha256(repr(key).encode()).hexdigest())

    def run(self, sources: list[str]) -> subprocess.CompletedProcess[str] | None:
        """None when time has run out."""
        # Only the linker needs the output of moc, so an empty file will do.
        moc = self.options.build.resolve() / "empty-moc"
        moc.mkdir(exist_ok=True)
        for source in sources:
            for name in filter(MOC_OUTPUT.fullmatch, include_names(source)):
                (moc / name).touch()
        extra = [f"-I{moc}", "-ferror-limit=0"]
        extra += [f"-include{os.path.abspath(source)}" for source in sources[:-1]]
        command = [self.options.program, "--quiet", f"-p={self.options.build}", sources[-1],
                   f"--checks={self.checks}", "--header-filter=.*",
                   *(f"--extra-arg={argument}" for argument in extra)]
        seconds = self.deadline - time.monotonic()
        if seconds <= 0:
            return None
        try:
            return subprocess.run(command, capture_output=True, errors="replace", timeout=seconds)
        except subprocess.TimeoutExpired:
            return None

    def check(self, batch: Batch) -> tuple[list[str], list[str]]:
        """The findings, and the files for which no time was left."""
        lines = {path: numbers for files in batch.values() for path, numbers in files.items()}
        stamps = {path: self.stamp(path, numbers) for path, numbers in lines.items()}
        ran = self.run(list(batch))
        if ran is None:
            return [], list(lines)
        if ran.returncode == 0:
            found = findings_in(ran.stdout, lines)
            for path in lines.keys() - dict(found).keys():
                stamps[path].touch()
            return [text for _, text in found], []
        errors = findings_in(ran.stdout, {})
        if len(batch) == 1:
            return [text for _, text in errors] or [f"{min(batch)}: failed\n{ran.stderr}"], []
        # Two sources may use one name for different things. Those with errors are read apart.
        apart = batch.keys() & dict(errors).keys()
        if len(apart) in (0, len(batch)):
            apart = set(list(batch)[::2])
        first = self.check({source: batch[source] for source in batch if source in apart})
        second = self.check({source: batch[source] for source in batch if source not in apart})
        return first[0] + second[0], first[1] + second[1]


def name_left_out(title: str, paths: list[str], reason: str) -> None:
    if paths:
        print(f"Left out: {title} on these files ({reason}):")
        names = textwrap.fill(" ".join(sorted(paths)), 120, break_on_hyphens=False)
        print(textwrap.indent(names, "  "))


def check_all(title: str, tidy: Tidy, lines: Lines, flags: dict[str, str], size: int) -> int:
    """Prints the result and returns the exit code."""
    wanted = {path: lines[path] for path in lines if not tidy.stamp(path, lines[path]).exists()}
    faults: set[str] = set()
    late: list[str] = []
    with ThreadPoolExecutor(tidy.options.jobs) as pool:
        for found, unchecked in pool.map(tidy.check, batches_for(wanted, flags, size)):
            for text in dict.fromkeys(text for text in found if text not in faults):
                print(text, flush=True)
            faults.update(found)
            late += unchecked
    print(f"{title}: {len(faults) or 'nothing'} found in {len(lines) - len(late)} of {len(lines)} "
          f"files with new code; {len(lines) - len(wanted)} had passed before")
    name_left_out(title, late, "no time was left")
    return 1 if faults else 3 if late else 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", required=True, help="which clang-tidy")
    parser.add_argument("--build", required=True, type=Path, help="has compile_commands.json")
    parser.add_argument("--passed", required=True, type=Path, help="remembers files that passed")
    parser.add_argument("--seconds", required=True, type=int)
    parser.add_argument("--jobs", required=True, type=int)
    options = parser.parse_args()
    options.passed.mkdir(parents=True, exist_ok=True)
    deadline = time.monotonic() + options.seconds

    flags = flags_by_source(options.build)
    readable = {path for source in flags for path in files_read(source)}
    new = read_lines()
    name_left_out("clang-tidy", list(new.keys() - readable), "the preset tidy compiles none")
    lines = {path: new[path] for path in new if path in readable}
    product = {path: new[path] for path in new if path in flags and not path.startswith("tests/")}
    codes = [
        check_all("clang-tidy", Tidy(options, ORDINARY, deadline), lines, flags, BATCH_MAX),
        check_all("clang-tidy's analyzer", Tidy(options, ANALYZER, deadline), product, flags, 1),
    ]
    return 1 if 1 in codes else max(codes)


if __name__ == "__main__":
    sys.exit(main())
