#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The checker is checked (docs/PROOF.md): puts historical bugs of Raft systems into a copy of the core, one at a time,
# and demands that the simulator or a scripted scenario catches each. The production sources carry no switch for
# this: a mutation is a piece of text replaced in the copy, and one whose text is no longer found fails the run
# instead of testing nothing.
#
# Usage: mutations.py SOURCE BUILD [--seeds N] [--jobs N] [--only WORD...] [--skip N] [--check]
#   SOURCE  the project's root; BUILD  a scratch directory, kept between runs so that only changed files compile
import argparse
import pathlib
import re
import shutil
import subprocess
import sys
import time

from mutation_table import MUTATIONS

# Program and suite.
SCENARIOS = [("suites_sim", "Scenarios" + subject) for subject in (
    "Election", "Replication", "Formation", "Membership", "Transfer", "Reads", "Snapshot")] + [
    ("suites_raft", subject) for subject in (
        "election", "binding", "log_reads", "membership", "transfer", "read_index", "compaction", "catch_up")] + [
    ("suites_messaging", "inbox_walk"), ("suites_messaging", "orders"), ("suites_messaging", "long_work"),
    ("suites_timesync", "peer_clock")] + [
    ("suites_replica", subject) for subject in (
        "replica", "forwarding", "request_forwarding", "queue_dispatcher", "queue_limits", "queue_numbers", "queue_policies",
        "queue_turns", "refused_turn", "dropping", "member_guard")] + [
    ("suites_storage", "entry_files"), ("suites_storage", "faulty_disk"),
    ("suites_storage", "forgetting"), ("suites_storage", "tail")]


def prepare(source: pathlib.Path, build: pathlib.Path) -> pathlib.Path:
    """A tree of links to the sources with an own copy of core."""
    tree = build / "tree"
    shutil.rmtree(tree, ignore_errors=True)
    tree.mkdir(parents=True)
    # Fresh times: with those of the sources the objects of the last mutation would pass for up to date.
    for name in ("core", "tests/support", "tests/sim", "tests/raft", "tests/messaging", "tests/timesync",
                 "tests/replica", "tests/storage"):
        shutil.copytree(source / name, tree / name, copy_function=shutil.copy)
    for name in ("app", "packaging"):
        (tree / name).symlink_to(source / name)
    (tree / "CMakeLists.txt").write_text(
        "cmake_minimum_required(VERSION 3.25)\n"
        "project(dsmsg_mutations VERSION 0 LANGUAGES CXX)\n"
        "set(CMAKE_CXX_STANDARD 20)\n"
        "list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/packaging/cmake)\n"
        "include(DsmsgCompile)\ninclude(DsmsgDependencies)\ninclude(DsmsgTest)\n"
        "add_compile_options(-w -O1)\n"
        "set(CMAKE_AUTOMOC ON)\n"
        "add_subdirectory(core/base)\n"
        "block()\n  set(DSMSG_BATCH 1) # a mutation compiles its own source and no other\n"
        "  foreach(part raft signing messaging timesync replica)\n    add_subdirectory(core/${part})\n  endforeach()\n"
        "endblock()\n"
        "add_subdirectory(core/storage)\n"
        "include(CTest)\n"
        "add_subdirectory(app/sim)\nadd_subdirectory(tests/support)\n"
        "add_subdirectory(tests/sim)\nadd_subdirectory(tests/raft)\n"
        "add_subdirectory(tests/messaging)\nadd_subdirectory(tests/timesync)\nadd_subdirectory(tests/replica)\n"
        "add_subdirectory(tests/storage)\n")
    return tree


def compile_tree(tree: pathlib.Path, build: pathlib.Path, jobs: int, targets: list[str]) -> None:
    if not (build / "out" / "build.ninja").exists():
        subprocess.run(["cmake", "-S", tree, "-B", build / "out", "-G", "Ninja"], check=True,
                       stdout=subprocess.DEVNULL)
    made = subprocess.run(["cmake", "--build", build / "out", "--target", *targets, "-j", str(jobs)],
                          capture_output=True, text=True)
    if made.returncode != 0:
        sys.exit("the mutated core does not compile:\n" + made.stdout[-3000:])


