# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages are stored once and in order, whichever node dies, or the client gets an error."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

from cluster import await_that
from dsmsg import Draft, Refused, Unavailable
from relay import Relay
from rows import Rows


class TestSending(Rows):
    def row_answer_lost_with_its_leader(self):
        leader = self.cluster.nodes[self.cluster.leader()]
        with ThreadPoolExecutor() as threads, closing(Relay(leader.port)) as relay:
            relay.hold_answers()
            client = self.connect([relay.url, *(peer.url for peer in leader.peers)])
            sending = threads.submit(client.send, {"order": 12}, "bob", sender="alice")
            await_that(lambda: self.stored("bob"))
            self.assertEqual(len(relay.requests("POST /send")), 1)
            leader.kill()
        receipt, (stored,) = sending.result(), self.stored("bob")
        self.assertIs(receipt.duplicate, True)
        self.assertEqual([stored[name] for name in ("seq", "msg_id", "sender", "payload")],
                         [receipt.seq, receipt.msg_id, "alice", {"order": 12}])

    def row_leaders_die_under_load(self):
        single, batches = [], []
        with ThreadPoolExecutor() as threads:
            kills = threads.submit(
                lambda: [self.cluster.restart(self.cluster.leader()) for _ in range(3)])
            while not kills.done():
                single.append(self.client.send(len(single), "single").msg_id)
                receipts = self.client.send_many([Draft(n, "batch") for n in range(1500)])
                self.assertEqual(len(receipts), 1500)
                batches += [(one.seq, one.msg_id, n) for n, one in enumerate(receipts)]
        kills.result()
        self.assertEqual([m["msg_id"] for m in self.stored("single")], single)
        stored = [(m["seq"], m["msg_id"], m["payload"]) for m in self.stored("batch")]
        self.assertEqual(stored, sorted(batches))

    def row_leader_that_hangs_is_left(self):
        leader = self.cluster.nodes[self.cluster.leader()]
        client = self.connect([leader.url, *self.cluster.urls])
        sent = [(client.send("before", "bob").seq, "before")]
        leader.pause()
        sent.append((client.send("meanwhile", "bob").seq, "meanwhile"))
        leader.resume()
        self.assertEqual([(m["seq"], m["payload"]) for m in self.stored("bob")], sent)

    def row_the_drafts_of_an_error_can_be_sent_again(self):
        for name, count in ("no-majority", 2), ("no-node", 3):
            leader = self.cluster.leader()
            dead = [(leader + n) % 3 for n in range(count)]
            self.cluster.kill(*dead)
            with self.assertRaises(Unavailable) as one:
                self.client.send("hello", name, timeout=0.5)
            id = one.exception.drafts[0].msg_id
            self.assertRegex(str(one.exception), f"^message {id}: no definite response, retry: ")
            with self.assertRaises(Unavailable) as many:
                self.client.send_many([Draft(n, name) for n in range(1200)], timeout=0.5)
            self.cluster.restart(*dead)
            self.assertEqual(self.client.send("hello", name, msg_id=id).msg_id, id)
            self.client.send_many(many.exception.drafts)
            for error in (one.exception, many.exception):
                self.assertTrue(all(r.duplicate for r in self.client.send_many(error.drafts)))
            stored = [m["payload"] for m in self.stored(name)]
            if name == "no-majority":  # the survivor may hold only the batch, and forward it first
                stored.insert(0, stored.pop(stored.index("hello")))
            self.assertEqual(stored, ["hello", *range(1200)])

    def row_refusals_name_the_message(self):
        for wrong, why in ({"ttl": -1}, "ttl must be a positive"), ({"msg_id": "i" * 300}, "256"):
            self.assertIn(why, str(self.assert_refused(400, self.client.send, 1, "bob", **wrong)))
        bad = self.either(Draft, dict)(payload=2, recipient="bob", msg_id="b", ttl=-1)
        with self.assertRaisesRegex(Refused, "^message b: ttl must be a positive number") as many:
            self.client.send_many([Draft(1, "bob"), bad])
        self.assertEqual(many.exception.drafts, [bad])
        self.assertEqual([m["payload"] for m in self.stored("bob")], [1])
        self.assertRaises(Refused, self.client.send_many, [bad])

    def row_a_known_id_with_other_content_is_a_conflict(self):
        relay = self.enterContext(closing(Relay(self.cluster.nodes[self.cluster.leader()].port)))
        client = self.connect(relay.url)
        first = client.send("first", "bob", msg_id="m", keep_first=False)
        for draft in Draft("other", "bob", msg_id="m"), Draft("first", "eve", msg_id="m"):
            refused = self.assert_refused(409, client.send_many, [Draft(1, "anna"), draft])
            self.assertEqual((refused.code, len(refused.drafts)), ("conflict", 1))
        self.assertEqual((len(relay.requests("POST /send")), relay.requests("keep_first")), (3, []))
        kept = client.send("other", "bob", msg_id="m", keep_first=True)
        self.assertEqual((kept.seq, kept.content_differs), (first.seq, True))


class TestFullRoom(Rows):
    options = (*Rows.options, "--room", "2M")

    def row_only_the_hog_is_refused(self):
        def refusal():
            try:
                self.client.send("x" * 100_000, "hog")
            except Refused as refused:
                return refused

        refused = await_that(refusal)
        self.assertEqual((refused.status, refused.code), (507, "no_room"))
        self.assertTrue(self.client.send("on", "lamp").seq)
        self.assertTrue(self.client.send("next", "hog", from_job=True).seq)
