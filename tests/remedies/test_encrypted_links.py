# SPDX-License-Identifier: GPL-3.0-or-later
"""An encrypted link between nodes stays up when its receiver has fallen behind."""

import tempfile
import time
import unittest

from cluster import Cluster, await_that
from operating import send, status
from processes import run_cli

PING_SECONDS = 1


class EncryptedLinks(unittest.TestCase):
    def test_a_ping_that_is_read_together_with_a_part_of_a_large_message(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        run_cli(folder, "certs", folder, "localhost,127.0.0.1")
        cluster = self.enterContext(Cluster(
            "--tls-cert", f"{folder}/localhost.pem", "--tls-key", f"{folder}/localhost-key.pem",
            "--tls-ca", f"{folder}/ca.pem"))
        number = cluster.leader()
        leader, follower = cluster.nodes[number], cluster.nodes[number - 1]
        follower.await_ready()

        def silence():
            return time.time() - (status(leader)["peer_status"][follower.url]["last_ok"] or 0)

        await_that(lambda: silence() < PING_SECONDS)
        follower.pause()
        await_that(lambda: silence() > PING_SECONDS)
        send(leader, 4, "x" * 900_000)
        follower.resume()
        await_that(lambda: status(follower)["kept"]["messages"] == 4)
        self.assertNotRegex(leader.logged(), "No link to .* closed")
