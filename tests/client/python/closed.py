# SPDX-License-Identifier: GPL-3.0-or-later
"""A single node with tokens, and the command line, in a folder of their own."""

import json
import os
import subprocess
import tempfile
import unittest
import urllib.request
from contextlib import suppress
from pathlib import Path
from typing import Any

from cluster import PATIENCE_SECONDS, PROGRAMS, await_that, free_port

from dsmsg import Client, Refused


class ClosedTest(unittest.TestCase):
    """The token NAME is in the file NAME.token. `root` administers."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.url = f"http://127.0.0.1:{free_port()}"
        self.environment = {
            "PATH": os.environ["PATH"], "DSMSG_NODES": self.url, "XDG_CONFIG_HOME": folder.name
        }
        self.node = self.start_node("data")
        self.dsmsg("token create root --allow administer --out root.token", by="")
        self.root = self.client("root")

    def start(self, program: str, *words: str, log: str) -> subprocess.Popen[bytes]:
        with open(self.folder / log, "ab") as output:
            process = subprocess.Popen(
                [PROGRAMS / program, *words],
                cwd=self.folder, env=self.environment, stdout=output, stderr=output,
            )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start_node(
        self, data: str, *more: str, name: str = "n0", url: str = ""
    ) -> subprocess.Popen[bytes]:
        url = url or self.url
        own = ["--id", name, "--port", url.rpartition(":")[2], "--data-dir", data]
        node = self.start("dsmsg-node", *own, "--ordering-window", "0", *more, log=data + ".log")

        def is_ready() -> bool:
            with suppress(OSError), urllib.request.urlopen(url + "/readyz", timeout=2):
                return True
            return False

        await_that(is_ready)
        return node

    def dsmsg(
        self, line: str, *more: str, by: str = "root", code: int = 0, given: str = ""
    ) -> subprocess.CompletedProcess[str]:
        """Runs the words of `line` and `more` with the token `by`, and checks the exit code."""
        shown = ["--token-file", f"{by}.token"] if by else []
        done = subprocess.run(
            [PROGRAMS / "dsmsg", *line.split(), *more, *shown],
            cwd=self.folder, env=self.environment, input=given, capture_output=True, text=True,
            timeout=PATIENCE_SECONDS, check=False,
        )
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def json(self, line: str, *more: str, by: str = "root") -> Any:
        return json.loads(self.dsmsg(line, *more, "--json", by=by).stdout)

    def token(self, name: str, allow: str, *more: str) -> Client:
        self.dsmsg(f"token create {name} --allow {allow} --out {name}.token", *more)
        return self.client(name)

    def client(self, name: str) -> Client:
        return Client(self.url, token=(self.folder / f"{name}.token").read_text)

    def text(self, file: str) -> str:
        return (self.folder / file).read_text()

    def is_valid(self, secret: str, url: str = "") -> bool:
        try:
            Client(url or self.url, token=secret.strip()).request("GET", "/whoami")
        except Refused:
            return False
        return True

    def stored(self, to: str) -> Any:
        path = f"/messages?recipient={to}&consistency=linearizable"
        return self.root.request("GET", path)["messages"]
