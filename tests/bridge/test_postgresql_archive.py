# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages become rows, whatever the message, the table and the server are like."""

import json
import re
import subprocess
import urllib.request
from pathlib import Path

from cluster import await_that
from dsmsg import Draft
from postgresql import PostgresTest

MANUAL = Path(__file__).parents[2] / "docs/BRIDGE.md"


def bring_back(name):
    """The manual's SQL statement that restores a message that was set aside."""
    statement = re.search("WITH back AS .*?;", MANUAL.read_text(), re.DOTALL)[0]
    return statement.replace("order-12", name)


class TestArchive(PostgresTest):
    def test_payloads_stay_what_they_are(self):
        payloads = ['"a\\u0000b"', '{"n":12345678901234567890.10}', '"it\'s \\"\\\\ {,} ü"', "null"]
        self.configure(*self.archive('recipient = "copy"'))
        for payload in payloads:
            body = f'{{"recipient":"copy","payload":{payload}}}'
            urllib.request.urlopen(f"{self.cluster.urls[0]}/send", body.encode()).close()
        self.client.send("not this", "other")
        await_that(lambda: self.server.number("SELECT count(*) FROM dsmsg_messages") == 4)
        rows = self.server.ask("SELECT payload FROM dsmsg_messages ORDER BY seq")
        self.assertEqual([payload for [payload] in rows], payloads)

    def test_retention_waits_for_a_bridge(self):
        self.configure(*self.archive())

        def retention():
            return self.client.request("GET", "/cluster/retention")

        self.await_report(works=True)
        self.server.crash()
        self.client.send_many([Draft(number, "anna") for number in range(100)])
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        self.await_trouble("PostgreSQL")
        await_that(lambda: "archive" in (retention()["waits"] or ""))
        self.assertEqual(retention()["kept"]["messages"], 100)
        self.server.start()
        await_that(lambda: retention()["kept"]["messages"] == 1)
        self.assertEqual(self.server.number("SELECT count(*) FROM dsmsg_messages"), 100)
        self.await_report(lag=0, works=True)
        self.assertIsNone(retention()["waits"])

    def test_a_stopped_bridge_holds_only_what_it_selects(self):
        self.configure(*self.archive('recipient = "orders"'))
        self.await_report(works=True)
        self.stop_bridge()
        self.client.send_many([Draft(n, "orders" if n % 10 == 0 else "noise") for n in range(100)])
        self.client.request("POST", "/cluster/retention", {"max_messages": 1})
        await_that(lambda: len(self.stored("noise")) <= 1)
        self.assertEqual(len(self.stored("orders")), 10)

    def test_a_second_program_does_no_harm(self):
        self.configure(*self.archive())
        self.client.send(0, "anna")
        self.await_rows("dsmsg_messages", 1)
        first = self.bridge
        self.start_bridge()
        self.addCleanup(first.wait)
        self.addCleanup(first.terminate)

        def one_gives_way():
            self.client.send(1, "anna")
            return "another process is running this bridge" in self.log.read_text()

        await_that(one_gives_way)
        sent = self.last_seq()
        self.await_rows("dsmsg_messages", sent)

        def told():
            return self.client.request("GET", "/bridges")["bridges"]

        await_that(lambda: [bridge["moved"] for bridge in told()] == [sent])
        self.assertTrue(told()[0]["works"])

    def test_a_late_write_of_a_killed_bridge_is_not_taken_for_a_second_program(self):
        def sessions(condition):
            return self.server.number(f"SELECT count(*) FROM pg_stat_activity WHERE {condition}")

        self.configure(*self.archive())
        self.send([0])
        self.await_rows("dsmsg_messages", 1)
        self.server.ask(
            "CREATE TABLE go ()",
            "CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN WHILE NOT EXISTS "
            "(SELECT FROM go) LOOP PERFORM pg_sleep(0.5); END LOOP; RETURN NEW; END'",
            "CREATE TRIGGER hold AFTER INSERT ON dsmsg_messages "
            "FOR EACH ROW EXECUTE FUNCTION hold()",
        )
        self.send([1])
        await_that(lambda: sessions("wait_event = 'PgSleep'"))
        self.kill_bridge()
        await_that(lambda: sessions("wait_event_type = 'Lock'"))
        self.server.ask("INSERT INTO go DEFAULT VALUES")
        self.send([2])
        self.await_rows("dsmsg_messages", 3)
        self.assertNotIn("another process", self.log.read_text())

    def ids(self, table="dsmsg_messages"):
        return [name for [name] in self.server.ask(f"SELECT msg_id FROM {table} ORDER BY seq")]

    def test_the_character_0_in_names_crosses(self):
        self.configure(*self.archive())
        self.client.send(1, "r\0", sender="s\0", key="k\0", msg_id="i\0")
        self.await_rows("dsmsg_messages", 1)
        rows = self.server.ask("SELECT msg_id, recipient, sender, key FROM dsmsg_messages")
        self.assertEqual(rows, [["i␀", "r␀", "s␀", "k␀"]])

    def test_what_the_table_refuses_is_set_aside_whole(self):
        self.server.ask(
            "CREATE TABLE dsmsg_messages (msg_id text, seq bigint, recipient varchar(3), "
            "sender text, key text, sent_at timestamptz, payload jsonb) "
            "PARTITION BY RANGE (sent_at)",
            "CREATE TABLE recent PARTITION OF dsmsg_messages "
            "FOR VALUES FROM ('2020-01-01') TO (MAXVALUE)",
            "CREATE UNIQUE INDEX ON recent (key)",
        )
        drafts = [Draft(number, "bob", msg_id=f"m{number}") for number in range(40)]
        drafts[0] = Draft("ü\0", "bob", msg_id="nul\n")
        drafts[7] = Draft(7, "bobby", msg_id="long")
        drafts[8] = Draft(8, "bob", msg_id="m8", key="k")
        drafts[39] = Draft(39, "bob", msg_id="twin", key="k")
        self.client.send_many(drafts)
        self.client.request("POST", "/send", {"recipient": "bob", "msg_id": "early", "ts": 1e9})
        self.configure(*self.archive())
        self.await_report(works=True, lag=0, moved=37, set_aside=4, failures=0)
        self.assertEqual(self.ids(), [f"m{number}" for number in range(1, 39) if number != 7])
        listed = dict(self.set_aside())
        expected = {"nul\\n (seq 1)": "Unicode", "long (seq 8)": "too long"}
        expected |= {"twin (seq 40)": "unique", "early (seq 41)": "no partition"}
        self.assertEqual(list(listed), list(expected))
        for message, words in expected.items():
            self.assertIn(words, listed[message])
        [[kept]] = self.server.ask("DELETE FROM dsmsg_refused WHERE seq = 1 RETURNING message")
        self.assertEqual(json.loads(kept)["payload"], "ü\0")
        change = "ALTER TABLE dsmsg_messages ALTER recipient TYPE text, ADD dsmsg_headers json"
        self.server.ask(change, bring_back("long"))
        self.assertIn("long", self.ids())
        self.await_report(set_aside=2)

    def test_a_database_of_another_encoding(self):
        self.use_new_database("LATIN1")
        self.configure(*self.archive())
        self.server.ask("DROP TABLE dsmsg_refused")  # as an earlier version has left it
        self.client.send_many([Draft(1, "€", msg_id="€"), Draft(2, "ü", msg_id="taken")])
        self.await_rows("dsmsg_messages", 1)
        self.assertEqual([message for message, _ in self.set_aside()], ["\\u20ac (seq 1)"])

    def test_a_trouble_of_the_table_sets_nothing_aside(self):
        self.configure(*self.archive())
        self.server.ask(
            "CREATE FUNCTION closed() RETURNS trigger LANGUAGE plpgsql "
            "AS $$ BEGIN RAISE 'closed for today'; END $$",
            "CREATE TRIGGER closed BEFORE INSERT ON dsmsg_messages "
            "FOR EACH ROW EXECUTE FUNCTION closed()",
        )
        self.send(range(3))
        self.await_trouble("closed for today")
        self.server.ask("DROP TRIGGER closed ON dsmsg_messages")
        self.await_rows("dsmsg_messages", 3)
        self.server.ask(
            "ALTER TABLE dsmsg_messages ADD tenant text NOT NULL DEFAULT ''",
            "ALTER TABLE dsmsg_messages ALTER tenant DROP DEFAULT",
        )
        self.send(range(3))
        await_that(lambda: "no value for tenant" in self.log.read_text())
        self.server.ask("ALTER TABLE dsmsg_messages DROP tenant")
        self.await_rows("dsmsg_messages", 6)
        self.assertEqual(self.set_aside(), [])

    def test_a_copy_that_is_behind_is_filled_without_a_new_message(self):
        """As behind a pooler, the connection outlives the failover."""
        self.configure(*self.archive())
        self.send(range(5))
        self.await_rows("dsmsg_messages", 5)
        behind = "DELETE FROM dsmsg_messages WHERE seq > 3; UPDATE dsmsg_positions SET seq = 3"
        self.server.ask(behind)
        self.await_rows("dsmsg_messages", 5)
        self.server.ask(behind)
        self.send([5])
        self.await_rows("dsmsg_messages", 6)
        self.assertNotIn("another process", self.log.read_text())

    def test_beginning_again_repeats_nothing_and_hides_no_other_message(self):
        self.configure(*self.archive())
        self.client.send_many([Draft(n, "bob", msg_id=f"m{n}") for n in range(3)])
        self.await_rows("dsmsg_messages", 3)
        self.server.ask(
            "UPDATE dsmsg_messages SET payload = '\"of another cluster\"' WHERE msg_id = 'm1';"
            "DELETE FROM dsmsg_messages WHERE msg_id = 'm2'; DELETE FROM dsmsg_positions"
        )
        self.await_rows("dsmsg_messages", 3)
        self.assertEqual(self.ids("dsmsg_refused"), ["m1"])

    def test_a_position_of_another_cluster_is_not_taken_for_a_restore(self):
        self.configure(*self.archive())
        self.send(range(3))
        self.await_rows("dsmsg_messages", 3)
        self.server.ask("UPDATE dsmsg_positions SET cluster_id = repeat('a', 32), seq = 1")
        self.send([3])
        self.await_trouble("another cluster")
        self.assertEqual(self.server.number("SELECT seq FROM dsmsg_positions"), 1)

    def test_retention_does_not_follow_the_position_of_another_cluster(self):
        self.create(*self.archive())
        self.server.ask("ALTER TABLE dsmsg_messages ADD CONSTRAINT none CHECK (false)")
        self.begin(*self.archive("wait-if-refused = true"))
        self.await_report(works=True)
        self.stop_bridge()
        self.server.ask("UPDATE dsmsg_positions SET cluster_id = repeat('a', 32), seq = 5000")
        self.assertEqual(self.server.number("SELECT max(seq) FROM dsmsg_positions"), 5000)
        self.send(range(100))
        self.start_bridge()
        self.await_trouble("belongs to another cluster")
        self.assertEqual(self.report()["seq"], 0)

    def test_a_lock_is_named_and_no_sessions_pile_up(self):
        self.configure(*self.archive())
        self.send([0])
        self.await_rows("dsmsg_messages", 1)
        command = ["psql", "-XAtq", self.server.address]
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        with subprocess.Popen(command, **pipes) as frozen:
            print("BEGIN; SELECT 1 FROM dsmsg_positions FOR UPDATE;", file=frozen.stdin, flush=True)
            frozen.stdout.readline()
            self.send([1])
            self.await_trouble("has held a lock")
            waiting = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
            self.assertLessEqual(self.server.number(waiting), 1)
        self.await_rows("dsmsg_messages", 2)

    def test_a_table_that_is_too_slow_for_a_page_gets_smaller_ones(self):
        self.create(*self.archive())
        self.server.ask(
            "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
            "PERFORM pg_sleep(60) FROM added HAVING count(*) > 50; RETURN NULL; END $$",
            "CREATE TRIGGER slow AFTER INSERT ON dsmsg_messages REFERENCING NEW TABLE AS added "
            "FOR EACH STATEMENT EXECUTE FUNCTION slow()",
        )
        self.send(range(60))
        self.begin(*self.archive())
        self.await_rows("dsmsg_messages", 60)
        self.assertIn("statement timeout", self.log.read_text())

    def test_a_role_with_only_its_own_schema(self):
        self.server.ask(
            "CREATE ROLE tenant LOGIN",
            "CREATE SCHEMA shop AUTHORIZATION tenant",
            "REVOKE ALL ON SCHEMA public FROM PUBLIC",
        )
        url = self.server.url("tenant")
        archive = self.archive('table = "shop.log"', url=url)
        self.configure(*archive, *self.outbox('table = "shop.outbox"', url=url))
        self.server.ask("INSERT INTO shop.outbox (recipient, payload) VALUES ('bob', '1')")
        self.await_rows("shop.log", 1)
        self.assertEqual(self.run_bridge("--create").stdout, "-- archive\n-- shop\n")

    def test_a_position_in_the_search_path_is_kept(self):
        """Earlier versions kept the position there, whatever the schema of the messages."""
        self.configure(*self.archive())
        self.send(range(2))
        self.await_rows("dsmsg_messages", 2)
        self.stop_bridge()
        self.server.ask("CREATE SCHEMA s", "CREATE TABLE s.dsmsg_positions (LIKE dsmsg_positions)")
        self.configure(*self.archive('table = "s.log"'))
        self.client.send(2, "bob", msg_id="next")
        await_that(lambda: self.ids("s.log"))
        self.assertEqual(self.ids("s.log"), ["next"])