def hunt(build: pathlib.Path, seeds: range, jobs: int) -> tuple[int, str] | None:
    """The first seed that fails, and what caught it; none when all pass."""
    program = next((build / "out").rglob("dsmsg-sim"))
    step = 50
    for first in seeds[::step]:
        last = min(first + step - 1, seeds[-1])
        run = subprocess.run([program, "--seeds", f"{first}..{last}", "--jobs", str(jobs), "--first"],
                             capture_output=True, text=True, errors="replace")
        if run.returncode in (0, 3):
            continue
        seed = re.search(r"FAILED seed (\d+)", run.stdout)
        if not seed:
            sys.exit(f"the simulator ended with code {run.returncode} and names no seed:\n{run.stderr[-3000:]}")
        checker = re.search(r"checker ([^:]+):", run.stdout)
        asserted = re.search(r"internal error: ([^(]*)", run.stderr)
        if checker:
            caught = checker.group(1)
        elif asserted:
            caught = "assertion: " + asserted.group(1).strip()
        else:
            caught = "a crash in that seed"
        return int(seed.group(1)), caught
    return None


def scripted(build: pathlib.Path) -> str | None:
    """The first scripted scenario that fails; none when all pass."""
    for name, suite in SCENARIOS:
        program = next(path for path in (build / "out").rglob(name) if path.is_file())
        run = subprocess.run([program, suite, "-nocrashhandler"], capture_output=True, text=True, errors="replace")
        failed = re.search(r"FAIL!\s+: (\S+)", run.stdout)
        if failed:
            return failed.group(1)
        if run.returncode != 0:
            return suite
    return None


def catch(tree: pathlib.Path, build: pathlib.Path, seeds: int, jobs: int) -> tuple[str, str] | None:
    """What finds the mutation, and at which seed. The scenarios take as long as a dozen seeds, so they come early."""
    every, early = range(1, seeds + 1), 24
    compile_tree(tree, build, jobs, ["dsmsg-sim"])
    found = hunt(build, every[:early], jobs)
    if found is None:
        compile_tree(tree, build, jobs, sorted({program for program, _ in SCENARIOS}))
        if scenario := scripted(build):
            return f"test {scenario}", "-"
        found = hunt(build, every[early:], jobs)
    return (found[1], str(found[0])) if found else None


def main() -> int:
    arguments = argparse.ArgumentParser()
    arguments.add_argument("source", type=pathlib.Path)
    arguments.add_argument("build", type=pathlib.Path)
    arguments.add_argument("--seeds", type=int, default=2000)
    arguments.add_argument("--jobs", type=int, default=2)
    arguments.add_argument("--only", nargs="+", default=[""], help="those whose name has one of these words")
    arguments.add_argument("--skip", type=int, default=0, help="begin with a later mutation")
    arguments.add_argument("--check", action="store_true", help="only look whether every text is there")
    options = arguments.parse_args()
    source, build = options.source.resolve(), options.build.resolve()

    tree = source if options.check else prepare(source, build)
    survivors = 0
    print("| mutation | caught by | first seed | seconds |\n|---|---|---|---|", flush=True)
    for name, file, old, new in MUTATIONS[options.skip:]:
        if not any(word in name for word in options.only):
            continue
        pairs = list(zip(old, new)) if isinstance(old, list) else [(old, new)]
        paths = [tree / "core" / one for one in (file if isinstance(file, list) else [file] * len(pairs))]
        originals = {path: path.read_text() for path in paths}
        missing = [text for path, (text, _) in zip(paths, pairs) if originals[path].count(text) != 1]
        if missing:
            print(f"| {name} | STALE: its text is not in {file} once | | |", flush=True)
            survivors += 1
            continue
        if options.check:
            continue
        for path, (text, other) in zip(paths, pairs):
            path.write_text(path.read_text().replace(text, other))
        began = time.monotonic()
        caught = catch(tree, build, options.seeds, options.jobs)
        for path, original in originals.items():
            path.write_text(original)
        survivors += 0 if caught else 1
        by, seed = caught or ("SURVIVED", "-")
        print(f"| {name} | {by} | {seed} | {time.monotonic() - began:.0f} |", flush=True)
    return 1 if survivors else 0


if __name__ == "__main__":
    sys.exit(main())
