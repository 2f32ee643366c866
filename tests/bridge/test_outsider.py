# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge does not work before it knows its cluster. A node may answer without knowing that:
in the first moments of a cluster, and to its administrator while it is outside any cluster."""

from claims import Copy
from cluster import Node, await_that
from own_cluster import TOKEN
from postgresql import PostgresTest
from relay import Relay, answer


class TestOutsider(PostgresTest):
    def setUp(self):
        super().setUp()
        self.configure(*self.outbox())
        self.await_report(works=True)
        self.stop_bridge()
        self.insert("('bob', '1')")
        self.copy = Copy(self)
        folder = self.cluster.folder
        (folder / "token").write_text(TOKEN)
        self.outsider = self.enterContext(Node(folder, "outsider", "--admin-token-file", "token"))
        self.outsider.peers = [Node(folder, "absent")]
        self.outsider.start()
        self.outsider.await_ready("/livez")

    def point_copy_at(self, *nodes):
        addresses = ",".join(node.url for node in nodes)
        settings = self.copy.file.read_text().replace(self.copy.node.url, addresses)
        self.copy.file.write_text('token-file = "token"\n' + settings)

    def test_the_outbox_of_another_cluster_keeps_its_rows(self):
        self.point_copy_at(self.outsider, self.copy.node)
        self.copy.start()
        await_that(lambda: self.copy.client.request("GET", "/bridges")["bridges"])
        self.assertEqual(self.copy.client.request("GET", "/messages")["messages"], [])
        self.copy.await_trouble("belongs to another cluster")
        self.assertEqual(self.copy.take_over("shop").returncode, 0)
        self.await_rows("dsmsg_outbox", 0)

    def test_the_error_names_the_node(self):
        self.point_copy_at(self.outsider)
        refused = self.copy.take_over("shop")
        self.assertEqual(refused.returncode, 1)
        self.assertIn(f"{self.outsider.port}: this node belongs to no cluster yet", refused.stderr)


class TestUnknownCluster(PostgresTest):
    def test_a_bridge_works_if_a_proxy_or_an_early_release_gives_no_id(self):
        proxy = Relay(self.cluster.nodes[self.cluster.leader()].port)
        self.addCleanup(proxy.close)
        self.cluster.addresses = proxy.url
        for reply in answer(404, "<html>"), answer(200, '{"allow":["administer"]}'):
            proxy.intercept = lambda data, reply=reply: data.startswith(b"GET /whoami") and reply
            self.configure(*self.outbox())
            self.insert("('bob', '1')")
            self.await_rows("dsmsg_outbox", 0)
            self.stop_bridge()
        self.assertEqual(self.payloads(), [1, 1])
