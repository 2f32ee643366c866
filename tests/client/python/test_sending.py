# SPDX-License-Identifier: GPL-3.0-or-later
"""Receipts, forks and redirects. ../behaviours/test_sending.py has the other tests of sending."""

import os
import socket
import sys
import time

from dsmsg import Client, Draft, Refused, Unavailable
from own_cluster import ClusterTest


class TestSending(ClusterTest):
    def test_a_request_in_pieces_is_not_held_up(self):
        """The kernel of a client may keep a piece until the node acknowledges the one before."""
        times = []
        with socket.create_connection(self.cluster.urls[0][7:].split(":")) as node:
            for _ in range(50):
                begin = time.monotonic()
                node.sendall(b"GET /livez HTTP/1.1\r\n")
                node.sendall(b"Host: node\r\n\r\n")
                self.assertTrue(node.recv(10000).startswith(b"HTTP/1.1 200"))
                times.append(time.monotonic() - begin)
        self.assertLess(sorted(times)[25], 0.03)

    def test_node_that_hangs_is_left(self):
        self.cluster.nodes[0].pause()
        self.assertEqual(self.client.send("hello", "bob", timeout=15).seq, 1)

    def test_majority_is_gone(self):
        leader = self.cluster.leader()
        for number in {0, 1, 2} - {leader}:
            self.cluster.kill(number)
        with self.assertRaises(Unavailable) as caught:
            self.client.send("hello", "bob", timeout=8)
        self.assertIn("HTTP 503", str(caught.exception))

    def test_fewer_disks_than_asked_for(self):
        self.assertEqual(self.client.send("on all", "bob", ack="all").reason, "")
        self.cluster.kill((self.cluster.leader() + 1) % 3)
        receipt = self.client.send("on two", "bob", ack="all")
        self.assertEqual((receipt.seq, receipt.reason), (2, "replication quorum not achieved"))

    def test_nan_is_a_value_error(self):
        with self.assertRaisesRegex(ValueError, "not JSON compliant"):
            self.client.send(float("nan"), "bob")

    def test_repeated_id(self):
        first = self.client.send({"order": 12}, "bob", msg_id="order-12")
        with self.assertRaisesRegex(Refused, "another message has the id"):
            self.client.send({"order": 13}, "bob", msg_id="order-12")
        again = self.client.send({"order": 13}, "bob", msg_id="order-12", keep_first=True)
        self.assertEqual((again.seq, again.duplicate), (first.seq, True))
        self.assertTrue(again.content_differs)

    def test_forked_processes_share_a_client(self):
        self.client.send("before", "bob")
        child = os.fork()
        if child == 0:
            ids = {self.client.send("child", "bob").msg_id for _ in range(20)}
            os._exit(len(ids) - 20)
        for _ in range(20):
            self.client.send("parent", "bob")
        self.assertEqual(os.waitpid(child, 0)[1], 0)
        self.assertEqual(len(self.stored("bob")), 41)

    def test_large_messages_are_sent_in_several_requests(self):
        drafts = [Draft("x" * 900_000, "bob") for _ in range(12)]
        self.assertEqual(len(self.client.send_many(drafts)), 12)


class TestRedirects(ClusterTest):
    """Nodes that send writers and workers on to the leader."""

    options = ("--on-follower", "redirect")

    def test_a_redirect_is_no_warning(self) -> None:
        follower = Client(self.cluster.urls[self.cluster.leader() - 1])
        follower.request("GET", "/readyz")
        with self.assertNoLogs("dsmsg"):
            follower.send(1, "bob")

    def test_leader_is_found(self):
        self.client.send_many([Draft(number, "bob") for number in range(4)])
        for number, url in enumerate(self.cluster.urls):
            client = Client(url)
            client.send("hello", "eve")
            inbox = client.inbox("bob")  # the first is acknowledged
            self.assertEqual([next(inbox).payload, next(inbox).payload], [number, number + 1])
            jobs = []

            def handler(job, jobs=jobs):
                jobs.append(job.payload)
                if len(jobs) == 2:
                    sys.exit()

            with self.assertRaises(SystemExit):
                client.work("bob", handler)
            self.assertEqual(jobs, [number, number + 1])
        self.assertEqual(len(self.stored("eve")), 3)
