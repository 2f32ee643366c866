# SPDX-License-Identifier: GPL-3.0-or-later
"""A bridge waits at whatever is not the message's fault, and says so. PostgreSQL is the example."""

import json
import threading

from bridged import ASYNC
from cluster import await_that
from dsmsg import Client, Draft
from postgresql import PostgresTest
from relay import Relay, answer


class TestObstacles(PostgresTest):
    options = (*ASYNC, "--fault-injection")

    def relay_to(self, port):
        relay = Relay(port)
        self.addCleanup(relay.close)
        return relay

    def begin_behind_a_proxy(self, *lines):
        proxy = self.relay_to(self.cluster.nodes[self.cluster.leader()].port)
        self.cluster.addresses = proxy.url
        self.configure(*lines)
        return proxy

    def token(self, name, *rights):
        """Creates a token, and also writes it to the file "token"."""
        token = self.client.request("POST", "/tokens", {"name": name, "allow": rights})["token"]
        self.file.with_name("token").write_text(token)
        return token

    def test_a_row_outlives_a_leader_that_alone_had_it(self):
        proxy = self.begin_behind_a_proxy(*self.outbox())
        self.await_report(works=True)
        leader = self.cluster.leader()
        followers = [node for node in range(3) if node != leader]

        def kill_followers(data):
            if data.startswith(b"POST /send"):
                proxy.intercept = lambda data: None
                self.cluster.kill(*followers)

        proxy.intercept = kill_followers
        self.insert("('bob', '1')")
        alone = Client(self.cluster.urls[leader])
        await_that(lambda: "Leader" not in alone.request("GET", "/status").values())
        self.assertEqual(self.server.number("SELECT count(*) FROM dsmsg_outbox"), 1)
        self.cluster.kill(leader)
        for node in followers:
            self.cluster.restart(node)
        self.stop_bridge()
        self.cluster.addresses = ",".join(self.cluster.urls)
        self.begin(*self.outbox())
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads(), [1])

    def test_a_row_without_room_waits_and_is_not_overtaken(self):
        proxy = self.begin_behind_a_proxy(*self.outbox())
        full = {"status": "error", "code": "no_room", "reason": "full", "outcome": "rejected"}
        proxy.intercept = lambda data: b'"first"' in data and answer(507, json.dumps(full))
        self.insert("('bob', '\"first\"')", "('bob', '2')", "('bob', '3')")
        await_that(lambda: len(proxy.requests('POST /send[? ].*"first"')) >= 2)
        self.assertEqual(self.payloads(), [])
        proxy.intercept = lambda data: None
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads(), ["first", 2, 3])

    def test_no_answer_of_a_proxy_is_a_refusal(self):
        proxy = self.begin_behind_a_proxy(*self.outbox())
        tls_only = {"status": "error", "reason": "this node takes TLS only", "outcome": "rejected"}
        answers = [(404, "<html>"), (400, json.dumps(tls_only)), (413, '{"message":"too long"}')]
        for number, (status, body) in enumerate(answers, 1):
            # Only the first of the rows is hindered: the others must not overtake it.
            proxy.intercept = lambda data, no=answer(status, body): b'"first"' in data and no
            self.insert("('bob', '\"first\"')", "('bob', '2')", "('bob', '3')")
            self.await_report(works=False)
            proxy.intercept = lambda data: None
            self.await_report(works=True)
            self.await_rows("dsmsg_outbox", 0)
            self.assertEqual(self.payloads(), ["first", 2, 3] * number)
        self.assertEqual(self.set_aside(), [])

    def test_a_missing_right_lets_no_message_pass_or_overtake(self):
        self.client = Client(self.cluster.addresses, token=self.token("root", "administer"))
        self.create(*self.outbox())
        rows = ["('bob', NULL, '1')", "('bob', 'shop', '2')", "('bob', NULL, '3')"]
        self.insert(*rows, columns="recipient, sender, payload")
        rounds = [("send:bobb", "send:bob", []), ("send:bob", "as:shop", [1])]
        for number, (right, missing, stored) in enumerate(rounds):
            self.token(f"t{number}", right, "consume:shop")
            self.begin('token-file = "token"', *self.outbox())
            self.await_trouble(missing)
            self.assertEqual(self.payloads(), stored)
            self.stop_bridge()
        self.token("t", "send:bob", "as:sh*", "consume:shop")
        self.start_bridge()
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads(), [1, 2, 3])

    def test_messages_that_the_token_may_not_read_are_passed_only_on_request(self):
        self.client = Client(self.cluster.addresses, token=self.token("root", "administer"))
        self.token("narrow", "read:anna", "consume:archive")
        self.send(range(5))
        self.configure('token-file = "token"', *self.archive())
        self.await_trouble("read:*")
        self.stop_bridge()
        self.begin('token-file = "token"', *self.archive("only-readable = true"))
        self.await_report(lag=0, moved=2)
        self.stop_bridge()
        self.token("wide", "read", "consume:archive")
        self.begin('token-file = "token"', *self.archive())
        self.send(range(4))
        self.await_rows("dsmsg_messages", 6)

    def test_a_bridge_waits_when_its_token_loses_the_right_to_read(self):
        self.client = Client(self.cluster.addresses, token=self.token("root", "administer"))
        self.token("reader", "read", "consume:archive")
        self.configure('token-file = "token"', *self.archive())
        self.client.send(1, "bob")
        self.await_rows("dsmsg_messages", 1)
        self.client.request("PUT", "/tokens/reader", {"allow": ["read:anna", "consume:archive"]})
        self.client.send(2, "bob")
        self.client.send(3, "anna")
        self.await_trouble("read:*")
        self.client.request("PUT", "/tokens/reader", {"allow": ["read", "consume:archive"]})
        self.await_rows("dsmsg_messages", 3)

    def test_a_filter_needs_the_right_to_all_that_it_matches(self):
        self.assertRegex(self.refusal(*self.archive('filter = "a/#/b"')), r"^2 .*line \d+.*#")
        contradiction = self.archive('filter = "a/#"', 'recipient = "b"')
        self.assertRegex(self.refusal(*contradiction),
                         r"^2 .*line \d+.*no message would be forwarded")
        self.client = Client(self.cluster.addresses, token=self.token("root", "administer"))
        for recipient in ("shop", "shop/orders", "shopping"):
            self.client.send(recipient, recipient)
        lines = ('token-file = "token"', *self.archive('filter = "shop/#"'))
        self.token("narrow", "read:shop/*", "consume:archive")
        self.configure(*lines)
        self.await_trouble("lacks the right read:shop, which the filter shop/# needs")
        self.stop_bridge()
        self.token("wide", "read:shop/*", "read:shop", "consume:archive")
        self.begin(*lines)
        self.await_rows("dsmsg_messages", 2)

    def test_retention_does_not_wait_for_messages_that_a_bridge_does_not_want(self):
        self.configure(*self.archive('recipient = "bob"'))
        self.client.send(0, "bob")
        self.client.send_many([Draft(number, "anna") for number in range(10)])
        self.await_report(lag=0, seq=11)
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        await_that(lambda: self.client.request("GET", "/messages")["first_seq"] == 11)
        self.client.send(1, "bob")
        self.await_rows("dsmsg_messages", 2)
        self.assertEqual(self.log.read_text(), "")

    def test_a_new_row_under_the_id_of_a_sent_one_is_not_deleted(self):
        proxy = self.begin_behind_a_proxy(*self.outbox())
        is_replaced = threading.Event()

        def replace_row(data):
            if data.startswith(b"POST /send") and not is_replaced.is_set():
                self.server.ask("TRUNCATE dsmsg_outbox RESTART IDENTITY")
                self.insert("('bob', '2')")
                is_replaced.set()

        proxy.intercept = replace_row
        self.insert("('bob', '1')")
        await_that(is_replaced.is_set)
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads(), [1, 2])

    def test_a_silent_connection_is_given_up(self):
        relay = self.relay_to(self.server.port)
        url = self.server.url(port=relay.port)
        self.configure(*self.archive(url=url), *self.outbox(url=url))
        self.insert("('bob', '1')")
        self.await_rows("dsmsg_messages", 1)
        # The archive's session has written the position, and waits in vain for the COMMIT.
        relay.cut_before = lambda data: b"INSERT INTO" in data and data.rindex(b"COMMIT")
        self.client.send(2, "bob", ack="quorum")
        await_that(lambda: relay.cut_before is None)
        self.insert("('bob', '3')")
        self.await_rows("dsmsg_messages", 3)
        self.assertEqual(self.log.read_text().count("has been silent"), 2)

    def test_an_idle_bridge_notices_a_server_that_is_gone_and_tells_its_own_end(self):
        self.configure(*self.archive())
        self.await_report(works=True)
        self.server.crash()
        self.await_trouble("PostgreSQL")
        self.server.start()
        self.await_report(works=True)
        self.stop_bridge()
        self.await_trouble("was stopped")

    def test_a_node_that_is_cut_off_is_left(self):
        alone = (self.cluster.leader() + 1) % 3
        others = [url for node, url in enumerate(self.cluster.urls) if node != alone]
        self.cluster.addresses = ",".join([self.cluster.urls[alone], *others])
        self.configure(*self.archive())
        self.await_report(works=True)
        cut = {"kind": "partition", "for_s": 120}
        Client(self.cluster.urls[alone]).request("POST", "/faults", cut)
        self.client = Client(",".join(others))
        self.send([0])
        self.await_rows("dsmsg_messages", 1)


class TestWiderQuorum(PostgresTest):
    options = (*ASYNC, "--quorum", "3", "--write-timeout", "1")

    def test_a_row_whose_id_is_taken_is_not_deleted_while_a_node_is_down(self):
        self.client.send(1, "bob", ack="quorum", msg_id="taken")
        self.cluster.kill((self.cluster.leader() + 1) % 3)
        self.configure(*self.outbox())
        self.insert("('taken', 'bob', '2')", columns="msg_id, recipient, payload")
        await_that(lambda: "does not work" in self.log.read_text())
        self.assertEqual(self.server.number("SELECT count(*) FROM dsmsg_outbox"), 1)
