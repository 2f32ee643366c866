# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages of different id spaces have the same id, and each crosses to PostgreSQL and NATS."""

import re

from bridged import BridgeTest
from cluster import await_that
from dsmsg import Client
from nats_single import SingleServerTest
from postgresql import PostgresTest
from test_postgresql_archive import MANUAL

IDS = ["1", "@eu%2F%25/1", "@us/1"]


def send_thrice(test: BridgeTest) -> None:
    """The messages differ only in their id spaces."""
    for space in ({}, {"id_space": "eu/%"}, {"id_space": "us"}):
        test.send_with(None, msg_id="1", **space)


class TestPostgres(PostgresTest):
    def archived(self) -> list[str]:
        return [id for [id] in self.server.ask("SELECT msg_id FROM dsmsg_messages ORDER BY seq")]

    def test_each_is_set_aside_and_brought_back(self) -> None:
        self.create(*self.archive())
        self.server.ask("ALTER TABLE dsmsg_messages ADD CONSTRAINT none CHECK (false)")
        send_thrice(self)
        self.begin(*self.archive())
        self.await_rows("dsmsg_refused", 3)
        [statement] = re.findall("WITH back AS .*?;", MANUAL.read_text(), re.DOTALL)
        self.server.ask("ALTER TABLE dsmsg_messages DROP CONSTRAINT none")
        self.server.ask(statement.replace("msg_id = 'order-12'", "true"))
        self.assertEqual(self.archived(), IDS)

    def test_each_becomes_a_row_while_the_token_of_the_bridge_is_rotated(self) -> None:
        root = self.client.request("POST", "/tokens", {"name": "root", "allow": ["administer"]})
        self.client = Client(self.cluster.addresses, token=root["token"])
        own = {"name": "own", "allow": ["read:bob", "consume:archive"]}
        file = self.file.with_name("token")
        file.write_text(self.client.request("POST", "/tokens", own)["token"])
        self.configure('token-file = "token"', *self.archive('recipient = "bob"'))
        await_that(self.report)
        file.write_text(self.client.request("POST", "/tokens/own/rotate", {})["token"])
        self.client.request("PUT", "/tokens/own", {"overlap": 0})
        send_thrice(self)
        self.await_rows("dsmsg_messages", 3)
        self.assertEqual(self.archived(), IDS)
        self.assertNotIn("HTTP 401", self.log.read_text())


class TestNats(SingleServerTest):
    def test_the_stream_takes_none_for_a_duplicate(self) -> None:
        self.serve()
        send_thrice(self)
        self.configure(*self.lines("to"))
        self.await_report(moved=3)
        headers = "".join(message[1] for message in self.server.messages("S"))
        written = [id.replace("%", "%25") for id in IDS]
        self.assertEqual(re.findall(r"Nats-Msg-Id: (\S+)", headers), written)
