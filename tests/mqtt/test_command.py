# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg mqtt` shows and changes users, clients, sessions and retained messages."""

from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from migration import ClusterCommandTest, CommandTest


class ActionsTest(ClusterCommandTest):
    def admin(self, node, *name, **more):
        return self.device(node, *name, token=self.root.secret, **more)

    def rights(self):
        return {user["name"]: sorted(user["allow"]) for user in self.objects("users")}

    def test_a_user_is_created_changed_and_deleted(self):
        rights = ["publish:a,b/%u", "subscribe:#"]
        self.mqtt("user", "lamp", "--password-file", "-", "--allow", ", ".join(rights), stdin="1\n")
        self.assertEqual(self.device(0, user="lamp", token="1").publish("a,b/lamp", "on"), 0)
        self.assertIn(" lamp ", self.mqtt("clients").stdout)

        self.write("password", "\ufeff twö \r\n")
        self.mqtt("user", "lamp", "--password-file", "password")
        self.device(1, user="lamp", token=" twö ")
        self.assertEqual(self.rights()["lamp"], rights)
        self.mqtt("user", "lamp", "--allow", "")
        self.assertEqual(self.rights()["lamp"], [])

        self.mqtt("delete-user", "lamp")
        self.assertNotIn("lamp", self.rights())
        self.assertIn("lamp", self.mqtt("delete-user", "lamp", code=1).stderr)

    def fleet(self):
        lines = (self.folder / "fleet").read_text().splitlines()
        return dict(line.rsplit(":", 1) for line in lines)

    def test_a_fleet_is_provisioned_and_a_repeat_changes_nothing(self):
        names = ["mac:ä", *(f"m{number}" for number in range(1500))]
        command = ("provision", "--out", "fleet", "--allow", "publish:m/%u")
        (counts,) = self.objects(*command, *names, "m1")
        self.assertEqual(counts, {"changed": 1501, "generated": 1501})
        self.addCleanup(self.mqtt, "delete-user", *names[:1000])
        self.addCleanup(self.mqtt, "delete-user", *names[1000:], "later")
        self.assertEqual((self.folder / "fleet").stat().st_mode & 0o777, 0o600)
        first = self.fleet()
        self.assertEqual(len(set(first.values())), len(names))
        device = self.device(1, user="mac:ä", token=first["mac:ä"])
        self.write("fleet", (self.folder / "fleet").read_text().rstrip())
        self.assertEqual(self.objects(*command, *names, "later"), [{"changed": 1, "generated": 1}])
        self.assertEqual(self.fleet(), first | {"later": self.fleet()["later"]})
        self.assertEqual(device.publish("m/mac:ä", "1"), 0)

    def test_several_commands_provision_into_one_file(self):
        names = [f"p{number}" for number in range(6)]
        with ThreadPoolExecutor(len(names)) as threads:
            list(threads.map(
                lambda name: CommandTest.mqtt(self, "provision", name, "--out", "fleet"), names))
        self.assertEqual(sorted(self.fleet()), names)
        self.mqtt("delete-user", *names)

    def test_provisioning_replaces_a_password_only_on_request(self):
        self.mqtt("user", "old", "--password-file", "-", stdin="1\n")
        self.addCleanup(self.mqtt, "delete-user", "old", "new")
        command = ("provision", "new", "old", "--out", "fleet")
        self.assertIn("--replace", self.mqtt(*command, code=1).stderr)
        self.assertEqual((self.fleet(), "new" in self.rights()), ({}, False))
        self.mqtt(*command, "--replace", "--allow", "administer", code=1)
        self.assertIn("has a different password", self.mqtt(*command, code=1).stderr)
        self.device(0, user="old", token="1")
        self.mqtt(*command, "--replace")
        self.device(0, user="old", token=self.fleet()["old"])

    def test_a_replaced_password_does_not_come_back(self):
        command = ("provision", "d1", "--out", "fleet")
        self.mqtt(*command, "d2")
        self.addCleanup(self.mqtt, "delete-user", "d1", "d2")
        old, before = (self.folder / "fleet").read_text(), self.fleet()
        self.mqtt(*command, "--replace")
        now = self.fleet()
        self.assertEqual([now[name] == before[name] for name in ("d1", "d2")], [False, True])
        self.assertEqual(len((self.folder / "fleet").read_text().splitlines()), 2)
        self.assertEqual((self.folder / "fleet").stat().st_mode & 0o777, 0o600)
        self.write("fleet", old)
        self.assertIn("--replace", self.mqtt(*command, code=1).stderr)
        self.device(0, user="d1", token=now["d1"])

    def test_an_edited_file_keeps_its_passwords(self):
        command = ("provision", "e1", "é2", "--out", "fleet")
        self.mqtt(*command)
        self.addCleanup(self.mqtt, "delete-user", "e1", "é2")
        text = (self.folder / "fleet").read_text()
        for edited in (text.encode("utf-16"), text.replace("\n", "\r").encode(),
                       text.replace("\n", " \r\n\r\n# room 1: north\r\n\t").encode("utf-8-sig")):
            (self.folder / "fleet").write_bytes(edited)
            self.assertEqual(self.objects(*command), [{"changed": 0, "generated": 0}])
        self.write("fleet", text.replace(":", ","))
        self.assertIn("Correct it", self.mqtt(*command, code=2).stderr)

    def test_provisioning_takes_no_chosen_password_and_no_open_file(self):
        self.write("fleet", "ann:hunter2\n")
        command = ("provision", "ann", "--out", "fleet")
        self.assertIn("chmod 600", self.mqtt(*command, code=2).stderr)
        (self.folder / "fleet").chmod(0o600)
        self.assertIn("line 1 of fleet is not NAME:PASSWORD", self.mqtt(*command, code=2).stderr)
        self.assertNotIn("ann", self.rights())

    def test_users_have_the_common_verbs_and_may_be_named_like_one(self):
        self.mqtt("user", "remove", "--allow", "publish:a", "--login", "certificate")
        self.mqtt("user", "set", "remove", "--allow", "publish:b")
        self.assertEqual(self.objects("user", "show", "remove")[0]["allow"], ["publish:b"])
        self.assertIn("remove", self.mqtt("users", "ls").stdout)
        self.assertIn("did you mean 'remove'", self.mqtt("user", "show", "remvoe", code=1).stderr)
        self.mqtt("users", "rm", "remove")
        self.assertNotIn("remove", self.rights())

    def test_a_retained_message_is_shown_whole_and_a_missing_one_is_named(self):
        self.assertEqual(self.admin(0).publish("long/text", "x" * 300, retain=True), 0)
        await_that(lambda: "long/text" in self.mqtt("retained", "list").stdout)
        self.assertIn("shortened", self.mqtt("retained", "long/#").stderr)
        self.assertIn("x" * 300, self.mqtt("retained", "show", "long/text").stdout)
        self.assertIn("there is no retained", self.mqtt("clear", "long/txet").stderr)
        self.mqtt("retained", "remove", "long/txet", code=1)
        self.assertEqual(self.mqtt("retained", "remove", "long/text").stderr, "")

    def test_the_empty_name_is_the_anonymous_user(self):
        self.mqtt("user", "", "--allow", "subscribe:public/#")
        self.addCleanup(self.mqtt, "delete-user", "")
        self.assertEqual(self.device(2).subscribe("public/#"), [1])
        self.assertRegex(self.mqtt("users").stdout, r"\(anonymous\) .* subscribe:public/#")

    def test_a_client_is_found_and_closed_at_any_node(self):
        devices = [self.admin(node, f"meter+{node}&") for node in range(3)]
        found = {(one["client_id"], one["node"]) for one in self.objects("clients", "meter+")}
        self.assertEqual(found, {(f"meter+{node}&", f"n{node}") for node in range(3)})
        self.assertRegex(self.mqtt("clients").stdout, r"meter\+1& +root +n1 ")
        for node, device in enumerate(devices):
            self.assertIn(f"n{node} has closed", self.mqtt("close", f"meter+{node}&").stdout)
            self.assertRaises(ConnectionError, device.message)
        self.assertEqual(self.objects("why", "meter+2&")[0]["what"], "closed")
        self.assertIn("no client", self.mqtt("close", "nobody", code=1).stderr)

    def test_why_shows_the_newest_refusal_first(self):
        for node in (0, 2, 1):
            self.attempt(node, "stranger", token="wrong")
        self.assertEqual([e["node"] for e in self.objects("why", "stranger")], ["n1", "n2", "n0"])
        self.assertRegex(self.mqtt("why").stdout, "stranger .* refused .*password")

    def test_a_session_is_shown_with_its_backlog_and_deleted(self):
        away = self.admin(0, "a tablet", lasts=600)
        away.subscribe("news/#")
        away.leave()
        for _ in range(3):
            self.admin(1).publish("news/1", "1")
        await_that(lambda: not self.objects("sessions", "a tablet")[0]["connected"])
        self.assertRegex(self.mqtt("sessions").stdout, "a tablet +root +no .* 3 +news/#")
        refused = self.mqtt("session", "remove", "a tablet", code=2)
        self.assertIn("backlog of 3 messages", refused.stderr)
        self.mqtt("delete-session", "a tablet", "--yes")
        self.mqtt("delete-session", "a tablet", code=1)
        self.assertFalse(self.admin(2, "a tablet", lasts=600).resumed)

    def test_retained_messages_are_shown_as_harmless_text_and_cleared(self):
        for topic, payload in (("r/a", "on\x1b[2J"), ("r/b", '{"t":1}'), ("r/c\u202e", b"\xff")):
            self.admin(0).publish(topic, payload, retain=True)
        self.assertRegex(
            self.mqtt("retained", "r/+").stdout,
            r'r/a +\d.* on\\u001b\[2J\nr/b .* {"t":1}\nr/c\\u202e .*octet-stream')
        self.mqtt("clear", "r/a")
        self.assertEqual(self.objects("retained", "r/a"), [])

    def test_all_retained_messages_of_a_filter_are_cleared(self):
        for branch, count in ("many/a", 1000), ("many/b", 501):
            messages = [{"topic": f"{branch}/x/{number}", "text": "on"} for number in range(count)]
            self.root.ok("POST", "/retained", {"messages": messages})
        self.root.ok("POST", "/retained", {"messages": [{"topic": "many/y", "text": "on"}]})
        self.mqtt("clear", "many/+/x/#", code=1)
        self.assertEqual(self.objects("clear", "--all", "many/+/x/#"), [{"cleared": 1501}])
        self.assertEqual(len(self.objects("retained", "many/#")), 1)

    def test_a_retained_value_is_printed_as_it_was_sent_and_none_prints_nothing(self):
        sent = '{"price":19.90,"id":123456789012345678901}'
        self.admin(0).publish("exact/price", sent, retain=True)
        await_that(lambda: sent in self.mqtt("retained", "exact/#").stdout)
        self.assertIn(f'"payload":{sent}}}', self.mqtt("retained", "exact/#", "--json").stdout)
        self.assertEqual(self.mqtt("retained", "exact/none").stdout, "")

    def test_a_payload_beyond_a_double_spoils_no_list(self):
        self.admin(0).publish("hex", "12e456", retain=True)
        self.assertIn("12e456", self.mqtt("retained").stdout)

    def test_wrong_usage_says_what_to_do_and_shows_no_password(self):
        for arguments, advice in (
            ("user ann hunter2", "--password-file"),
            ("user ann", "say what to set"),
            ("user ann --password-file -", "first line"),
            ("provision ann", "--out"),
            ("provision ann * --out fleet", "'*' cannot have a password"),
            ("provision ann --out none/fleet", "cannot open"),
            ("delete-user ann --dry-run", "is for import"),
            ("sesions", "sessions"),
            ("import", "say what to import"),
            ("import x --broker-ca x", "needs --broker"),
            (f"import --broker ann:hunter2@127.0.0.1:{self.cluster.nodes[0].port}", "ps shows"),
        ):
            with self.subTest(arguments):
                complaint = self.mqtt(*arguments.split(), code=2).stderr
                self.assertIn(advice, complaint)
                self.assertNotIn("hunter2", complaint)
