# SPDX-License-Identifier: GPL-3.0-or-later
"""A node whose apply thread stands still says so."""

import contextlib
import ctypes
import os
from collections.abc import Iterator
from pathlib import Path

from cluster import Node, await_that
from links import Json
from teams import Principal, TeamsTest

PTRACE_DETACH, PTRACE_SEIZE, PTRACE_INTERRUPT = 17, 0x4206, 0x4207
ALL_THREADS = 0x40000000  #: __WALL


@contextlib.contextmanager
def stopped_apply_thread(node: Node) -> Iterator[None]:
    """Stops the thread while it waits for work, when it holds no lock."""
    [task] = [one for one in Path(f"/proc/{node.process.pid}/task").iterdir()
              if (one / "comm").read_text().strip() == "dsmsg-apply"]
    libc, thread = ctypes.CDLL(None, use_errno=True), int(task.name)

    def trace(request: int) -> None:
        if libc.ptrace(request, thread, None, None) != 0:
            raise OSError(ctypes.get_errno(), "ptrace")

    await_that(lambda: (task / "stat").read_text().rpartition(") ")[2].startswith("S"))
    trace(PTRACE_SEIZE)
    trace(PTRACE_INTERRUPT)
    os.waitpid(thread, ALL_THREADS)
    try:
        yield
    finally:
        trace(PTRACE_DETACH)


class StallTest(TeamsTest):
    options = ("--write-timeout", "2000")

    def stall(self, viewer: Principal) -> Json | None:
        concerns = viewer.once("GET", "/concerns").body["concerns"]
        return next((one for one in concerns if one["kind"] == "stalled_node"), None)

    def test_the_node_is_not_ready_and_a_concern_names_the_token(self) -> None:
        bulk, watcher = self.cluster.team("bulk"), self.cluster.token("watcher", "observe")
        node = self.cluster.nodes[self.cluster.leading]
        with stopped_apply_thread(node):
            bulk.once("POST", "/send/batch", {"messages": [{"recipient": "bulk.a"}] * 500})
            await_that(lambda: not node.affirms("/readyz"))
            self.assertIn("has stopped applying", self.root.once("GET", "/readyz").text)
            concern = await_that(lambda: self.stall(self.root))
            self.assertEqual(concern["name"], node.name)
            self.assertIn('500 messages, of the token "bulk"', concern["reason"])
            self.assertNotIn("bulk", str(self.stall(watcher)))
            self.assertIn("has applied nothing for", self.root.dsmsg("status").stdout)
        node.await_ready()
        await_that(lambda: not self.stall(self.root))
        self.assertEqual(len(self.root.messages(recipient="bulk.a")), 500)
