# SPDX-License-Identifier: GPL-3.0-or-later
"""Slots for waiting requests: when all are taken work goes on, and a disconnect frees a slot."""

import select

from bounded import PIPELINED, LimitTest
from cluster import await_that


class Waiting(LimitTest):
    def fill(self, limit, places, path):
        links = [self.held() for _ in range(places)]
        for link in links:
            link.begin("GET", path)
        await_that(lambda: self.metric(f'dsmsg_usage{{limit="{limit}"}}') == places)
        return links

    def check_places(self, limit, places, path, another):
        links = self.fill(limit, places, path)
        self.refused(503, "GET", another)
        self.assertEqual(self.metric(f'dsmsg_rejections_total{{limit="{limit}"}}'), 1)
        self.check_work("other")
        self.ok("GET", "/inbox/other")
        self.ok("GET", another, node=self.followers[0])
        links[0].close()
        self.ok("GET", another)

    def test_a_client_that_leaves_before_its_poll_waits_takes_no_place(self):
        self.start("--max-long-polls", "3")
        for _ in range(50):
            link = self.held()
            link.begin("GET", "/inbox/nobody?wait=60")
            link.close()
        self.ok("GET", "/inbox/nobody")
        await_that(lambda: self.metric('dsmsg_usage{limit="long_polls"}') == 0)

    def test_long_polls(self):
        self.start("--max-long-polls", "3")
        poll = "/messages?recipient=nobody&wait="
        self.check_places("long_polls", 3, poll + "60", poll + "0.01")

    def test_observers(self):
        self.start()
        self.check_places("observers", 64, "/observe?every_ms=2000", "/observe")

    def test_a_node_without_free_connections_lets_its_peers_in(self):
        self.start("--max-connections", "20", "--idle-timeout", "600000")
        links = []
        while (link := self.held()).ask("GET", "/heartbeat").status == 200:
            links.append(link)
        for follower in self.followers:
            self.cluster.restart(follower)
            self.ok("POST", "/send?ack=all", {"recipient": "all"}, node=follower)
        for link in links:
            link.close()
        self.check_work("other")

    def test_idle_workers_do_not_keep_others_from_settling(self):
        self.start()
        self.ok("POST", "/send", {"recipient": "busy", "msg_id": "job"})
        done = {"results": [{"lease": self.take("busy", take_id="job")[0]["lease"], "do": "done"}]}
        links = []
        while not select.select([link.socket for link in links], [], [], 0.01)[0]:
            links.append(self.held())
            for _ in range(PIPELINED):
                links[-1].begin("POST", "/queue/idle/take", {"wait": 60})
        self.assertEqual(self.once("POST", "/queue/busy/settle", done).status, 200)
        for link in links:
            link.close()
        self.check_work("other")
