# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks in an open cluster: through restarts, snapshots and restores, and at their limit."""

import contextlib
import json
import unittest

from cluster import Node, await_that
from links import Json, Link
from sources import SECRET, body_of, create_hook, deliver, headers_of
from teams import SharedCluster

HOOKS_MAX = 1000


class LastingTest(unittest.TestCase):
    def setUp(self):
        self.cluster = self.enterContext(SharedCluster("--replication-mode", "async"))
        self.cluster.find_leader()
        self.root = self.cluster.root
        create_hook(self.root, "shop", "shopify")
        self.deliver(self.root, "first")

    def deliver(self, principal, event):
        await_that(lambda: deliver(principal, "shop", "shopify", event).status == 200)

    def ids(self):
        return [one["msg_id"] for one in self.root.messages(recipient="shop")]

    def test_an_event_is_seen_before_any_worker(self):
        (queue,) = self.root.ok("GET", "/queues")["queues"]
        self.assertEqual((queue["queue"], queue["ready"]), ("shop", 1))
        for name in ("first", "@hook:shop/first"):
            for words in (("job", "shop", name), ("messages", "--id", name)):
                self.assertIn('"msg_id":"first"', self.root.dsmsg(*words, "--json").stdout)

    def test_a_hook_outlasts_a_restart_an_emptied_node_and_the_closing(self):
        self.assertTrue(self.root.ok("GET", "/whoami")["open"])
        self.cluster.restart_all()
        emptied = self.cluster.followers[0]
        self.cluster.refill(emptied)
        self.cluster.hand_over(emptied)
        source = self.root.at(emptied)
        for event in ("first", "second"):
            self.deliver(source, event)
        self.cluster.close_to_strangers()
        self.root = self.cluster.root
        self.deliver(source, "third")
        self.assertEqual(self.ids(), ["first", "second", "third"])

    def test_counts_outlast_a_kill_and_a_stop_and_their_file_may_be_useless(self) -> None:
        follower = self.cluster.followers[0]
        node, source = self.cluster.nodes[follower], self.root.at(follower)
        file = node.data / "hook-counts"

        def counts() -> Json:
            return await_that(lambda: source.ok("GET", "/cluster/hooks")["hooks"])[0]

        def restarted() -> Json:
            node.start_and_wait()
            return counts()

        self.deliver(source, "second")
        source.once("POST", "/hooks/shop", {})
        await_that(lambda: file.exists() and b"no signature" in file.read_bytes())
        for end in (node.kill, node.terminate):
            before = counts()
            end()
            self.assertEqual(restarted(), before)
            self.deliver(source, "second")
        self.assertEqual((before["stored"], before["repeated"]), (1, 1))

        node.kill()
        file.write_bytes(file.read_bytes().replace(b"signature", b"signatura"))
        file.with_suffix(".new").mkdir()  # so it cannot be written either
        self.assertEqual(restarted()["stored"], 0)
        self.deliver(source, "third")
        node.terminate()
        self.assertEqual(restarted()["stored"], 0)

    def test_a_late_repetition_is_known_after_retention(self):
        self.root.ok("POST", "/cluster/retention", {"recipient": "shop", "max_age": 0.001})
        await_that(lambda: not self.ids())
        self.root.ok("DELETE", "/cluster/retention?recipient=shop")
        self.deliver(self.root, "first")
        self.assertEqual(self.ids(), [])

    def restored(self, *options):
        """Restores a backup. Returns whether the node is open, and how its hooks behave."""
        node = self.enterContext(Node(self.cluster.folder, f"restored{len(options)}"))
        backup = f"{node.data}.backup"
        self.assertEqual(self.root.dsmsg("backup", backup).returncode, 0)
        done = self.root.dsmsg("restore", backup, *node.place, "--json", *options, code=0)
        node.start()
        body = body_of("shopify", "first")

        def answer():
            link = Link(node.port, headers_of("shopify", "first", body))
            with contextlib.suppress(OSError), contextlib.closing(link):
                if (status := link.ask("POST", "/hooks/shop", body).status) != 503:
                    return status, [
                        one["repeated"] for one in link.ask("GET", "/cluster/hooks").body["hooks"]
                    ]

        return json.loads(done.stdout)["open"], *await_that(answer)

    def test_a_restore_brings_a_hook_back_unless_it_is_left_out(self):
        self.assertEqual(self.restored(), (True, 200, [1]))
        self.assertEqual(self.restored("--without-token", "hook:shop"), (True, 404, []))

    def test_the_limit_and_the_way_back(self):
        def create(number):
            asked = {"name": f"h{number}", "from": "github", "secret": SECRET}
            return link.ask("POST", "/cluster/hooks", asked).status

        with contextlib.closing(self.root.link()) as link:
            self.assertEqual([create(n) for n in range(HOOKS_MAX)], [200] * (HOOKS_MAX - 1) + [507])
            emptied = self.cluster.followers[0]
            self.cluster.refill(emptied)
            self.assertEqual(
                len(self.root.at(emptied).ok("GET", "/cluster/hooks")["hooks"]), HOOKS_MAX
            )
            self.root.ok("DELETE", "/cluster/hooks/h0")
            self.assertEqual(create(HOOKS_MAX), 200)
