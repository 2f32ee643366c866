#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures three local nodes whose room is full. The exit code is 1 if a demand is missed.

    tests/bench/room.py build/release/bin [flow] [rate] [rest] [copies] [neighbour]

flow       Nodes with small disks and no rule take many times their size. Then a queue loses its
           workers. The disks are in memory, and need unshare and mount.
rate       Sending while the room is trimmed, against sending without a room.
rest       The leader's processor time at rest, with few and with many spared messages.
copies     The processor time for each job, with 20 and with 200 filtered queues.
neighbour  The latency of a token beside one that sends the costliest requests.
"""

import argparse
import importlib
import os
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
PARTS = ("flow", "rate", "rest", "copies", "neighbour")
LOADS = ("send:128", "ws:128", "bulk:64K", "bulk:128")


def size(text: str) -> int:
    return int(text[:-1]) << 10 * ("KMG".index(text[-1]) + 1) if text[-1:].isalpha() else int(text)


def load(text: str) -> tuple[str, int]:
    way, payload = text.split(":")
    return way, size(payload)


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("programs", type=Path, help="the folder of dsmsg, dsmsg-node and dsmsg-bridge")
    add("parts", nargs="*", default=PARTS, help="by default all")
    add("--window", type=int, default=1000, help="the ordering window, in ms (1000)")
    add("--disk", type=size, default="1G", help="flow: the disk of each node (1G)")
    add("--times", type=int, default=20, help="flow: sends so many times the disk; from 4 (20)")
    add("--room", type=size, default="512M", help="rate: the room (512M)")
    add("--loads", type=load, nargs="+", default=list(map(load, LOADS)),
        help=f"rate: ways of sending, with their payloads ({' '.join(LOADS)})")
    add("--rounds", type=int, default=3, help="rate, copies: pairs of measurements (3)")
    add("--seconds", type=int, default=15, help="rate, rest, neighbour: length of each (15)")
    add("--rate", type=int, default=100, help="neighbour: the other token's rate; 0: none (100)")
    add("--each", action="store_true", help="neighbour: also each kind of request by itself")
    options = parser.parse_args()
    if not set(options.parts) <= set(PARTS):
        parser.error(f"the parts are {', '.join(PARTS)}")
    if options.times < 4:
        parser.error("--times must be at least 4, to show that the disks stay flat")
    return options


def main() -> int:
    options = read_options()
    if "flow" in options.parts and "OWN_MOUNTS" not in os.environ:
        os.execvpe("unshare", ["unshare", "-rm", sys.executable, "-B", *sys.argv],
                   os.environ | {"OWN_MOUNTS": "1"})
    os.environ["DSMSG_PROGRAMS"] = str(options.programs.resolve())  # read when a part is imported
    folders = ("support/python", "teams", "webhooks", "mqtt", "room")
    sys.path[:0] = [str(TESTS / one) for one in folders]
    missed = 0
    for part in options.parts:
        for is_met, demand in importlib.import_module(f"room_parts.{part}").measure(options):
            print("ok    " if is_met else "MISSED", f"{part}: {demand}", flush=True)
            missed += not is_met
    return 1 if missed else 0


if __name__ == "__main__":
    sys.exit(main())
