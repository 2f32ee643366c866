# SPDX-License-Identifier: GPL-3.0-or-later
"""A single node with tokens, and the command line, in a folder of their own."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path
from typing import Any

from cluster import PROGRAMS, Node
from dsmsg import Client, Refused
from processes import run, spawn


class ClosedTest(unittest.TestCase):
    """The token NAME is in the file NAME.token. `root` administers."""

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.node = self.start_node("n0")
        self.url = self.node.url
        self.environment = {
            "PATH": os.environ["PATH"], "DSMSG_NODES": self.url, "XDG_CONFIG_HOME": str(self.folder)
        }
        self.dsmsg("token create root --allow administer --out root.token", by="")
        self.root = self.client("root")

    def start(self, program: str, *words: str, log: str) -> subprocess.Popen[bytes]:
        with open(self.folder / log, "ab") as output:
            return spawn(self, PROGRAMS / program, *words,
                         cwd=self.folder, env=self.environment, stdout=output, stderr=output)

    def start_node(self, name: str, *more: str) -> Node:
        node = self.enterContext(Node(self.folder, name, "--ordering-window", "0"))
        node.start_and_wait(*more)
        return node

    def dsmsg(
        self, line: str, *more: str, by: str = "root", code: int = 0, given: str = ""
    ) -> subprocess.CompletedProcess[str]:
        """Runs the words of `line` and `more` with the token `by`, and checks the exit code."""
        shown = ["--token-file", f"{by}.token"] if by else []
        return run(PROGRAMS / "dsmsg", *line.split(), *more, *shown,
                   cwd=self.folder, env=self.environment, input=given, code=code)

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
