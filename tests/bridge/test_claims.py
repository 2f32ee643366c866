# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge leaves the position of another cluster alone, and tells the cluster what it has lost."""

import json

from claims import Copy
from cluster import await_that
from nats_single import SingleServerTest
from postgresql import PostgresTest


class TestPostgres(PostgresTest):
    options = (*PostgresTest.options, "--ordering-window", "50", "--retention-interval", "100")

    def await_payloads(self, *payloads):
        def rows():
            return [json.loads(row[0]) for row in self.server.ask(
                "SELECT payload FROM dsmsg_messages ORDER BY sent_at")]

        await_that(lambda: len(rows()) >= len(payloads), lambda: str(rows()))
        self.assertEqual(rows(), list(payloads))

    def remove_all(self):
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        self.client.send("stays", "anna")
        await_that(lambda: self.client.request("GET", "/status")["kept"]["messages"] == 1)
        self.client.request("DELETE", "/cluster/retention")

    def test_an_unrelated_cluster_waits_for_its_operator(self):
        self.configure(*self.archive())
        self.client.send("live", "anna")
        self.await_payloads("live")
        copy = Copy(self)
        for payload in "skipped", "chosen":
            copy.client.send(payload, "anna")
        copy.start()
        copy.await_trouble("dsmsg-bridge --take-over archive --from")
        self.client.send("still live", "anna")
        self.await_payloads("live", "still live")
        self.assertEqual(self.report()["failures"], 0)

        for wrong in (), ("--from", "0"), ("--from", "4"), ("--from", "newest"):
            self.assertEqual(copy.take_over("archive", *wrong).returncode, 2)
        self.assertEqual(copy.take_over("archive", "--from", "2").returncode, 0)
        self.await_payloads("live", "chosen", "still live")
        self.await_trouble("belongs to another cluster (")
        self.assertEqual(copy.take_over("archive", "--from", "first").returncode, 2)

    def test_a_restored_cluster_leaves_an_idle_bridge_alone(self):
        self.configure(*self.archive())
        self.client.send("shared", "anna")
        self.await_payloads("shared")
        copy = Copy(self, restored=True)
        copy.client.send("restored", "anna")
        copy.start()
        copy.await_trouble("bridge has run since the backup")
        self.await_payloads("shared")
        self.assertEqual(copy.take_over("archive").returncode, 0)
        self.await_payloads("shared", "restored")

    def test_a_restored_cluster_goes_on_by_itself_if_the_former_one_is_gone(self):
        self.configure(*self.archive())
        self.client.send("shared", "anna")
        self.await_payloads("shared")
        self.stop_bridge()
        copy = Copy(self, restored=True)
        copy.client.send("restored", "anna")
        copy.start()
        self.await_payloads("shared", "restored")

    def test_an_outbox_keeps_its_rows_from_another_cluster(self):
        insert = "INSERT INTO dsmsg_outbox (recipient, payload) VALUES ('bob', '1')"
        self.configure(*self.outbox())
        self.await_report(works=True)
        self.stop_bridge()
        self.server.ask(insert)
        copy = Copy(self)
        copy.file.write_text(copy.file.read_text().replace("[shop]", "[renamed]"))
        copy.start()
        copy.await_trouble("--take-over renamed FILE")
        self.assertEqual(self.server.number("SELECT count(*) FROM dsmsg_outbox"), 1)
        self.assertEqual(copy.take_over("renamed").returncode, 0)
        await_that(lambda: copy.client.request("GET", "/messages")["messages"])

    def test_a_loss_is_kept_until_it_is_accepted(self):
        self.send(range(5))
        self.remove_all()  # before the bridge exists, which is no loss
        self.configure(*self.archive("needed = false"))
        self.await_payloads("stays")
        self.await_report(works=True, lost=0)
        self.stop_bridge()
        self.send(range(20))
        self.remove_all()
        self.start_bridge()
        self.await_report(works=True, lost=20)
        self.stop_bridge()
        self.cluster.restart(0, 1, 2)
        self.start_bridge()
        self.await_report(works=True, lost=20)
        self.client.request("DELETE", "/bridges/archive/loss")
        self.await_report(lost=0, loss=None)

    def test_what_the_room_removes_between_kept_messages_is_a_loss(self):
        self.configure(*self.archive("needed = false"))
        self.client.send("first", "anna")
        self.await_payloads("first")
        self.stop_bridge()
        self.client.send("before", "anna")
        for _ in range(2):
            self.client.send("x" * 600_000, "camera")
        self.client.request("DELETE", "/queue/camera")
        self.client.send("after", "anna")
        self.client.request("POST", "/ordering/force_delivery", {})
        self.client.request("POST", "/cluster/room", {"bytes": 2**20})
        await_that(lambda: self.client.request("GET", "/cluster/room")["used"] < 700_000)
        self.start_bridge()
        await_that(lambda: self.report()["lost"] > 0)

    def test_the_removal_of_other_messages_is_no_loss_of_a_bridge_that_waits(self):
        self.configure(*self.archive('recipient = "bob"'))
        self.await_report(works=True)
        self.send(range(20))
        self.remove_all()
        self.client.send("selected", "bob")
        self.await_payloads("selected")
        self.await_report(seq=22, lost=0)


class TestNats(SingleServerTest):
    def test_a_stream_gets_nothing_of_another_cluster(self):
        self.serve()
        self.configure(*self.lines("to"))
        self.send_to_bob([1])
        self.assert_stream_gets([1])
        copy = Copy(self, restored=True)
        copy.client.send("skipped", "bob")
        copy.start()
        copy.await_trouble("bridge has run since the backup")
        self.send_to_bob([2])
        self.assert_stream_gets([1, 2])
        self.assertEqual(self.report()["failures"], 0)
        self.assertEqual(copy.take_over("b", "--from", "next").returncode, 0)
        copy.client.send(3, "bob")
        self.assert_stream_gets([1, 2, 3])
