# SPDX-License-Identifier: GPL-3.0-or-later
"""Headers cross to an archive and from an outbox, and tables without them go on working."""

import json
import re

from bridged import HEADERS
from cluster import await_that
from postgresql import PostgresTest

BYTES = {"content_type": "image/png", "base64": "/wAB"}


class TestHeaders(PostgresTest):
    def test_headers_and_bytes_come_back_from_the_archive(self) -> None:
        self.configure(*self.archive('recipient = "bob"'), *self.outbox())
        headers = {**HEADERS, "\0": "0"}
        self.send_with(headers, BYTES)
        self.send_with(None)
        self.await_rows("dsmsg_messages", 2)
        rows = self.server.ask("SELECT dsmsg_headers FROM dsmsg_messages ORDER BY seq")
        self.assertEqual([json.loads(text) for [text] in rows], [headers, {}])
        self.server.ask(
            "INSERT INTO dsmsg_outbox (recipient, payload, dsmsg_headers) "
            "SELECT 'back', payload, dsmsg_headers FROM dsmsg_messages ORDER BY seq"
        )
        self.assertEqual(self.await_headers(2, "back"), [list(headers.items()), []])
        self.assertEqual(self.stored("back")[0]["payload"], BYTES)
        self.assertNotIn("omits", self.log.read_text())

    def test_tables_of_an_earlier_version_work_for_a_role_that_cannot_alter_them(self) -> None:
        """Both have a column `headers` of the user's, and their encoding has no euro sign."""
        self.use_new_database("LATIN1")
        self.create(*self.archive(), *self.outbox())
        change = "ALTER TABLE {} DROP dsmsg_headers, ADD headers text DEFAULT 'mine'"
        self.server.ask(
            change.format("dsmsg_messages"),
            change.format("dsmsg_outbox"),
            "CREATE ROLE mover LOGIN",
            "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO mover",
        )
        self.send_with({"trace": "1"}, msg_id="first")
        self.send_with({"trace": "€"})
        self.insert("('bob', '3')")
        url = self.server.url("mover")
        self.configure(*self.archive(url=url), *self.outbox(url=url))
        self.await_rows("dsmsg_messages WHERE headers = 'mine'", 3)
        self.assertEqual(self.await_headers(3)[2], [("headers", "mine")])
        [line] = [one for one in self.log.read_text().splitlines() if "omits headers" in one]
        self.assertIn("message first", line)
        self.stop_bridge()
        self.server.ask(re.search("ALTER TABLE .* json", line)[0])
        self.start_bridge()
        self.send_with({"trace": "4"})
        self.await_rows("dsmsg_messages WHERE dsmsg_headers->>'trace' = '4'", 1)

    def test_a_column_of_another_name_and_type(self) -> None:
        self.create(*self.archive())
        lines = self.archive('headers-column = "meta"')
        self.assertRegex(self.refusal(*lines), '^1 .*no column "meta"')
        self.server.ask("ALTER TABLE dsmsg_messages ADD meta jsonb NOT NULL")
        self.send_with({"zero": "\0"}, msg_id="zero")
        self.send_with({"trace": "1"})
        self.send_with(None)
        self.configure(*lines)
        self.await_rows("dsmsg_messages", 2)
        rows = self.server.ask("SELECT meta FROM dsmsg_messages ORDER BY seq")
        self.assertEqual(rows, [['{"trace": "1"}'], ["{}"]])
        [[kept]] = self.server.ask("SELECT message FROM dsmsg_refused")
        self.assertEqual(json.loads(kept)["headers"], {"zero": "\0"})

    def test_a_row_with_wrong_headers_stays_until_it_is_corrected(self) -> None:
        self.server.ask("CREATE TABLE dsmsg_outbox (id serial, payload json, headers text)")
        self.configure(*self.outbox('recipient = "bob"', 'headers-column = "headers"'))
        wrong = ['{"a":"1"},"recipient":"eve"', '{"a":{}}', '{"":"1"}', '"a"']
        wrong += [json.dumps({"a": ["1"] * 257}), json.dumps({"a": "x" * 65536})]
        right = ['[["b",1],["a",true]]', '{"a":null}', "null", ""]
        self.insert(*(f"('1', '{text}')" for text in wrong + right), columns="payload, headers")
        self.assertEqual(self.await_headers(4), [[("b", "1"), ("a", "true")], [], [], []])
        await_that(lambda: len(self.set_aside()) == len(wrong))
        for _, reason in self.set_aside():
            self.assertIn("header", reason)
        self.await_rows("dsmsg_outbox", len(wrong))
        self.server.ask("""UPDATE dsmsg_outbox SET headers = '{"a":"1"}', refused = NULL""")
        self.assertEqual(self.await_headers(10)[4:], [[("a", "1")]] * len(wrong))
