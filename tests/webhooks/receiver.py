# SPDX-License-Identifier: GPL-3.0-or-later
"""A receiver of webhooks on the loopback, and a bridge that delivers to it."""

import contextlib
import http.server
import ssl
import subprocess
import tempfile
import time
from pathlib import Path
from typing import NamedTuple

from cluster import PROGRAMS
from network import serve
from processes import make_certificate, run
from sources import SECRET, standard_signature


def certify(pem: Path) -> ssl.SSLContext:
    """Writes NAME.pem, self-signed for 127.0.0.1 and shop.test, and gives its server's side."""
    make_certificate(pem.parent, pem.stem, hosts="IP:127.0.0.1,DNS:shop.test")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(pem, pem.with_suffix(".key"))
    return tls


class Received(NamedTuple):
    id: str
    path: str
    headers: object
    body: bytes
    at: float

    def signature(self, secret):
        return standard_signature(secret, self.id, self.headers["webhook-timestamp"], self.body)


class Receiver(http.server.ThreadingHTTPServer):
    """`answer(received)` gives a status and headers, or an iterator of the answer's bytes."""

    request_queue_size = 512

    def __init__(self, test, answer=lambda received: (204, {}), tls=None):
        super().__init__(("127.0.0.1", 0), _Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.answer, self.received = answer, []
        self.url = f"http{'s' if tls else ''}://{serve(test, self)}/events"

    @property
    def ids(self):
        return [one.id for one in self.received]


class _Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        with contextlib.suppress(OSError):
            super().handle()

    def do_POST(self):  # noqa: N802
        length = int(self.headers["Content-Length"])
        body = self.rfile.read(length)
        if len(body) < length:
            raise ConnectionError("the bridge has died")
        received = Received(
            self.headers["webhook-id"], self.path, self.headers, body, time.monotonic()
        )
        self.server.received.append(received)
        answer = self.server.answer(received)
        if not isinstance(answer, tuple):
            return self.wfile.writelines(answer)
        status, headers = answer
        words = b"" if status < 300 else b"not\nnow"
        self.send_response(status)
        for header in (headers | {"Content-Length": len(words)}).items():
            self.send_header(*header)
        self.end_headers()
        self.wfile.write(words)

    def log_message(self, *_):
        pass


class Bridge:
    """Has the name of its queue. Without a `url` it serves the endpoints. `start` runs it."""

    def __init__(self, test, principal, queue, url, *lines):
        self.folder = Path(test.enterContext(tempfile.TemporaryDirectory()))
        self.secret_file, self.log = self.folder / "secret", self.folder / "log"
        self.secret_file.write_text(SECRET)
        self._file = self.folder / "bridge.toml"
        one = ['to = "webhook"', f'queue = "{queue}"', f'url = "{url}"', 'secret-file = "secret"']
        table = [f"[{queue}]", *(one if url else ['to = "endpoints"']), *lines]
        self._file.write_text("\n".join([f'nodes = "{principal.cluster.addresses}"', *table]))
        self._environment = {"DSMSG_TOKEN": principal.secret} if principal.secret else {}
        self.process = None
        test.addCleanup(self.kill)

    def start(self, *launcher):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(
                [*launcher, PROGRAMS / "dsmsg-bridge", self._file],
                stderr=log,
                env=self._environment,
            )
        return self

    def run(self, *options):
        command = PROGRAMS / "dsmsg-bridge", *options, self._file
        return run(*command, code=None, env=self._environment)

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()
