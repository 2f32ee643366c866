# SPDX-License-Identifier: GPL-3.0-or-later
"""A client keeps to the cluster that answered first, and follows it only into its restore."""

import urllib.error
import urllib.request
from contextlib import closing

from cluster import PROGRAMS, Cluster, Node
from dsmsg import Unavailable
from processes import run
from relay import Relay
from rows import Rows


class TestIdentity(Rows):
    def setUp(self):
        self.cluster = self.enterContext(Cluster(size=1))
        self.node = self.cluster.nodes[self.cluster.leader()]
        self.relay = self.enterContext(closing(Relay(self.node.port)))

    def row_a_restore_is_followed_and_the_former_cluster_is_left(self):
        restored = self.enterContext(Node(self.cluster.folder, "restored"))
        client = self.connect([self.relay.url, restored.url])
        client.send("shared", "bob")
        backup = self.cluster.folder / "backup"
        run(PROGRAMS / "dsmsg", "backup", backup, "--node", self.node.url)
        run(PROGRAMS / "dsmsg", "restore", backup, *restored.place)
        restored.start_and_wait()
        self.relay.go_down()
        self.assertEqual(client.send("restored", "bob").seq, 2)
        restored.kill()
        self.relay.recover()
        with self.assertRaisesRegex(Unavailable, "another cluster .* restart the client"):
            client.send("former", "bob", timeout=3)
        with self.assertRaisesRegex(Unavailable, "another cluster"):
            client.request("GET", "/messages", timeout=3)
        self.assertEqual(self.connect(self.node.url).queue("bob").numbers().ready, 1)

    def test_the_header(self):
        def ask(headers, path="/messages"):
            try:
                request = urllib.request.Request(self.node.url + path, headers=headers)
                answer = urllib.request.urlopen(request)
            except urllib.error.HTTPError as refusal:
                answer = refusal
            with answer:
                return answer.status, answer.headers["X-Dsmsg-Cluster-Id"]

        name = "X-Dsmsg-Expected-Cluster"
        own = self.connect(self.node.url).request("GET", "/whoami")["cluster_id"]
        for expected, answer in {
            "any": (200, own), own: (200, None), "a" * 32: (503, None), "ours": (400, None)
        }.items():
            self.assertEqual(ask({name: expected}), answer)
        self.assertEqual(ask({}), (200, None))
        self.assertEqual(ask({"Origin": "http://localhost"}), (200, own))
        self.assertEqual(ask({name: "any"}, "/livez"), (200, None))
