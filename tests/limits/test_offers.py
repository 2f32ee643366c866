# SPDX-License-Identifier: GPL-3.0-or-later
"""A job for a waiting worker is stored and leased by one entry, and is a job like any other."""

from bounded import LimitTest
from mqtt_session import open_session


class Offers(LimitTest):
    def setUp(self):
        self.start("--ordering-window", "600000")  # keeps entries for delivery out of the log
        self.send("old")  # the first job of a queue gets no offer
        self.settle("q", self.take("q", wait=5))

    def waiting_worker(self, name, node=None, **more):
        link = self.held(node=node)
        link.begin("POST", "/queue/q/take", {"wait": 20, "lease": 600, "worker": name, **more})
        self.ok("POST", "/queue/q/take", {"wait": 0.1}, node=node)  # ensures that the first waits
        return link

    def send(self, name):
        return self.ok("POST", "/send", {"recipient": "q", "msg_id": name, "payload": name})

    def entries(self):
        return self.ok("GET", "/status")["commit_index"]

    def test_one_entry_holds_a_lease_that_outlives_all_nodes(self):
        jobs = []
        for name, node in (("near", self.leader), ("far", self.followers[0])):
            worker = self.waiting_worker(name, node)
            before = self.entries()
            seq = self.send(name)["seq"]
            jobs += worker.answer().body["messages"]
            self.assertEqual((jobs[-1]["seq"], jobs[-1]["payload"]), (seq, name))
            self.assertEqual(self.entries(), before + 1)
        self.restart_all()
        self.assertEqual(self.take("q"), [])
        self.assertEqual(self.ok("GET", "/queue/q")["leased"], 2)
        self.settle("q", jobs)
        self.assertEqual(self.ok("GET", "/queue/q")["leased"], 0)

    def test_a_duplicate_or_a_pause_gives_no_job_and_a_lease_ends(self):
        worker = self.waiting_worker("slow", lease=1)
        self.send("old")
        self.send("new")
        self.assertEqual([job["msg_id"] for job in worker.answer().body["messages"]], ["new"])
        self.assertEqual([job["attempt"] for job in self.take("q", wait=20)], [2])

        self.waiting_worker("idle")
        self.ok("PUT", "/queue/q", {"paused": True})
        self.send("held")
        self.assertEqual(self.ok("GET", "/queue/q")["ready"], 1)

    def test_it_does_not_overtake_a_job_from_mqtt(self):
        device = self.enterContext(open_session(self.cluster.nodes[self.leader].port, "device", ""))
        sender = self.held()
        for _ in range(10):
            worker = self.waiting_worker("only")
            device.sendall(b"\x30\4\0\1qx")  # PUBLISH to q
            sender.ask("POST", "/send", {"recipient": "q", "payload": "by HTTP"})
            first, second = worker.answer().body["messages"] + self.take("q", wait=20)
            self.assertLess(first["seq"], second["seq"])
            self.settle("q", [first, second])
