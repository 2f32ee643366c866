# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages cross the bridge once and in order, whoever dies on the way."""

import unittest
import urllib.request

from bridged import MESSAGES, BridgeTest
from cluster import await_that
from dsmsg import Draft
from postgresql import Server, program


@unittest.skipUnless(program("initdb"), "PostgreSQL is not installed")
class TestPostgresql(BridgeTest):
    def setUp(self):
        super().setUp()
        server = Server()
        self.addCleanup(server.stop)
        self.set_up_bridge(server)

    def configure(self, *lines):
        super().configure(*lines, f'database = "{self.server.address}"')

    def test_messages_become_rows(self):
        self.configure("[archive]", 'to = "postgresql"')
        self.in_parts(self.send)
        count = "SELECT count(*) FROM dsmsg_messages"
        await_that(lambda: self.server.number(count) >= MESSAGES)
        rows = self.server.ask("SELECT recipient, payload FROM dsmsg_messages ORDER BY seq")
        self.assert_in_order([(recipient, int(payload)) for recipient, payload in rows])

    def test_rows_become_messages(self):
        self.configure("[shop]", 'from = "postgresql"')
        insert = (
            "INSERT INTO dsmsg_outbox (recipient, payload) "
            "SELECT (ARRAY['anna','ben','cleo','dora'])[n % 4 + 1], to_json(n) "
            "FROM generate_series({}, {}) AS n ORDER BY n"
        )
        self.in_parts(lambda part: self.server.ask(insert.format(part[0], part[-1])))
        await_that(lambda: self.server.number("SELECT count(*) FROM dsmsg_outbox") == 0)
        self.assert_in_order(self.received())

    def test_payloads_stay_what_they_are(self):
        payloads = ['"a\\u0000b"', '{"n":12345678901234567890.10}', '"it\'s \\"\\\\ {,} ü"', "null"]
        self.configure("[archive]", 'to = "postgresql"', 'recipient = "copy"')
        for payload in payloads:
            body = f'{{"recipient":"copy","payload":{payload}}}'
            urllib.request.urlopen(f"{self.cluster.urls[0]}/send", body.encode()).close()
        self.client.send("not this", "other")
        await_that(lambda: self.server.number("SELECT count(*) FROM dsmsg_messages") == 4)
        rows = self.server.ask("SELECT payload FROM dsmsg_messages ORDER BY seq")
        self.assertEqual([payload for [payload] in rows], payloads)

    def test_retention_waits_for_a_bridge_that_is_needed(self):
        self.configure("[archive]", 'to = "postgresql"', "needed = true")

        def told():
            return self.client.request("GET", "/bridges")["bridges"]

        def retention():
            return self.client.request("GET", "/cluster/retention")

        await_that(lambda: told() and told()[0]["works"])
        self.server.crash()
        self.client.send_many([Draft(number, "anna") for number in range(100)])
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        await_that(lambda: "PostgreSQL" in (told()[0]["trouble"] or ""))
        await_that(lambda: "archive" in (retention()["waits"] or ""))
        self.assertEqual(retention()["kept"]["messages"], 100)
        self.server.start()
        await_that(lambda: retention()["kept"]["messages"] == 1)
        self.assertEqual(self.server.number("SELECT count(*) FROM dsmsg_messages"), 100)
        await_that(lambda: told()[0]["lag"] == 0 and told()[0]["works"])
        self.assertIsNone(retention()["waits"])

    def test_a_second_program_does_no_harm(self):
        self.configure("[archive]", 'to = "postgresql"')
        count = "SELECT count(*) FROM dsmsg_messages"
        self.client.send(0, "anna")
        await_that(lambda: self.server.number(count) == 1)
        first = self.bridge
        self.start_bridge()
        self.addCleanup(first.wait)
        self.addCleanup(first.terminate)

        def one_gives_way():
            self.client.send(1, "anna")
            return "another program works on this bridge" in self.log.read_text()

        await_that(one_gives_way)
        sent = self.last_seq()
        await_that(lambda: self.server.number(count) == sent)

        def told():
            return self.client.request("GET", "/bridges")["bridges"]

        await_that(lambda: [bridge["moved"] for bridge in told()] == [sent])
        self.assertTrue(told()[0]["works"])

    def test_a_refused_row_holds_up_no_other(self):
        self.configure("[shop]", 'from = "postgresql"')
        self.server.ask(
            "INSERT INTO dsmsg_outbox (msg_id, recipient, payload) VALUES "
            "('one', 'bob', '1'), ('one', 'bob', '2'), "
            "(repeat('x', 300), 'bob', '3'), ('four', 'bob', '4')"
        )
        await_that(lambda: len(self.stored("bob")) == 2)
        rest = "SELECT payload, refused FROM dsmsg_outbox ORDER BY id"
        await_that(lambda: all(len(row) == 2 and row[1] for row in self.server.ask(rest)))
        rows = self.server.ask(rest)
        self.assertEqual([payload for payload, _ in rows], ["2", "3"])
        self.assertIn("belongs to another message", rows[0][1])
        self.assertIn("256", rows[1][1])
        self.assertNotIn("tries again", self.log.read_text())


if __name__ == "__main__":
    unittest.main()
