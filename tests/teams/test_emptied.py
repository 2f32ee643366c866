# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests that reach an emptied node before it knows the tokens of its cluster."""

import contextlib
import shutil

from teams import Principal, TeamsTest


class EmptiedTest(TeamsTest):
    @contextlib.contextmanager
    def alone_and_empty(self, emptied):
        others = [node for number, node in enumerate(self.cluster.nodes) if number != emptied]
        self.cluster.kill(emptied)
        shutil.rmtree(self.cluster.nodes[emptied].data)
        with contextlib.ExitStack() as paused:
            for node in others:
                node.pause()
                paused.callback(node.resume)
            self.cluster.restart(emptied)
            anybody = Principal(self.cluster, "", emptied)
            anybody.ok("GET", "/status")  # returns when the node stops waiting for a leader
            yield
            anybody.ok("GET", "/status")  # the node has now read the block's requests

    def test_a_take_that_the_node_breaks_off_does_not_pass_for_an_empty_queue(self):
        stranger = self.cluster.team("stranger")
        emptied = self.cluster.followers[0]
        self.root.ok("POST", "/send", {"recipient": "orders", "payload": 1})

        def take(principal, queue, **asked):
            link = self.held(principal.at(emptied).link())
            return link.begin("POST", f"/queue/{queue}/take", asked)

        with self.alone_and_empty(emptied):
            forbidden = [take(stranger, "orders") for _ in range(20)]
            waiting = take(stranger, "stranger.idle", wait=50)
        self.assertLessEqual({link.answer().status for link in forbidden}, {403, 503})
        self.assertEqual(waiting.answer().status, 503)
        self.cluster.find_leader()
        self.assertEqual([job["attempt"] for job in self.root.take("orders")], [1])
