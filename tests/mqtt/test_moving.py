# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients move to another node when theirs stops or dies."""

import contextlib

import wire
from cluster import await_that
from wire import MqttTest


class MovingTest(MqttTest):
    def wills_after(self, end, group):
        """Four clients lose their node. The one named "gone" does not reconnect."""

        def connect(node, *kinds):
            for kind in kinds:
                self.device(node, "" if kind == "nameless" else group + kind,
                            lasts=60 if kind == "lasting" else 0, will=(f"{group}/{kind}", "1"))

        old, new = self.cluster.followers
        connect(old, "nameless", "lasting", "clean", "gone")
        end(self.cluster.nodes[old])
        connect(new, "nameless", "lasting", "clean")
        await_that(lambda: self.stored(f"{group}/gone"))
        self.cluster.restart(old)
        return [one["recipient"] for one in self.root.messages(filter=f"{group}/+")]

    def test_wills_after_a_stop(self):
        self.assertEqual(self.wills_after(lambda node: node.terminate(), "stop"), ["stop/gone"])

    def test_wills_after_a_death(self):
        wills = self.wills_after(lambda node: node.kill(), "death")
        self.assertEqual(wills, ["death/clean", "death/gone"])

    def test_a_stop_acknowledges_all_that_it_stores_and_saves_the_sessions(self):
        old, new = self.cluster.followers
        reader, writer = self.device(old, "reader", lasts=60), self.device(old)
        reader.subscribe("news")
        writer.publish("news", "1")
        reader.message()
        writer.write(b"".join(writer.publish_packet("flow", "1", 1) for _ in range(5000)))
        node = self.cluster.nodes[old]
        node.process.terminate()
        kinds = []
        with contextlib.suppress(ConnectionError):
            while True:
                kinds.append(writer.read()[0] >> 4)
        # The reader's session may be saved after the writer's connection has ended.
        node.process.wait(wire.TIMEOUT_SECONDS)
        node.terminate()
        self.cluster.restart(old)
        self.assertEqual(kinds, [wire.PUBACK] * len(self.stored("flow")) + [wire.DISCONNECT])
        self.device(new).publish("news", "end")
        self.assertEqual(self.device(new, "reader", lasts=60).payloads_until(), [])
