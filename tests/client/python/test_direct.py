# SPDX-License-Identifier: GPL-3.0-or-later
"""A lone send makes its request in the calling thread, and keeps the promises of all sends."""

import asyncio
import contextlib
import itertools
import os
import signal
import sys
import tempfile
import threading
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from unittest import TestCase, mock

import dsmsg
from cluster import SMALL_MESSAGES, all_messages, await_that
from dsmsg import Client, Draft, Refused, Unavailable
from dsmsg._background import background
from own_cluster import TOKEN, ClusterTest, SecuredCluster
from relay import Relay, answer
from shared_node import SharedNodeTest


def await_direct_send(client, payload=0):
    """Sends until a call has asked nothing of the background thread. A slow answer does."""
    def is_direct():
        with mock.patch.object(background(), "post", wraps=background().post) as post:
            client.send(payload, "nobody")
        return not post.called

    await_that(is_direct)


@contextlib.contextmanager
def at_line(number, action):
    """Calls `action` before that line of the client, as a signal handler might be called.
    Gives a list, which stays empty if the client has not run so many lines."""
    def trace(frame, event, _):
        if not frame.f_code.co_filename.startswith(os.path.dirname(dsmsg.__file__)):
            return None
        is_encoding = frame.f_code.co_filename.endswith(("_wire.py", "_values.py"))
        if event == "line" and not is_encoding and next(lines) == number:
            reached.append(frame.f_code.co_name)
            action()
        return trace

    lines, reached = itertools.count(), []
    sys.settrace(trace)
    try:
        yield reached
    finally:
        sys.settrace(None)


