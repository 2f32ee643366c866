# SPDX-License-Identifier: GPL-3.0-or-later
"""The sources' own libraries sign what comes in, and verify what goes out."""

import json
import os
import unittest
from pathlib import Path

from cluster import await_that
from processes import run
from receiver import Bridge, Receiver
from sources import OTHER_SECRET, PUBLIC, SECRET, HookTest, create_hook

INSTALLED = (Path(os.environ.get("DSMSG_SENDERS", "")) / "node_modules/standardwebhooks").exists()


def library(task, **request):
    asked = json.dumps({"task": task, "secret": SECRET, **request})
    return run("node", Path(__file__).with_name("libraries.mjs"), input=asked, code=None)


@unittest.skipUnless(INSTALLED, "the libraries of the sources are not installed; see .ci/run")
class LibrariesTest(HookTest):
    def test_what_they_sign_is_accepted_and_with_a_changed_byte_refused(self):
        event = '{\n  "id": "evt_1",\r\n  "name": "Zoë 😀"\n}\n'
        form = "To=%2B1555&Body=Zo%C3%AB+%F0%9F%98%80&Media=2&Media=1&Empty=&a=1"
        for kind, body in (
            ("github", event),
            ("stripe", event),
            ("standard", event),
            ("twilio", form),
        ):
            with self.subTest(kind):
                create_hook(self.root, kind, kind)
                target = f"/hooks/{kind}?a=b%20c"
                signed = library(kind, body=body, url=PUBLIC + target)
                self.assertEqual(signed.returncode, 0, signed.stderr)
                for sent, status in ((body.replace("1", "2", 1), 403), (body, 200)):
                    answer = self.source.once(
                        "POST", target, sent.encode(), headers=json.loads(signed.stdout)
                    )
                    self.assert_status(answer, status)
                self.assertEqual(len(self.ids(kind)), 1)

    def test_standard_webhooks_verifies_what_goes_out(self):
        receiver = Receiver(self)
        self.root.send("out", "order.1 ü", payload={"name": "Zoë"})
        Bridge(self, self.root, "out", receiver.url).start()
        one = await_that(lambda: receiver.received)[0]
        request = {"body": one.body.decode(), "headers": dict(one.headers)}
        self.assertEqual(json.loads(library("verify", **request).stdout), {"name": "Zoë"})
        self.assertIn(
            "No matching signature", library("verify", **request, secret=OTHER_SECRET).stderr
        )
