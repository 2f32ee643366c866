# SPDX-License-Identifier: GPL-3.0-or-later
"""Sources that sign in two ways, and secrets that are too short."""

from cluster import await_that
from links import Answer
from receiver import Bridge, Receiver
from sources import OTHER_SECRET, SECRET, HookTest, await_everywhere, b64, create_hook, headers_of


class SecretsTest(HookTest):
    def post(self, name: str, headers: dict[str, str], body: bytes = b"{}") -> Answer:
        return self.source.once("POST", f"/hooks/{name}", body, headers=headers)

    def test_gitlab_moves_from_its_secret_token_to_a_signing_token(self) -> None:
        def signed(event: str, secret: str = SECRET, age: int = 0) -> dict[str, str]:
            return headers_of("standard", event, b"{}", secret, age) | {"Idempotency-Key": event}

        plain = {"X-Gitlab-Token": "a secret token of old"}
        create_hook(self.root, "lab", "gitlab", secret=plain["X-Gitlab-Token"])
        self.assert_status(self.post("lab", signed("both") | plain), 200)
        self.assertIn("does not match", self.post("lab", signed("early")).reason)
        self.root.ok("PUT", "/cluster/hooks/lab", {"secret": SECRET, "overlap": 0})
        await_everywhere(self.root)
        for headers, status in (
            (signed("both") | plain, 200),
            (signed("signed"), 200),
            (signed("signed") | {"Idempotency-Key": "replayed"}, 200),
            (signed("forged", OTHER_SECRET), 403),
            (signed("stale", age=400), 403),
            (plain, 403),
        ):
            self.assert_status(self.post("lab", headers), status)
        self.assert_status(self.post("lab", signed("changed"), b"[]"), 403)
        self.assertEqual(self.ids("lab"), ["both", "signed"])

    def test_svix_takes_both_names_of_its_headers(self) -> None:
        def branded(event: str) -> dict[str, str]:
            usual = headers_of("standard", event, b"{}")
            return {name.replace("webhook", "svix"): text for name, text in usual.items()}

        create_hook(self.root, "clerk", "svix")
        for headers in (
            headers_of("standard", "a", b"{}"),
            branded("a"),
            branded("b"),
            branded("b") | headers_of("standard", "replayed", b"{}", OTHER_SECRET),
            headers_of("standard", "a", b"{}") | {"svix-id": "replayed"},
        ):
            self.assert_status(self.post("clerk", headers), 200)
        self.assertIn("svix-signature", self.post("clerk", {}).reason)
        self.assertEqual(self.ids("clerk"), ["a", "b"])

    def test_a_short_secret_is_taken_with_a_warning(self) -> None:
        def key(size: int) -> str:
            return "whsec_" + b64(b"k" * size)

        for kind, short, enough in (
            ("standard", key(23), key(24)),
            ("github", "s" * 15, "s" * 16),
            ("stripe", "whsec_" + "s" * 15, "whsec_" + "s" * 16),
        ):
            endpoint = {"url": "https://a.example", "filters": ["none"], "sign": kind}
            for path, more in (("/endpoints", endpoint), ("/cluster/hooks", {"from": kind})):
                asked = {"name": kind, "secret": short} | more
                self.assertIn("short", self.root.at_follower.ok("POST", path, asked)["warning"])
                self.assertNotIn("warning", self.root.ask("GET", path).text)
                changed = self.root.ok("PUT", f"{path}/{kind}", {"secret": enough})
                self.assertNotIn("warning", changed)

        for noun in ("endpoint", "hook"):
            for secret, count in ((key(1), 1), (key(32), 0)):
                words = (noun, "rotate", "standard", "--secret-file", "-")
                said = self.root.dsmsg(*words, stdin=secret, code=0).stderr
                self.assertEqual(said.count("24 random bytes"), count, said)

    def test_a_signing_key_that_would_travel_as_it_is_is_refused(self) -> None:
        asked = {"name": "lab", "url": "https://a.example", "filters": ["none"], "secret": SECRET}
        self.assertNotIn("warning", self.root.ok("POST", "/endpoints", asked | {"sign": "gitlab"}))
        plain = {"sign": "telegram"}
        self.assertIn("not be a signing key", self.root.ask("PUT", "/endpoints/lab", plain).reason)
        self.root.ok("PUT", "/endpoints/lab", plain | {"secret": "a-token-of-the-handler"})
        self.assert_status(self.root.ask("POST", "/endpoints/lab/rotate", {}), 400)

    def test_a_bridge_warns_of_a_short_secret(self) -> None:
        receiver = Receiver(self)
        bridge = Bridge(self, self.root, "short", receiver.url, 'sign = "github"')
        bridge.secret_file.write_text("s")
        bridge.start()
        self.root.send("short", "1")
        await_that(lambda: receiver.received)
        self.assertEqual(bridge.log.read_text().count("the secret is short"), 1)
