# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator's mistake, a shutdown or a user's text loses no message and misleads nobody."""

import json
import signal
import socket
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import quote

from cluster import Cluster, await_that
from dsmsg import Client
from links import Link
from operating import dsmsg, status

SLOW_ELECTIONS = "--election-timeout-min", "1000", "--election-timeout-max", "1500"


class Safety(unittest.TestCase):
    def link(self, node):
        link = Link(node.port, {})
        self.addCleanup(link.close)
        return link

    def test_the_mode_of_a_dead_voter_counts_until_it_is_removed(self):
        cluster = self.enterContext(Cluster("--replication-mode", "async", *SLOW_ELECTIONS))
        careful, *others = cluster.nodes

        def modes():
            members = Client(cluster.addresses).request("GET", "/cluster/members")["members"]
            return {one["id"]: one["replication_mode"] for one in members}

        cluster.leader()
        self.assertEqual(status(others[0])["effective_replication_mode"], "async")
        careful.terminate()
        careful.options = "--replication-mode", "sync_quorum", *SLOW_ELECTIONS
        careful.start()
        await_that(lambda: modes() == {"n0": "sync_quorum", "n1": "async", "n2": "async"})
        # The list may show an entry that is not committed yet. This message follows it in the log.
        Client(cluster.addresses).request("POST", "/send?ack=quorum", {"recipient": "all"})
        careful.kill()
        cluster.restart(1, 2)  # now only the log has the mode of n0
        leader = cluster.nodes[cluster.leader()]
        self.assertEqual(status(leader)["effective_replication_mode"], "sync_quorum")
        follower = next(node for node in others if node is not leader)
        follower.pause()
        for path in "/send", "/send?ack=leader":
            self.assertEqual(self.link(leader).ask("POST", path, {"recipient": "all"}).status, 503)
        follower.resume()
        self.assertIn('"n0" has a different replication mode',
                      dsmsg(cluster.folder, "status", "--node", cluster.addresses).stdout)
        cluster.leader()
        dsmsg(cluster.folder, "cluster", "remove", "n0", "--node", cluster.addresses, code=0)
        await_that(lambda: status(leader)["effective_replication_mode"] == "async")

    def test_force_removes_a_voter_that_is_needed(self):
        cluster = self.enterContext(Cluster("--on-follower", "forward", *SLOW_ELECTIONS))
        leader = cluster.leader()
        dead, healthy = (node for node in cluster.nodes if node is not cluster.nodes[leader])
        dead.await_ready()
        dead.kill()
        words = "cluster", "remove", healthy.name, "--node", healthy.url, "--timeout", "3"
        await_that(lambda: "--force" in dsmsg(cluster.folder, *words).stderr)
        self.assertNotIn("--force", dsmsg(cluster.folder, *words, "--force").stderr)
        dead.start()
        await_that(lambda: len(Client(dead.url).request("GET", "/cluster/members")["members"]) == 2)

    def test_status_does_not_count_a_voter_that_has_no_leader(self):
        cluster = self.enterContext(Cluster("--fault-injection", *SLOW_ELECTIONS))
        deaf = cluster.nodes[cluster.leader()]
        await_that(lambda: (status(deaf)["redundancy"] or {}).get("working") == 3)
        fault = {"kind": "partition", "direction": "in", "for_s": 100}
        Client(deaf.url).request("POST", "/faults", fault)
        await_that(lambda: status(deaf)["consensus"]["leader_id"] is None)
        shown = dsmsg(cluster.folder, "status", "--node", cluster.addresses).stdout
        self.assertIn("No leader", shown)
        self.assertNotIn("3 of 3 voters work", shown)

    def test_idempotency_key_is_the_id_of_one_message(self):
        cluster = self.enterContext(Cluster(size=1))
        link, key = self.link(cluster.nodes[cluster.leader()]), {"Idempotency-Key": '"k9"'}
        answers = [link.ask("POST", "/send", {"recipient": "a"}, key).body for _ in range(2)]
        self.assertEqual([(one["msg_id"], one["duplicate"]) for one in answers],
                         [("k9", False), ("k9", True)])
        with socket.create_connection(("127.0.0.1", cluster.nodes[0].port)) as raw:
            raw.sendall(b"POST /send HTTP/1.1\r\nHost: 127.0.0.1\r\nIdempotency-Key: a\xffb\r\n"
                        b'Connection: close\r\nContent-Length: 17\r\n\r\n{"recipient":"a"}')
            self.assertIn(b"must be UTF-8", b"".join(iter(lambda: raw.recv(4096), b"")))
        for path in "/send/batch", "/send/graph":
            named = {"recipient": "a", "msg_id": path}
            self.assertEqual(link.ask("POST", path, {"messages": [named]}, key).status, 200)
            refusal = link.ask("POST", path, {"messages": [named, {"recipient": "a"}]}, key)
            self.assertIn("give each message its msg_id", refusal.reason)

    def test_a_voter_that_has_just_frozen_does_not_count(self):
        cluster = self.enterContext(Cluster(*SLOW_ELECTIONS))
        leader = cluster.nodes[cluster.leader()]
        frozen, healthy = (node for node in cluster.nodes if node is not leader)
        frozen.await_ready()
        await_that(lambda: (status(leader)["redundancy"] or {}).get("working") == 3)
        frozen.pause()
        await_that(lambda: "T (stopped)" in Path(f"/proc/{frozen.process.pid}/status").read_text())
        self.assertEqual(self.link(leader).ask("POST", "/send", {"recipient": "all"}).status, 200)
        refusal = self.link(leader).ask("DELETE", f"/cluster/members?id={healthy.name}")
        self.assertEqual(refusal.status, 409)
        shown = dsmsg(cluster.folder, "status", "--node", cluster.addresses).stdout
        self.assertNotIn("3 of 3 voters work", shown)
        frozen.resume()

    def test_a_stopping_node_answers_until_it_says_that_it_closes(self):
        cluster = self.enterContext(Cluster("--on-follower", "forward", *SLOW_ELECTIONS))
        for leads in True, False:
            number = (cluster.leader() + (not leads)) % 3
            node, sending = cluster.nodes[number], threading.Semaphore(0)
            node.await_ready()

            def send(_, node=node, sending=sending):
                link, statuses = self.link(node), set()
                while True:
                    answer = link.ask("POST", "/send", {"recipient": "orders"})
                    if not statuses:
                        sending.release()
                    statuses.add(answer.status)
                    if answer.headers["Connection"] == "close":
                        return statuses

            waits = [self.link(node).begin("GET", "/messages?recipient=nobody&wait=60"),
                     self.link(node).begin("POST", "/queue/empty/take", {"wait": 60})]
            with ThreadPoolExecutor(8) as pool:
                statuses = pool.map(send, range(8))
                for _ in range(8):
                    self.assertTrue(sending.acquire(timeout=60))
                node.terminate()
                self.assertEqual(set().union(*statuses), {200})
            self.assertEqual([link.answer().status for link in waits], [503, 503])
            node.start_and_wait()

    def test_a_node_stops_on_a_signal_that_its_parent_has_blocked(self):
        before = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGTERM})
        try:
            node = self.enterContext(Cluster(size=1)).nodes[0]
        finally:
            signal.pthread_sigmask(signal.SIG_SETMASK, before)
        node.await_ready()
        process = node.process
        node.terminate()
        self.assertEqual(process.returncode, 0)

    def test_a_stop_awaits_the_rest_of_a_request(self):
        node = self.enterContext(Cluster(size=1)).nodes[0]
        node.await_ready()
        link = self.enterContext(socket.create_connection(("127.0.0.1", node.port), 60))
        link.sendall(b"POST /send HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 17\r\n\r\n{")
        idle = self.link(node)
        self.assertEqual(idle.ask("GET", "/livez").status, 200)
        with ThreadPoolExecutor(1) as pool:
            stopped = pool.submit(node.terminate)
            self.assertEqual(idle.socket.recv(1), b"")
            link.sendall(b'"recipient":"a"}')
            self.assertTrue(link.recv(100).startswith(b"HTTP/1.1 200"))
            stopped.result()

    def test_a_stop_answers_the_first_request_of_a_connection_that_was_silent(self):
        for threads in "0", "1":
            node = self.enterContext(Cluster("--socket-threads", threads, size=1)).nodes[0]
            node.await_ready()
            address = "127.0.0.1", node.port
            unfinished = self.enterContext(socket.create_connection(address, 60))
            unfinished.sendall(b"GET /livez HTTP/1.1\r\nHost: 127.0.0.1\r\n")  # delays the end
            silent = self.link(node).over(socket.create_connection(address, 60))
            idle = self.link(node)
            self.assertEqual(idle.ask("GET", "/livez").status, 200)
            with ThreadPoolExecutor(1) as pool:
                stopped = pool.submit(node.terminate)
                self.assertEqual(idle.socket.recv(1), b"")
                answer = silent.ask("GET", "/livez")
                self.assertEqual((answer.status, answer.headers["Connection"]), (200, "close"))
                unfinished.close()
                stopped.result()

    def test_a_name_forges_no_line_of_the_log(self):
        name = "a\x1b[2J\r\nforged\x85forged\u2028forged"
        for form in "text", "json":
            node = self.enterContext(Cluster("--log-format", form, size=1)).nodes[0]
            node.await_ready()
            root = {"name": "root", "allow": ["administer"]}
            token = Client(node.url).request("POST", "/tokens", root)["token"]
            Client(node.url, token=token).request("PUT", f"/queue/{quote(name)}", {"attempts": 3})
            await_that(lambda node=node: "forged" in node.logged())
            [line] = [line for line in node.logged().splitlines() if "forged" in line]
            self.assertTrue(line.isprintable())
            if form == "json":
                self.assertIn(name, json.loads(line)["message"])

    def test_an_id_forges_no_line_of_a_workers_log(self):
        node = self.enterContext(Cluster(size=1)).nodes[0]
        node.await_ready()
        client = Client(node.url)
        client.request("PUT", "/queue/mail", {"attempts": 1})
        client.send(1, "mail", msg_id="a\nforged")
        with self.assertLogs("dsmsg") as log:
            client.work("mail", lambda job: 1 / 0, drain=True)
        self.assertIn("job a\\nforged failed", log.records[0].getMessage())
