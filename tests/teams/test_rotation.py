# SPDX-License-Identifier: GPL-3.0-or-later
"""Tokens are rotated and changed while they are in use."""

import contextlib
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from teams import DAY, Principal, TeamsTest


class Writers:
    """One thread for each node. Each sends with the secret of the moment, and repeats nothing."""

    def __init__(self, principal: Principal, recipient: str) -> None:
        self.principal, self._recipient = principal, recipient
        self.stored: list[list[str]] = [[], [], []]
        self.refused: list[str] = []
        self._stop = threading.Event()
        self._pool = ThreadPoolExecutor(3)
        self._runs = [self._pool.submit(self._write, node) for node in range(3)]

    def _write(self, node: int) -> None:
        while not self._stop.is_set():
            principal = self.principal
            with contextlib.closing(principal.at(node).link()) as link:
                while principal is self.principal and not self._stop.is_set():
                    msg_id = f"{node}-{len(self.stored[node])}"
                    message = {"recipient": self._recipient, "msg_id": msg_id}
                    answer = link.ask("POST", "/send", message)
                    if answer.status == 200:
                        self.stored[node].append(msg_id)
                    else:
                        self.refused.append(f"node {node}: {answer.status} {answer.text}")

    def await_more(self) -> None:
        before = [len(ids) for ids in self.stored]
        await_that(lambda: self.refused or all(
            len(ids) >= count + 20 for ids, count in zip(self.stored, before)))

    def close(self) -> None:
        self._stop.set()
        self._pool.shutdown()
        for run in self._runs:
            run.result()


