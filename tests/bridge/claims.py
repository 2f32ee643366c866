# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy of a bridge's file that names another cluster."""

from cluster import PROGRAMS, Node, await_that
from dsmsg import Client
from processes import run, run_cli, spawn


class Copy:
    """A copy of the bridge, on a single node that is new or restored from the test's cluster."""

    def __init__(self, test, restored=False):
        folder = test.cluster.folder
        self.node = test.enterContext(Node(folder, "staging"))
        if restored:
            run_cli(folder, "backup", "backup", "--node", test.cluster.addresses)
            run_cli(folder, "restore", "backup", *self.node.place)
        self.node.start_and_wait()
        self.client = Client(self.node.url)
        self.file = folder / "copy.toml"
        self.file.write_text(test.file.read_text().replace(test.cluster.addresses, self.node.url))
        self._test = test

    def start(self):
        spawn(self._test, PROGRAMS / "dsmsg-bridge", self.file)

    def await_trouble(self, words):
        def said():
            return str(self.client.request("GET", "/concerns")["concerns"])

        await_that(lambda: words in said(), said)

    def take_over(self, *words):
        return run(PROGRAMS / "dsmsg-bridge", "--take-over", *words, self.file, code=None)
