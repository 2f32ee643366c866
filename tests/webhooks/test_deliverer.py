# SPDX-License-Identifier: GPL-3.0-or-later
"""dsmsg-bridge delivers to the endpoints of the cluster."""

import threading
from typing import Any

from cluster import TIMEOUT_SECONDS, await_that
from crowd import process_figure
from links import Json
from network import NameServer, Proxy
from receiver import Bridge, Receiver, certify
from sources import OTHER_SECRET, SECRET
from teams import TeamsTest

LOOPBACK = 'allow-networks = "127.0.0.1"'


def at(host: str, receiver: Receiver) -> str:
    return receiver.url.replace("127.0.0.1", host)


class DelivererTest(TeamsTest):
    def setUp(self) -> None:
        self.names = NameServer(self)
        self.name = self._testMethodName[:50]
        self.principal = self.cluster.token(self.name, f"deliver,consume:{self.name}")

    def deliverer(self, *lines: str) -> Bridge:
        servers = f'name-servers = "{self.names.address}"'
        return Bridge(self, self.principal, self.name, None, servers, *lines)

    def endpoint(self, name: str, url: str, **settings: Any) -> None:
        """Creates an endpoint. Without filters it gets one event, with `name` as topic and id."""
        self.root.ok("POST", "/endpoints", {"name": name, "url": url, "filters": [name]} | settings)
        self.addCleanup(self.root.ok, "DELETE", f"/endpoints/{name}")
        if "filters" not in settings:
            self.root.send(name, name)

    def attempt(self, name: str) -> Json:
        """Leaves out those of a killed deliverer, whose last take may still have got the event."""
        path = f"/endpoints/{name}/attempts"
        return await_that(lambda: [one for one in self.root.ok("GET", path)["attempts"]
                                   if "its lease ended" not in (one.get("reason") or "")])[-1]

    def report(self) -> Json:
        bridges = self.root.ok("GET", "/bridges")["bridges"]
        return next((one for one in bridges if one["name"] == self.name), {})

    def silent_receiver(self) -> tuple[Receiver, threading.Event]:
        """It answers the event "first" at once, and the others when the gate is set."""
        gate = threading.Event()
        self.addCleanup(gate.set)
        return Receiver(
            self, lambda one: (("first" in one.id or gate.wait(TIMEOUT_SECONDS)) and 200, {})
        ), gate

    def test_a_request_has_topic_headers_and_both_secrets_of_a_rotation(self) -> None:
        receiver = Receiver(self)
        fixed = {"Authorization": "Bearer a", "CE-Source": "fixed"}
        self.endpoint("shop", at("shop.test", receiver), filters=["orders/#"], secret=SECRET,
                      headers=fixed, pass_headers=["ce-*"])
        self.root.ok("POST", "/endpoints/shop/rotate", {"secret": OTHER_SECRET})
        self.root.send("orders/ü 1", "o1", headers={"ce-type": "", "ce-source": "a", "other": "1"})
        self.deliverer(LOOPBACK).start()
        self.assertEqual(self.attempt("shop")["answer"]["status"], 204)
        one = receiver.received[0]
        expected = fixed | {"webhook-topic": "orders/%C3%BC%201", "ce-type": "", "other": None}
        expected["webhook-signature"] = " ".join(map(one.signature, (OTHER_SECRET, SECRET)))
        self.assertEqual(one.id, "o1")
        self.assertEqual({name: one.headers[name] for name in expected}, expected)

    def test_the_loopback_is_refused_in_any_spelling_also_through_a_proxy(self) -> None:
        receiver = Receiver(self)
        proxy = Proxy(self, receiver.server_port)
        hosts = ("127.0.0.1", "2130706433", "[::ffff:127.0.0.1]", "shop.test", "absent.test")
        for way, line in (("direct", ""), ("via", f'proxy = "http://u:hidden@{proxy.address}"')):
            bridge = self.deliverer(line).start()
            for number, host in enumerate(hosts):
                self.endpoint(f"{way}{number}", at(host, receiver))
                reason = self.attempt(f"{way}{number}")["reason"]
                self.assertIn("it has no public address", reason)
                self.assertEqual("127" in reason, not host.endswith(".test"))
            bridge.kill()
        self.assertEqual((receiver.received, proxy.asked), ([], []))

    def test_a_proxy_is_asked_for_the_checked_address_and_tls_checks_the_name(self) -> None:
        pem = self.cluster.folder / "proxied.pem"
        plain, secure, barred = Receiver(self), Receiver(self, tls=certify(pem)), Receiver(self)
        proxy = Proxy(self, plain.server_port, secure.server_port)
        for name, receiver in (("plain", plain), ("secure", secure), ("barred", barred)):
            self.endpoint(name, at("shop.test", receiver))
        self.endpoint("misnamed", at("other.test", secure))
        route = f'proxy = "http://u:hidden@{proxy.address}"'
        self.deliverer(LOOPBACK, f'ca = "{pem}"', route).start()
        self.assertIn("hostname mismatch", self.attempt("misnamed")["reason"])
        self.assertIn("the proxy answered 403", self.attempt("barred")["reason"])
        self.assertNotRegex(str(self.attempt("barred")), r"hidden|127\.0\.0")
        await_that(lambda: (plain.ids, secure.ids) == (["plain"], ["secure"]))
        self.assertEqual(plain.received[0].headers["Host"], f"shop.test:{plain.server_port}")
        self.assertNotIn("Proxy-Authorization", plain.received[0].headers)

    def test_a_refused_login_at_the_proxy_is_the_trouble_of_the_bridge(self) -> None:
        self.endpoint("cut-off", Receiver(self).url)
        self.deliverer(LOOPBACK, f'proxy = "http://{Proxy(self).address}"').start()
        await_that(lambda: self.report().get("trouble") == "the proxy answered 407")

    def test_the_authorities_of_the_system_count_besides_ca(self) -> None:
        pems = {name: self.cluster.folder / f"{name}.pem" for name in ("system", "own", "strange")}
        for name, pem in pems.items():
            self.endpoint(name, Receiver(self, tls=certify(pem)).url)
        bridge = self.deliverer(LOOPBACK, f'ca = "{pems["own"]}"')
        bridge.start("env", f"SSL_CERT_FILE={pems['system']}")
        outcomes = [self.attempt(name)["outcome"] for name in pems]
        self.assertEqual(outcomes, ["done", "done", "failed"])

    def test_failing_customers_keep_their_events_and_are_no_trouble_of_the_bridge(self) -> None:
        answers = {"gone": (410, {}), "busy": (429, {"Retry-After": "3600"})}
        receiver = Receiver(self, lambda one: answers[one.id])
        for name in answers:
            self.endpoint(name, receiver.url, backoff=[0.1])
        bridge = self.deliverer(LOOPBACK).start()
        for name in answers:
            self.assertEqual(self.attempt(name)["answer"]["body"], "not\nnow")
            self.root.send(name, f"{name}-later")
        gone = self.root.ok("GET", "/endpoints/gone")
        self.assertEqual((gone["state"], gone["dead"]), ("disabled", 0))
        report = await_that(self.report)
        self.assertEqual((report["works"], report["seq"], bridge.log.read_text()), (True, None, ""))
        self.assertCountEqual(receiver.ids, answers)

    def test_the_bridge_works_on_when_one_of_two_processes_stops(self) -> None:
        self.deliverer().start()
        first = await_that(self.report)["reported"]
        stopping = self.deliverer().start()
        await_that(lambda: self.report()["reported"] > first)
        stopping.process.terminate()
        self.assertEqual(stopping.process.wait(TIMEOUT_SECONDS), 0)
        self.assertTrue(self.report()["works"])

    def test_slow_names_take_no_threads_and_hold_up_no_other_endpoint(self) -> None:
        receiver = Receiver(self)
        for number in range(50):
            self.endpoint(f"slow{number}", at(f"slow{number}.test", receiver), filters=["slow"])
        self.root.send("slow", "slow")
        bridge = self.deliverer(LOOPBACK).start()
        await_that(lambda: len(self.names.asked) == 50)
        self.endpoint("quick", at("quick.test", receiver))
        await_that(lambda: receiver.ids == ["quick"])
        self.assertGreaterEqual(self.root.ok("GET", "/queue/$endpoints")["leased"], 50)
        self.assertLess(process_figure(bridge.process.pid, "Threads"), 15)

    def test_more_leases_are_kept_than_one_request_can_extend(self) -> None:
        receiver, _ = self.silent_receiver()
        for number in range(6):
            self.endpoint(f"wide{number}", receiver.url, filters=["wide"], concurrency=100)
        self.root.send("wide", "wide-first")
        self.root.send_many("wide", 100)
        self.deliverer(LOOPBACK, "timeout = 600").start()
        await_that(lambda: len(receiver.received) == 606)

        def ends() -> list[float]:
            paths = (f"/queue/$endpoint%2Fwide{n}/jobs?state=leased&limit=100" for n in range(6))
            return [job["expires"] for path in paths for job in self.root.ok("GET", path)["jobs"]]

        last = max(ends())
        await_that(lambda: min(ends()) > last + 1)
        self.assertEqual(len(receiver.received), 606)
