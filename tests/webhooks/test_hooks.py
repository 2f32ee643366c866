# SPDX-License-Identifier: GPL-3.0-or-later
"""A signature stands in for a token."""

import hashlib
import json

from cluster import SMALL_MESSAGES, await_that
from sources import (
    FORM,
    KINDS,
    OTHER_SECRET,
    PUBLIC,
    SECRET,
    HookTest,
    await_everywhere,
    b64,
    body_of,
    create_hook,
    deliver,
    digest,
    headers_of,
)


class HooksTest(HookTest):
    options = SMALL_MESSAGES

    def test_each_kind_is_stored_once_and_counted(self):
        for kind in KINDS:
            with self.subTest(kind):
                create_hook(self.root, kind, kind)
                for event in ("one", "two", "one"):
                    self.assert_status(deliver(self.source, kind, kind, event), 200)
                refusal = 401 if kind == "shopify" else 403
                forged = deliver(self.source, kind, kind, "3", secret=OTHER_SECRET)
                self.assert_status(forged, refusal)
                self.assert_status(self.source.once("POST", f"/hooks/{kind}", {}), refusal)
                found = [
                    (one["msg_id"], one["sender"], one["id_space"])
                    for one in self.root.messages(recipient=kind)
                ]
                self.assertEqual(
                    found, [(event, *[f"hook:{kind}"] * 2) for event in ("one", "two")]
                )
                counts = self.counts(kind)
                self.assertEqual([counts[n] for n in ("stored", "repeated", "refused")], [2, 1, 2])
                self.assertIn("has no signature", counts["last_refusal"]["reason"])
        self.assertIn(
            'dsmsg_hook_requests_total{hook="slack",outcome="refused"} 2',
            self.root.at_follower.ask("GET", "/metrics").text,
        )

    def test_the_last_refusals_are_listed(self):
        def refusals():
            (hook,) = self.root.at_follower.ok("GET", "/cluster/hooks?name=refusing")["hooks"]
            return [(one["times"], one["reason"]) for one in hook["refusals"]]

        create_hook(self.root, "refusing", "stripe")
        create_hook(self.root, "refusing-too", "stripe")
        for _ in range(3):
            deliver(self.source, "refusing", "stripe", "e", secret=OTHER_SECRET)
            self.source.once("POST", "/hooks/refusing", {})
        unsigned, forged = refusals()
        self.assertEqual((unsigned[0], forged[0]), (3, 3))
        self.assertIn("has no signature", unsigned[1])
        self.assertIn("does not match", forged[1])
        for days in range(1, 26):
            headers = headers_of("stripe", "e", b"{}", age=86400 * days)
            self.source.once("POST", "/hooks/refusing", b"{}", headers=headers)
        self.assertEqual([times for times, _ in refusals()], [1] * 20)
        self.assertNotIn("refusals", self.counts("refusing"))

    def test_no_byte_of_a_body_can_be_changed(self):
        for kind in KINDS:
            name, body = f"byte-{kind}", body_of(kind, "e")
            create_hook(self.root, name, kind)
            headers = headers_of(kind, "e", body, url=f"{PUBLIC}/hooks/{name}")
            for place in range(len(body)):
                changed = bytes(byte ^ (at == place) for at, byte in enumerate(body))
                answer = self.source.once("POST", f"/hooks/{name}", changed, headers=headers)
                self.assertEqual(answer.status, 401 if kind == "shopify" else 403, changed)

    def test_a_signed_time_must_be_near(self):
        for kind in ("stripe", "slack", "standard"):
            create_hook(self.root, f"time-{kind}", kind)
            for age, status in ((240, 200), (-240, 200), (360, 403), (-360, 403)):
                answer = deliver(self.source, f"time-{kind}", kind, f"e{age}", age=age)
                self.assert_status(answer, status)
            self.assertIn("ahead of this node's clock", answer.reason)

    def test_svix_has_other_names_for_the_same_headers(self):
        create_hook(self.root, "svix", "standard")
        headers = {
            name.replace("webhook", "svix"): text
            for name, text in headers_of("standard", "msg_1", b"{}").items()
        }
        self.assert_status(self.source.once("POST", "/hooks/svix", b"{}", headers=headers), 200)
        self.assertEqual(self.ids("svix"), ["msg_1"])

    def test_slack_checks_the_address_and_shows_any_other_answer(self):
        create_hook(self.root, "chat", "slack")
        check = b'{"type":"url_verification","challenge":"4711"}'
        self.assertEqual(
            deliver(self.source, "chat", "slack", "", check).body, {"challenge": "4711"}
        )
        self.assert_status(
            deliver(self.source, "chat", "slack", "", check, secret=OTHER_SECRET), 403
        )
        self.assert_status(
            self.source.once("POST", "/hooks/chat", b"ssl_check=1", headers={"Content-Type": FORM}),
            200,
        )
        self.assertEqual(self.ids("chat"), [])
        self.assertEqual(deliver(self.source, "chat", "slack", "Ev1")[:2], (200, b""))

    def test_a_place_with_nothing_is_counted_and_a_field_may_hold_json(self):
        create_hook(self.root, "form", "github", id_from="body:no", key_from="body:payload.a.id")
        body = b"payload=%7B%22a%22%3A%7B%22id%22%3A7%7D%7D"
        form = {"Content-Type": "application/x-www-form-urlencoded"}
        headers = headers_of("github", "one", body) | form
        self.assert_status(self.source.once("POST", "/hooks/form", body, headers=headers), 200)
        self.assertEqual(self.root.messages(recipient="form")[0]["key"], "7")
        counts = self.counts("form")
        self.assertEqual((counts["without_id"], counts["without_key"]), (1, 0))
        listed = self.root.dsmsg("hook", "list").stdout
        self.assertIn("form has found no id at body:no in 1 deliveries", listed)

    def test_a_worker_gets_the_signed_bytes(self):
        create_hook(self.root, "blanks", "github")
        self.assert_status(deliver(self.source, "blanks", "github", "1", b' {"a":1}\r\n'), 200)
        worked = self.root.dsmsg("work", "blanks", "--exec", "base64", "--drain")
        self.assertEqual(worked.stdout.strip(), b64(b' {"a":1}\r\n'))

    def test_twilio_signs_the_address_and_the_hash_of_json(self):
        create_hook(self.root, "sms", "twilio", url="")

        def post(url, target, body, content_type):
            signature = b64(digest(SECRET, url.encode(), "sha1"))
            return self.source.once(
                "POST",
                target,
                body,
                headers={
                    "Host": "sms.example.com",
                    "X-Twilio-Signature": signature,
                    "Content-Type": content_type,
                },
            )

        target = "/hooks/sms?a=1&bodySHA256=" + hashlib.sha256(b"{}").hexdigest()
        for origin in ("https://sms.example.com", "https://sms.example.com:443"):
            answer = post(origin + target, target, b"{}", "application/json")
            self.assertEqual((answer.status, answer.headers["Content-Type"]), (200, "text/xml"))
        kept = self.root.messages(recipient="sms")[0]["headers"]
        self.assertEqual(kept["dsmsg-query"], target.partition("?")[2])
        self.assert_status(post(origin + target, target, b"[]", "application/json"), 403)
        self.assert_status(post(PUBLIC + target, target, b"{}", "application/json"), 403)
        self.assert_status(
            post(origin + "/hooks/sms", "/hooks/sms", b"{}", "application/json"), 403
        )

    def test_twilio_may_sign_another_spelling_of_the_address(self) -> None:
        url = f"{PUBLIC}/@desk"
        create_hook(self.root, "spelt", "twilio", url=url + "#rc=3&rp=all")
        for signed, sent, status in (
            ("ticket=55", "ticket=55", 200),
            ("a=%7e%2f%41|{b}&c=100%", "a=%7e%2f%41|{b}&c=100%", 200),
            ("name=O'Hara%20jr", "name=O%27Hara+jr", 200),
            ("name=O%27Hara", "name=O'Hara", 200),
            ("a=1", "a=1&ticket=55", 403),
            ("a=1&b=2", "a=1%26b=2", 403),
        ):
            with self.subTest(sent):
                headers = headers_of("twilio", sent, b"", url=f"{url}?{signed}")
                answer = self.source.once("POST", f"/hooks/spelt?{sent}", b"", headers=headers)
                self.assert_status(answer, status)
        for one in self.root.messages(recipient="spelt"):
            self.assertEqual(one["headers"]["dsmsg-query"], one["msg_id"])

    def test_a_signed_path_counts_as_it_was_sent(self) -> None:
        create_hook(self.root, "a-b", "twilio", url="")
        for target in "/hooks/a%2db", "/hooks/%61-b?c=%2f", "http://sms.example/hooks/a%2Db":
            with self.subTest(target):
                url = "https://sms.example" + target.removeprefix("http://sms.example")
                headers = headers_of("twilio", target, b"", url=url) | {"Host": "sms.example"}
                self.assert_status(self.source.once("POST", target, b"", headers=headers), 200)

    def test_the_general_row_takes_each_hash_and_spelling(self):
        for name in ("sha1", "sha256", "sha512"):
            create_hook(self.root, name, "hmac", hash=name, id_from="")
            raw = digest(SECRET, b"", name)
            for shown in (
                raw.hex(),
                raw.hex().upper(),
                b64(raw),
                f"{name}={raw.hex()}",
                f"v1=00, v1={b64(raw)}",
            ):
                answer = self.source.once(
                    "POST", f"/hooks/{name}", b"", headers={"X-Signature": shown}
                )
                self.assert_status(answer, 200)
            self.assertEqual(len(self.ids(name)), 5)

    def test_the_places_of_id_and_key(self):
        create_hook(
            self.root, "places", "hmac", to="work", id_from="body:a.n", key_from="body:a.b.c"
        )
        long = "k" * 300
        for body in (
            {"a": {"n": 1, "b": {"c": "anna"}}},
            {"a": {"n": "2", "b": {"c": long}}},
            {"a": {"n": 3, "b": [1]}},
        ):
            self.assert_status(
                deliver(self.source, "places", "hmac", "", json.dumps(body).encode()), 200
            )
        found = [(one["msg_id"], one.get("key")) for one in self.root.messages(recipient="work")]
        self.assertEqual(
            found, [("1", "anna"), ("2", hashlib.sha256(long.encode()).hexdigest()), ("3", None)]
        )
        self.assert_status(deliver(self.source, "places", "hmac", "", b'{"a":{"n":1}}'), 409)
        self.assertIn("id_from", self.counts("places")["last_refusal"]["reason"])

    def test_a_repetition_is_one_with_other_counters_and_after_a_change_of_recipient(self):
        create_hook(self.root, "moved", "stripe")
        for pending, to in ((2, "moved"), (1, "elsewhere"), (0, "moved")):
            body = b'{"id":"evt_1","pending_webhooks":%d}' % pending
            self.assert_status(deliver(self.source, "moved", "stripe", "", body), 200)
            self.root.ok("PUT", "/cluster/hooks/moved", {"to": to})
            await_everywhere(self.root)
        self.assertEqual((self.ids("moved"), self.ids("elsewhere")), (["evt_1"], []))

    def test_the_largest_body_is_stored_and_a_larger_one_counted(self):
        create_hook(self.root, "large", "github")
        for size, status in ((1 << 20, 200), ((1 << 20) + 1, 413)):
            self.assert_status(
                deliver(self.source, "large", "github", str(size), b"\xff" * size), status
            )
        self.assertIn("--max-payload-bytes", self.counts("large")["last_refusal"]["reason"])

    def test_neither_a_token_nor_a_browser_name_matters(self):
        create_hook(self.root, "alone", "github")
        self.assert_status(self.root.once("POST", "/hooks/alone", {}), 403)
        self.assert_status(self.source.once("POST", "/hooks/nothing", {}), 404)
        headers = headers_of("github", "e", b"{}") | {
            "Authorization": "Basic eDp5",
            "User-Agent": "Mozilla/5.0",
            "Host": "hooks.example.com",
        }
        self.assert_status(
            self.source.once("POST", "/hooks/alone?msg_id=x", b"{}", headers=headers), 200
        )
        self.assertEqual(self.ids("alone"), ["e"])

    def test_a_rotation_has_an_overlap_and_no_secret_is_shown(self):
        shown = [create_hook(self.root, "turn", "standard")]

        def valid(**change):
            shown.append(self.root.at_follower.ok("PUT", "/cluster/hooks/turn", change))
            await_everywhere(self.root)
            return [
                deliver(self.source, "turn", "standard", "e", secret=secret).status
                for secret in (SECRET, OTHER_SECRET)
            ]

        self.assertEqual(valid(secret=OTHER_SECRET), [200, 200])
        self.assertEqual(valid(secret=OTHER_SECRET), [200, 200])
        self.assertEqual(valid(overlap=0), [403, 200])
        self.assertEqual(valid(overlap=60), [403, 200])
        valid(secret=SECRET, overlap=0.2)
        await_that(lambda: valid() == [200, 403])
        shown.append(
            self.root.ask(
                "POST", "/cluster/hooks", {"name": "turn", "from": "github", "secret": SECRET}
            ).text
        )
        await_that(lambda: "PUT /cluster/hooks/turn" in str(self.cluster.audit()))
        shown += [
            self.root.ask("GET", path).text for path in ("/cluster/hooks", "/tokens", "/status")
        ]
        everything = str([shown, self.cluster.audit(), self.cluster.logs()])
        for secret in (SECRET, OTHER_SECRET):
            self.assertNotIn(secret[6:30], everything)

    def test_a_hook_is_no_token(self):
        create_hook(self.root, "apart", "github")
        self.assertNotIn("hook:", self.root.ask("GET", "/tokens").text)
        for method, path in (("DELETE", ""), ("PUT", ""), ("POST", "/rotate")):
            body = None if method == "DELETE" else {"expires_in": 1}
            self.assert_status(self.root.ask(method, "/tokens/hook:apart" + path, body), 404)
        self.assert_status(
            self.root.ask("POST", "/tokens", {"name": "hook:apart", "allow": ["read"]}), 409
        )
        self.cluster.token("hook:taken", "read")
        self.assert_status(self.root.ask("DELETE", "/cluster/hooks/taken"), 404)
        asked = {"name": "taken", "from": "github", "secret": "s"}
        self.assert_status(self.root.ask("POST", "/cluster/hooks", asked), 409)

    def test_wrong_settings_are_refused_in_words(self):
        for asked, words in (
            ({"from": "unknown"}, '"github", "stripe"'),
            ({"secret": ""}, "give the secret"),
            ({"from": "stripe", "secret": "sk_live_1"}, "API key"),
            ({"name": "a/b"}, "letters"),
            ({"from": "standard", "secret": "whsec_?"}, "base64"),
            ({"from": "hmac"}, "X-Signature"),
            ({"hash": "sha1"}, "only for"),
            ({"url": PUBLIC}, "only for"),
            ({"to": ""}, "recipient"),
            ({"to": "dsmsg.audit"}, "nobody may"),
            ({"key_from": "customer"}, "body:PATH"),
        ):
            answer = self.root.at_follower.ask(
                "POST", "/cluster/hooks", {"name": "wrong", "from": "github", "secret": "s"} | asked
            )
            self.assert_status(answer, 400)
            self.assertIn(words, answer.reason)

    def test_the_command_line(self):
        def hook(*arguments, code=0, stdin=""):
            done = self.root.dsmsg("hook", *arguments, stdin=stdin, code=code)
            await_everywhere(self.root)
            return done.stdout + done.stderr

        file = self.cluster.folder / "secret"
        for saved in (
            SECRET.encode(),
            f"{SECRET} \r\n\r\n".encode("utf-16"),
            f'# Stripe\nexport SECRET="{SECRET}"\n'.encode("utf-8-sig"),
        ):
            file.write_bytes(saved)  # another secret would be refused
            self.assertIn(
                "/hooks/cli", hook("create", "cli", "--from", "Stripe", "--secret-file", file)
            )
        self.assertIn(
            "2 lines", hook("rotate", "cli", "--secret-file", "-", code=2, stdin="a\nb\n")
        )
        self.assertIn(
            "valid until", hook("rotate", "cli", "--secret-file", "-", stdin=OTHER_SECRET)
        )
        hook("change", "cli", "--overlap", "0")
        for node in range(3):
            deliver(self.source.at(node), "cli", "stripe", "e", secret=OTHER_SECRET)
        deliver(self.source, "cli", "stripe", "e")
        self.assertRegex(hook("list"), r"/hooks/cli +stripe +cli +1 +2 +1 ")
        self.assertRegex(hook("list"), r"cli last refused 127.0.0.1 at .*does not match")
        hook("remove", "cli")
        self.assertIn("no hook named", hook("remove", "cli", code=1))
        self.assert_status(deliver(self.source, "cli", "stripe", "e", secret=OTHER_SECRET), 404)
