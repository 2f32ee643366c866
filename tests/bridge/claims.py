# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy of a bridge's file that names another cluster."""

import subprocess

from cluster import PROGRAMS, Node, await_that
from dsmsg import Client


class Copy:
    """A copy of the bridge, on a single node that is new or restored from the test's cluster."""

    def __init__(self, test, restored=False):
        folder = test.cluster.folder
        self.node = test.enterContext(Node(folder, "staging"))
        if restored:
            place = "--data-dir", self.node.data, "--id", "staging", "--url", self.node.url
            for words in (("backup", folder / "backup", "--node", test.cluster.addresses),
                          ("restore", folder / "backup", *place)):
                subprocess.run([PROGRAMS / "dsmsg", *words], check=True, capture_output=True)
        self.node.start()
        self.node.await_ready()
        self.client = Client(self.node.url)
        self.file = folder / "copy.toml"
        self.file.write_text(test.file.read_text().replace(test.cluster.addresses, self.node.url))
        self.process = None
        test.addCleanup(self.stop)

    def start(self):
        self.process = subprocess.Popen([PROGRAMS / "dsmsg-bridge", self.file])

    def stop(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def await_trouble(self, words):
        def said():
            return str(self.client.request("GET", "/concerns")["concerns"])

        await_that(lambda: words in said(), said)

    def take_over(self, *words):
        command = [PROGRAMS / "dsmsg-bridge", "--take-over", *words, self.file]
        return subprocess.run(command, capture_output=True, text=True, timeout=60, check=False)
