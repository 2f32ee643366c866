#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds a finished build of the preset release against tests/budget/budget.toml.

Exit codes: 0 every count is within its budget, 1 one is not, or could not be taken.
"""

import argparse
import sys
import tomllib
from pathlib import Path

HERE = Path(__file__).resolve().parent
# Timers add instructions to a slow run, and nothing lowers a count, so the least one is the truest.
RUNS_MAX = {"instructions": 4}
sys.path.append(str(HERE.parent / "support/python"))


def counts_of(guard: str, build: Path) -> dict[str, float]:
    # Imported here: a library that one guard lacks fails that guard.
    if guard == "instructions":
        from instructions import instructions
        return instructions(build / "bin")
    if guard == "bytes_written":
        from writes import writes
        return writes(build)
    raise ValueError(f"nothing counts {guard}")


def least_counts(guard: str, budget: dict[str, int], build: Path) -> dict[str, float]:
    """The least of each count. The guard runs again only while one is over its budget."""
    counts = counts_of(guard, build)
    for _ in range(1, RUNS_MAX.get(guard, 1)):
        over = {name: round(count) for name, count in counts.items()
                if count > budget.get(name, count)}
        if not over:
            break
        print(f"{guard}: counted again because of {over}")
        counts = {name: min(count, counts[name]) for name, count in counts_of(guard, build).items()}
    return counts


def holds(guard: str, budget: dict[str, int], build: Path) -> bool:
    try:
        counts = least_counts(guard, budget, build)
    except Exception as error:
        print(f"{guard}: FAILED, it could not run: {type(error).__name__}: {error}")
        return False
    within = True
    for name, limit in budget.items():
        count = counts.get(name, 0)
        fault = "OVER BUDGET" if count > limit else "" if count else "FAILED, nothing was counted"
        print(f"{guard}.{name}: {count:.0f} of {limit}, {count / limit:.0%} {fault}".rstrip())
        within &= not fault
    return within


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path, help="such as build/release")
    parser.add_argument("guards", nargs="*", help="tables of the budget; by default all")
    parser.add_argument("--budget", type=Path, default=HERE / "budget.toml")
    options = parser.parse_args()
    budgets = tomllib.loads(options.budget.read_text())
    if unknown := set(options.guards) - budgets.keys():
        parser.error(f"there is no guard {min(unknown)}; there are {', '.join(budgets)}")
    results = [holds(guard, budgets[guard], options.build) for guard in options.guards or budgets]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
