# SPDX-License-Identifier: GPL-3.0-or-later
"""The bridge to NATS skips and repeats nothing, and no message stops it."""

import json

from dsmsg import Draft
from nats import Connection
from nats_single import BUCKET, POSITION, SingleServerTest

SHORT_MEMORY = {"duplicate_window": 100_000_000}  # so that the stream hides no repeat
# A position from the version that recorded a batch only before sending it.
EARLIER_POSITION = (
    '{"from":{"cluster":"%s","seq":1},"last":1,"steps":[1,1,1],'
    '"stream":"S@1798306163512345678","to":{"cluster":"%s","seq":4}}'
)


class TestNatsTarget(SingleServerTest):
    def cross(self, numbers, last):
        self.send_to_bob(numbers)
        self.await_position(last=last, steps=[])

    def test_the_stream_corrects_a_position_that_is_behind_or_lost(self):
        self.serve(**SHORT_MEMORY)
        self.configure(*self.lines("to"))
        self.cross(range(3), 3)
        old = self.value(POSITION)
        self.cross(range(3, 6), 6)
        self.stop_bridge()
        self.server.publish(POSITION, old)
        self.start_bridge()
        self.await_log("position in the bucket lacks. The bridge continues after message 6")
        self.cross([6], 7)
        self.stop_bridge()
        self.server.ask(f"STREAM.PURGE.{BUCKET}")
        self.start_bridge()
        self.cross([7], 8)
        # The position is lost while the bridge runs, and an empty stream cannot restore it.
        self.assert_stream_gets(range(8))
        self.server.ask("STREAM.PURGE.S")
        self.server.ask(f"STREAM.PURGE.{BUCKET}")
        self.send_to_bob([8])
        self.assert_stream_gets([8])

    def test_a_restored_stream_is_filled_up_and_a_new_one_gets_what_follows(self):
        self.serve(**SHORT_MEMORY)
        self.configure(*self.lines("to"))
        self.cross(range(3), 3)
        restore = self.back_up("S")
        self.cross(range(3, 6), 6)
        restore()
        self.cross([6], 7)
        self.assert_stream_gets(range(7))
        self.stop_bridge()
        self.server.ask("STREAM.DELETE.S")
        self.make_stream()
        self.start_bridge()
        self.send_to_bob([7])
        self.assert_stream_gets([7])

    def test_an_earlier_position_goes_on_within_its_batch(self):
        self.serve(**SHORT_MEMORY)
        self.create(*self.lines("to"))
        self.send_to_bob(range(5))
        for number in range(3):
            self.server.publish("s.bob", b"%d" % number, f"Dsmsg-Seq: {number + 1}")
        cluster = self.client.request("GET", "/messages?limit=1")["cluster_id"]
        self.server.publish(POSITION, (EARLIER_POSITION % (cluster, cluster)).encode())
        self.begin(*self.lines("to"))
        self.assert_stream_gets(range(5))

    def test_messages_beyond_a_limit_are_set_aside(self):
        settings = "max_payload: 1024\nmax_control_line: 512"
        self.serve(settings, subjects=["s.*"], max_msg_size=800)
        refused = [Draft("x" * 1000, "bob"), Draft("x" * 700, "bob")]
        refused += [Draft(0, "a.b"), Draft(0, "*" * 200)]
        for number, draft in enumerate(refused):
            self.client.send_many([Draft(number, "bob"), draft])
        self.send_to_bob(range(4, 600))  # the record of such a batch is beyond the limit, too
        self.configure(*self.lines("to"))
        self.assert_stream_gets(range(600))
        self.await_report(set_aside=4, works=True)
        words = ["max_payload", "max_msg_size", "the subject s.a.b", "max_control_line"]
        for number, (message, reason) in enumerate(self.set_aside()):
            self.assertIn(f"seq {2 * number + 2},", message)
            self.assertIn(words[number], reason)

    def test_a_stream_with_other_subjects_makes_the_bridge_wait(self):
        self.serve(subjects=["other.>"])
        self.configure(*self.lines("to"))
        self.send_to_bob([0])
        self.await_log("no stream accepts s.bob")
        self.edit_stream(subjects=["s.>"])
        self.assert_stream_gets([0])

    def test_a_message_that_a_restored_cluster_has_stored_anew_is_a_duplicate(self):
        self.serve()
        self.server.publish("s.bob", b"0", "Nats-Msg-Id: again\r\nDsmsg-Sender: unknown")
        self.client.send_many([Draft(0, "bob", msg_id="again"), Draft(1, "bob")])
        self.configure(*self.lines("to"))
        self.assert_stream_gets(range(2))

    def test_only_the_same_message_is_a_duplicate(self):
        self.serve()
        self.server.publish("s.bob", b"0", "Nats-Msg-Id: taken")
        self.client.send_many([Draft(1, "bob"), Draft(2, "bob", msg_id="taken"), Draft(3, "bob")])
        self.configure(*self.lines("to"))
        self.assert_stream_gets(range(4))
        self.assertIn("Nats-Msg-Id: taken#2", self.server.messages("S")[2][1])
        self.stop_bridge()
        self.server.publish(POSITION, b"", "KV-Operation: DEL")
        self.start_bridge()
        self.send_to_bob([4])
        self.assert_stream_gets(range(5))

    def test_a_full_account_loses_nothing(self):
        account = "accounts { A { users: [{user: a}], jetstream { max_mem: %d, max_file: 1G } } }"
        account += "\nno_auth_user: a"
        self.serve(account % 2000, storage="memory")
        self.configure(*self.lines("to"))
        self.send_to_bob(["a" * 1000, "b" * 1000])
        self.await_log("resource limits exceeded")
        self.assert_stream_gets(["a" * 1000])
        self.server.ask("STREAM.PURGE.S")
        self.assert_stream_gets(["b" * 1000])

    def announce(self, key, last, steps):
        """Records a batch, as a bridge does before it sends the cluster's first messages."""
        cluster = self.client.request("GET", "/messages?limit=1")["cluster_id"]
        seqs = {"from": 0, "to": sum(steps)}
        ends = {end: {"cluster": cluster, "seq": seq} for end, seq in seqs.items()}
        record = {"stream": "S@1", "last": last, "steps": steps, **ends}
        self.server.publish(f"$KV.dsmsg_positions.{key}", json.dumps(record).encode())

    def test_a_removed_message_may_be_of_another_bridge(self):
        self.serve()
        self.create(*self.lines("to"))
        self.client.send_many([Draft(n, "bob", msg_id=f"m{n}") for n in range(3)], "quorum")
        self.announce("b", 0, [1, 1, 1])
        self.server.publish("s.bob", b"0", "Nats-Msg-Id: m0")
        self.server.publish("s.carl", b"-1")
        self.announce("other", 2, [])
        self.server.ask("STREAM.PURGE.S")
        self.begin(*self.lines("to"))
        self.await_position(steps=[])
        self.assertEqual([text for _, _, text in self.server.messages("S")], [b"1", b"2"])

    def test_the_second_bridge_to_a_work_queue_waits(self):
        self.serve(retention="workqueue")
        self.create(*self.lines("to"))
        self.send_to_bob(range(2))
        self.announce("b", 0, [1, 1])
        self.publish([-1])
        self.announce("other", 1, [])
        self.server.ask("STREAM.PURGE.S")
        self.begin(*self.lines("to"))
        self.await_trouble("nats kv del dsmsg_positions other")
        self.server.publish("$KV.dsmsg_positions.other", b"", "KV-Operation: DEL")
        self.await_position(last=3, steps=[])
        self.assertEqual(self.server.state("S")["messages"], 2)

    def test_a_stream_that_is_restored_without_messages_is_filled_up(self):
        self.serve(max_msg_size=800, **SHORT_MEMORY)
        self.configure(*self.lines("to"), 'recipient = "bob"')
        self.cross(range(2), 2)
        self.server.ask("STREAM.PURGE.S")
        restore = self.back_up("S")
        passed = [Draft(-1, "carl"), Draft("x" * 800, "bob")]
        self.client.send_many([Draft(2, "bob"), *passed], "quorum")
        self.cross([3], 4)
        restore()
        self.send_to_bob([4])
        self.assert_stream_gets(range(2, 5))

    def test_a_sealed_stream_is_a_trouble(self):
        self.serve()
        self.client.send(0, "bob")
        self.configure(*self.lines("to"))
        self.assert_stream_gets([0])
        self.stop_bridge()
        self.edit_stream(sealed=True)
        self.start_bridge()
        self.await_trouble("is sealed")

    def test_the_reply_of_a_subscriber_is_no_answer(self):
        self.serve(subjects=["other"])
        subscriber = Connection(self.server.ports[0])
        self.addCleanup(subscriber.close)
        subscriber.subscribe("s.>")
        self.send_to_bob(range(3))
        self.configure(*self.lines("to"))
        stored = b'{"stream":"S","seq":%d}'
        for number, reply in enumerate([b"+ACK", b'{"ok":true}', b'{"error":{"code":1}}'], 1):
            subscriber.receive()
            # The test also answers for the stream, because a real stream might answer first.
            subscriber.request((subscriber.reply, "", text) for text in (reply, stored % number))
        self.await_position(last=3, steps=[])
        self.assertEqual(self.set_aside(), [])
