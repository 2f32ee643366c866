# SPDX-License-Identifier: MIT
"""Carries out the jobs of each customer in their order, and those of different customers at once.

The customer is the key of a job. While a job is leased, or waits for its next attempt, later ones
with the same key wait, and no others. That holds for any number of workers on any machines.

    python3 jobs.py work                    # as often as you like
    python3 jobs.py add anna create fill ship
    python3 jobs.py add ben create cancel

Both need the package dsmsg (core/client/python) and find the cluster by DSMSG_NODES.
"""

import contextlib
import sys
import time

import dsmsg

QUEUE = "orders"

client = dsmsg.Client()


def add(customer: str, steps: list[str]) -> None:
    client.send_many([dsmsg.Draft(step, QUEUE, key=customer) for step in steps])


def say(line: str) -> None:
    """Writes the line and its newline at once, so that lines of several threads do not mix."""
    print(line + "\n", end="", flush=True)


def carry_out(job: dsmsg.Message) -> None:
    say(f"{job.key}: {job.payload} begins")
    time.sleep(0.2)  # the work; it may be done twice if this program dies in the middle
    say(f"{job.key}: {job.payload} is done")


if __name__ == "__main__":
    if len(sys.argv) > 3 and sys.argv[1] == "add":
        add(sys.argv[2], sys.argv[3:])
    elif sys.argv[1:] == ["work"]:
        with contextlib.suppress(KeyboardInterrupt):
            client.work(QUEUE, carry_out, jobs=4, lease=5)
    else:
        sys.exit(__doc__)
