# SPDX-License-Identifier: GPL-3.0-or-later
"""Users with passwords of their own, and rights by topic filter."""

import base64
import hashlib
import json
from concurrent.futures import ThreadPoolExecutor

from cluster import await_that
from processes import run_cli
from wire import MqttTest

SALT = b"twelve bytes"


def hashed(kind, digest):
    return "$".join(["", kind, *(base64.b64encode(part).decode() for part in (SALT, digest))])


class UsersTest(MqttTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        first = {"users": [{"name": "first", "password": "1"}]}
        cls.while_open = cls.root.ask("POST", "/mqtt/users", first).status
        cls.cluster.close_to_strangers()
        cls.root = cls.cluster.root
        cls.root.ok("POST", "/mqtt/users", first)

    def change(self, *users):
        changed = self.root.at_follower.ok("POST", "/mqtt/users", {"users": users})["changed"]
        self.cluster.await_everywhere()
        return changed

    def user(self, name, *allow):
        self.change({"name": name, "password": "hunter2", "allow": allow})
        return {"user": name, "token": "hunter2"}

    def test_what_is_refused(self):
        self.assertEqual(self.while_open, 409)
        for user in ({"name": "new"}, {"password": "1"}, {"name": "first", "password": ""},
                     {"name": "first", "password_hash": "$7$0$$"}, {"name": "*", "login": "both"},
                     {"name": "first", "allow": ["administer"]}, {"name": "first", "allow": "deny"},
                     {"name": "first", "allow": ["deny:a#"]}, {"name": "", "password": "1"},
                     {"name": "first", "generate_password": True, "password": "1"},
                     {"name": "first", "generate_password": True, "remove": True},
                     {"name": "first", "generate_password": "1"},
                     {"name": "first", "keep_password": True, "password": "1"},
                     {"name": "", "generate_password": True}):
            answer = self.root.ask("POST", "/mqtt/users", {"users": [user]})
            self.assertEqual(answer.status, 400, user)
        self.assertEqual(self.root.ask("POST", "/tokens/user:first/rotate", {}).status, 404)
        self.assertEqual(self.root.ask("DELETE", "/tokens/root?open=true").status, 409)

    def test_both_hashes_of_mosquitto(self):
        for stored in (hashed("6", hashlib.sha512(b"pw" + SALT).digest()),
                       hashed("7$101", hashlib.pbkdf2_hmac("sha512", b"pw", SALT, 101))):
            self.change({"name": "old", "password_hash": stored})
            codes = [self.attempt(0, user="old", token=word).code for word in ("pw", stored)]
            self.assertEqual(codes, [0, 0x86])

    def test_a_generated_password_is_shown_once(self):
        users = [{"name": f'g"{number}', "generate_password": True} for number in range(1000)]
        users[0] |= {"generate_password": False, "password": "chosen"}
        made = self.root.at_follower.ok("POST", "/mqtt/users", {"users": users})["passwords"]
        self.cluster.await_everywhere()
        self.assertEqual((len(set(made.values())), 'g"0' in made), (999, False))
        device = self.device(1, user='g"1', token=made['g"1'])
        self.assertEqual(self.attempt(1, user='g"1', token=made['g"2']).code, 0x86)
        self.assertEqual(self.change(users[1]), 1)
        self.assertRaises(ConnectionError, device.read)
        await_that(lambda: "generate_password" in str(self.cluster.audit()))
        self.assertNotIn(made['g"1'], str(self.cluster.audit()) + self.cluster.logs())

    def test_the_rights_to_all_topics_with_a_dollar(self):
        wide = {"name": "wide", "password": "1", "allow": ["send:$*", "read:$*", "deny:$aws/key"]}
        boundless = {"users": [wide | {"reach": "all"}]}
        self.assertEqual(self.root.ask("POST", "/mqtt/users", boundless).status, 400)
        self.change(wide)
        device = self.device(1, user="wide", token="1")
        plain = self.device(2, **self.user("plain", "publish:#", "subscribe:#"))
        self.assertEqual(plain.subscribe("$aws/#", "#", options=0x21), [0x87, 1])
        self.assertEqual(plain.publish("$aws/things/x", "1"), 0x87)
        self.assertEqual(device.publish("$aws/things/x", "kept", retain=True), 0)
        self.assertEqual(device.subscribe("$aws/#", "$share/g/$iot/+", "a"), [1, 1, 0x87])
        self.assertEqual(device.message()[:4], ("$aws/things/x", b"kept", 1, True))
        self.assertEqual(device.publish("$iot/a", "shared"), 0)
        self.assertEqual(device.message().payload, b"shared")
        for topic in ("$SYS/a", "$share/g/$iot/a", "$endpoint/a", "$endpoints", "$aws/key", "a"):
            self.assertEqual(device.publish(topic, "1"), 0x87, topic)
        self.root.ok("POST", "/send", {"recipient": "$aws/job", "payload": "hidden"})
        device.publish("$aws/end", "end")
        plain.publish("plain/end", "end")
        self.assertEqual((device.payloads_until(), plain.payloads_until()), ([], []))

    def test_placeholders_and_deny(self):
        login = self.user("ann", "publish:u/%u/#", "publish:c/%c", "subscribe:u/#",
                          "subscribe:c/%c", "deny:u/+/key")
        device = self.device(1, "plug", will=("c/plug", "gone"), **login)
        filters = ("#", "u/+/key", "c/other", "$share/g/u/#", "$share/g/u/+/job")
        self.assertEqual(device.subscribe(*filters), [1, 0x87, 0x87, 0x87, 1])
        self.assertEqual(device.subscribe("$share/g/c/plug"), [0x87])
        self.device(0, token=self.root.secret).publish("u/bob/key", "secret")
        topics = ("u/ann", "u/bob", "u/ann/key", "c/other", "c/plug")
        self.assertEqual([device.publish(one, one) for one in topics], [0, 0x87, 0x87, 0x87, 0])
        self.assertEqual(device.payloads_until(b"c/plug"), [b"u/ann"])
        self.assertEqual(self.device(2, "+", **login).subscribe("c/plug"), [0x87])
        device.close()
        await_that(lambda: len(self.stored("c/plug")) == 2)

    def test_a_deny_of_a_token_holds_over_http(self):
        principal = self.cluster.token("reader", "read,publish:h/#,deny:h/key")
        for topic, status in (("h/1", 200), ("h/key", 403), ("i", 403)):
            self.assertEqual(principal.ask("POST", "/send", {"recipient": topic}).status, status)
        self.root.send("h/key", "key")
        self.assertEqual([one["recipient"] for one in principal.messages(filter="h/#")], ["h/1"])
        self.assertEqual(principal.ask("GET", "/retained").status, 403)

    def test_a_new_password_closes_the_device_and_keeps_its_session(self):
        device = self.device(0, "meter", lasts=60, **self.user("meter", "subscribe"))
        self.assertEqual(self.change({"name": "meter", "password": "hunter2"}), 0)
        device.ping()
        self.change({"name": "meter", "password": "hunter3"})
        self.assertRaises(ConnectionError, device.read)
        self.assertEqual(self.attempt(0, user="meter", token="hunter2").code, 0x86)
        self.assertTrue(self.device(1, "meter", lasts=60, user="meter", token="hunter3").resumed)
        await_that(lambda: "'name': 'meter'" in str(self.cluster.audit()))
        self.assertNotIn("hunter", str(self.cluster.audit()))

    def test_only_different_wrong_passwords_lock_a_user(self):
        login = self.user("door")

        def guess(word):
            return self.attempt(0, user="door", token=word).code

        with ThreadPoolExecutor(12) as threads:
            self.assertEqual(set(threads.map(guess, "x" * 12)), {0x86})
            self.assertEqual(self.attempt(0, **login).code, 0)
            self.assertEqual(set(threads.map(guess, "abcdefgh")), {0x86})
        for word in ("the tenth", login["token"]):
            self.assertRaises(ConnectionError, guess, word)
        self.assertIn("too many wrong", str(self.root.at(0).ok("GET", "/mqtt/closed")))

    def test_a_deleted_user_blocks_no_client_id(self):
        self.device(0, "handed on", lasts=60, **self.user("gone")).leave()
        self.change({"name": "gone", "remove": True}, {"name": "*", "login": "certificate"})
        self.assertFalse(self.device(1, "handed on", lasts=60, user="first", token="1").resumed)

    def test_anonymous_clients(self):
        self.assertEqual(self.attempt(0).code, 0x86)
        self.change({"name": "", "allow": ["publish:open/#", "publish:%u/#"]})
        device = self.device(0, "squatted", lasts=60)
        self.assertEqual([device.publish(one, "1") for one in ("open/1", "/1")], [0, 0x87])
        self.assertEqual(device.subscribe("#"), [0x80])
        self.assertEqual(self.attempt(0, user="first", token="wrong").code, 0x86)
        self.assertFalse(self.device(1, "squatted", lasts=60, user="first", token="1").resumed)

    def test_a_forbidden_message_or_will_traps_no_old_device(self):
        device = self.device(0, "old", version=4, will=("no", "1"), **self.user("v3", "publish:ok"))
        for topic, qos in (("no", 1), ("no", 2), ("ok", 1)):
            device.publish(topic, "1", qos)
        self.assertEqual((self.stored("no"), self.stored("ok")), ([], [1]))
        (told,) = self.root.at(0).ok("GET", "/mqtt/closed?id=old")["clients"]
        self.assertEqual((told["what"], told["count"]), ("dropped", 2))
        self.assertIn("publish:no", told["reason"])

    def test_many_users_outlast_a_restart_and_an_emptied_node(self):
        stored = hashed("6", hashlib.sha512(b"pw" + SALT).digest())
        names = [f"z{number * 7 % 1000}" for number in range(1000)]
        self.change(*({"name": name, "password_hash": stored} for name in names))
        self.change(*({"name": name, "remove": True} for name in sorted(names)[:500]))
        self.cluster.restart_all()
        self.cluster.refill(emptied := self.cluster.followers[0])
        page = self.root.at(emptied).ok("GET", "/mqtt/users?after=z&limit=499")
        self.assertEqual([user["name"] for user in page["users"]], sorted(names)[500:-1])
        self.assertEqual(page["next"], "z998")
        self.device(emptied, user="z999", token="pw")


class RecoveryTest(MqttTest):
    def test_a_recovery_without_tokens_leaves_the_users_out(self):
        self.cluster.close_to_strangers()
        self.cluster.root.ok("POST", "/mqtt/users", {"users": [{"name": "ann", "password": "1"}]})
        self.cluster.kill(0, 1, 2)
        node = self.cluster.nodes[self.cluster.leading]
        report = run_cli(node.folder, "recover", node.data, "--url", node.url, "--i-accept-loss",
                         "--without-tokens", "--json").stdout
        self.assertEqual(json.loads(report)["tokens_left_out"], ["root", "user:ann"])
        node.peers = []
        node.start_and_wait()
        self.assertEqual(self.attempt(self.cluster.leading, user="ann", token="1").code, 0x86)
