# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of a hook go out signed afresh, and the source's own library accepts them."""

import json
import unittest

from cluster import await_that
from receiver import Bridge, Receiver
from sources import PUBLIC, SECRET, HookTest, body_of, create_hook, deliver, headers_of
import test_libraries as libraries


def verify(task: str, receiver: Receiver) -> str:
    """What the library says of the first request."""
    one = await_that(lambda: receiver.received)[0]
    url = receiver.url.replace("/events", one.path)
    done = libraries.library(task, body=one.body.decode(), headers=dict(one.headers), url=url)
    return done.stdout or done.stderr


class TraceTest(HookTest):
    def test_a_trace_goes_through_a_hook_to_an_endpoint(self) -> None:
        receiver = Receiver(self)
        trace = {"traceparent": f"00-{'a' * 32}-{'b' * 16}-01", "tracestate": "shop=1"}
        create_hook(self.root, "traced", "github")
        settings = {"name": "e", "url": receiver.url, "filters": ["traced"]}
        self.root.ok("POST", "/endpoints", settings)
        sent, body = trace | {"baggage": "user=anna"}, body_of("github", "1")
        signed = headers_of("github", "1", body) | sent
        self.assert_status(self.source.once("POST", "/hooks/traced", body, headers=signed), 200)
        Bridge(self, self.root, "all", None, 'allow-networks = "127.0.0.1"').start()
        headers = await_that(lambda: receiver.received)[0].headers
        self.assertEqual({name: headers[name] for name in sent}, trace | {"baggage": None})


@unittest.skipUnless(libraries.INSTALLED, "the libraries of the sources are not installed")
class GatewayTest(HookTest):
    options = ("--fault-injection",)

    def test_stripe_accepts_an_event_that_has_waited_an_hour(self) -> None:
        stale, fresh, endpoint = (Receiver(self) for _ in range(3))
        create_hook(self.root, "paid", "stripe")
        self.root.ok("PUT", "/queue/stale", {"filter": "paid"})
        settings = {"url": endpoint.url, "filters": ["paid"], "sign": "stripe", "secret": SECRET}
        self.root.ok("POST", "/endpoints", {"name": "handler", **settings})
        an_hour_ago = {"kind": "clock_offset", "value": -3600, "for_s": 60}
        for node in range(3):
            self.root.at(node).ok("POST", "/faults", an_hour_ago)
        self.assert_status(deliver(self.source, "paid", "stripe", "evt_1", age=3600), 200)
        for node in range(3):
            self.root.at(node).ok("DELETE", "/faults")

        Bridge(self, self.root, "stale", stale.url, 'headers = "stripe-signature"').start()
        Bridge(self, self.root, "paid", fresh.url, 'sign = "stripe"').start()
        Bridge(self, self.root, "all", None, 'allow-networks = "127.0.0.1"').start()
        self.assertIn("outside the tolerance", verify("verifyStripe", stale))
        for receiver in (fresh, endpoint):
            self.assertEqual(json.loads(verify("verifyStripe", receiver))["id"], "evt_1")

    def test_a_handler_of_twilio_gets_query_and_headers_signed_for_its_address(self) -> None:
        receiver, target, body = Receiver(self), "/hooks/sms?a=b%20c", body_of("twilio", "SM1")
        create_hook(self.root, "sms", "twilio")
        headers = headers_of("twilio", "SM1", body, url=PUBLIC + target) | {"X-Region": "ie1"}
        self.assert_status(self.source.once("POST", target, body, headers=headers), 200)
        Bridge(self, self.root, "sms", receiver.url, 'sign = "twilio"').start()
        self.assertEqual(verify("verifyTwilio", receiver), "true")
        one = receiver.received[0]
        self.assertEqual((one.path, one.headers["X-Region"]), ("/events?a=b%20c", "ie1"))