class TestDirect(SharedNodeTest):
    def setUp(self):
        super().setUp()
        self.pool = self.enterContext(ThreadPoolExecutor(8))
        self.relay = self.new_relay()
        self.client = self.enterContext(Client(self.relay.url))
        await_direct_send(self.client)

    def new_relay(self):
        return self.enterContext(contextlib.closing(Relay(int(self.url.rpartition(":")[2]))))

    def payloads(self):
        messages = all_messages(partial(self._observer.request, "GET"), f"&recipient={self.name}")
        return [message["payload"] for message in messages]

    def requests(self, payload):
        return len(self.relay.requests(f'"payload": "{payload}"'))

    def send_and_hold(self, payload, **options):
        """Returns the future of a send whose request waits in the relay."""
        self.relay.hang()
        sent = self.pool.submit(self.client.send, payload, self.name, **options)
        await_that(lambda: self.requests(payload))
        return sent

    def await_calls(self, count):
        outbox = self.client._session.state.outbox
        await_that(lambda: sum(len(one.parcels) for one in list(outbox._lanes.values())) == count)

    def signal_in_request(self, handler):
        """The handler runs when the next request has left, and before it is answered."""
        def intercept(_):
            self.relay.intercept = lambda _: None
            signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)
            has_begun.wait()

        def handle(*_):
            has_begun.set()
            handler()

        has_begun = threading.Event()
        self.addCleanup(signal.signal, signal.SIGUSR1, signal.signal(signal.SIGUSR1, handle))
        self.relay.intercept = intercept

    def test_a_slow_answer_is_awaited_without_a_second_request(self):
        self.relay.delay = 0.3
        self.assertFalse(self.client.send("slow", self.name).duplicate)
        self.assertEqual(self.requests("slow"), 1)

    def test_later_calls_wait_and_share_a_request(self):
        sends = [self.send_and_hold("first")]
        for number in range(5):
            sends.append(self.pool.submit(self.client.send, str(number), self.name))
            self.await_calls(len(sends))
        self.relay.recover()
        self.assertFalse(any(send.result().duplicate for send in sends))
        self.assertEqual(self.payloads(), ["first", *"01234"])
        self.assertEqual(len(self.relay.requests(self.name)), 2)

    def test_another_ack_waits_only_for_the_same_key(self):
        first = self.send_and_hold("first", key="k", ack="all")
        same = self.pool.submit(self.client.send, "same", self.name, key="k")
        self.await_calls(2)
        self.pool.submit(self.client.send, "other", self.name)
        await_that(lambda: self.requests("other"))
        self.assertEqual(self.requests("same"), 0)
        self.relay.recover()
        self.assertLess(first.result().seq, same.result().seq)

    def test_a_send_that_does_not_wait_is_not_overtaken(self):
        errors = []
        for number in range(0, 40, 2):
            self.client._session.send([Draft(number, self.name)], "", 30).send_later(errors.append)
            self.client.send(number + 1, self.name)
        self.assertEqual((self.payloads(), errors), (list(range(40)), []))

    def test_a_lost_answer_stores_nothing_twice(self):
        self.relay.hold_answers()
        sent = self.pool.submit(self.client.send, "once", self.name)
        await_that(self.payloads)
        self.relay.go_down()
        self.relay.recover()
        self.assertTrue(sent.result().duplicate)
        self.assertEqual(self.payloads(), ["once"])

    def test_a_refusal_is_not_asked_for_twice(self):
        with self.assertRaises(Refused) as caught:
            self.client.send_many([Draft("good", self.name), Draft("bad", self.name, ttl=-1)])
        self.assertEqual([draft.payload for draft in caught.exception.drafts], ["bad"])
        self.assertEqual((self.requests("bad"), self.payloads()), (1, ["good"]))

    def test_the_pause_of_a_limit_is_kept(self):
        limit = answer(429, "{}").replace(b"\r\n", b"\r\nRetry-After: 60\r\n", 1)
        self.relay.intercept = lambda _: limit
        with self.assertRaises(Unavailable) as caught:
            self.client.send("limited", self.name, timeout=2)
        self.assertEqual((caught.exception.status, self.requests("limited")), (429, 1))

    def test_the_timeout_ends_the_call(self):
        self.relay.hang()
        for timeout in (0, 0.01, 0.3):
            with self.assertRaises(Unavailable) as caught:
                self.client.send(str(timeout), self.name, timeout=timeout)
            self.assertEqual(len(caught.exception.drafts), 1)
        self.assertEqual(self.requests(0), 0)

    def test_a_node_that_begins_to_hang_costs_once(self):
        client = self.enterContext(Client([self.relay.url, self.url]))
        await_direct_send(client)
        self.relay.hang()
        for payload in "ab":
            client.send(payload, self.name, timeout=8)
        self.assertEqual((self.payloads(), self.requests("b")), (["a", "b"], 0))

    def test_a_connection_that_was_closed_while_idle_is_no_failure(self):
        self.relay.go_down()
        self.relay.recover()
        with self.assertNoLogs("dsmsg"):
            self.client.send("after", self.name)

    def test_an_idle_connection_is_closed(self):
        with mock.patch("dsmsg._http.IDLE", 0.2), Client(self.url) as client:
            client.send(1, self.name)
            pool = client._session.state.cluster._nodes[0].requests
            await_that(lambda: not pool._all and not pool._timer)
            client.send(2, self.name)

    def test_the_answers_of_proxies(self):
        body = b'{"results":[{"status":"ok","seq":7}]}'
        chunks = b"5;x\r\n%b\r\n%x\r\n%b\r\n0\r\nA: b\r\n\r\n" % (body[:5], len(body) - 5, body[5:])
        for text in (
            b"HTTP/1.0 200 OK\r\n\r\n" + body,
            b"HTTP/1.1 100 Continue\r\n\r\n" + answer(200, body.decode()),
            b"HTTP/1.1 200 OK\r\nConnection: close\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks,
        ):
            self.relay.intercept = lambda data: self.name.encode() in data and text
            await_direct_send(self.client)
            self.assertEqual(self.client.send(1, self.name).seq, 7)

    def test_what_is_no_answer_is_asked_for_again(self):
        for text, reason in {
            b"220 mail\r\n\r\n": "not HTTP", b"x" * 70_000: "not HTTP",
            b"HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n": "not HTTP",
            b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nz\r\n": "not HTTP",
            b"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{": "closed without a response",
        }.items():
            client = self.enterContext(Client(self.relay.url))
            await_direct_send(client)
            wrong = [text]
            self.relay.intercept = lambda _: wrong and wrong.pop()
            with self.assertLogs("dsmsg") as logs:
                self.assertFalse(client.send(1, self.name).duplicate)
            self.assertIn(reason, logs.output[0])

    def test_close_in_another_thread_waits_for_the_send(self):
        sent = self.send_and_hold("last")
        closed = self.pool.submit(self.client.close)
        await_that(lambda: self.client._session.state.closing)
        self.assertFalse(closed.done())
        self.relay.recover()
        closed.result()
        self.assertEqual(self.payloads(), ["last"])
        self.assertFalse(sent.result().duplicate)

    def test_a_signal_handler_sends_and_closes_in_mid_request(self):
        self.signal_in_request(lambda: (self.client.send("second", self.name), self.client.close()))
        self.client.send("first", self.name)
        self.assertEqual(self.payloads(), ["first", "second"])

    def test_an_interrupted_send_is_not_overtaken(self):
        def interrupt():
            self.relay.hold_answers()
            raise KeyboardInterrupt

        self.signal_in_request(interrupt)
        with self.assertRaises(KeyboardInterrupt):
            self.client.send("first", self.name)
        second = self.pool.submit(self.client.send, "second", self.name)
        self.await_calls(1)
        self.relay.recover()
        second.result()
        self.assertEqual(self.payloads(), ["first", "second"])

    def test_an_exception_at_any_line_reaches_the_caller_and_harms_no_later_send(self):
        def fail():
            raise errors[line % len(errors)]("of a signal handler")

        errors, places = (KeyboardInterrupt, TimeoutError, ValueError), set()
        self.enterContext(mock.patch("dsmsg._direct.STALL", 0))
        self.enterContext(warnings.catch_warnings(action="ignore", category=ResourceWarning))
        for line in itertools.count():
            with at_line(line, fail) as reached, contextlib.suppress(*errors):
                self.client.send(2 * line, self.name)
                self.assertEqual(reached, [])
            receipt = self.client.send(2 * line + 1, self.name)
            self.assertEqual(self.queue.job(seq=receipt.seq).payload, 2 * line + 1)
            places.update(reached)
            if not reached:
                break
        self.assertLessEqual({"read_response", "withdraw"}, places)
        self.assertEqual(self.payloads(), sorted(set(self.payloads())))
        await_direct_send(self.client)

    def test_a_send_at_any_line_of_another_is_stored(self):
        def send(payload):
            seqs[payload] = self.client.send(payload, self.name).seq

        seqs = {}
        self.enterContext(mock.patch.multiple("dsmsg._direct", STALL=0, TURN=0.03))
        for line in itertools.count():
            with at_line(line, lambda: send(2 * line + 1)) as reached:
                send(2 * line)
            if not reached:
                break
        self.assertEqual(self.payloads(), sorted(seqs, key=seqs.get))

    def test_threads_that_come_and_go_get_their_own_receipts(self):
        def send_some(thread):
            for number in range(100):
                seqs[self.client.send([thread, number], self.name).seq] = [thread, number]
                time.sleep(number % (3 + thread) / 500)

        seqs = {}
        self.addCleanup(sys.setswitchinterval, sys.getswitchinterval())
        sys.setswitchinterval(1e-6)
        self.enterContext(mock.patch("dsmsg._direct.TURN", 0.002))
        list(self.pool.map(send_some, range(3)))
        self.assertEqual(self.payloads(), [seqs[seq] for seq in sorted(seqs)])

    def test_a_running_event_loop_does_not_matter(self):
        async def send():
            await_direct_send(self.client)

        asyncio.run(send())

    def test_a_child_leaves_the_connection_to_its_parent(self):
        sent = self.send_and_hold("parent")
        if not (child := os.fork()):
            try:
                self.client.send("child", self.name)
                await_direct_send(self.client)
                os._exit(0)
            finally:
                os._exit(1)
        await_that(lambda: self.requests("child"))
        self.relay.recover()
        self.assertEqual((os.waitpid(child, 0)[1], sent.result().duplicate), (0, False))
        self.assertCountEqual(self.payloads(), ["parent", "child"])

    def test_a_token_function_that_hangs_does_not_hold_the_caller(self):
        gate = threading.Event()
        gate.set()
        self.addCleanup(gate.set)
        client = self.enterContext(Client(self.url, token=lambda: gate.wait() and ""))
        client.send(1, self.name)
        gate.clear()
        with self.assertRaises(Unavailable):
            client.send(2, self.name, timeout=0.2)


