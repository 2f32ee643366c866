# SPDX-License-Identifier: GPL-3.0-or-later
"""The bridge `b` between a cluster and the stream S of a single NATS server, which starts fast."""

import base64
import json
import shutil
import unittest

from bridged import BridgeTest
from cluster import await_that
from dsmsg import Draft
from nats import PROGRAM, Server

BUCKET = "KV_dsmsg_positions"
POSITION = "$KV.dsmsg_positions.b"


@unittest.skipUnless(PROGRAM, "nats-server is not installed")
class SingleServerTest(BridgeTest):
    def serve(self, settings="", **stream):
        server = Server(1, settings)
        self.addCleanup(server.stop)
        self.set_up_bridge(server)
        self.make_stream(**stream)

    def make_stream(self, **config):
        self.server.ask("STREAM.CREATE.S", **{"name": "S", "subjects": ["s.>"], **config})

    def edit_stream(self, **changes):
        config = self.server.ask("STREAM.INFO.S")["config"]
        self.server.ask("STREAM.UPDATE.S", **{**config, **changes})

    def lines(self, way, subject="s.{recipient}", login=""):
        servers = self.server.address.replace("//", f"//{login}")
        place = f'servers = "{servers}"', 'stream = "S"', f'subject = "{subject}"'
        return "[b]", f'{way} = "nats"', *place

    def value(self, subject):
        """The value of a key in the bucket."""
        found = self.server.ask(f"STREAM.MSG.GET.{BUCKET}", last_by_subj=subject)
        return base64.b64decode(found["message"].get("data", ""))

    def await_position(self, **fields):
        def stands():
            keys = self.server.ask(f"STREAM.INFO.{BUCKET}", subjects_filter=POSITION)["state"]
            value = "subjects" in keys and self.value(POSITION)
            return value and fields.items() <= json.loads(value).items()

        await_that(stands)

    def back_up(self, stream):
        """Copies the stream's files, and returns a function that restores them."""
        folder = self.server.store / "jetstream" / "$G" / "streams" / stream
        copy = self.file.parent / stream
        with self.server.stopped():
            shutil.copytree(folder, copy)

        def restore():
            with self.server.stopped():
                shutil.rmtree(folder)
                shutil.copytree(copy, folder)

        return restore

    def publish(self, numbers):
        self.server.fill("S", [("s.bob", b"%d" % number) for number in numbers])

    def assert_cluster_gets(self, payloads):
        """Compares the payloads when the last one has arrived."""
        payloads = list(payloads)
        await_that(lambda: payloads[-1] in self.payloads())
        self.assertEqual(self.payloads(), payloads)

    def send_to_bob(self, payloads):
        self.client.send_many([Draft(payload, "bob") for payload in payloads], "quorum")

    def assert_stream_gets(self, payloads):
        """Compares the payloads when the last one has arrived."""
        payloads = list(payloads)

        def complete():
            if self.server.state("S")["messages"] >= len(payloads):
                found = [json.loads(text) for _, _, text in self.server.messages("S")]
                return payloads[-1] in found and found

        self.assertEqual(await_that(complete), payloads)
