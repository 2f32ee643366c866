# SPDX-License-Identifier: GPL-3.0-or-later
"""The processor time for each job, when few and when many queues take each message."""

from argparse import Namespace

from .nodes import Demands, Nodes
from .rest import processor_ms

MESSAGES, FEW, MANY = 5000, 20, 200
FACTOR_MAX = 1.5


def sample(options: Namespace, queues: int) -> float:
    """The leader's microseconds for each job."""
    with Nodes(options.window) as nodes:
        nodes.find_leader()
        for number in range(queues):
            nodes.root.ok("PUT", f"/queue/service-{number}", {"filter": "orders/#"})
        pid = nodes.nodes[nodes.leading].process.pid
        before = processor_ms(pid)
        nodes.root.send_many("orders/paid", MESSAGES)
        if nodes.root.ok("GET", f"/queue/service-{queues - 1}")["ready"] != MESSAGES:
            raise AssertionError("a queue lacks jobs")
        return (processor_ms(pid) - before) * 1000 / (MESSAGES * queues)


def measure(options: Namespace) -> Demands:
    few, many = (min(sample(options, n) for _ in range(options.rounds)) for n in (FEW, MANY))
    yield (max(few, many) <= FACTOR_MAX * min(few, many),
           f"a job takes {few:.2f} us with {FEW} queues, and {many:.2f} us with {MANY}")
