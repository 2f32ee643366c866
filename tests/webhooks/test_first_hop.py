# SPDX-License-Identifier: GPL-3.0-or-later
"""A handler behind the gateway gets nothing that was valid only for the request to the hook."""

import gzip
import hashlib
import time
import unittest
from typing import Any

from cluster import SANITIZED, await_that
from links import Json
from receiver import Bridge, Received, Receiver
from sources import OTHER_SECRET, PUBLIC, SECRET, HookTest, create_hook, digest, headers_of
from test_senders import hmac_headers

BODY = b'{"id": "e1"}'


class FirstHopTest(HookTest):
    """The endpoints have another secret than the hooks, so no first signature is valid there."""

    def setUp(self) -> None:
        super().setUp()
        Bridge(self, self.root, "all", None, 'allow-networks = "127.0.0.1"').start()

    def forwarded(self, name: str, headers: Json, body: bytes = BODY, **more: Any) -> Received:
        """The name of the hook is its kind, with a dot and more for further ones."""
        kind, self.receiver = name.partition(".")[0], Receiver(self)
        create_hook(self.root, name, kind, **({"url": PUBLIC + "/"} if kind == "hubspot" else {}))
        usual = {"url": self.receiver.url, "filters": [name], "sign": kind, "secret": OTHER_SECRET}
        self.root.ok("POST", "/endpoints", {"name": name} | usual | more)
        self.assert_status(self.source.once("POST", f"/hooks/{name}", body, headers=headers), 200)
        return await_that(lambda: self.receiver.received)[0]

    def test_headers_of_connection_proxies_and_retries_stay_behind(self) -> None:
        behind = dict.fromkeys((
            "X-Hop", "Keep-Alive", "TE", "Via", "Forwarded", "X-Forwarded-For", "X_Forwarded_For",
            "X-Real-IP", "True-Client-IP", "CF-Connecting-IP", "CDN-Loop", "X-Original-URL",
            "X-Envoy-External-Address", "X-SSL-Client-Verify", "Client-Cert", "Remote-User",
            "Authorization", "Cookie", "X-Api-Key", "X-Vercel-Protection-Bypass", "Digest",
            "Content-MD5", "X-Slack-Retry-Num", "X-Slack-Retry-Reason", "Stripe-Signature",
        ), "1") | {"Connection": "keep-alive, X-Hop", "Content-Encoding": "gzip"}
        passed = {"X-Request-Id": "r", "User-Agent": "Slackbot", "Content-Type": "application/json"}
        sent = headers_of("slack", "", BODY) | behind | passed
        one = self.forwarded("slack", sent, gzip.compress(BODY))
        self.assertEqual([name for name in behind if name in one.headers], [])
        self.assertEqual(({name: one.headers[name] for name in passed}, one.body), (passed, BODY))

        named = self.forwarded("slack.named", sent, gzip.compress(BODY),
                               pass_headers=["*", "cf-*", "true-client-ip", "x-hop"])
        self.assertEqual([name for name in behind if name in named.headers],
                         ["True-Client-IP", "CF-Connecting-IP", "Stripe-Signature"])

    def test_the_second_signatures_of_github_are_made_afresh(self) -> None:
        def seconds(secret: str) -> dict[str, str]:
            return {"X-Hub-Signature": "sha1=" + digest(secret, BODY, "sha1").hex(),
                    "X-Gitea-Signature": digest(secret, BODY).hex()}

        one = self.forwarded("github", headers_of("github", "e1", BODY) | seconds(SECRET))
        fresh = headers_of("github", "e1", BODY, OTHER_SECRET) | seconds(OTHER_SECRET)
        for name, text in fresh.items():
            self.assertEqual(one.headers.get_all(name), [text])
        self.assertNotIn("X-Gogs-Signature", one.headers)

    def test_the_older_signatures_of_hubspot_are_made_for_the_handlers_address(self) -> None:
        for version in ("v1", "v2"):
            sent = hmac_headers("hubspot", SECRET, BODY, int(time.time()), PUBLIC + "/")
            older = {"X-HubSpot-Signature": "0" * 64, "X-HubSpot-Signature-Version": version}
            one = self.forwarded(f"hubspot.{version}", sent | older)
            text = OTHER_SECRET + ("POST" + self.receiver.url if version == "v2" else "")
            self.assertEqual(one.headers.get_all("X-HubSpot-Signature"),
                             [hashlib.sha256(text.encode() + BODY).hexdigest()])

    def test_a_handler_of_bitbucket_sees_a_first_attempt(self) -> None:
        sent = hmac_headers("bitbucket", SECRET, BODY, 0, "") | {"X-Attempt-Number": "3"}
        self.assertEqual(self.forwarded("bitbucket", sent).headers["X-Attempt-Number"], "1")

    def test_twin_headers_agree(self) -> None:
        usual = headers_of("standard", "e1", BODY, age=200)
        branded = {name.replace("webhook", "svix"): text for name, text in usual.items()}
        for kind in ("svix", "standard"):
            one = self.forwarded(kind, usual | branded, pass_headers=["*"])
            self.assertEqual(one.headers["webhook-signature"], one.signature(OTHER_SECRET))
            self.assertGreater(int(one.headers["webhook-timestamp"]), time.time() - 100)
            self.assertEqual([one.headers.get_all(name) for name in branded],
                             [one.headers.get_all(name) for name in usual])

    @unittest.skipIf(SANITIZED, "such a node needs longer than its write timeout")
    def test_the_largest_event_of_github_is_forwarded(self) -> None:
        body = b'{"commits":"' + b"x" * (25 << 20) + b'"}'
        one = self.forwarded("github.large", headers_of("github", "e1", body), body)
        self.assertTrue(one.body == body)

    def test_a_handler_of_gitlab_gets_its_secret_token_but_no_signing_key(self) -> None:
        sent = headers_of("standard", "e1", BODY) | {"Idempotency-Key": "e1"}
        one = self.forwarded("gitlab", sent)
        self.assertEqual(
            [one.headers[name] for name in ("webhook-signature", "webhook-id")],
            [one.signature(OTHER_SECRET), one.headers["Idempotency-Key"]])
        self.assertNotIn("X-Gitlab-Token", one.headers)
        self.assertNotIn(OTHER_SECRET.removeprefix("whsec_"), str(one.headers))
        self.assertEqual(one.id, "e1")
        plain = self.forwarded("gitlab.plain", sent, secret="abcd")
        self.assertNotIn("webhook-signature", plain.headers)
        self.assertEqual(plain.headers["X-Gitlab-Token"], "abcd")
