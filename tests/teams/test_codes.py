# SPDX-License-Identifier: GPL-3.0-or-later
"""Refusals have a stable code beside their sentence, at the leader and at a follower."""

import re
from pathlib import Path

from dsmsg import Client, Draft, Refused, Unavailable
from teams import Principal, TeamsTest

ROOT = Path(__file__).resolve().parents[2]


class CodesTest(TeamsTest):
    def test_of_requests(self):
        narrow = self.cluster.team("narrow", limits={"queues": 1})
        narrow.send("narrow.a", "first")
        (job,) = narrow.take("narrow.a")
        narrow.settle("narrow.a", [job])
        late = {"results": [{"lease": job["lease"], "do": "retry"}],
                "send": [{"recipient": "narrow.b"}]}
        member = {"changes": [{"action": "add", "id": "n0", "url": "http://127.0.0.1:1"}]}
        for code, principal, *request in (
            ("invalid", narrow, "GET", "/messages?limit=0"),
            ("invalid", self.root, "POST", "/time/correct", {}),
            ("invalid", narrow, "POST", "/send/batch", {"messages": [1]}),
            ("member_exists", self.root, "POST", "/cluster/members", member),
            ("unauthenticated", Principal(self.cluster, ""), "POST", "/send", {}),
            ("forbidden", narrow, "POST", "/send", {"recipient": "theirs"}),
            ("not_found", narrow, "GET", "/nowhere"),
            ("not_found", narrow, "GET", "/queue/narrow.a/job?seq=99999"),
            ("method_not_allowed", narrow, "PUT", "/send"),
            ("conflict", narrow, "POST", "/send", {"recipient": "narrow.b", "msg_id": "first"}),
            ("lease_lost", narrow, "POST", "/queue/narrow.a/settle", late),
            ("too_large", narrow, "POST", "/in/narrow.a", bytes(32 * 2**20 + 1)),
            ("websocket_required", narrow, "GET", "/ws"),
            ("over_limit", narrow, "POST", "/queue/narrow.b/take", {}),
        ):
            for at in (principal, principal.at_follower):
                with self.subTest(request[:2]):
                    answer = at.ask(*request)
                    self.assertEqual(answer.body.get("code"), code, answer.text)

    def test_of_results_and_frames(self):
        team = self.cluster.team("results")
        batch = {"messages": [{"recipient": "results.a"}, {"recipient": "theirs"}, {"ts": "x"}]}
        socket = self.held(team.at_follower.websocket())
        for results in (team.ok("POST", "/send/batch", batch)["results"],
                        socket.publish(*batch["messages"])):
            codes = [(result.get("reason_code"), result.get("code")) for result in results]
            self.assertEqual(codes, [(None, None), ("forbidden", 403), ("invalid", None)])
        self.assertEqual(socket.ask(type="unsub", sub=7)["code"], "not_found")
        self.assertEqual(socket.ask(type="nonsense")["code"], "invalid")

    def test_of_the_python_client(self):
        secret = self.cluster.team("python", limits={"rate": 10}).secret
        with Client(self.cluster.addresses, token=secret) as client:
            many = [Draft(1, "python.a")] * 1000
            for kind, code, call in (
                (Refused, "forbidden", lambda: client.send(1, "theirs")),
                (Refused, "invalid", lambda: client.queue("python.a").configure(lease=-1)),
                (Unavailable, "over_limit", lambda: [
                    client.send_many(many), client.send(1, "python.a", timeout=1)]),
            ):
                with self.assertRaises(kind) as raised:
                    call()
                self.assertEqual(raised.exception.code, code)

    def test_the_manual_explains_each(self):
        codes = re.findall(r'Code::\w+, +"(\w+)"', (ROOT / "core/base/Code.cpp").read_text())
        manual = (ROOT / "docs/API.md").read_text() + (ROOT / "docs/CLIENT.md").read_text()
        self.assertGreater(len(codes), 20)
        self.assertEqual([code for code in codes if f"`{code}`" not in manual], [])