class TestLeaderChanges(ClusterTest):
    options = ("--on-follower", "redirect")

    def test_a_redirect_and_a_crash(self):
        await_direct_send(self.client)
        old = self.cluster.leader()
        self.client.request("POST", "/cluster/transfer", {"to": f"n{(old + 1) % 3}"})
        await_that(lambda: self.cluster.leader() != old)
        client = Client(self.cluster.urls[old])
        client.request("GET", "/livez")
        self.assertFalse(client.send(1, "bob").duplicate)
        await_direct_send(client)
        await_direct_send(self.client)
        self.cluster.kill(self.cluster.leader())
        self.client.send(2, "bob")
        await_direct_send(self.client)
        self.assertEqual([message["payload"] for message in self.stored("bob")], [1, 2])


class TestTls(TestCase):
    def test_large_requests_and_a_restart(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        cluster = self.enterContext(SecuredCluster(folder, *SMALL_MESSAGES))
        client = self.enterContext(Client(cluster.addresses, TOKEN, cluster.authority))
        await_direct_send(client)
        with self.assertRaises(Refused) as caught:
            client.send("x" * (9 << 20), "bob")
        self.assertEqual(caught.exception.status, 413)
        await_direct_send(client, "x" * 300_000)
        cluster.restart(0, 1, 2)
        client.send("y" * 900_000, "bob")
        self.assertEqual(next(client.subscribe("bob")).payload, "y" * 900_000)
