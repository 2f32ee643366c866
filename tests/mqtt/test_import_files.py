# SPDX-License-Identifier: GPL-3.0-or-later
"""What `dsmsg mqtt import --dry-run` makes of Mosquitto's files. No cluster is needed."""

import re
import tomllib

from migration import CommandTest, hashed, passwords

USUAL = "listener 1883\npassword_file passwd\nacl_file acl\n"
CERTIFICATES = "listener 8883\ncertfile /c\nkeyfile /k\ncafile /a\nrequire_certificate true\n"
IDENTITIES = CERTIFICATES + "use_identity_as_username true\n"
ANN = {"ann": ["password", "subscribe:a"]}


class FilesTest(CommandTest):
    def setUp(self):
        super().setUp()
        self.write("passwd", passwords("ann"))
        self.write("acl", "user ann\ntopic read a\n")

    def users(self, configuration, *options):
        """Each user's login and rights. Sets `named` to the lines that the import ignores."""
        self.write("mosquitto.conf", configuration)
        *users, result = self.objects("import", "mosquitto.conf", "--dry-run", *options)
        self.assertNotRegex(str([users, result]), r"hunter2|\$7\$")
        places = {re.search(r"([^/]+?): ", remark)[1] for remark in result["remarks"]}
        self.named = {place for place in places if ":" in place}
        self.remarks = "\n".join(result["remarks"])
        self.settings = tomllib.loads("\n".join(result["settings"]))
        return {user["name"]: [user["login"], *user["allow"]] for user in users}

    def assert_stops(self, configuration, place):
        self.write("mosquitto.conf", configuration)
        complaint = self.mqtt("import", "mosquitto.conf", "--dry-run", code=1).stderr
        self.assertIn(f"{place}: ", complaint)
        self.assertIn("nothing was imported", complaint)

    def test_each_form_of_an_acl_line(self):
        self.write("passwd", passwords("ann b", "c+"))
        self.write("acl", "topic read\nuser  ann b \ntopic write  a room/# \npattern read %u/x\n"
                          "user c+\n# a comment\nuser ann b\ntopic deny a room/1\n")
        self.assertEqual(self.users(USUAL + "allow_anonymous true"), {
            "": ["password", "publish:read", "subscribe:read"],
            "ann b": ["password", "publish:a room/#", "deny:a room/1", "subscribe:%u/x"],
            "c+": ["password"],
        })
        self.assertEqual(self.named, set())

    def test_no_acl_allows_everything_and_an_empty_one_nothing(self):
        self.assertIn("publish:#", self.users("listener 1883\npassword_file passwd")["ann"])
        self.write("acl", "")
        self.assertEqual(self.users(USUAL), {"ann": ["password"]})

    def test_lines_that_are_not_honoured_are_named(self):
        self.write("passwd", f"ann:{hashed('1', bytes(64))}\nb:hunter2\nc:$argon2id$v=19\nhunter2\n"
                   + passwords("*", "x" * 252))
        self.write("acl", f"topic x\nuser ann\ntopic read a/#\ntopic %u/#\ntopic {'x' * 257}\n"
                          "pattern deny a/%u\npattern deny b/%u\nuser nobody\n")
        users = self.users(USUAL + "connection up\nremote_password hunter2\nmax_qos 1\nuser m\n")
        self.assertEqual(users, {"ann": ["password", "subscribe:a/#", "deny:a/%u", "deny:b/%u"]})
        lines = {"passwd": "23456", "acl": "14568", "mosquitto.conf": "456"}
        self.assertEqual(self.named, {f"{file}:{n}" for file in lines for n in lines[file]})

    def test_a_restriction_that_cannot_be_kept_stops_the_import(self):
        for line in ("plugin /dynamic_security.so", "mount_point a/", "psk_hint a", "listener x",
                     "clientid_prefixes a", "include_dir lost", "acl_file\tacl",
                     "require_certificate yes"):
            with self.subTest(line):
                self.assert_stops(USUAL + line, "mosquitto.conf:4")
        self.assert_stops("listener 1883\nacl_file /lost", "mosquitto.conf:2")
        self.assert_stops(USUAL + "acl_file acl", "mosquitto.conf:3")
        self.assert_stops(CERTIFICATES + "use_subject_as_username true", "mosquitto.conf:6")
        for line in (b"topic deny %u", b"topic deny a#", b"topic Deny a", b"usr b", b"user \xe4"):
            with self.subTest(line):
                self.write("acl", b"user ann\n" + line)
                self.assert_stops(USUAL, "acl:2")
        self.write("passwd", passwords("ann", "ann"))
        self.assert_stops(USUAL, "passwd:2")

    def test_anonymous_clients_of_some_addresses_are_imported_only_on_request(self):
        for configuration in (
            "persistence true",
            "listener 1883 127.0.0.1\nallow_anonymous true",
            "listener 1883 192.0.2.1\nallow_anonymous true",
            "listener 1883\nbind_interface wg0\nallow_anonymous true",
            "per_listener_settings true\nlistener 1883\nallow_anonymous true\nlistener 1884",
            "allow_anonymous true\nlistener 1883\nlistener 1884\nlistener_allow_anonymous false",
        ):
            with self.subTest(configuration):
                self.assertEqual(self.users(configuration), {})
                self.assertIn("anonymous clients are left out", self.remarks)
                self.assertIn("", self.users(configuration, "--listener", 1883))
        for closed in ("listener 1883", "port 1883", "allow_anonymous false"):
            self.assertEqual(self.users(closed, "--listener", 1883), {})

    def test_listeners_with_different_rules(self):
        first = "per_listener_settings true\n" + USUAL
        for local in ("1884 ::1", "0 /run/socket"):
            self.assertEqual(self.users(f"{first}listener {local}\nallow_anonymous true"), ANN)
        both = first + "listener 1884\npassword_file passwd"
        self.assert_stops(both, "mosquitto.conf:4")
        self.assertEqual(self.users(both, "--listener", 1883), ANN)

    def test_certificates(self):
        self.write("acl", "user bob\ntopic deny a\npattern read #")
        self.assertEqual(self.users(USUAL + IDENTITIES), {
            "ann": ["either", "subscribe:#"],
            "bob": ["certificate", "deny:a", "subscribe:#"],
            "*": ["certificate", "subscribe:#"],
        })
        users = self.users(CERTIFICATES + "password_file passwd\nallow_anonymous true")
        self.assertEqual((users["ann"][0], users[""][0]), ("both", "both"))
        self.assertEqual(list(self.users(IDENTITIES + "password_file passwd")), ["*"])
        self.assertNotIn("*", self.users(USUAL + "use_identity_as_username true"))

    def test_a_client_id_that_was_the_user_name_cannot_be_chosen_freely(self):
        self.write("acl", "pattern read %c")
        users = self.users(USUAL + "use_username_as_clientid true\nallow_anonymous true")
        self.assertEqual(users, {"ann": ["password", "subscribe:%u"]})

    def test_the_plugins_that_read_the_same_files(self):
        self.assertEqual(self.users(
            "global_plugin /lib/mosquitto_password_file.so\nplugin_opt_password_file passwd\n"
            "plugin_load rules /lib/mosquitto_acl_file.so\nplugin_opt_acl_file acl\n"
            "listener 1883\nplugin_use rules"), ANN)

    def test_included_files_of_a_container_that_were_saved_on_windows(self):
        self.write("conf.d/a.conf", "\ufeffallow_anonymous true\r\nacl_file C:\\mosquitto\\acl\r\n")
        self.write("conf.d/B.conf", "allow_anonymous false\npassword_file /in/container/passwd")
        self.write("conf.d/c.conf.old", "allow_anonymous true")
        self.assertEqual(self.users("listener 1883\ninclude_dir /in/container/conf.d"), ANN)
        self.write("copy/passwd", passwords("bob"))
        self.write("copy/acl", "")
        self.assertEqual(list(self.users(USUAL, "--files", "copy")), ["bob"])

    def test_the_output_is_a_configuration_file(self):
        limits = "message_size_limit 4096\npersistent_client_expiration 2d\n"
        self.write("mosquitto.conf", USUAL + IDENTITIES + limits)
        self.assertEqual(tomllib.loads(self.mqtt("import", "mosquitto.conf", "--dry-run").stdout), {
            "mqtt-copy-per-id": True,
            "host": "::", "mqtt-port": [1883, 8883], "tls-cert": "/c", "tls-key": "/k",
            "mqtt-client-ca": "/a", "max-payload-bytes": 4096, "mqtt-keep": 172800,
            "mqtt-in-flight": 20,
        })

    def test_limits_at_their_ends(self):
        self.users(USUAL + "message_size_limit 0\nmax_inflight_messages 0\nmax_queued_messages 0\n"
                   "max_keepalive 0\nmax_connections -1\nsocket_domain ipv4\n")
        self.assertEqual((self.named, self.settings), (set(), {
            "host": "0.0.0.0", "mqtt-port": [1883], "mqtt-copy-per-id": True,
            "max-payload-bytes": 64 << 20, "mqtt-in-flight": 65535,
        }))
        self.users(USUAL + "message_size_limit 268435455\nmax_packet_size 2000000\n"
                   "max_queued_messages many\n")
        self.assertEqual(self.settings["max-payload-bytes"], 2_000_000)
        self.assertEqual(self.named, {f"mosquitto.conf:{line}" for line in (4, 5, 6)})

    def test_origins_are_opened_only_for_pages_without_a_password(self):
        pages = USUAL + "protocol websockets\n"
        named = "websockets_origin https://a.example\nwebsockets_origin https://b.example\n"
        for configuration, origins in (
            (pages, None), (USUAL + "allow_anonymous true", None),
            (pages + "allow_anonymous true", "*"),
            (pages + named + "allow_anonymous true", "https://a.example,https://b.example"),
        ):
            self.users(configuration)
            self.assertEqual(self.settings.get("allow-origin"), origins)

    def test_names_that_mosquitto_believed_and_a_broker_that_admits_nobody(self):
        self.write("acl", "pattern read %u/#")
        self.assertEqual(self.users("listener 1883\nallow_anonymous true\nacl_file acl"),
                         {"": ["password"]})
        self.assertEqual(self.named, {"acl:1"})
        self.users("per_listener_settings true\nlistener 1883\npassword_file passwd\n"
                   "listener 1884\nallow_anonymous true", "--listener", "1883,1884")
        self.assertIn("the listener 1884 checks no passwords", self.remarks)
        self.users("listener 1883")
        self.assertIn("no client can log in", self.remarks)
