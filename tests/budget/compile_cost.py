# SPDX-License-Identifier: GPL-3.0-or-later
"""What a finished build has cost the compiler, in counts that a busy machine does not change.

Its time goes to reading and instantiating, which grows with the source that each unit reads, and
to generating code. A precompiled header counts once, in the unit that makes it.
"""

import re
import subprocess
from pathlib import Path


def ninja(build: Path, *words: str) -> str:
    return subprocess.check_output(["ninja", "-C", build, "-t", *words], text=True)


def compile_cost(build: Path, targets: list[str]) -> dict[str, float]:
    units = sorted(set(re.findall(r" -o (\S+) -c ", ninja(build, "commands", *targets))))
    dependencies = ninja(build, "deps", *units)
    if not units or dependencies.count("(VALID)") != len(units):
        raise RuntimeError(f"{' '.join(targets)} is not built in {build}; build it first")
    # ccache may name a file twice, by its absolute and its relative path.
    read = [path for unit in dependencies.split("\n\n")
            for path in {(build / line.strip()).resolve() for line in unit.splitlines()[1:]}
            if path.suffix != ".gch"]
    objects = [unit for unit in units if unit.endswith(".o")]
    sections = subprocess.check_output(["size", "-A", *objects], cwd=build, text=True)
    return {
        "source_read_kb": sum(path.stat().st_size for path in read) / 1000,
        "code_kb": sum(map(int, re.findall(r"^\.text\S* +(\d+)", sections, re.MULTILINE))) / 1000,
    }
