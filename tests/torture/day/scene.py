# SPDX-License-Identifier: GPL-3.0-or-later
"""What the programs of the day share: the cluster's files, the ledger, and their threads."""

import hashlib
import os
import sys
import threading
import time
import traceback
from pathlib import Path

from dsmsg import Client

from cluster import PROGRAMS
from processes import run

FOLDER = Path(os.environ["DAY_FOLDER"])
SENDERS = int(os.environ["DAY_SENDERS"])
PORTS = [int(port) for port in os.environ["DAY_PORTS"].split(",")]
NODES = ",".join(f"https://127.0.0.1:{port}" for port in PORTS)
CA = FOLDER / "ca.pem"
IS_ALONE = "DAY_PIDS" in os.environ

#: How far a sender may be ahead of its reader. Retention keeps more, so it removes nothing unread.
WINDOW = 50

stopping = threading.Event()


def token(name):
    return (FOLDER / f"{name}.token").read_text().strip()


def client(name):
    return Client(NODES, token=token(name), ca=str(CA))


def dsmsg(*words, code=0, user="admin"):
    """Runs the installed command line."""
    access = {"DSMSG_NODES": NODES, "DSMSG_CA": str(CA), "DSMSG_TOKEN": token(user)}
    return run(PROGRAMS / "dsmsg", *map(str, words), code=code, cwd=FOLDER,
               env=os.environ | access, timeout=None)


def content(lane, number):
    """A payload of a kilobyte that the far end can compute, too."""
    filling = hashlib.shake_128(f"{lane} {number}".encode()).hexdigest(500)
    return {"lane": lane, "number": number, "filling": filling}


def spawn(function, *arguments):
    """Starts a thread. An exception in it is a finding."""

    def guarded():
        try:
            function(*arguments)
        except Exception as error:
            traceback.print_exc()
            find(f"{function.__name__} has failed: {error!r}")

    thread = threading.Thread(target=guarded, name=function.__name__, daemon=True)
    thread.start()
    return thread


def record(*words):
    """Appends a line to the ledger, whose form ../Ledger.h describes."""
    line = " ".join(map(str, (f"{time.monotonic():.3f}", *words)))
    with open(FOLDER / "ledger", "a") as ledger:
        ledger.write(line.replace("\n", " ") + "\n")


def note(text):
    """Adds a line to the log of this role."""
    print(time.strftime("%T"), text, file=sys.stderr, flush=True)


def find(text):
    note(f"FINDING {text}")
    record("finding", text)


class Flow:
    """One way through the cluster. Each of its lanes numbers its messages from 1."""

    def __init__(self, name):
        self.name, self.last_acknowledged, self._last_arrived = name, {}, {}

    def acknowledged(self, lane, number):
        record("acknowledged", self.name, lane, number)
        self.last_acknowledged[lane] = number

    def arrived(self, payload, copy):
        lane, number = payload["lane"], payload["number"]
        if payload != content(lane, number):
            find(f"changed: {self.name} {lane} {number} has arrived as {payload!r:.200}")
        record("arrived", self.name, lane, number, copy)
        self._last_arrived[lane] = max(number, self._last_arrived.get(lane, 0))

    def unread(self, lane):
        return self.last_acknowledged.get(lane, 0) - self._last_arrived.get(lane, 0)

    def backlog(self):
        return sum(max(self.unread(lane), 0) for lane in list(self.last_acknowledged))

    def is_drained(self):
        return self.backlog() == 0
