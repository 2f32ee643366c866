# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster that the parts of room.py measure."""

import json
import subprocess
from collections.abc import Iterator

from cluster import PROGRAMS, Cluster, environment_in
from links import Json
from teams import Principal, SharedCluster

MB = 1_000_000
LOADED = "dsmsg.bench"  #: where `dsmsg bench` sends
Demands = Iterator[tuple[bool, str]]  #: whether each is met, and its text with the figures


class Nodes(SharedCluster):
    """Unlike the cluster of the suites, it searches for history at the default interval."""

    def __init__(self, window_ms: int, *options: str) -> None:
        Cluster.__init__(self, "--on-follower", "forward", "--ordering-window", str(window_ms),
                         "--election-timeout-min", "2000", "--election-timeout-max", "3000",
                         *options)
        self.leading, self.root = 0, Principal(self, "")

    def room(self) -> Json:
        return self.root.ok("GET", "/cluster/room")

    def kept(self) -> int:
        return self.root.ok("GET", "/cluster/retention")["kept"]["messages"]

    def load(self, size: int, seconds: int = 300, messages: int = 0, way: str = "bulk") -> Json:
        """The report of `dsmsg bench`, also if messages were refused."""
        window = max(2, min(1000, 2 * MB // size))
        ways = {"send": ["--connections", 256],
                "ws": ["--transport", "ws", "--connections", 2, "--window", 128, "--batch", 1],
                "bulk": ["--transport", "ws", "--connections", 2, "--window", window,
                         "--batch", window // 2]}
        command = [PROGRAMS / "dsmsg", "bench", "--node", self.addresses, "--quiet", "--json",
                   *ways[way], "--size", size, "--warmup", 0, "--duration", seconds,
                   *(["--messages", messages] if messages else [])]
        return json.loads(subprocess.run(list(map(str, command)), stdout=subprocess.PIPE,
                                         env=environment_in(self.folder)).stdout)
