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
import functools
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from multiprocessing.pool import ThreadPool
from pathlib import Path

from mutant_build import SIMULATOR, BuildError, Mutant, Original
from mutation_table import MUTATIONS

Trial = tuple[str, str]  # a program, and its suite or its seed

# Left out. The first only runs seeds, and the last needs more memory than a trial has.
SLOW_SUITES = ("simulator", "flipped_bits", "id_space")
SEED_TIMEOUT, SUITE_TIMEOUT = 120, 600  # seconds
MEMORY_BYTES = 4 << 30  # of one trial


def mutated_texts(root: Path, file, old, new) -> dict[str, str] | None:
    """The new text of each file of a mutation; none unless each old text is there once."""
    pairs = list(zip(old, new)) if isinstance(old, list) else [(old, new)]
    texts: dict[str, str] = {}
    for name, (text, other) in zip(file if isinstance(file, list) else [file] * len(pairs), pairs):
        path = root / "core" / name
        if not path.exists() or path.read_text().count(text) != 1:
            return None
        texts[name] = texts.get(name, path.read_text()).replace(text, other)
    return texts


def failure(build: Original | Mutant, trial: Trial, timeout: float) -> str:
    """What a trial finds; empty if it passes."""
    program, case = trial
    arguments = [case, "-nocrashhandler"]
    if program == SIMULATOR:
        arguments = ["--seeds", f"{case}..{case}", "--jobs", "1"]
    limits = ["timeout", "-sKILL", str(timeout), "prlimit", "--core=0", f"--data={MEMORY_BYTES}"]
    with tempfile.TemporaryDirectory() as folder:  # a suite that crashes leaves its files
        run = subprocess.run([*limits, build.program(program), *arguments], capture_output=True,
                             text=True, errors="replace", env=os.environ | {"TMPDIR": folder})
    if run.returncode == 0:
        return ""
    if run.returncode == -signal.SIGKILL:
        return f"timeout of {program} {case}"
    if "FAILED seed" not in run.stdout and "Start testing" not in run.stdout:
        raise BuildError(f"{program} {case} did not start:\n{run.stderr[-3000:]}")
    if program != SIMULATOR:
        failed = re.search(r"FAIL!\s+: (\S+)", run.stdout)
        return f"test {failed[1] if failed else case}"
    if checker := re.search(r"checker ([^:]+):", run.stdout):
        return checker[1]
    asserted = re.search(r"internal error: ([^(]*)", run.stderr)
    return f"assertion: {asserted[1].strip()}" if asserted else "a crash in that seed"


def interleaved(seeds: list[Trial], suites: list[Trial], credit: float) -> Iterator[Trial]:
    """Gives both kinds the same time, since either may be the only one that catches a mutation.

    The seeds begin with a credit of seconds, because most mutations fail in one of the first.
    """
    while seeds and suites:
        began, is_seed = time.monotonic(), credit > 0
        yield (seeds if is_seed else suites).pop(0)
        credit += (time.monotonic() - began) * (-1 if is_seed else 1)
    yield from seeds + suites


