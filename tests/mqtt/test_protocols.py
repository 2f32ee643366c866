# SPDX-License-Identifier: GPL-3.0-or-later
"""One table of rights and limits for HTTP, /ws and MQTT.

Each protocol has a class with the same calls. A call returns "ok", or the code of its refusal.
"""

import itertools
import time

from cluster import await_that
from teams import Principal, TeamsTest
from wire import Device

CODES_OF_MQTT = {0x86: "unauthenticated", 0x87: "forbidden", 0x97: "over_limit"}
numbers = itertools.count()


def code_of(answer):
    return "ok" if answer.status == 200 else answer.body["code"]


class Http:
    def __init__(self, principal, hold):
        self.principal, self.hold = principal, hold

    def connect(self):
        self.link = self.hold(self.principal.link())
        return code_of(self.link.ask("GET", "/whoami"))

    def send(self, name):
        return code_of(self.link.ask("POST", "/send", {"recipient": name}))

    def subscribe(self, name):
        return code_of(self.hold(self.principal.link()).ask("GET", f"/events?recipient={name}"))

    def work(self, name):
        return code_of(self.link.ask("POST", f"/queue/{name}/take", {}))


class WebSocket(Http):
    """/ws has no frames for queues, so its clients work over HTTP."""

    def connect(self):
        self.socket = self.hold(self.principal.websocket())
        return {101: "ok", 401: "unauthenticated", 429: "over_limit"}[self.socket.status]

    def send(self, name):
        return self.socket.publish({"recipient": name})[0].get("reason_code", "ok")

    def subscribe(self, name):
        return self.socket.ask(type="sub", sub=next(numbers), recipient=name).get("code", "ok")

    def work(self, name):
        return code_of(self.principal.ask("POST", f"/queue/{name}/take", {}))


class Mqtt(Http):
    def connect(self):
        port = self.principal.cluster.nodes[self.principal.cluster.followers[0]].port
        self.device = self.hold(Device(port, token=self.principal.secret))
        return self.named(self.device.code)

    def send(self, name):
        return self.named(self.device.publish(name, "1"))

    def subscribe(self, name):
        return self.named(*self.device.subscribe(name))

    def work(self, name):
        return self.subscribe(f"$share/{name}/{name}")

    @staticmethod
    def named(reason):
        return "ok" if reason < 0x80 else CODES_OF_MQTT.get(reason, hex(reason))


# The rights and the limits of a token, and its calls with their results after it has connected.
# {0} stands for the name of the token.
TABLE = {
    "send": ("send:a", {}, [("send", "a", "ok"), ("send", "b", "forbidden")]),
    "only read": ("read", {}, [("send", "a", "forbidden"), ("work", "a", "forbidden")]),
    "read": ("read:a", {}, [("subscribe", "a", "ok"), ("subscribe", "b", "forbidden")]),
    "audit": ("send,read", {}, [("send", "dsmsg.audit", "forbidden")]),
    "connections": ("send", {"connections": 1}, [("connect", "over_limit")]),
    "subscriptions": ("read", {"subscriptions": 2}, [
        ("subscribe", "a", "ok"), ("subscribe", "b", "ok"), ("subscribe", "c", "over_limit")]),
    "queues": ("read,consume:{0}*,consume:$share/{0}*", {"queues": 1}, [
        ("work", "{0}", "ok"), ("work", "{0}.2", "over_limit"), ("work", "{0}", "ok")]),
}


class ProtocolsTest(TeamsTest):
    def clients(self, allow, **more):
        """For each protocol the name of a new token, and its client at a follower."""
        for protocol in (Http, WebSocket, Mqtt):
            name = f"{protocol.__name__}-{next(numbers)}"
            principal = self.cluster.token(name, allow.format(name), **more)
            client = protocol(principal.at_follower, self.held)
            self.assertEqual(client.connect(), "ok")
            yield name, client

    def test_the_table(self):
        for row, (allow, limits, calls) in TABLE.items():
            for name, client in self.clients(allow, limits=limits):
                with self.subTest(row, token=name):
                    got = [getattr(client, call)(*(word.format(name) for word in words))
                           for call, *words, _ in calls]
                    self.assertEqual(got, [call[-1] for call in calls])

    def test_no_token_and_a_wrong_one(self):
        for protocol, secret in itertools.product((Http, WebSocket, Mqtt), ("", "wrong")):
            client = protocol(Principal(self.cluster, secret).at_follower, self.held)
            self.assertEqual(client.connect(), "unauthenticated", protocol)

    def test_the_rate(self):
        """MQTT has no refusal that means "later", so its client is slowed down."""
        for name, client in self.clients("send", limits={"rate": 20}):
            began = time.monotonic()
            for _ in range(45):
                await_that(lambda: client.send(name) == "ok")
            self.assertGreater(time.monotonic() - began, 1, name)
            self.assertEqual(len(self.root.messages(recipient=name)), 45)

    def test_a_refusal_is_audited(self):
        for name, client in self.clients("read"):
            self.assertEqual(client.send("a"), "forbidden")
            await_that(lambda: any(note["by"] == name for note in self.cluster.audit()), name)

    def test_the_throughput_counts_it(self):
        def counted():
            history = self.root.ok("GET", "/observe/history")
            rows = (dict(zip(history["columns"], row)) for row in history["rows"])
            return sum((row["acknowledged_per_s"] or 0) * row["seconds"] for row in rows)

        for name, client in self.clients("send"):
            before = counted()
            self.assertEqual({client.send(name) for _ in range(100)}, {"ok"})
            await_that(lambda: counted() - before > 60, name)
