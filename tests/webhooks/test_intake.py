# SPDX-License-Identifier: GPL-3.0-or-later
"""What /in makes of the requests of sources of webhooks."""

import base64
import json
import unittest

from sources import HookTest, body_of, headers_of
from teams import SharedCluster


class Repetitions:
    """For a closed and for an open cluster, whose leaders answer a known id differently."""

    def post(self, to, kind, event, body=None):
        body = body or body_of(kind, event)
        answer = self.sender.once("POST", f"/in/{to}", body, headers=headers_of(kind, event, body))
        self.assertEqual(answer.status, 200, answer.text)
        return answer.body

    def test_a_delivery_of_each_known_source_is_stored_once(self):
        for kind in ("github", "stripe", "shopify", "slack", "twilio", "standard"):
            first, second = (self.post("once", kind, f"of-{kind}") for _ in range(2))
            self.assertEqual((first["msg_id"], first["duplicate"]), (f"of-{kind}", False))
            self.assertEqual((second["seq"], second["duplicate"]), (first["seq"], True))

    def test_a_repetition_with_other_counters_in_its_body_is_one(self):
        first = self.post("counters", "stripe", "", b'{"id":"evt_1","pending_webhooks":2}')
        self.root.at_follower.find(limit=1)
        again = self.post("counters", "stripe", "", b'{"id":"evt_1","pending_webhooks":1}')
        self.assertEqual((again["seq"], again["duplicate"]), (first["seq"], True))

    def test_one_delivery_to_two_addresses_is_stored_for_each(self):
        for to in ("builds", "chat", "builds", "chat"):
            self.post(to, "github", "shared")
        found = [
            [one["msg_id"] for one in self.root.messages(recipient=to)] for to in ("builds", "chat")
        ]
        self.assertEqual(found, [["shared"], ["chat shared"]])


class OpenTest(Repetitions, unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = cls.enterClassContext(SharedCluster())
        cluster.find_leader()
        cls.root, cls.sender = cluster.root, cluster.root.at_follower

    def test_a_follower_shows_the_body_that_it_has_just_acknowledged(self):
        for number in range(50):
            seq = self.sender.ok("POST", "/in/back", {"n": number})["seq"]
            self.assertEqual(self.sender.once("GET", f"/messages/{seq}/body").status, 200)
        self.assertEqual(self.sender.once("GET", f"/messages/{seq + 1}/body").status, 404)


class ClosedTest(Repetitions, HookTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.sender = cls.cluster.token("sender", "send").at_follower

    def test_headers_are_kept_without_credentials_and_those_of_the_connection(self):
        dropped = (
            "Cookie",
            "Proxy-Authorization",
            "X-Gitlab-Token",
            "X-Api-Key",
            "X-Functions-Key",
            "Via",
            "X-Telegram-Bot-Api-Secret-Token",
            "X-Forwarded-For",
            "Keep-Alive",
        )
        kept = {"X-GitHub-Event": "push", "X-Name": "Jos\xe9", "X-Empty": "", "Trace": "request"}
        self.sender.once(
            "POST", "/in/kept?header=trace:query", {}, headers=kept | dict.fromkeys(dropped, "x")
        )
        self.assertEqual(
            self.root.messages(recipient="kept")[0]["headers"],
            {"trace": "query", "x-github-event": "push", "x-name": "José", "x-empty": ""},
        )

    def test_an_id_in_the_body_of_an_unknown_source_is_none(self):
        for _ in range(2):
            self.sender.ok("POST", "/in/plain", {"id": "1", "event_id": "1"})
        self.assertEqual(len(self.ids("plain")), 2)

    def test_only_a_program_without_a_password_is_offered_basic(self):
        def offered(path, **headers):
            answer = self.source.once("POST", path, {}, headers=headers)
            return [one.split()[0] for one in answer.headers.get_all("WWW-Authenticate")]

        self.assertEqual(offered("/in/basic"), ["Basic", "Bearer"])
        self.assertEqual(offered("/in/basic", Origin="http://localhost"), ["Bearer"])
        self.assertEqual(offered("/send"), ["Bearer"])
        pair = base64.b64encode(f"hook:{self.sender.secret}".encode()).decode()
        self.assert_status(
            self.source.once("POST", "/in/basic", {}, headers={"Authorization": "Basic " + pair}),
            200,
        )

    def test_a_cloud_event_needs_only_the_right_to_send(self):
        event = {"ce-specversion": "1.0", "ce-id": "1", "ce-type": "paid"}
        for principal, source in ((self.sender, "/a"), (self.sender, "/b"), (self.root, "/c")):
            answer = principal.once(
                "POST", "/in/events", {"from": source}, headers=event | {"ce-source": source}
            )
            self.assert_status(answer, 200)
        found = [
            (one["sender"], one["headers"]["ce-source"])
            for one in self.root.messages(recipient="events")
        ]
        self.assertEqual(found, [("sender", "/a"), ("sender", "/b"), ("/c", "/c")])

    def test_two_sources_of_cloud_events_may_send_the_same_under_one_id(self):
        for source in ("/a", "/b", "/a", "/b"):
            answer = self.sender.once(
                "POST", "/in/alike", {}, headers={"ce-id": "alike", "ce-source": source}
            )
            self.assert_status(answer, 200)
        found = [one["headers"]["ce-source"] for one in self.root.messages(recipient="alike")]
        self.assertEqual(found, ["/a", "/b"])

    def test_the_challenge_of_slack_is_given_back_to_a_sender(self):
        body = json.dumps({"type": "url_verification", "challenge": 'a"b'}).encode()
        headers = headers_of("slack", "", body)
        self.assertEqual(
            self.sender.once("POST", "/in/slack", body, headers=headers).body, {"challenge": 'a"b'}
        )
        self.assert_status(self.source.once("POST", "/in/slack", body, headers=headers), 401)
        self.assertEqual(self.ids("slack"), [])
