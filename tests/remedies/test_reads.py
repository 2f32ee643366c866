# SPDX-License-Identifier: GPL-3.0-or-later
"""A read shows what was acknowledged, or fails. A subscriber leaves a node that is cut off."""

import json
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from typing import Any

from cluster import PROGRAMS, Cluster, Node, await_that, environment_in
from dsmsg import Client
from links import Link, WebSocket
from operating import dsmsg, status
from processes import spawn

#: The routes that read replicated data at any node. `{...}` stands for a name that does not exist.
REPLICATED = """
    /messages /messages/{seq}/body /find /inbox/{recipient} /inboxes /events /sync /retained
    /mqtt/users /mqtt/sessions /bridges /tokens /tokens/{name} /orphans /orphans/{id} /settings
    /cluster/hooks /cluster/retention /cluster/retention/preview /cluster/state""".split()
ABOUT_THE_NODE = """
    /status /metrics /livez /concerns /history/concerns /observe/history /clock /cluster/members
    /clients /whoami""".split()


class Reads(unittest.TestCase):
    def start(self, *options: str) -> tuple[Node, Node]:
        """The leader and a follower."""
        self.cluster = self.enterContext(
            Cluster("--fault-injection", "--on-follower", "forward", *options))
        for node in self.cluster.nodes:
            node.await_ready()
        leader = self.cluster.nodes[self.cluster.leader()]
        return leader, leader.peers[0]

    def link(self, node: Node) -> Link:
        return self.enterContext(closing(Link(node.port, {})))

    def socket(self, node: Node) -> WebSocket:
        return self.enterContext(closing(WebSocket(node.port, {})))

    def stream(self, node: Node, path: str) -> Link:
        link = self.link(node)
        self.assertEqual(link.ask("GET", path).status, 200)
        return link

    def send(self, node: Node, payload: Any) -> int:
        return Client(node.url).send(payload, "news").seq

    def disturb(self, node: Node, **fault: Any) -> None:
        Client(node.url).request("POST", "/faults", {"for_s": 300, **fault})

    def cut_off(self, node: Node) -> None:
        self.disturb(node, kind="partition")
        await_that(lambda: status(node)["consensus"]["leader_id"] is None)

    def test_a_follower_that_lags_shows_what_its_leader_alone_has_acknowledged(self) -> None:
        leader, follower = self.start("--replication-mode", "async")
        self.disturb(follower, kind="delay", direction="in", value=30)
        link, socket = self.link(follower), self.socket(follower)
        for number in range(10):
            seq = self.send(leader, number)
            page = link.ask("GET", f"/messages?after={seq - 1}").body
            self.assertEqual([message["payload"] for message in page["messages"]], [number])

        self.send(leader, "before the stream")
        stream = self.stream(follower, "/events")
        self.send(leader, "before the sub")
        self.assertEqual(stream.event()[1]["payload"], "before the sub")
        # The client does not await the answer to its sub, and still gets its own message.
        socket.send(type="sub", sub=1, credit=1)
        socket.send(type="pub", ref=1, message={"recipient": "news", "payload": "own"})
        frames = [socket.frame() for _ in range(3)]
        self.assertEqual(frames[0]["type"], "sub")
        got = [one["payload"] for frame in frames for one in frame.get("messages", [])]
        self.assertEqual(got, ["own"])

    def test_a_node_that_is_cut_off_shows_only_itself_unless_the_read_is_local(self) -> None:
        leader, follower = self.start()
        self.send(leader, "old")
        link = self.link(follower)
        self.assertEqual(len(link.ask("GET", "/messages").body["messages"]), 1)
        self.cut_off(follower)
        self.send(leader, "new")

        declared = {
            path for path, methods in link.ask("GET", "/openapi.json").body["paths"].items()
            for operation in methods.values()
            if any(parameter["name"] == "consistency" for parameter in operation["parameters"])}
        self.assertEqual(declared, set(REPLICATED))
        for route in REPLICATED:
            method = "POST" if route == "/sync" else "GET"
            path = route.format(seq=9, id=9, name="none", recipient="none")
            path += "?id=none" if route == "/find" else ""
            with self.subTest(route):
                refused = self.link(follower).ask(method, path)
                self.assertEqual(refused.status, 503)
                self.assertIn("consistency=local", refused.reason)
                path += "&" if "?" in path else "?"
                local = self.link(follower).ask(method, path + "consistency=local")
                self.assertIn(local.status, (200, 404) if "{" in route else (200,))
        for path in ABOUT_THE_NODE:
            self.assertEqual(link.ask("GET", path).status, 200, path)
        self.assertIn("consistency=local", self.socket(follower).ask(type="sub", sub=1)["reason"])
        browser = {"Accept": "text/event-stream", "Cache-Control": "no-cache"}
        self.assertEqual(self.link(follower).ask("GET", "/events", None, browser).status, 200)

        def tail(*options: str) -> list[str]:
            printed = dsmsg(self.cluster.folder, "tail", "--json", *options, code=0).stdout
            return [json.loads(line)["payload"] for line in printed.splitlines()]

        self.assertEqual(tail("--node", f"{follower.url},{leader.url}"), ["old", "new"])
        self.assertEqual(tail("--node", follower.url, "--local"), ["old"])
        self.assertEqual(next(Client(follower.url).subscribe(local=True)).payload, "old")
        for words in ("messages", "token list", "hook list", "inbox list", "retention", "bridges",
                      "mqtt user list", "mqtt session list", "mqtt retained list"):
            dsmsg(self.cluster.folder, *words.split(), "--node", follower.url, "--local", code=0)

    def test_a_leader_that_may_have_a_successor_shows_no_queue(self) -> None:
        leader, _ = self.start("--election-timeout-min", "2000", "--election-timeout-max", "2500")
        Client(leader.url).send("job", "news")
        paths = ("/queues", "/queue/news", "/queue/news/job?seq=1", "/queue/news/dead",
                 "/endpoints", "/cluster/room")
        for path in paths:
            self.assertEqual(self.link(leader).ask("GET", path).status, 200, path)
        self.disturb(leader, kind="partition")
        asked = [self.link(leader).begin("GET", path) for path in paths]
        self.assertEqual([one.answer().status for one in asked], [503] * len(paths))

    def test_subscribers_leave_a_node_that_is_cut_off_and_local_ones_stay(self) -> None:
        leader, follower = self.start()
        nodes = f"{follower.url},{leader.url}"
        seq = self.send(leader, "old")
        stream, local = (self.stream(follower, f"/events{query}")
                         for query in ("", "?consistency=local"))
        poll = self.link(follower).begin("GET", f"/messages?after={seq}&wait=60")
        inbox = self.link(follower).begin("GET", "/inbox/nobody?wait=60")
        socket = self.socket(follower)
        self.assertEqual(socket.ask(type="sub", sub=1, credit=9)["type"], "sub")
        self.assertEqual(
            socket.ask(type="sub", sub=2, credit=9, consistency="local")["type"], "sub")
        subscription = self.enterContext(Client(nodes)).subscribe()
        self.assertEqual(next(subscription).payload, "old")
        tail = spawn(self, PROGRAMS / "dsmsg", "tail", "-f", "--json", "--node", nodes, text=True,
                     env=environment_in(self.cluster.folder), stdout=subprocess.PIPE,
                     stderr=subprocess.PIPE)
        self.assertEqual(json.loads(tail.stdout.readline())["payload"], "old")

        self.cut_off(follower)
        self.send(leader, "new")
        self.assertEqual(next(subscription).payload, "new")
        self.assertEqual(json.loads(tail.stdout.readline())["payload"], "new")
        name, ended = stream.event()
        self.assertEqual((name, stream.event()), ("ended", None))
        error, answers = socket.frame(), [poll.answer(), inbox.answer()]
        self.assertEqual((error["type"], error["sub"]), ("error", 1))
        self.assertEqual([answer.status for answer in answers], [503, 503])
        for reason in ended["reason"], error["reason"], *(answer.reason for answer in answers):
            self.assertIn("consistency=local", reason)

        Client(follower.url).request("DELETE", "/faults")
        self.assertEqual(local.event()[1]["payload"], "new")
        frame = socket.frame()
        self.assertEqual((frame["sub"], frame["messages"][0]["payload"]), (2, "new"))

    def test_a_node_whose_leader_does_not_hear_it_ends_its_streams(self) -> None:
        _, follower = self.start()
        stream = self.stream(follower, "/events")
        self.disturb(follower, kind="delay", direction="out", value=30_000)
        self.assertEqual(stream.event()[0], "ended")
        self.assertIsNotNone(status(follower)["consensus"]["leader_id"])

    def test_an_election_ends_no_stream_and_no_long_poll(self) -> None:
        leader, follower = self.start()
        stream = self.stream(follower, "/events")
        poll = self.link(follower).begin("GET", "/messages?recipient=nobody&wait=9")
        self.assertEqual(self.link(follower).ask("GET", "/messages").status, 200)
        leader.kill()
        self.assertEqual(poll.answer().status, 200)  # later than a node gives up its subscribers
        self.send(follower, "after")
        self.assertEqual(stream.event()[1]["payload"], "after")

    def test_each_of_many_readers_sees_its_own_message(self) -> None:
        leader, follower = self.start("--replication-mode", "async")

        def misses(number: int) -> int:
            with closing(Link(leader.port, {})) as writer, closing(Link(follower.port, {})) as link:
                def is_missed() -> bool:
                    sent = writer.ask("POST", "/send", {"recipient": f"r{number}"}).body
                    return link.ask("GET", f"/messages/{sent['seq']}/body").status != 200
                return sum(is_missed() for _ in range(20))

        with ThreadPoolExecutor(16) as pool:
            self.assertEqual(sum(pool.map(misses, range(16))), 0)
