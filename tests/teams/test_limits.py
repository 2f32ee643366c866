# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of a token, and its share of the limits that all tokens have in common."""

import select
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from links import Answer, Link
from teams import Principal, TeamsTest

BRIDGE = {"engine": "test", "direction": "out"}
SUBSCRIBERS_MAX, LONG_POLLS_MAX, BRIDGES_MAX = 400, 300, 100


def first_refusal(ask: Callable[[int], Answer], tries: int) -> tuple[int, Answer]:
    """The number of requests granted before the first refusal, and that refusal."""
    for granted in range(tries):
        if (answer := ask(granted)).status != 200:
            return granted, answer
    raise AssertionError(f"none of {tries} requests was refused")


def answered(links: list[Link]) -> list[Link]:
    """The links on which an answer has arrived."""
    ready = select.select([link.socket for link in links], [], [], 0)[0]
    return [link for link in links if link.socket in ready]


class LimitsTest(TeamsTest):
    options = ("--max-subscribers", str(SUBSCRIBERS_MAX), "--max-long-polls", str(LONG_POLLS_MAX))

    def tearDown(self) -> None:
        self.doCleanups()
        for token in self.root.ok("GET", "/tokens")["tokens"]:
            if token["name"] != "root":
                self.root.ok("DELETE", f"/tokens/{token['name']}")

    def assert_over(self, answer: Answer, limit: str) -> None:
        self.assert_status(answer, 429)
        self.assertIn(f"limit {limit}", answer.reason)
        self.assertGreaterEqual(int(answer.headers["Retry-After"]), 1)

    def await_granted(self, principal: Principal, path: str) -> None:
        await_that(lambda: principal.once("GET", path).status == 200)

    def test_a_request_beyond_the_rate_gets_429_and_passes_after_retry_after(self) -> None:
        team, other = self.cluster.team("rate", limits={"rate": 5}), self.cluster.team("free")
        link, began = self.held(team.link()), time.monotonic()
        granted, refusal = first_refusal(lambda _: link.ask("GET", "/whoami"), 1000)
        self.assertGreaterEqual(granted, 5)
        self.assertLessEqual(granted, 5 + 5 * (time.monotonic() - began))
        self.assert_over(refusal, "rate = 5")
        other.send("free.a", "free-1")
        team.at_follower.ok("GET", "/whoami")
        time.sleep(int(refusal.headers["Retry-After"]))  # The advice is what is tested.
        self.assert_status(link.ask("GET", "/whoami"), 200)

    def test_a_batch_is_taken_whole_and_leaves_a_debt_until_the_limit_is_removed(self) -> None:
        team = self.cluster.team("debt", limits={"rate": 10}).at_follower
        team.send_many("debt.a", 1000)
        refusal = team.once("POST", "/send", {"recipient": "debt.a"})
        self.assert_over(refusal, "rate = 10")
        self.assertIn(int(refusal.headers["Retry-After"]), range(40, 101))
        self.assertEqual(len(self.root.messages(recipient="debt.a")), 1000)
        self.cluster.change("debt", limits={"rate": 0})
        self.await_granted(team, "/whoami")

    def test_the_messages_of_a_settle_count_for_the_rate(self) -> None:
        team = self.cluster.team("chain", limits={"rate": 10})
        self.root.send("chain.a", "chain-1")
        results = [{"lease": team.take("chain.a")[0]["lease"], "do": "done"}]
        sent = [{"recipient": "chain.b"}] * 900
        team.ok("POST", "/queue/chain.a/settle", {"results": results, "send": sent})
        self.assert_over(team.once("GET", "/whoami"), "rate = 10")

    def test_the_rate_holds_on_a_websocket(self) -> None:
        socket = self.held(self.cluster.team("frames", limits={"rate": 10}).websocket())
        message = {"recipient": "frames.a"}
        self.assertEqual({one["status"] for one in socket.publish(*[message] * 1000)}, {"ok"})
        for result in socket.publish(message, message):
            self.assertEqual((result["status"], result["outcome"]), ("error", "rejected"))
            self.assertIn("limit rate = 10", result["reason"])
            self.assertEqual(result["reason_code"], "over_limit")
        self.assertIn("limit rate = 10", socket.ask(type="sub", sub=1)["reason"])
        self.assertEqual(len(self.root.messages(recipient="frames.a")), 1000)
        self.cluster.change("frames", limits={"rate": 0})
        await_that(lambda: socket.publish(message)[0]["status"] == "ok")

    def test_a_connection_beyond_the_limit_gets_429_and_is_closed(self) -> None:
        team = self.cluster.team("lines", limits={"connections": 2})
        socket, link = self.held(team.websocket()), self.held(team.link())
        self.assert_status(link.ask("GET", "/whoami"), 200)
        refusal = self.held(team.link()).ask("GET", "/whoami")
        self.assert_over(refusal, "connections = 2")
        self.assertEqual(refusal.headers["Connection"], "close")
        self.assertEqual(self.held(team.websocket()).status, 429)
        self.assert_status(link.ask("GET", "/whoami"), 200)
        team.at_follower.send("lines.a", "lines-1")
        socket.close()
        self.await_granted(team, "/whoami")

    def test_a_lowered_limit_closes_the_connections_beyond_it(self) -> None:
        team = self.cluster.team("fewer")
        links = [self.held(team.link()) for _ in range(3)]
        self.assertEqual([link.ask("GET", "/whoami").status for link in links], [200] * 3)
        self.cluster.change("fewer", limits={"connections": 1})
        self.assertEqual([link.ask("GET", "/whoami").status for link in links], [429, 429, 200])

    def test_streams_subs_and_long_polls_count_as_subscriptions(self) -> None:
        team = self.cluster.team("subs", limits={"subscriptions": 2})
        stream, socket = self.stream(team, "/events"), self.held(team.websocket())
        self.assertEqual(socket.ask(type="sub", sub=1)["type"], "sub")
        poll = f"/messages?recipient=subs.a&after={self.root.send('subs.b', 'subs-1')['seq']}&wait="
        for path in ("/events", poll + "5", "/inbox/subs.a?wait=5"):
            self.assert_over(team.once("GET", path), "subscriptions = 2")
        refusal = socket.ask(type="sub", sub=2)
        self.assertEqual((refusal["type"], refusal["sub"]), ("error", 2))
        self.assertIn("limit subscriptions = 2", refusal["reason"])

        socket.ask(type="unsub", sub=1)
        polls = [self.held(team.link()).begin("GET", poll + "60") for _ in range(2)]
        (refused,) = await_that(lambda: answered(polls))
        self.assert_over(refused.answer(), "subscriptions = 2")
        stream.close()
        self.await_granted(team, "/events")

    def test_a_queue_beyond_the_limit_gets_429_until_one_is_forgotten(self) -> None:
        team = self.cluster.team("few", limits={"queues": 2}).at_follower
        self.root.ok("PUT", "/queue/others", {"attempts": 2})
        team.ok("POST", "/queue/few.a/take", {})
        team.ok("PUT", "/queue/few.b", {"attempts": 2})
        for request in (("POST", "/queue/few.c/take", {}), ("PUT", "/queue/few.c", {"attempts": 2}),
                        ("PUT", "/queue/few.c/schedules", {"name": "a", "cron": "@yearly"})):
            self.assert_over(team.ask(*request), "queues = 2")
        team.ok("POST", "/queue/few.b/take", {})
        team.ok("DELETE", "/queue/few.a?forget=true")
        team.ok("POST", "/queue/few.c/take", {})

    def test_the_limit_of_queues_bounds_inbox_cursors_and_bridges(self) -> None:
        team = self.cluster.team("named", limits={"queues": 2}).at_follower
        seq = team.send("named.0", "named-1")["seq"]
        for method, path, body in (("POST", "/inbox/named.{}/ack", {"seq": seq}),
                                   ("PUT", "/bridges/named.{}", BRIDGE)):
            with self.subTest(path):
                for number in (0, 1, 0):
                    team.ok(method, path.format(number), body)
                self.assert_over(team.ask(method, path.format(2), body), "queues = 2")
                for number in (0, 1):
                    team.ok("DELETE", path.format(number).removesuffix("/ack"))
                await_that(lambda: team.ask(method, path.format(2), body).status == 200)
        team.ok("DELETE", "/bridges/named.2")

    def test_simultaneous_requests_do_not_pass_the_limit_of_queues(self) -> None:
        team = self.cluster.team("rush", limits={"queues": 3})
        for method, path, body in (("POST", "/queue/rush.{}/take", {}),
                                   ("POST", "/inbox/rush.{}/cursor", {"seq": 1}),
                                   ("PUT", "/bridges/rush.{}", BRIDGE)):
            links = [self.held(team.link()).begin(method, path.format(n), body) for n in range(8)]
            statuses = [link.answer().status for link in links]
            self.assertIn(statuses.count(200), (1, 2, 3), path)
            self.assertEqual(set(statuses), {200, 429}, path)
        for number in range(8):
            team.ok("DELETE", f"/bridges/rush.{number}")

    def test_a_token_that_takes_all_the_subscriptions_it_can_leaves_some_to_others(self) -> None:
        greedy, modest = self.cluster.team("greedy"), self.cluster.team("modest")
        granted, refusal = first_refusal(
            lambda _: self.held(greedy.link()).ask("GET", "/events"), SUBSCRIBERS_MAX + 1)
        self.assertEqual(granted, SUBSCRIBERS_MAX * 9 // 10)
        self.assert_status(refusal, 503)
        self.assertIn("its share of the subscriptions", refusal.reason)
        streams = [self.stream(modest, "/events") for _ in range(10)]
        modest.send("modest.a", "modest-1")
        self.assertEqual({stream.event()[1]["msg_id"] for stream in streams}, {"modest-1"})

    def test_a_token_that_takes_all_the_long_polls_it_can_leaves_some_to_others(self) -> None:
        greedy, modest = self.cluster.team("poller"), self.cluster.team("patient")
        poll = f"/messages?wait=60&after={self.root.send('polls', 'polls-1')['seq']}"
        polls = [self.held(greedy.link()).begin("GET", poll) for _ in range(LONG_POLLS_MAX)]
        await_that(lambda: len(answered(polls)) == LONG_POLLS_MAX // 10)
        for link in answered(polls):
            self.assertIn("its share of the long polls", link.answer().reason)
        self.assert_status(modest.once("GET", poll.replace("60", "0.05", 1)), 200)

    def test_a_poll_on_an_inbox_counts_with_both_its_places(self) -> None:
        greedy, modest = self.cluster.team("reader"), self.cluster.team("waiter")
        poll = "/inbox/reader.box?wait=60&consistency=local"
        polls = [self.held(greedy.link()).begin("GET", poll) for _ in range(SUBSCRIBERS_MAX // 2)]
        await_that(lambda: len(answered(polls)) == len(polls) // 10)
        for link in answered(polls):
            self.assertIn("its share of the subscriptions", link.answer().reason)
        self.assert_status(modest.once("GET", "/inbox/waiter.box?wait=0.05"), 200)

    def test_a_token_that_takes_all_the_bridges_it_can_leaves_some_to_others(self) -> None:
        greedy, modest = self.cluster.team("builder"), self.cluster.team("ferry")
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda n: greedy.ok("PUT", f"/bridges/builder.a{n}", BRIDGE), range(80)))
        granted, refusal = first_refusal(
            lambda n: greedy.ask("PUT", f"/bridges/builder.b{n}", BRIDGE), BRIDGES_MAX)
        self.assertEqual(80 + granted, BRIDGES_MAX * 9 // 10)
        self.assert_status(refusal, 507)
        self.assertIn("its share of the 100 bridges", refusal.reason)
        modest.ok("PUT", "/bridges/ferry.a", BRIDGE)
        greedy.ok("PUT", "/bridges/builder.a0", BRIDGE)
        with ThreadPoolExecutor(8) as pool:
            list(pool.map(lambda bridge: self.root.ok("DELETE", f"/bridges/{bridge['name']}"),
                          self.root.ok("GET", "/bridges")["bridges"]))

    def test_idle_takes_hold_up_neither_their_tokens_settles_nor_others_sends(self) -> None:
        """The takes wait for a minute. A request that they blocked would be answered after one."""
        workers, other = self.cluster.team("idle"), self.cluster.team("busy")
        for node in (self.cluster.leading, self.cluster.followers[0]):
            worker, sender = workers.at(node), other.at(node)
            self.root.send_many("idle.work", 10)
            jobs = worker.take("idle.work", max=10)
            takes = [self.held(worker.link()).begin("POST", "/queue/idle.empty/take", {"wait": 60})
                     for _ in range(200)]
            for job in jobs:
                done = {"results": [{"lease": job["lease"], "do": "done"}]}
                self.assert_status(worker.once("POST", "/queue/idle.work/settle", done), 200)
                self.assert_status(sender.once("POST", "/send", {"recipient": "busy.a"}), 200)
            self.assertEqual(answered(takes), [])
            self.root.send_many("idle.empty", 200)
            self.assertEqual({len(take.answer().body["messages"]) for take in takes}, {1})
            self.doCleanups()
