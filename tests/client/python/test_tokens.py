# SPDX-License-Identifier: GPL-3.0-or-later
"""Tokens where they meet followers, batches, the status and responders."""

from cluster import await_that
from own_cluster import ClusterTest

from dsmsg import Client, Draft, Refused, Result, Unavailable
from processes import run_cli

ROOT = "dsmsg_" + "r" * 43


class TestTokens(ClusterTest):
    options = ("--on-follower", "forward", "--ordering-window", "0")

    def setUp(self):
        super().setUp()
        self.root = Client(self.cluster.addresses, token=ROOT)
        first = {"name": "root", "allow": ["administer"], "token": ROOT}
        self.root.request("POST", "/tokens", first)
        self.leader = self.cluster.leader()
        self.follower = (self.leader + 1) % 3

    def token(self, name, *allow):
        at_leader = Client(self.cluster.urls[self.leader], token=ROOT)
        return at_leader.request("POST", "/tokens", {"name": name, "allow": allow})["token"]

    def test_a_new_token_works_at_a_follower_at_once(self):
        for number in range(30):
            token = self.token(f"t{number}", "send:orders")
            Client(self.cluster.urls[self.follower], token=token).send(number, "orders")

    def test_a_sender_that_reads_gets_its_result_and_nothing_more(self):
        def allow(*rights):
            return Client(self.cluster.urls[self.follower], token=self.token(rights[-1], *rights))

        shop = allow("send:sums", "read:sums")
        receipt = shop.send(1, "sums")
        self.root.work("sums", lambda job: Result(2), drain=True)
        self.assertEqual(shop.queue("sums").wait(receipt).result, 2)
        for client, call in (shop, "rerun"), (allow("send:sums"), "job"), (allow("read"), "job"):
            with self.assertRaisesRegex(Refused, "lacks the right"):
                getattr(client.queue("sums"), call)(receipt)

    def test_a_node_without_a_leader_does_not_call_a_token_wrong(self):
        stranger = Client(self.cluster.urls[self.follower], token="dsmsg_unknown")
        with self.assertRaises(Refused):
            stranger.request("GET", "/messages")
        for number in {0, 1, 2} - {self.follower}:
            self.cluster.kill(number)
        alone = Client(self.cluster.urls[self.follower], token=ROOT)
        await_that(lambda: not alone.request("GET", "/status")["consensus"]["leader_id"])
        with self.assertRaises(Unavailable):
            stranger.request("GET", "/messages", timeout=3)

    def test_the_last_token_stays_while_its_file_is_missing_or_empty(self) -> None:
        file = self.cluster.folder / "root.token"
        file.write_text(ROOT + "\n")
        Client(self.cluster.addresses, token=file.read_text()).send(1, "orders")
        client = Client(self.cluster.addresses, token=file.read_text)
        file.write_text("")
        client.send(2, "orders")
        file.unlink()
        with self.assertLogs("dsmsg") as logs:
            client.send(3, "orders")
        self.assertIn("No such file", logs.output[0])

    def test_a_taken_id_in_a_batch_is_409(self):
        self.root.send(1, "orders", msg_id="1001")
        with self.assertRaises(Refused) as caught:
            self.root.send_many([Draft(1, "bills", msg_id="new"), Draft(1, "bills", msg_id="1001")])
        self.assertEqual(caught.exception.status, 409)

    def test_the_status_names_only_messages_that_the_token_may_read(self):
        node = self.cluster.urls[self.leader]
        narrow = Client(node, token=self.token("narrow", "observe", "read:orders"))
        self.root.send(1, "payroll", msg_id="secret")
        self.root.send(1, "orders", msg_id="open")

        def recent():
            return [one["msg_id"] for one in narrow.request("GET", "/status")["recent_deliveries"]]

        await_that(lambda: "open" in recent())
        self.assertEqual(recent(), ["open"])

    def test_a_responder_goes_on_when_the_id_of_an_answer_is_taken(self):
        self.root.send(1, "other", msg_id="re:first")
        for name in ("first", "second"):
            self.root.send(1, "prices", msg_id=name, sender=f"reply.{name}")
        words = ["inbox", "prices", "--exec", "echo 3", "--reply", "--retries", "0"]
        node = self.cluster.urls[self.leader]
        done = run_cli(self.cluster.folder, *words, nodes=node, token=ROOT)
        self.assertIn("a question gets no answer", done.stderr)
        self.client = self.root
        self.assertEqual([one["msg_id"] for one in self.stored("reply.second")], ["re:second"])
