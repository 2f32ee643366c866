# SPDX-License-Identifier: MIT
"""Takes webhooks about payments, and books each payment once.

A sender of webhooks delivers again what was not answered in time, so that one event may come
several times. Here its id is the id of the message: the cluster stores it once. The worker may die
between two steps, too. It books a payment and notes its id in one transaction, and passes over what
is noted.

    python3 webhooks.py serve 8080          # WEBHOOK_SECRET is what the sender signs with
    python3 webhooks.py work payments.db    # as often as you like, on any machine

Signatures are those of https://www.standardwebhooks.com. Both need the package dsmsg
(core/client/python) and find the cluster by DSMSG_NODES.
"""

import base64
import contextlib
import hashlib
import hmac
import json
import os
import sqlite3
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import dsmsg

QUEUE = "payments"
BODY_BYTES_MAX = 1 << 20
AGE_SECONDS_MAX = 300

client = dsmsg.Client()


class Endpoint(BaseHTTPRequestHandler):
    timeout = 10
    secret = b""

    def do_POST(self) -> None:
        length = self.headers.get("Content-Length", "")
        if not length.isdecimal() or int(length) > BODY_BYTES_MAX:
            return self.answer(413)
        body = self.rfile.read(int(length))
        if not self.is_signed(body):
            return self.answer(401)
        try:
            # The sender forgets what we confirm, so a majority must have it, in any mode.
            id = self.headers["webhook-id"]
            # A redelivery may differ, for example in its count of attempts.
            client.send(
                json.loads(body), QUEUE, msg_id=id, keep_first=True, ack="quorum", timeout=10
            )
        except ValueError as error:
            self.log_error("%s", error)
            return self.answer(400)
        except dsmsg.Refused as error:
            self.log_error("%s", error)
            return self.answer(400 if error.status in (400, 409, 413) else 503)
        except dsmsg.Unavailable as error:
            self.log_error("%s", error)
            return self.answer(503)  # it will be delivered again
        self.answer(204)

    def is_signed(self, body: bytes) -> bool:
        id, sent = self.headers.get("webhook-id", ""), self.headers.get("webhook-timestamp", "")
        if not id or not sent.isdecimal() or abs(time.time() - int(sent)) > AGE_SECONDS_MAX:
            return False
        made = hmac.new(self.secret, f"{id}.{sent}.".encode() + body, hashlib.sha256).digest()
        wanted = b"v1," + base64.b64encode(made)
        given = self.headers.get("webhook-signature", "").encode().split()
        return any(hmac.compare_digest(wanted, signature) for signature in given)

    def answer(self, status: int) -> None:
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()


def serve(port: int) -> None:
    Endpoint.secret = base64.b64decode(os.environ["WEBHOOK_SECRET"].removeprefix("whsec_"))
    server = ThreadingHTTPServer(("127.0.0.1", port), Endpoint)
    print(f"takes webhooks at http://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()


def work(file: str) -> None:
    database = sqlite3.connect(file, timeout=30)
    database.execute("CREATE TABLE IF NOT EXISTS booked (id TEXT PRIMARY KEY)")
    database.execute("CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, cents INTEGER)")

    def book(job: dsmsg.Message) -> None:
        account, cents = job.payload["account"], job.payload["cents"]
        with database:  # both or neither
            known = database.execute("INSERT OR IGNORE INTO booked VALUES (?)", [job.unique_id])
            if known.rowcount:
                database.execute(
                    "INSERT INTO accounts VALUES (?, ?)"
                    " ON CONFLICT (name) DO UPDATE SET cents = cents + excluded.cents",
                    [account, cents],
                )

    client.work(QUEUE, book, lease=5)


if __name__ == "__main__":
    if len(sys.argv) != 3 or sys.argv[1] not in ("serve", "work"):
        sys.exit(__doc__)
    with contextlib.suppress(KeyboardInterrupt):
        if sys.argv[1] == "serve":
            serve(int(sys.argv[2]))
        else:
            work(sys.argv[2])
