# SPDX-License-Identifier: GPL-3.0-or-later
"""Three nodes and a client for each test."""

import unittest

from cluster import PROGRAMS, Cluster, all_messages
from dsmsg import Client
from processes import run

TOKEN = "a-token-for-tests-0123456789"


class SecuredCluster(Cluster):
    """It has TLS, and TOKEN administers it. Its certificates go into `folder`."""

    def __init__(self, folder, *options):
        run(PROGRAMS / "dsmsg", "certs", folder, "localhost,127.0.0.1")
        (folder / "admin.token").write_text(TOKEN + "\n")
        self.authority = str(folder / "ca.pem")
        super().__init__(
            "--tls-cert", folder / "localhost.pem", "--tls-key", folder / "localhost-key.pem",
            "--tls-ca", self.authority, "--admin-token-file", folder / "admin.token",
            *options, token=TOKEN)
        self.addresses = self.addresses.replace("http:", "https:")


class ClusterTest(unittest.TestCase):
    options = ("--on-follower", "forward")
    connect = Client

    def setUp(self):
        self.cluster = self.enterContext(Cluster(*self.options))
        self.cluster.leader()
        self.client = self.connect(self.cluster.addresses)

    def stored(self, to):
        """All messages to one recipient, in order."""
        return list(all_messages(lambda path: self.client.request("GET", path), f"&recipient={to}"))
