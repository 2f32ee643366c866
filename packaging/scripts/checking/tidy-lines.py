#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on the lines that new-lines.py prints; a part of tidy.sh.

Most of the time of the ordinary checks goes to headers, so they read many sources as one, and a
header through a source that includes it. The analyzer follows calls into all that it reads, so it
gets one source at a time. The findings of a file are remembered for every clone, by its content
and that of its headers.
Exit codes: 0 nothing was found, 1 something was.
"""

import argparse
import functools
import hashlib
import json
import os
import re
import subprocess
import sys
import zlib
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

Lines = dict[str, set[int]]  # new lines, by file
Batch = dict[str, list[str]]  # sources that are read as one, each with the files that it stands for

BATCH_MAX = 32
# What each of the two passes takes away from the checks of .clang-tidy.
ORDINARY = "-clang-analyzer-*"
ANALYZER = "-bugprone-*,-misc-*,-modernize-*,-performance-*,-readability-*"
NO_CODE = re.compile(r"\s*($|//|#include )")
MOC_OUTPUT = re.compile(r"moc_\w+\.cpp|\w+\.moc")
DIAGNOSTIC = re.compile(r"(?:(.+?):(\d+):\d+: )?(warning|error): ")


class Finding(NamedTuple):
    path: str
    line: int
    is_error: bool
    text: str


@functools.cache
def text_of(path: str) -> str:
    return Path(path).read_text(errors="replace")


def relative(path: str) -> str:
    return os.path.relpath(os.path.realpath(path))


def read_lines() -> Lines:
    """The files of the input whose new lines are more than comments and includes."""
    lines = {}
    for entry in filter(None, sys.stdin.read().splitlines()):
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
    """The cheapest source that reads the file, or else the file itself."""
    def rank(source: str) -> tuple[bool, bool, bool, int]:
        # Tests come last: they have fewer checks.
        return (source.startswith("tests/") != path.startswith("tests/"), source not in planned,
                Path(source).stem != Path(path).stem, len(files_read(source)))

    return min((source for source in sources if path in files_read(source)), key=rank, default=path)


def batches_for(paths: list[str], flags: dict[str, str], size: int) -> list[Batch]:
    """Groups the sources by their flags. The largest come first, so that no job ends alone."""
    plan: Batch = {}
    for path in sorted(paths):
        plan.setdefault(reader_of(path, list(flags), {*paths, *plan}), []).append(path)
    groups: dict[str, list[str]] = defaultdict(list)
    for source in plan:
        groups[flags.get(source, source)].append(source)
    return sorted(({source: plan[source] for source in group[first:first + size]}
                   for group in groups.values() for first in range(0, len(group), size)),
                  key=len, reverse=True)


def flags_by_source(build: Path) -> dict[str, str]:
    commands = json.loads((build / "compile_commands.json").read_text())
    flags = {relative(entry["file"]): entry["command"].split(" -o ")[0] for entry in commands}
    return {source: flags[source] for source in flags if not source.startswith("build/")}


def findings_in(output: str) -> list[Finding]:
    texts = re.split(r"^(?=(?:\S.*:\d+: )?(?:warning|error): )", output, flags=re.MULTILINE)
    return [Finding(relative(match[1] or "."), int(match[2] or 0), match[3] == "error",
                    "\n".join(text.splitlines()[:3]).replace(os.getcwd() + "/", ""))
            for text in texts if (match := DIAGNOSTIC.match(text))]


class Tidy(NamedTuple):
    """One set of checks."""

    options: argparse.Namespace
    checks: str

    def record(self, path: str) -> Path:
        """Where the findings are, once the file has been checked with these headers."""
        settings = [text_of(str(folder / ".clang-tidy")) for folder in Path(path).parents
                    if (folder / ".clang-tidy").is_file()]
        read = [text_of(file) for file in sorted(files_read(path))]
        key = (self.options.program, self.checks, settings, path, read)
        return Path(self.options.records, hashlib.sha256(repr(key).encode()).hexdigest())

    def run(self, sources: list[str]) -> subprocess.CompletedProcess[str]:
        # Only the linker needs the output of moc, so an empty file will do.
        build = self.options.build.resolve()
        (moc := build / "empty-moc").mkdir(exist_ok=True)
        for source in sources:
            for name in filter(MOC_OUTPUT.fullmatch, include_names(source)):
                (moc / name).touch()
        extra = [f"-I{moc}", "-ferror-limit=0"]
        extra += [f"-include{os.path.abspath(source)}" for source in sources[:-1]]
        command = [self.options.program, "--quiet", f"-p={build}", sources[-1],
                   f"--checks={self.checks}", "--header-filter=.*",
                   *(f"--extra-arg={argument}" for argument in extra)]
        return subprocess.run(command, capture_output=True, text=True, errors="replace")

    def check(self, batch: Batch) -> list[str]:
        """Records the findings of each file, and returns why files could not be read."""
        records = {path: self.record(path) for paths in batch.values() for path in paths}
        ran = self.run(list(batch))
        found = findings_in(ran.stdout)
        if ran.returncode == 0:
            for path, record in records.items():
                written = record.with_suffix(f".{os.getpid()}")
                written.write_text(json.dumps([one for one in found if one.path == path]))
                written.replace(record)
            return []
        errors = [one for one in found if one.is_error]
        if len(batch) == 1:
            return [error.text for error in errors] or [f"{min(batch)}: failed\n{ran.stderr}"]
        # Two sources may use one name for different things. Those with errors are read apart.
        apart = batch.keys() & {error.path for error in errors}
        if len(apart) in (0, len(batch)):
            apart = set(list(batch)[::2])
        return [*self.check({source: batch[source] for source in batch if source in apart}),
                *self.check({source: batch[source] for source in batch if source not in apart})]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--program", required=True, help="which clang-tidy")
    parser.add_argument("--build", required=True, type=Path, help="has compile_commands.json")
    parser.add_argument("--records", required=True, type=Path, help="remembers the findings")
    parser.add_argument("--jobs", required=True, type=int)
    parser.add_argument("--analyzer", metavar="K/N", help="the analyzer, on the Kth of N shares")
    options = parser.parse_args()
    options.records.mkdir(parents=True, exist_ok=True)

    flags = flags_by_source(options.build)
    lines = read_lines()
    title, tidy, size = "clang-tidy", Tidy(options, ORDINARY), BATCH_MAX
    if options.analyzer:
        title, tidy, size = "clang-tidy's analyzer", Tidy(options, ANALYZER), 1
        share, shares = map(int, options.analyzer.split("/"))
        lines = {path: lines[path] for path in lines
                 if path in flags and not path.startswith("tests/")
                 and zlib.crc32(path.encode()) % shares == share % shares}

    wanted = [path for path in lines if not tidy.record(path).exists()]
    with ThreadPoolExecutor(options.jobs) as pool:
        faults = [text for texts in pool.map(tidy.check, batches_for(wanted, flags, size))
                  for text in texts]
    checked = [path for path in sorted(lines) if tidy.record(path).exists()]
    for path in checked:
        tidy.record(path).touch()
        found = (Finding(*one) for one in json.loads(tidy.record(path).read_text()))
        faults += [one.text for one in found if one.line in lines[path]]
    for text in dict.fromkeys(faults):
        print(text)
    print(f"{title}: {len(set(faults)) or 'nothing'} found in {len(checked)} of {len(lines)} "
          f"files with new code; {len(lines) - len(wanted)} were known")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
