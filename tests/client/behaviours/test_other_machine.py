# SPDX-License-Identifier: GPL-3.0-or-later
"""A token goes to another machine in the clear only if the user has written http:// for it.

The tests run in a network of their own, whose loopback device also has that machine's address. The
node there has no TLS, so a client that stores a message has sent its token in the clear.
"""

import json
import os
import shutil
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from cluster import PROGRAMS, TIMEOUT_SECONDS, Node
from dsmsg import Client
from own_cluster import TOKEN
from processes import run
from relay import Relay

HOST = "10.0.0.1"
INSIDE = "DSMSG_TEST_HAS_OWN_NETWORK"
PACKAGE = Path(__file__).resolve().parents[3] / "core/client/javascript/index.js"
SENDERS = {
    "dsmsg": [PROGRAMS / "dsmsg", "send", "--to", "mail", "hello", "--timeout", "3"],
    "python": [sys.executable, "-c", "import dsmsg; dsmsg.Client().send(1, 'mail', timeout=3)"],
    "javascript": [
        "node", "--input-type=module", "-e",
        f"import {{ Client }} from {json.dumps(str(PACKAGE))};"
        "await new Client().send(1, 'mail', { timeout: 3 });",
    ],
}


class TestOtherMachine(unittest.TestCase):
    def runs_inside(self) -> bool:
        """Outside the network, runs the current test inside it."""
        if INSIDE in os.environ:
            return True
        if not shutil.which("ip") or run("unshare", "-rn", "true", code=None).returncode != 0:
            self.skipTest("needs ip, and a network namespace")
        network = f'ip link set lo up && ip address add {HOST}/32 dev lo && exec "$@"'
        paths = {INSIDE: "1", "PYTHONPATH": os.pathsep.join(sys.path)}
        run("unshare", "-rn", "sh", "-c", network, "sh", sys.executable, "-m", "unittest",
            self.id(), env=os.environ | paths, timeout=3 * TIMEOUT_SECONDS)
        return False

    def start_node(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "token").write_text(TOKEN)
        options = "--host", "0.0.0.0", "--admin-token-file", "token"
        self.node = self.enterContext(Node(folder, "n0", *options, token=TOKEN))
        self.address = f"{HOST}:{self.node.port}"
        self.node.start_and_wait("--advertise", "http://" + self.address)
        self.client = self.enterContext(Client(self.node.url, TOKEN))
        self.senders = [name for name in SENDERS if name != "javascript" or shutil.which("node")]

    def send(self, sender: str, nodes: str) -> tuple[int, str]:
        """How many messages the sender has stored, and what it has printed."""
        before = self.client.queue("mail").numbers().ready
        access = {"DSMSG_NODES": nodes, "DSMSG_TOKEN": TOKEN}
        done = run(*SENDERS[sender], env=os.environ | access, code=None)
        return self.client.queue("mail").numbers().ready - before, done.stderr

    def test_an_address_needs_its_scheme(self) -> None:
        if not self.runs_inside():
            return
        self.start_node()
        for sender in self.senders:
            with self.subTest(sender):
                stored, printed = self.send(sender, self.address)
                self.assertEqual(stored, 0)
                self.assertRegex(printed, "if this node has no TLS, .* with http://")
                self.assertEqual(self.send(sender, "http://" + self.address)[0], 1)
                self.assertEqual(self.send(sender, f"localhost:{self.node.port}")[0], 1)

    def test_a_redirect_does_not_lead_the_token_out_of_a_tunnel(self) -> None:
        if not self.runs_inside():
            return
        self.start_node()
        tunnel = self.enterContext(closing(Relay(self.node.port)))
        tunnel.intercept = lambda data: data.startswith(b"POST") and (
            f"HTTP/1.1 307 No\r\nLocation: http://{self.address}{data.split()[1].decode()}\r\n"
            "Content-Length: 0\r\n\r\n"
        ).encode()
        for sender in self.senders:
            with self.subTest(sender):
                self.assertEqual(self.send(sender, tunnel.url)[0], 0)
                if sender != "javascript":  # as in a browser, no token follows such a redirect
                    named = f"{tunnel.url},http://{self.address}"
                    self.assertEqual(self.send(sender, named)[0], 1)
