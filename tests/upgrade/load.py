# SPDX-License-Identifier: GPL-3.0-or-later
"""The load during an upgrade: a lane for each client and node.

A lane is a program that knows one node. Until a file appears, it sends jobs to jobs.LANE and now
and then changes the attempts of that queue. Its worker hands each job on to done.LANE, and its
consumer acknowledges that inbox. It prints "sent JOB", "set ATTEMPTS", "read JOB" and
"stopped sending". It ends only if a request fails for good.
"""

import contextlib
import os
import signal
import subprocess
import sys
from pathlib import Path

from cluster import Stuck, await_that
from nodes import ADMIN, Node

HERE = Path(__file__).resolve().parent
RIGHTS = ["send:jobs.*", "as:jobs.*", "consume:jobs.*", "send:done.*", "consume:done.*"]
PROGRAMS = {
    "python": [sys.executable, f"{HERE}/lanes/python_lane.py"],
    "javascript": ["node", f"{HERE}/lanes/javascript_lane.mjs"],
    "cli": [f"{HERE}/lanes/cli_lane.sh"],
    "http": [sys.executable, f"{HERE}/lanes/http_lane.py"],
}


class Lane:
    def __init__(self, client: str, node: Node, folder: Path, settings: dict[str, str]):
        self.name = f"{client}.{node.name}"
        self._output = folder / f"{self.name}.out"
        log = folder / f"{self.name}.log"
        with self._output.open("ab") as output, log.open("ab") as errors:
            self._process = subprocess.Popen(
                [*PROGRAMS[client], self.name, folder / "stop"],
                env=os.environ | settings | {"DSMSG_NODES": node.url},
                stdout=output,
                stderr=errors,
                start_new_session=True,
            )

    def said(self, word: str) -> list[str]:
        """The rest of each line that begins with the word."""
        if self._process.poll() is not None:
            raise Stuck(f"the lane {self.name} ended with {self._process.returncode}")
        lines = (line.partition(" ") for line in self._output.read_text().split("\n")[:-1])
        return [rest for first, _, rest in lines if first == word]

    def kill(self) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()


class Load:
    def __init__(self, nodes: list[Node], commit: str, programs: Path, folder: Path,
                 ends: contextlib.ExitStack):
        """The clients are those of the commit, and `programs` has its dsmsg."""
        archive = ["git", "archive", commit, "core/client/python", "core/client/javascript"]
        sources = subprocess.check_output(archive, cwd=HERE.parent.parent)
        subprocess.run(["tar", "-x", "-C", folder], input=sources, check=True)
        settings = {
            "DSMSG": f"{programs}/dsmsg",
            "CLIENTS": f"{folder}/core/client",
            "PYTHONPATH": f"{folder}/core/client/python:{HERE}:{HERE.parent}/support/python",
            "DSMSG_TOKEN": nodes[0].do("POST /tokens", {"name": "load", "allow": RIGHTS})["token"],
            "ADMIN_TOKEN": ADMIN,
        }
        self._stop_file = folder / "stop"
        self.lanes: list[Lane] = []
        for node in nodes:
            for client in PROGRAMS:
                self.lanes.append(Lane(client, node, folder, settings))
                ends.callback(self.lanes[-1].kill)

    def await_progress(self) -> None:
        """Every lane takes a new job from end to end, and administers its queue."""
        before = [(lane, set(lane.said("sent")), lane.said("set")) for lane in self.lanes]
        for lane, jobs, settings in before:
            await_that(lambda: set(lane.said("read")) - jobs, f"{lane.name} reads no new job")
            await_that(lambda: lane.said("set") != settings, f"{lane.name} changes no setting")

    def drain(self) -> None:
        self._stop_file.touch()
        for lane in self.lanes:
            await_that(lambda: lane.said("stopped"), f"{lane.name} goes on sending")
            jobs = set(lane.said("sent"))
            await_that(lambda: jobs <= set(lane.said("read")), f"{lane.name} lacks its last jobs")
