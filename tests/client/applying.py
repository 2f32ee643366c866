# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster and a file for the tests of `dsmsg apply`."""

import json
import time
import urllib.request

from cluster import Cluster, await_that
from processes import run_cli

PAYLOAD = '{"b": null, "a": 12345678901234567890123, "c": 1.10}'
SECRET = "whsec_" + "c2VjcmV0" * 5
ROOT = '[token.root]\nallow = ["administer"]\nsecret = { file = "root.token" }\n'
EVERYTHING = ROOT + f"""
[queue.orders]
lease = "2m"
backoff = ["500ms", 10, "1h30m"]
[queue."a.b/ü \\"*\\" %2F"]
attempts = 2
[queue.events]
filter = "shop/#"
[queue.plain]
[group.orders."big.co"]
concurrency = 3
[schedule.orders.nightly]
cron = "30 2 * * *"
timezone = "Europe/Berlin"
message.payload_json = '{PAYLOAD}'
message.headers = {{ z = "1", a = "2" }}
message.job.attempts = 2
[schedule.events.often]
every = "1h"
timezone = "utc"
message = {{ recipient = "shop/tick", payload = {{ z = 1, a = [2.0, "ü"] }}, ttl = "1m" }}
[schedule.plain.bare]
every = 3600
[hook.pay]
from = "standard"
secret = {{ file = "secrets/pay" }}
to = "orders"
exclusive = false
[hook.chat]
from = "meta"
secret = {{ file = "secrets/pay" }}
verify_token = {{ file = "secrets/header" }}
[endpoint.crm]
url = {{ file = "secrets/url" }}
filters = ["shop/+"]
secret = {{ file = "secrets/pay" }}
headers = {{ Authorization = {{ file = "secrets/header" }} }}
[[rule]]
max_age = "30d"
[[rule]]
recipient = "bank.*"
max_bytes = "10MB"
quota = true
[[rule]]
filter = "sensors/#"
last_value = true
[room]
bytes = "1G"
[token.bank]
allow = ["consume:bank.*", "send:bank.*", "endpoint:bank.*"]
limits.queues = 3
secret = {{ file = "bank.token" }}
"""


class Site:
    """A cluster, with the secrets of EVERYTHING in its folder."""

    def __init__(self, test, size=1):
        self.cluster = test.enterContext(Cluster("--ordering-window", "100", size=size))
        self.folder = self.cluster.folder
        self.url = self.cluster.urls[(self.cluster.leader() + 1) % size]
        (self.folder / "secrets").mkdir()
        self.write("secrets/pay", SECRET + "\r\n")
        self.write("secrets/header", "Bearer hush")
        self.write("secrets/url", "https://me:hush@crm.example/in")

    def write(self, name, text):
        (self.folder / name).write_text(text)

    def token(self, name):
        file = self.folder / f"{name}.token"
        return file.read_text().strip() if file.exists() else ""

    def dsmsg(self, line, code=0, by="root", **how):
        done = run_cli(self.folder, *line.split(), nodes=self.url, token=self.token(by),
                       code=code, timeout=120, **how)
        for secret in (SECRET, "hush", self.token("root"), self.token("bank")):
            assert not secret or secret not in done.stdout + done.stderr, done
        return done

    def apply(self, text, options="", **how):
        self.write("c.toml", text)
        return self.dsmsg("apply c.toml " + options, **how)

    def changes(self, text, options="", **how):
        lines = self.apply(text, options + " --json", **how).stdout.splitlines()
        return [json.loads(line) for line in lines]

    def get(self, path, body=None, by="root"):
        request = urllib.request.Request(
            self.url + path, body and json.dumps(body).encode(),
            {"Authorization": f"Bearer {self.token(by)}", "Content-Type": "application/json"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return json.load(answer)

    def log_index(self):
        """Waits for the audit, which is written after the answer. Its delivery is an entry, too."""
        seen = [None]

        def is_quiet():
            time.sleep(0.3)
            status = self.get("/status")
            seen.append(status["last_log_index"])
            return seen[-1] == seen[-2] and status["delivered_seq"] == status["committed_seq"]

        await_that(is_quiet)
        return seen[-1]
