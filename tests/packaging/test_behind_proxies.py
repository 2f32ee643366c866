# SPDX-License-Identifier: GPL-3.0-or-later
"""Behind each proxy of packaging/proxy, a request has the same effect as without one."""

import base64
import contextlib
import hmac
import itertools
import json
import re
import socket
import ssl
import tempfile
import time
import unittest
from pathlib import Path
from typing import Any

from cluster import TIMEOUT_SECONDS, Cluster, await_that
from links import UPGRADE, Link
from proxies import Proxy, program_of, tls_options

SECRET = "a-long-shared-secret"
MIB = 2**20
LARGEST_BODY = 96 * MIB  # of nodes that take the largest payload, 64 MiB
SOON = 20  # seconds; well before a wait of a minute ends by itself


def signed(algorithm: str, text: str) -> str:
    return base64.b64encode(hmac.digest(SECRET.encode(), text.encode(), algorithm)).decode()


def http_2_frame(kind: int, flags: int, stream: int, data: bytes) -> bytes:
    return len(data).to_bytes(3) + bytes([kind, flags]) + stream.to_bytes(4) + data


def await_end(connection: socket.socket) -> None:
    with contextlib.suppress(ConnectionError, ssl.SSLError):
        while connection.recv(4096):
            pass


class BehindProxies(unittest.TestCase):
    def start_node(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster = self.enterContext(Cluster(
            "--trusted-proxy", "127.0.0.1", "--max-body-bytes", str(LARGEST_BODY),
            *tls_options(self.folder), size=1))
        self.cluster.leader()
        self.access: dict[str, str] = {}
        token = self.direct("POST", "/tokens", {"name": "root", "allow": ["administer"]})["token"]
        self.access = {"Authorization": f"Bearer {token}"}
        for hook in ({"name": "twilio", "from": "twilio"}, {"name": "hubspot", "from": "hubspot"},
                     {"name": "odd", "from": "hmac", "header": "X_Sig.1", "id_from": ""}):
            self.direct("POST", "/cluster/hooks", hook | {"secret": SECRET})

    def direct(self, *request: Any) -> Any:
        with contextlib.closing(Link(self.cluster.nodes[0].port, self.access)) as link:
            answer = link.ask(*request)
        self.assertEqual(answer.status, 200, answer.text)
        return answer.text if request[1] == "/metrics" else answer.body

    def metric(self, name: str) -> int:
        found = re.search(rf"(?m)^{re.escape(name)} (\d+)", self.direct("GET", "/metrics"))
        assert found, name
        return int(found[1])

    def connect(self, *protocols: str) -> Any:
        port = self.proxy.tls_port if self.scheme == "https" else self.proxy.port
        connection = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        if self.scheme == "https":
            trust = ssl.create_default_context(cafile=self.proxy.certificate)
            trust.set_alpn_protocols(protocols)
            connection = trust.wrap_socket(connection, server_hostname="127.0.0.1")
        return self.enterContext(connection)

    def link(self) -> Link:
        link = Link(0, self.access).over(self.connect())
        self.addCleanup(link.close)
        return link

    def ok(self, *request: Any) -> Any:
        answer = self.link().ask(*request)
        self.assertEqual(answer.status, 200, answer.text)
        return answer.body

    def new_name(self) -> str:
        return f"name-{next(self.numbers)}"

    def check_that_the_retry_is_stored(self, name: str) -> None:
        self.ok("POST", f"/in/{name}?msg_id={name}", "first second", {"Content-Type": "text/plain"})
        stored = self.direct("GET", f"/messages?recipient={name}")["messages"]
        self.assertEqual([one["payload"]["text"] for one in stored], ["first second"])

    def check_a_broken_upload_stores_nothing(self) -> None:
        chunked = "Transfer-Encoding: chunked\r\n\r\n"
        for rest, ends in (("Content-Length: 12\r\n\r\nfirst", True),
                           (chunked + "5\r\nfirst\r\n", True),
                           (chunked + "c\r\nfirst", True),
                           (chunked + "5\r\nfirst\r\nno size\r\n", False)):
            name, connection = self.new_name(), self.connect()
            connection.sendall(
                f"POST /in/{name}?msg_id={name} HTTP/1.1\r\nHost: shop\r\nConnection: close\r\n"
                f"Authorization: {self.access['Authorization']}\r\n"
                f"Content-Type: text/plain\r\n{rest}".encode())
            if ends:
                connection.shutdown(socket.SHUT_WR)
            await_end(connection)
            self.check_that_the_retry_is_stored(name)

    def check_a_broken_upload_over_http_2_stores_nothing(self) -> None:
        data, headers, reset, settings, end_of_headers, cancel = 0, 1, 3, 4, 4, 8
        for ending in b"", http_2_frame(reset, 0, 1, cancel.to_bytes(4)):
            name, connection = self.new_name(), self.connect("h2", "http/1.1")
            if connection.selected_alpn_protocol() != "h2":
                return
            fields = {":method": "POST", ":scheme": "https", ":authority": "shop",
                      ":path": f"/in/{name}?msg_id={name}", "content-type": "text/plain",
                      "authorization": self.access["Authorization"]}
            # HPACK's plainest form: no index, and texts of less than 127 bytes.
            block = "".join(f"\0{len(key):c}{key}{len(text):c}{text}"
                            for key, text in fields.items())
            connection.sendall(
                b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http_2_frame(settings, 0, 0, b"")
                + http_2_frame(headers, end_of_headers, 1, block.encode())
                + http_2_frame(data, 0, 1, b"first") + ending)
            connection.shutdown(socket.SHUT_WR)
            await_end(connection)
            self.check_that_the_retry_is_stored(name)

    def check_a_worker_that_left_gets_no_job(self) -> None:
        queue, dropped = self.new_name(), self.metric("dsmsg_http_answers_dropped_total")
        link = self.link().begin("POST", f"/queue/{queue}/take", {"wait": 60, "worker": queue})
        await_that(lambda: f'"{queue}"' in json.dumps(self.direct("GET", "/workers")))
        link.close()
        await_that(lambda: self.metric("dsmsg_http_answers_dropped_total") > dropped, seconds=SOON)
        self.ok("POST", "/send", {"recipient": queue, "payload": 1})
        (job,) = self.ok("POST", f"/queue/{queue}/take", {"wait": SOON})["messages"]
        self.assertEqual(job["attempt"], 1)

    def check_a_subscriber_that_left_holds_nothing(self) -> None:
        def subscribers() -> int:
            return self.metric('dsmsg_usage{limit="subscribers"}')

        links = [self.link().begin("GET", "/messages?recipient=nobody&wait=60"),
                 self.link().begin("GET", "/inbox/nobody?wait=60"),
                 self.link().begin("GET", "/events?recipient=nobody"),
                 self.link().begin("GET", "/ws", None, UPGRADE)]
        self.assertEqual([link.answer().status for link in links[2:]], [200, 101])
        await_that(lambda: subscribers() == len(links), lambda: str(subscribers()), seconds=SOON)
        for link in links:
            link.close()
        await_that(lambda: subscribers() == 0, lambda: str(subscribers()), seconds=SOON)

    def check_signatures_over_the_address(self) -> None:
        for host, (twilio, hubspot, query) in itertools.product(
                ("shop.example", "shop.example:8443"),
                (("twilio", "hubspot", ""),
                 ("%74wilio", "hubsp%6ft", "?z=a%20b+c&a=%C3%bc%26%25&empty=&bare"))):
            name, now = self.new_name(), str(int(time.time() * 1000))
            base = f"{self.scheme}://{host}/hooks/"
            answer = self.link().ask("POST", f"/hooks/{twilio}{query}", f"Body={name}", {
                "Host": host, "Content-Type": "application/x-www-form-urlencoded",
                "X-Twilio-Signature": signed("sha1", f"{base}{twilio}{query}Body{name}")})
            self.assertEqual(answer.status, 200, answer.text)
            body = json.dumps([{"event": name}])
            signature = signed("sha256", f"POST{base}{hubspot}{query}{body}{now}")
            self.ok("POST", f"/hooks/{hubspot}{query}", body, {
                "Host": host, "X-HubSpot-Request-Timestamp": now,
                "X-HubSpot-Signature-v3": signature})

    def check_headers_pass(self) -> None:
        self.ok("GET", "/livez", None, {"X-Long": "x" * 15_500})
        self.ok("POST", "/hooks/odd", {}, {"X_Sig.1": signed("sha256", "{}")})

    def check_large_bodies_pass(self) -> None:
        for size in 25 * MIB, LARGEST_BODY:
            self.ok("POST", "/send", b'{"recipient":"large"}'.ljust(size))

    def check(self, name: str) -> None:
        program_of(name)
        self.start_node()
        self.numbers = itertools.count()
        for authority in None, self.folder / "ca.pem":
            self.proxy, self.scheme = Proxy(self, name, self.cluster, authority), "http"
            await_that(lambda: self.link().ask("GET", "/readyz").status == 200)
            for self.scheme, check in itertools.product(("http", "https"), (
                    self.check_a_broken_upload_stores_nothing,
                    self.check_a_worker_that_left_gets_no_job,
                    self.check_a_subscriber_that_left_holds_nothing,
                    self.check_signatures_over_the_address,
                    self.check_headers_pass)):
                with self.subTest(check.__name__, scheme=self.scheme, tls_to_nodes=bool(authority)):
                    check()
            self.scheme = "https"
            self.check_a_broken_upload_over_http_2_stores_nothing()
            if not authority:
                self.scheme = "http"
                self.check_large_bodies_pass()

    def test_nginx(self) -> None:
        self.check("nginx")

    def test_newest_nginx(self) -> None:
        self.check("newest nginx")

    def test_haproxy(self) -> None:
        self.check("haproxy")

    def test_caddy(self) -> None:
        self.check("caddy")

    def test_newest_caddy(self) -> None:
        self.check("newest caddy")
