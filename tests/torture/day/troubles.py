# SPDX-License-Identifier: GPL-3.0-or-later
"""The rounds of a cluster that is left alone. No administrator acts: users mend their own troubles.

In a round, the tenant fills the room and leaves dead jobs, the consumer of an inbox dies, and a
customer's server fails. Meanwhile the leader's machine freezes. A calm time follows.
"""

import contextlib
import itertools
import os
import signal
import subprocess
import sys
import time

import concerns
import neighbours
import orders
import scene
from concerns import demanding, explaining

PIDS = [int(pid) for pid in os.environ.get("DAY_PIDS", "").split()]
HOLD_SECONDS, FREEZE_SECONDS, CALM_SECONDS = 10, 15, 120
#: The tenant sends one report at a time, which takes long on a busy machine.
FILL_SECONDS = 400
#: The queues that an order passes.
BACKLOGS = ("growing_backlog orders", "growing_backlog $endpoint/shop")
#: A node calls it growth when this many more jobs wait than before.
GROWTH_JOBS = 20


class Consumer:
    """The process that reads the inbox billing."""

    def start(self):
        self._process = subprocess.Popen([sys.executable, "-B", sys.argv[0], "billing"])

    def kill(self):
        if self._process.poll() is not None:
            scene.find("the consumer of billing ended by itself")
        self._process.kill()
        self._process.wait()


@contextlib.contextmanager
def dead_consumer(consumer):
    with explaining("inbox_behind billing"):
        consumer.kill()
        yield
        consumer.start()


@contextlib.contextmanager
def dead_jobs():
    with explaining("dead_jobs acme.mails", "failing_jobs acme.mails", fade=10):
        neighbours.kill_mails()
        yield
        scene.dsmsg("queue", "purge", "acme.mails", "--dead", "--yes", user="acme")


@contextlib.contextmanager
def full_room():
    with explaining("full_room", "held_room acme.reports", "no_worker acme.reports",
                    "growing_backlog acme.reports"):
        with neighbours.flooding() as refused:
            if not refused.wait(FILL_SECONDS):
                scene.find("the tenant has not filled the room in time")
            yield
        neighbours.work_off_reports()


def explain_backlogs():
    """Orders pile up during a trouble, and also on a busy machine. So they are counted."""
    while not scene.stopping.wait(0.2):
        # One order of each source may wait unacknowledged, and one again after it has arrived.
        if orders.flow.backlog() + 2 * scene.SENDERS >= GROWTH_JOBS:
            concerns.explain(*BACKLOGS)


def fail_receiver():
    with explaining("failing_endpoint shop"):
        orders.receiver_has_failed_twice.clear()
        orders.receiver_fails.set()
        if not orders.receiver_has_failed_twice.wait(concerns.ONSET_SECONDS):
            scene.find("liveness: the receiver gets no requests")
        with demanding("failing_endpoint shop", within=15):
            time.sleep(HOLD_SECONDS)
        orders.receiver_fails.clear()


def freeze_leader():
    url = scene.dsmsg("status", "--role", "leader", "--urls").stdout
    index = scene.PORTS.index(int(url.rsplit(":", 1)[1]))
    leader, pid = f"n{index + 1}", PIDS[index]
    # The frozen node wakes up without a leader.
    with explaining("silent_member", "no_redundancy", "no_leader", "no_quorum", fade=15):
        concerns.note_failover()
        os.kill(pid, signal.SIGSTOP)
        with demanding(f"silent_member {leader}", "no_redundancy", within=30):
            time.sleep(FREEZE_SECONDS)
        concerns.note_failover()
        os.kill(pid, signal.SIGCONT)


def play_round(consumer):
    with dead_consumer(consumer), dead_jobs(), full_room():
        with demanding("dead_jobs acme.mails", "full_room", "held_room acme.reports", within=20):
            fail_receiver()
            with demanding("inbox_behind billing", "no_worker acme.reports"):
                freeze_leader()
                time.sleep(concerns.FAILOVER_SECONDS + HOLD_SECONDS)


def play(consumer, is_over):
    """Plays whole rounds until that event, and at least one."""
    for number in itertools.count(1):
        scene.note(f"round {number} begins")
        play_round(consumer)
        scene.note(f"round {number} is over")
        if is_over.wait(CALM_SECONDS):
            return
