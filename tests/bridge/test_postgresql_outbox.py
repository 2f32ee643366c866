# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows become messages, from outboxes as people have them."""

import unittest
import urllib.request

from cluster import SMALL_MESSAGES, await_that
from dsmsg import Refused
from ports import free_port
from postgresql import PGBOUNCER, PostgresTest

DEBEZIUM = (
    "CREATE TABLE outbox (id uuid PRIMARY KEY, aggregatetype varchar(255) NOT NULL, "
    "aggregateid varchar(255) NOT NULL, type varchar(255) NOT NULL, payload jsonb)"
)


class TestOutbox(PostgresTest):
    options = (*PostgresTest.options, *SMALL_MESSAGES)

    def test_a_refused_row_holds_up_no_other(self):
        self.configure(*self.outbox())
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

    def test_a_recipient_without_room_holds_up_no_other(self):
        quota = {"recipient": "hog", "max_messages": 1, "quota": True}
        self.client.request("POST", "/cluster/retention", quota)

        def is_refused():
            try:
                self.client.send(0, "hog", msg_id="first")
            except Refused:
                return True
            return False

        await_that(is_refused)
        self.configure(*self.outbox())
        self.insert("('hog', '1'), ('bob', '2'), ('hog', '3')")
        await_that(lambda: self.stored("bob"))
        self.await_rows("dsmsg_outbox", 2)
        self.client.request("DELETE", "/cluster/retention?recipient=hog")
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual([message["payload"] for message in self.stored("hog")], [0, 1, 3])

    def test_the_layout_of_debezium(self):
        insert = (
            "INSERT INTO outbox SELECT gen_random_uuid(), 'order', 'o' || n % 3, 'Made', "
            "to_jsonb(nullif(n, 99)) FROM generate_series({}, {}) AS n RETURNING id"
        )
        ids = self.server.ask(DEBEZIUM, insert.format(0, 49))
        self.assertRegex(
            self.refusal(*self.outbox('table = "outbox"')),
            "^1 .*no column recipient. Set recipient-column to one of aggregateid, ",
        )
        columns = ['recipient-column = "aggregatetype"', 'key-column = "aggregateid"']
        self.begin(*self.outbox('table = "outbox"', *columns))
        self.await_trouble("needs a column dsmsg_order")
        self.assertIn("Set existing-rows", self.run_bridge("--create").stderr)
        self.stop_bridge()
        self.begin(*self.outbox('table = "outbox"', 'existing-rows = "unsent"', *columns))
        self.assertIn("ADD COLUMN", self.run_bridge("--create").stdout)
        ids += self.server.ask(insert.format(50, 99))
        self.await_rows("outbox", 0)
        messages = self.stored("order")
        self.assertEqual([[message["msg_id"]] for message in messages], ids)
        self.assertEqual([message["payload"] for message in messages], [*range(99), None])
        self.assertEqual((messages[4]["key"], messages[4]["headers"]), ("o1", {"type": "Made"}))

    def test_rows_that_were_sent_stay_and_ignored_columns_are_dropped(self):
        self.server.ask(
            "CREATE TABLE t (id serial, recipient text, payload text, done bool, n int, note text)",
            "INSERT INTO t (recipient, payload, done) VALUES ('bob', '1', true)",
        )
        settings = ('table = "t"', 'existing-rows = "sent"', 'ignore-columns = "done"')
        self.configure(*self.outbox(*settings))
        self.server.ask("INSERT INTO t (recipient, payload, done, n) VALUES ('bob', '2', false, 7)")
        [message] = await_that(lambda: self.stored("bob"))
        self.assertEqual((message["payload"], message["headers"]), (2, {"n": "7"}))
        self.await_rows("t", 1)
        self.await_report(works=True, set_aside=0)

    def test_what_cannot_be_used_is_refused_at_the_start(self):
        self.server.ask("CREATE TABLE t (id serial, recipient text, payload text, done bool)")
        for setting, complaint in (
            ('msg-id-column = "id"', "^1 .*may give a number in id twice"),
            ('key-column = "kye"', "^1 .*no column kye"),
            ('refused-column = "done"', "^1 .*cannot keep a reason"),
            ('recipient = "a"\nrecipient-column = "b"', "^2 .*not both"),
        ):
            self.assertRegex(self.refusal(*self.outbox('table = "t"', setting)), complaint)
        self.assertRegex(self.refusal(*self.archive('id-column = "a"')), "^2 .*for an outbox")
        columns = "SELECT count(*) FROM information_schema.columns WHERE table_name = 't'"
        self.assertEqual(self.server.number(columns), 4)

    def test_text_stays_text_and_chooses_no_field(self):
        self.use_new_database("SQL_ASCII")
        self.server.ask("CREATE TABLE dsmsg_outbox (id serial, recipient text, payload text)")
        self.configure(*self.outbox())
        texts = ["""'1,"recipient":"other"'""", """'{"a": 1}'""", "''", "E'\\xff'", "NULL"]
        nobody = ["('', '1')", "(NULL, '2')", "(E'\\xff', '3')", "('dsmsg.audit', '4')"]
        self.insert(*nobody, *(f"('bob', {text})" for text in texts))
        self.await_report(set_aside=4, lag=0, moved=5)
        binary = {"content_type": "application/octet-stream", "base64": "/w=="}
        self.assertEqual(self.payloads(), ['1,"recipient":"other"', {"a": 1}, "", binary, None])
        self.assertEqual(self.last_seq(), 5)
        for (_, reason), words in zip(self.set_aside(), 2 * ["no recipient"] + ["UTF-8", "audit"]):
            self.assertIn(words, reason)
        self.server.ask("UPDATE dsmsg_outbox SET recipient = 'bob', refused = NULL")
        self.await_report(set_aside=0, moved=9)

    def test_rows_of_any_size(self):
        self.server.ask("CREATE TABLE dsmsg_outbox (id serial, payload text)")
        self.configure(*self.outbox('recipient = "bob"'))
        sizes = [1_000_000] * 6 + [1_100_000, 30_000_000, 70_000_000, 0]
        self.insert(*(f"(repeat('x', {size}))" for size in sizes), columns="payload")
        self.await_report(set_aside=3, lag=0, moved=7, failures=0)
        self.assertEqual([len(text) for text in self.payloads()], sizes[:6] + [0])

    def test_large_rows_are_not_unpacked_again_for_each_row_before_them(self):
        rows = 12
        self.server.ask(
            "CREATE TABLE orders (id serial PRIMARY KEY, msg_id text DEFAULT gen_random_uuid(), "
            "payload text, refused text)",
            "CREATE SEQUENCE unpacked",
            "CREATE FUNCTION counted(text) RETURNS text STABLE LANGUAGE plpgsql AS "
            "$$ BEGIN PERFORM nextval('unpacked'); RETURN $1; END $$",
            "CREATE VIEW dsmsg_outbox AS "
            "SELECT id, msg_id, counted(payload) AS payload, refused FROM orders",
            "INSERT INTO orders (payload) "
            f"SELECT repeat('x', 4000000) FROM generate_series(1, {rows})",
        )
        self.configure(*self.outbox('recipient = "bob"'))
        self.await_report(set_aside=rows, lag=0)
        self.assertLessEqual(self.server.number("SELECT last_value FROM unpacked"), 8 * rows)

    def test_bytes_come_back_as_they_were(self):
        self.server.ask("CREATE TABLE dsmsg_outbox (id serial, payload bytea)")
        self.configure(*self.outbox('recipient = "bob"'))
        values = [b" 1", b"1", b"\xef\xbb\xbfA", b"\x08\x01", b"", b'{"a": 1}']
        self.insert(*(f"('\\x{value.hex()}')" for value in values), columns="payload")
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads()[-1], {"a": 1})
        leader = self.cluster.urls[self.cluster.leader()]
        for seq, value in enumerate(values, 1):
            with urllib.request.urlopen(f"{leader}/messages/{seq}/body") as body:
                self.assertEqual(body.read(), value)

    def test_an_id_stays_taken_when_its_message_is_removed(self):
        """Also tests a column that is too short for the reason."""
        columns = "id serial, msg_id text, recipient text, payload json, refused varchar(20)"
        self.server.ask(f"CREATE TABLE dsmsg_outbox ({columns})")
        self.assertIn("CREATE INDEX", self.configure(*self.outbox()))
        self.client.send("created", "bob", msg_id="order")
        self.client.send("kept", "eve")
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        await_that(lambda: not self.payloads())
        rows = [f"""('order', 'bob', '"{payload}"')""" for payload in ("created", "cancelled")]
        self.insert(*rows, columns="msg_id, recipient, payload")
        left = [['"cancelled"', "the id belongs to an"]]
        await_that(lambda: self.server.ask("SELECT payload, refused FROM dsmsg_outbox") == left)

    def test_a_row_without_an_id_gets_one_that_it_keeps(self):
        self.create(*self.outbox())
        self.server.ask(
            "ALTER TABLE dsmsg_outbox ALTER msg_id DROP NOT NULL",
            "CREATE RULE stays AS ON DELETE TO dsmsg_outbox DO INSTEAD NOTHING",
        )
        self.insert("(NULL, 'bob', '1')", "('', 'bob', '2')", columns="msg_id, recipient, payload")
        self.begin(*self.outbox())
        await_that(lambda: self.report().get("failures", 0) > 1)
        self.assertIn("DELETE has no effect", self.report()["trouble"])
        self.server.ask("DROP RULE stays ON dsmsg_outbox")
        self.await_rows("dsmsg_outbox", 0)
        self.assertEqual(self.payloads(), [1, 2])

    def test_a_trigger_that_undoes_the_id_is_named(self):
        self.create(*self.outbox())
        self.server.ask(
            "CREATE FUNCTION f() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN OLD; END $$",
            "CREATE TRIGGER t BEFORE UPDATE ON dsmsg_outbox FOR EACH ROW EXECUTE FUNCTION f()",
        )
        self.insert("('', 'bob', '1')", columns="msg_id, recipient, payload")
        self.begin(*self.outbox())
        self.await_trouble("UPDATE has no effect")

    def test_rights_that_are_missing_are_named(self):
        self.create(*self.outbox())
        self.insert("('bob', '1')", "('', '2')")
        self.server.ask("CREATE ROLE relay LOGIN", "GRANT SELECT ON dsmsg_outbox TO relay")
        self.server.ask("ALTER TABLE dsmsg_outbox ENABLE ROW LEVEL SECURITY")
        self.begin(*self.outbox(url=self.server.url("relay")))
        for words, remedy in (
            ("hides all", "CREATE POLICY s ON {0} FOR SELECT USING (true)"),
            ("permission denied", "GRANT ALL ON {0} TO relay"),
            ("DELETE has no effect", "CREATE POLICY d ON {0} FOR DELETE USING (true)"),
            ("UPDATE has no effect", "CREATE POLICY u ON {0} FOR UPDATE USING (true)"),
        ):
            await_that(lambda words=words: words in self.log.read_text())
            self.server.ask(remedy.format("dsmsg_outbox"))
        self.await_report(works=True, set_aside=1)
        self.assertEqual(self.payloads(), [1])

    def test_two_phase_commit_also_where_an_earlier_version_has_made_the_table(self):
        self.create(*self.outbox())
        self.server.ask(
            "CREATE FUNCTION dsmsg_tell_bridge() RETURNS trigger LANGUAGE plpgsql "
            "AS $$ BEGIN PERFORM pg_notify('dsmsg_outbox', ''); RETURN NULL; END $$",
            "CREATE TRIGGER dsmsg_tell_bridge AFTER INSERT ON dsmsg_outbox "
            "FOR EACH STATEMENT EXECUTE FUNCTION dsmsg_tell_bridge()",
        )
        self.configure(*self.outbox())
        insert = "INSERT INTO dsmsg_outbox (recipient, payload) VALUES ('bob', '1')"
        self.server.ask("BEGIN", insert, "PREPARE TRANSACTION 'x'")
        self.insert("('bob', '2')")
        await_that(self.payloads)
        self.server.ask("COMMIT PREPARED 'x'")
        await_that(lambda: self.payloads() == [2, 1])

    @unittest.skipUnless(PGBOUNCER, "PgBouncer is not installed")
    def test_nothing_stays_behind_in_a_pooler(self):
        pooler, port = self.server.pooler()
        self.addCleanup(pooler.wait)
        self.addCleanup(pooler.terminate)
        url = self.server.url(port=port)
        session = (
            "SELECT name, setting FROM pg_settings",
            "SELECT pg_listening_channels()",
            "SELECT name FROM pg_prepared_statements",
        )
        before = self.server.ask(*session, url=url)
        self.create(*self.archive(url=url))
        self.server.ask("ALTER TABLE dsmsg_messages ADD CHECK (recipient = 'bob')")
        self.configure(*self.archive(url=url), *self.outbox(url=url))
        self.insert("('bob', '1')", "('eve', '2')", "('bob', '3')")
        self.await_rows("dsmsg_messages", 2)
        self.assertEqual(self.server.ask(*session, url=url), before)
        self.assertNotIn("does not work", self.log.read_text())

    def test_the_address_means_what_it_means_to_psql(self):
        self.server.ask("CREATE ROLE guarded LOGIN SUPERUSER PASSWORD 'a;b#c d'")
        port, name = self.server.port, self.server.database
        hosts = f"127.0.0.1:{free_port()},127.0.0.1:{port}"
        for url in (
            f"postgres://guarded:a;b#c%20d@{hosts}/{name}?target_session_attrs=read-write",
            f"host=127.0.0.1 port={port} dbname={name} user=guarded password='a;b#c d'",
        ):
            self.create(*self.outbox(url=url))
            self.server.ask("DROP TABLE dsmsg_outbox")
        complaint = self.refusal(*self.outbox(url=f"postgresql://guarded:se%zcret@{hosts}/a"))
        self.assertRegex(complaint, "^2 .*line 2: database must be")
        self.assertNotIn("cret", complaint)
