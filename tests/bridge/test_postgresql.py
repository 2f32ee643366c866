# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages cross the bridge once and in order, whichever process is killed."""

from bridged import ASYNC, MESSAGES
from cluster import await_that
from postgresql import PostgresTest


class TestKills(PostgresTest):
    def test_messages_become_rows(self):
        self.configure(*self.archive())
        self.in_parts(self.send)
        count = "SELECT count(*) FROM dsmsg_messages"
        await_that(lambda: self.server.number(count) >= MESSAGES)
        rows = self.server.ask("SELECT recipient, payload FROM dsmsg_messages ORDER BY seq")
        self.assert_in_order([(recipient, int(payload)) for recipient, payload in rows])

    def test_rows_become_messages(self):
        self.configure(*self.outbox())
        insert = (
            "INSERT INTO dsmsg_outbox (recipient, payload) "
            "SELECT (ARRAY['anna','ben','cleo','dora'])[n % 4 + 1], to_json(n) "
            "FROM generate_series({}, {}) AS n ORDER BY n"
        )
        self.in_parts(lambda part: self.server.ask(insert.format(part[0], part[-1])))
        await_that(lambda: self.server.number("SELECT count(*) FROM dsmsg_outbox") == 0)
        self.assert_in_order(self.received())


class TestKillsInAsync(TestKills):
    options = ASYNC