class RotationTest(TeamsTest):
    def rotate(self, name: str, **asked: object) -> Principal:
        rotated = self.root.at_follower.ok("POST", f"/tokens/{name}/rotate", asked)
        return Principal(self.cluster, rotated["token"])

    def statuses(self, *principals: Principal) -> list[set[int]]:
        """The nodes' statuses for each principal. Asked in parallel, as a 401 takes a second."""
        self.cluster.await_everywhere()
        links = [[self.held(principal.at(node).link()).begin("GET", "/whoami") for node in range(3)]
                 for principal in principals]
        return [{link.answer().status for link in of_one} for of_one in links]

    def test_a_token_is_rotated_under_load_without_a_refused_write(self) -> None:
        old = self.cluster.team("load", id_space="load")
        stream = self.stream(old.at_follower, "/events?recipient=load.a")
        with contextlib.closing(Writers(old, "load.a")) as writers:
            writers.await_more()
            writers.principal = new = self.rotate("load")
            writers.await_more()
            writers.principal = old
            self.cluster.hand_over(self.cluster.followers[1])
            writers.await_more()
            writers.principal = new
            writers.await_more()
        self.assertEqual(writers.refused, [])
        sent = sorted(sum(writers.stored, []))
        self.assertEqual(sorted(one["msg_id"] for one in new.messages(recipient="load.a")), sent)
        self.assertEqual(sorted(stream.event()[1]["msg_id"] for _ in sent), sent)

    def test_the_previous_secret_its_tickets_and_its_streams_end_with_the_overlap(self) -> None:
        old = self.cluster.team("ends")
        ticket = "?ticket=" + old.ok("POST", "/ticket")["ticket"]
        browser = Principal(self.cluster, "").at_follower
        streams = [self.stream(old, "/events"), self.stream(old.at_follower, "/events"),
                   self.stream(browser, "/events" + ticket)]
        socket = self.held(browser.websocket("/ws" + ticket))
        take = self.held(old.at_follower.link()).begin("POST", "/queue/ends.q/take", {"wait": 60})
        new = self.rotate("ends")
        lasting = self.stream(new.at_follower, "/events")
        streams.append(self.stream(browser, "/events" + ticket))
        old.send("ends.a", "during")
        for stream in (*streams, lasting):
            self.assertEqual(stream.event()[1]["msg_id"], "during")

        ends = self.cluster.change("ends", overlap=0.5)["overlap_ends"]
        self.assertEqual([stream.event() for stream in streams], [None] * 4)
        self.assertGreater(time.time(), ends - 0.1)
        self.assertIsNone(socket.frame())
        self.assert_status(take.answer(), 401)
        late = [self.held(browser.link()).begin("GET", "/events" + ticket),
                self.held(old.link()).begin("POST", "/send", {"recipient": "ends.a"})]
        self.assert_status(self.root.ask("PUT", "/tokens/ends", {"overlap": DAY}), 409)
        self.assertEqual(self.statuses(old, new), [{401}, {200}])
        self.assertEqual([link.answer().status for link in late], [401, 401])
        new.send("ends.a", "after")
        self.assertEqual(lasting.event()[1]["msg_id"], "after")

    def test_a_rotation_keeps_name_rights_id_space_limits_and_end(self) -> None:
        old = self.cluster.team("same", id_space="same", limits={"queues": 7}, expires_in=DAY)
        before = old.ok("GET", "/whoami")
        after = self.rotate("same").ok("GET", "/whoami")
        self.assertIsNone(before["overlap_ends"])
        self.assertAlmostEqual(after["overlap_ends"], time.time() + 3600, delta=120)
        self.assertEqual(after | {"overlap_ends": None}, before)
        self.assertEqual(old.ok("GET", "/whoami")["expires"], after["overlap_ends"])

    def test_a_repeated_rotation_changes_nothing_and_a_second_ends_the_oldest_secret(self) -> None:
        first = self.cluster.team("twice")
        asked = {"token": "a secret that the client has chosen".replace(" ", "-")}
        rotated = self.root.ok("POST", "/tokens/twice/rotate", asked)
        self.assertEqual(self.root.at_follower.ok("POST", "/tokens/twice/rotate", asked), rotated)
        second = Principal(self.cluster, asked["token"])
        self.assertEqual(self.statuses(first, second), [{200}, {200}])
        stream = self.stream(first.at_follower, "/events")
        third = self.rotate("twice")
        self.assertIsNone(stream.event())
        self.assertEqual(self.statuses(first, second, third), [{401}, {200}, {200}])

    def test_no_overlap_and_a_revocation_end_the_previous_secret_at_once(self) -> None:
        leaked, revoked = self.cluster.team("leaked"), self.cluster.team("revoked")
        fresh, successor = self.rotate("leaked", overlap=0), self.rotate("revoked")
        self.root.ok("DELETE", "/tokens/revoked")
        self.assertEqual(self.statuses(fresh, leaked, revoked, successor), [{200}] + [{401}] * 3)

    def test_what_has_ended_is_not_brought_back_in_silence(self) -> None:
        self.cluster.team("over", expires_in=0.001)
        self.assert_status(self.root.ask("POST", "/tokens/over/rotate", {}), 409)
        renewed = self.root.ok("POST", "/tokens/over/rotate", {"expires_in": 60})
        self.assertIsNone(renewed["overlap_ends"])
        self.assert_status(self.root.ask("PUT", "/tokens/over", {"overlap": 60}), 409)

    def test_a_token_has_a_name_by_which_it_can_be_revoked(self) -> None:
        for name in ".", "..", "--admin-token-file":
            asked = {"name": name, "allow": ["observe"]}
            self.assert_status(self.root.ask("POST", "/tokens", asked), 400)

    def test_only_an_administrator_changes_or_rotates_a_token(self) -> None:
        team = self.cluster.team("plain")
        for method, path in (("PUT", "/tokens/{}"), ("POST", "/tokens/{}/rotate")):
            self.assert_status(team.ask(method, path.format("plain"), {"expires_in": DAY}), 403)
            self.assert_status(self.root.ask(method, path.format("none"), {"expires_in": DAY}), 404)
        self.assert_status(self.root.ask("POST", "/tokens/plain/rotate",
                                         {"token": self.root.secret}), 409)

    def test_a_change_keeps_the_secret_and_ends_streams_only_with_other_rights(self) -> None:
        team = self.cluster.team("edit", limits={"rate": 500, "queues": 3}, expires_in=DAY)
        stream = self.stream(team.at_follower, "/events")
        asked = {"limits": {"queues": 0, "connections": 9}, "id_space": "edited", "expires_in": 0}
        changed = self.cluster.change("edit", **asked)
        self.assertEqual(self.cluster.change("edit", **asked), changed)
        self.assertNotIn("token", changed)
        limits = {"rate": 500, "connections": 9, "subscriptions": None, "queues": None}
        for shown in (changed, team.at_follower.ok("GET", "/whoami")):
            self.assertEqual([shown[key] for key in ("limits", "id_space", "expires")],
                             [limits, "edited", None])
        team.send("edit.a", "1")
        self.assertEqual(stream.event()[1]["id_space"], "edited")

        self.cluster.change("edit", allow=["send:edit.b"])
        self.assertIsNone(stream.event())
        self.assert_status(team.ask("POST", "/send", {"recipient": "edit.a"}), 403)
        team.send("edit.b", "2")

    def test_the_last_administrator_is_rotated_but_not_demoted_or_revoked(self) -> None:
        self.cluster.team("bystander")
        self.assert_status(self.root.ask("PUT", "/tokens/root", {"allow": ["observe"]}), 409)
        self.assert_status(self.root.ask("DELETE", "/tokens/root"), 409)
        self.root.secret = self.rotate("root", overlap=0).secret
        self.assertEqual(self.root.at_follower.ok("GET", "/whoami")["allow"], ["administer"])
        self.cluster.token("deputy", "administer")
        self.assertEqual(self.cluster.change("deputy", allow=["observe"])["allow"], ["observe"])
