# SPDX-License-Identifier: GPL-3.0-or-later
"""Signs requests as each kind of source does, and sets up its hook."""

import base64
import hmac
import json
import time
from urllib.parse import parse_qsl

from teams import Principal, TeamsTest

SECRET = "whsec_" + base64.b64encode(b"the first secret of a hook").decode()
OTHER_SECRET = "whsec_" + base64.b64encode(b"the second secret of a hook").decode()
KINDS = ("github", "stripe", "shopify", "slack", "twilio", "standard", "hmac")
FORM = "application/x-www-form-urlencoded"
PUBLIC = "https://hooks.example.com"


def digest(key, text, hash_name="sha256"):
    return hmac.digest(key.encode() if isinstance(key, str) else key, text, hash_name)


def b64(data):
    return base64.b64encode(data).decode()


def standard_signature(secret, event, when, body):
    key = base64.b64decode(secret.removeprefix("whsec_"))
    return "v1," + b64(digest(key, f"{event}.{when}.".encode() + body))


def body_of(kind, event):
    if kind == "twilio":
        return f"To=%2B1555&Body=a+b+%C3%A4&Sid={event}".encode()
    return json.dumps({"id": event, "event_id": event, "text": "ä"}, indent=2).encode()


def headers_of(kind, event, body, secret=SECRET, age=0, url=""):
    when = int(time.time()) - age
    if kind == "twilio":
        fields = sorted(parse_qsl(body.decode(), keep_blank_values=True))
        text = url + "".join(name + value for name, value in fields)
        return {
            "X-Twilio-Signature": b64(digest(secret, text.encode(), "sha1")),
            "I-Twilio-Idempotency-Token": event,
            "Content-Type": FORM,
        }
    timed = digest(secret, b"%d." % when + body).hex()
    return {
        "github": {
            "X-Hub-Signature-256": "sha256=" + digest(secret, body).hex(),
            "X-GitHub-Delivery": event,
        },
        "stripe": {"Stripe-Signature": f"t={when},v1={'0' * 64},v1={timed},v0=1"},
        "shopify": {
            "X-Shopify-Hmac-Sha256": b64(digest(secret, body)),
            "X-Shopify-Webhook-Id": event,
        },
        "slack": {
            "X-Slack-Signature": "v0=" + digest(secret, b"v0:%d:" % when + body).hex(),
            "X-Slack-Request-Timestamp": str(when),
        },
        "standard": {
            "webhook-id": event,
            "webhook-timestamp": str(when),
            "webhook-signature": "v1a,AAAA " + standard_signature(secret, event, when, body),
        },
        "hmac": {"X-Signature": digest(secret, body).hex()},
    }[kind]


def create_hook(root, name, kind, **more):
    usual = {
        "hmac": {"header": "X-Signature", "id_from": "body:id"},
        "twilio": {"url": f"{PUBLIC}/hooks/{name}"},
    }.get(kind, {})
    made = root.ok(
        "POST", "/cluster/hooks", {"name": name, "from": kind, "secret": SECRET, **usual, **more}
    )
    await_everywhere(root)
    return made


def await_everywhere(root):
    for node in range(3):
        root.at(node).ok("GET", "/messages?limit=1&consistency=linearizable")


def deliver(source, name, kind, event, body=None, **signing):
    body = body_of(kind, event) if body is None else body
    headers = headers_of(kind, event, body, url=f"{PUBLIC}/hooks/{name}", **signing)
    return source.once("POST", f"/hooks/{name}", body, headers=headers)


class HookTest(TeamsTest):
    """`source` has no token, and asks a follower."""

    def setUp(self):
        self.source = Principal(self.cluster, "").at_follower

    def ids(self, recipient):
        return [one["msg_id"] for one in self.root.messages(recipient=recipient)]

    def counts(self, name):
        hooks = self.root.at_follower.ok("GET", "/cluster/hooks")["hooks"]
        return next(hook for hook in hooks if hook["name"] == name)
