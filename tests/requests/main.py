# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends real nodes seeded requests that are generated from their own /openapi.json.

No request may stop the cluster, get a 5xx, do or show anything without the right, or be answered
with a success that is none, or in a way that the description does not have.
Exit codes: 0 nothing was found, 1 something was, 2 wrong usage.
"""

import argparse
import itertools
import json
import signal
import sys
import time
from functools import partial
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support/python"))
import promises  # noqa: E402
import sweeps  # noqa: E402
import upheavals  # noqa: E402
from cluster import Stuck  # noqa: E402
from findings import Findings  # noqa: E402
from nodes import Setup, SteeredCluster  # noqa: E402
from run import Run  # noqa: E402


def parts_for(setup, share, mixed):
    """The order matters: the first parts compare states, which keep changing after edge values."""
    guarded = {
        "rights": sweeps.every_right,
        "ids": promises.repeated_ids,
        "waits": promises.waits_end_with_their_token,
        "revoked": upheavals.revoked_while_down,
    }
    return (guarded if setup.tokens else {}) | {
        "emptied": upheavals.emptied_node,
        "retention": promises.retention_keeps_jobs,
        "edges": partial(sweeps.every_edge, share=share),
        "restart": upheavals.restart,
        "mixes": partial(sweeps.mixes, count=mixed),
        "restore": upheavals.restore,
    }


def plan(seeds, long):
    """For each cluster: the seed, the setup and the parts."""
    modes = list(itertools.product(("forward", "redirect"), ("sync_quorum", "async")))
    for seed in seeds:
        guarded, unguarded = Setup(True, *modes[(seed - 1) % 4]), Setup(False, *modes[-seed % 4])
        yield seed, guarded, parts_for(guarded, 1.0, 5000 if long else 300)
        yield seed, unguarded, parts_for(unguarded, 1.0 if long else 0.05, 5000 if long else 200)
    if long:
        fill = {"fill": promises.backlog_stops_no_worker, "restart": upheavals.restart}
        yield seeds[0], Setup(False, *modes[0]), fill


def try_cluster(options, findings, seed, setup, parts):
    """Returns the parts that are left when the cluster has stopped."""
    left = dict(parts)
    cluster = SteeredCluster(setup, options.programs)
    try:
        run = Run(cluster, seed, findings, options.description, options.skip)
        for name, part in parts.items():
            del left[name]
            findings.where = f"seed {seed} ({setup}), {name}"
            began, before = time.monotonic(), findings.requests
            run.rng.seed(f"{seed} {name}")
            try:
                part(run)
                cluster.check_alive()
            except Stuck as why:
                lines = [why, "the last requests:", *run.recent, "the logs:", *cluster.log_ends()]
                findings.add("cluster stopped", "\n    ".join(map(str, lines)))
                break
            count, seconds = findings.requests - before, time.monotonic() - began
            print(f"{findings.where}: {count} requests, {seconds:.1f} s", flush=True)
    finally:
        try:
            cluster.stop()
        except Stuck as crash:
            findings.add("cluster stopped", str(crash))
    return left


def read_options():
    def seeds(text):
        first, _, last = text.partition("..")
        return range(int(first), int(last or first) + 1)

    def description(name):
        with open(name, "rb") as file:
            return json.load(file)

    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("programs", help="the folder of dsmsg-node and dsmsg")
    add("--seeds", type=seeds, default="1", metavar="FIRST[..LAST]", help="four cover all modes")
    add("--long", action="store_true", help="more of everything, and a queue with a long backlog")
    add("--only", action="append", metavar="PART", help="a part, as the output names it")
    add("--skip", action="append", default=[], metavar="FIELD", help="give this field no edges")
    add("--keep-going", action="store_true", help="replace a cluster that has stopped")
    add("--description", type=description, metavar="FILE", help="instead of /openapi.json")
    return parser.parse_args()


def main():
    options, findings = read_options(), Findings()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the nodes are ended, too
    for seed, setup, parts in plan(options.seeds, options.long):
        parts = {name: part for name, part in parts.items() if name in (options.only or parts)}
        while parts and (options.keep_going or "cluster stopped" not in findings.kinds):
            parts = try_cluster(options, findings, seed, setup, parts)
    print(f"{findings.requests} requests, {findings.repeats} repeats")
    print(f"findings: {findings.kinds or 'none'}")
    return 1 if findings.kinds else 0


if __name__ == "__main__":
    sys.exit(main())