class Hunt:
    """Tries suites and seeds on mutants. Begins by running the suites without a mutation."""

    def __init__(self, original: Original, seeds: int, pool: ThreadPool) -> None:
        self.original = original
        self.seeds = [(SIMULATOR, str(seed)) for seed in range(1, seeds + 1)]
        suites = [suite for suite in original.suites() if suite[1] not in SLOW_SUITES]
        self.suite_seconds = dict(zip(suites, pool.imap(self.pass_unmutated, suites)))

    @functools.cache
    def pass_unmutated(self, trial: Trial) -> float:
        """Returns the seconds that it took. A trial that fails here would catch every mutation."""
        began = time.monotonic()
        if found := failure(self.original, trial, SUITE_TIMEOUT):
            raise BuildError(f"{' '.join(trial)} fails without a mutation: {found}")
        return time.monotonic() - began

    def trials(self, mutant: Mutant, file: str, last: Trial) -> Iterator[Trial]:
        """All that can see the mutation, beginning with the one that caught it last time."""
        layer = "replica" if "queues/" in file else file.split("/")[0]
        near = {f"suites_{layer}", f"suites_{file.split('/')[0]}"}
        programs = set(filter(mutant.changed_objects, {suite[0] for suite in self.suite_seconds}))
        suites = [suite for suite in self.suite_seconds if suite[0] in programs]
        suites.sort(key=lambda suite: self.suite_seconds[suite] + (0 if suite[0] in near else 3))
        if last in suites + self.seeds:
            yield last
        began = time.monotonic()
        mutant.program(SIMULATOR)
        # If the simulator took long to compile, so will the suites.
        yield from interleaved(self.seeds.copy(), suites, 2 + (time.monotonic() - began) / 5)

    def catch(self, mutant: Mutant, file: str, last: Trial) -> tuple[str, Trial | None]:
        """What finds the mutation, and in which trial."""
        for trial in self.trials(mutant, file, last):
            is_seed = trial[0] == SIMULATOR
            timeout = SEED_TIMEOUT if is_seed else 20 + 10 * self.suite_seconds[trial]
            found = failure(mutant, trial, timeout)
            # A seed is deterministic. A suite may be flaky, so it must fail twice.
            if found and (is_seed or failure(mutant, trial, timeout)):
                self.pass_unmutated(trial)
                return found, trial
        return "SURVIVED", None


def hunt_all(options: argparse.Namespace, mutations: dict[str, dict[str, str]]) -> bool:
    """Prints a row for each mutation. Returns whether all were caught."""
    build = options.build.resolve()
    tunables = Path(__file__).with_name("malloc-tunables.txt").read_text().strip()
    os.environ["GLIBC_TUNABLES"] = tunables
    original = Original(options.source, build)
    original.build(options.jobs)
    record = build / "caught-by.json"
    caught_by = json.loads(record.read_text()) if record.exists() else {}

    def try_one(name: str) -> tuple[str, str, Trial | None, float]:
        began, texts = time.monotonic(), mutations[name]
        with tempfile.TemporaryDirectory(dir=build) as folder:
            mutant = Mutant(original, texts, Path(folder))
            try:
                found, trial = hunt.catch(mutant, min(texts), tuple(caught_by.get(name) or ()))
            except BuildError as error:
                print(f"{name}: {error}", file=sys.stderr)
                found, trial = "ERROR", None
        return name, found, trial, time.monotonic() - began

    with ThreadPool(options.jobs) as pool:
        hunt = Hunt(original, options.seeds, pool)
        print("| mutation | caught by | seed | seconds |\n|---|---|---|---|", flush=True)
        for name, found, trial, seconds in pool.imap_unordered(try_one, mutations):
            caught_by[name] = trial
            record.write_text(json.dumps(caught_by))
            seed = trial[1] if trial and trial[0] == SIMULATOR else "-"
            print(f"| {name} | {found} | {seed} | {seconds:.0f} |", flush=True)
    return all(caught_by[name] for name in mutations)


def main() -> int:
    arguments = argparse.ArgumentParser()
    arguments.add_argument("source", type=Path)
    arguments.add_argument("build", type=Path)
    arguments.add_argument("--seeds", type=int, default=2000)
    arguments.add_argument("--jobs", type=int, default=2)
    arguments.add_argument("--only", nargs="+", default=[""],
                           help="those whose name or file has one of these words")
    arguments.add_argument("--skip", type=int, default=0, help="begin with a later mutation")
    arguments.add_argument("--check", action="store_true",
                           help="only look whether every text is there")
    options = arguments.parse_args()

    mutations, is_sound = {}, True
    for name, file, old, new in MUTATIONS[options.skip:]:
        if not any(word in f"{name} {file}" for word in options.only):
            continue
        assert name not in mutations, f"two mutations are called '{name}'"
        if texts := mutated_texts(options.source, file, old, new):
            mutations[name] = texts
        else:
            print(f"| {name} | STALE: its text is not in {file} once | | |", flush=True)
            is_sound = False
    if not mutations:
        sys.exit("No mutation is left to try.")
    try:
        return 0 if (options.check or hunt_all(options, mutations)) and is_sound else 1
    except BuildError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    sys.exit(main())
