# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages are stored once and in order, whichever node dies, or the client gets an error."""

import os
import re
import socket
import sys
import threading
import time
import unittest

from dsmsg import Client, Draft, Refused, Unavailable
from own_cluster import ClusterTest


class Tunnel:
    """An address of a node that loses the first answer; before that it calls `then`."""

    def __init__(self, url, then):
        self._node = url.removeprefix("http://").split(":")
        self._then = then
        self._door = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._door.getsockname()[1]}"
        threading.Thread(target=self._lose_answer, daemon=True).start()

    def _lose_answer(self):
        client, _ = self._door.accept()
        self._door.close()
        node = socket.create_connection(self._node)
        with client, node, client.makefile("rb") as request:
            head = b"".join(iter(request.readline, b"\r\n")) + b"\r\n"
            length = int(re.search(rb"Content-Length: (\d+)", head)[1])
            node.sendall(head + request.read(length))
            node.recv(1)
            self._then()


class TestSending(ClusterTest):
    def test_answer_lost_with_its_leader(self):
        leader = self.cluster.leader()
        tunnel = Tunnel(self.cluster.urls[leader], lambda: self.cluster.kill(leader))
        others = [url for url in self.cluster.urls if url != self.cluster.urls[leader]]
        receipt = Client(",".join([tunnel.url, *others])).send({"order": 12}, "bob")
        self.assertTrue(receipt.duplicate)
        self.assertEqual([m["msg_id"] for m in self.stored("bob")], [receipt.msg_id])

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

    def test_leaders_die_under_load(self):
        def kill_leaders():
            for _ in range(3):
                leader = self.cluster.leader()
                self.cluster.restart(leader)

        killer = threading.Thread(target=kill_leaders)
        killer.start()
        sent = []
        while killer.is_alive():
            sent.append(self.client.send(len(sent), "single").msg_id)
            many = [Draft(number, "batch") for number in range(1500)]
            self.assertEqual(len(self.client.send_many(many)), 1500)
        killer.join()
        self.assertEqual([m["msg_id"] for m in self.stored("single")], sent)
        batches = [m["payload"] for m in self.stored("batch")]
        self.assertEqual(sorted(batches), sorted(list(range(1500)) * len(sent)))

    def test_node_that_hangs_is_left(self):
        self.cluster.nodes[0].pause()
        self.assertEqual(self.client.send("hello", "bob", timeout=15).seq, 1)

    def test_nobody_answers(self):
        for number in range(3):
            self.cluster.kill(number)
        with self.assertRaises(Unavailable) as one:
            self.client.send("hello", "bob", timeout=0.5)
        id = one.exception.drafts[0].msg_id
        self.assertIn(f"message {id}: no certain answer, ask again", str(one.exception))
        with self.assertRaises(Unavailable) as many:
            self.client.send_many([Draft(n, "bob") for n in range(1200)], timeout=0.5)
        for number in range(3):
            self.cluster.restart(number)
        for error in (one.exception, many.exception):
            self.client.send_many(error.drafts)
            self.assertTrue(all(r.duplicate for r in self.client.send_many(error.drafts)))
        self.assertEqual([m["payload"] for m in self.stored("bob")], ["hello", *range(1200)])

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

    def test_refusals_name_the_message(self):
        with self.assertRaises(Refused) as one:
            self.client.send("hello", "bob", msg_id="a", ttl=-1)
        self.assertIn("ttl must be a positive number", str(one.exception))
        self.assertEqual(one.exception.status, 400)
        with self.assertRaises(Refused) as many:
            self.client.send_many([Draft(1, "bob"), Draft(2, "bob", msg_id="b", ttl=-1)])
        self.assertIn("message b: ttl must be a positive number", str(many.exception))
        self.assertEqual([m["payload"] for m in self.stored("bob")], [1])
        with self.assertRaises(Refused):
            self.client.send_many([Draft(1, "bob", ttl=-1)])
        with self.assertRaisesRegex(ValueError, "not JSON compliant"):
            self.client.send(float("nan"), "bob")

    def test_repeated_id(self):
        first = self.client.send({"order": 12}, "bob", msg_id="order-12")
        again = self.client.send({"order": 13}, "bob", msg_id="order-12")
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


if __name__ == "__main__":
    unittest.main()
