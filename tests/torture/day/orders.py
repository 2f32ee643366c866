# SPDX-License-Identifier: GPL-3.0-or-later
"""The way of an order: a source's signed webhook, a queue, a worker, an endpoint, a receiver."""

import collections
import contextlib
import http.client
import itertools
import json
import logging
import ssl
import threading
import time
import types

from dsmsg import Draft, Retry

import scene
from receiver import Receiver
from sources import SECRET, headers_of

KINDS = ("github", "standard")  # the second signs the time, which a node with a wrong clock refuses
#: A node with a full disk or a wrong clock refuses, too. A cluster that is left alone has neither.
REPEATED = (503,) if scene.IS_ALONE else (503, 507)
flow = scene.Flow("hooks")
receiver_fails, receiver_has_failed_twice = threading.Event(), threading.Event()


class Source:
    """Sends the events of one customer. Repeats each at the next node until it gets 200."""

    def __init__(self, index):
        self._lane, self._kind = f"customer{index}", KINDS[index % len(KINDS)]
        tls = ssl.create_default_context(cafile=scene.CA)
        self._links = itertools.cycle([
            http.client.HTTPSConnection("127.0.0.1", port, timeout=6, context=tls)
            for port in scene.PORTS])
        self._link = next(itertools.islice(self._links, index, None))

    def send_events(self):
        for number in itertools.count(1):
            self._deliver(number)
            flow.acknowledged(self._lane, number)
            if number % 20 == 0:  # real sources repeat some acknowledged events, too
                self._next_node()
                self._deliver(number)
            if scene.stopping.wait(0.25):
                return

    def _deliver(self, number):
        body = json.dumps(scene.content(self._lane, number)).encode()
        while not self._is_accepted(f"{self._lane}-{number}", body):
            self._next_node()
            time.sleep(0.2)

    def _is_accepted(self, event, body):
        headers = headers_of(self._kind, event, body) | {"Content-Type": "application/json"}
        with contextlib.suppress(OSError, http.client.HTTPException):
            self._link.request("POST", f"/hooks/{self._kind}", body, headers)
            answer = self._link.getresponse()
            words = answer.read()
            wrong_clock = answer.status == 403 and self._kind == "standard" and not scene.IS_ALONE
            if answer.status not in (200, *REPEATED) and not wrong_clock:
                scene.find(f"refused: the event {event} got {answer.status} {words!r:.300}")
            return answer.status == 200
        return False

    def _next_node(self):
        self._link.close()
        self._link = next(self._links)


def work():
    """Passes each order on with its seq, so the receiver notices one that was stored twice."""

    def pay(job):
        if job.attempt == 1 and job.seq % 100 == 0:
            raise Retry("the bank does not answer")
        order = json.loads(job.body()[0])
        return Draft({"order": order, "seq": job.seq}, f"shop/{job.key}/paid", key=job.key)

    errors = logging.Handler(logging.ERROR)
    errors.emit = lambda record: scene.find(f"the worker has logged: {record.getMessage()}")
    logging.basicConfig(format="%(message)s", handlers=[logging.StreamHandler(), errors])
    scene.client("worker").work("orders", pay, jobs=4)


def receive():
    """Starts the customer's server. It checks signatures, and fails some requests."""
    requests, failures = itertools.count(1), 0

    def answer(request):
        nonlocal failures
        if request.signature(SECRET) not in request.headers["webhook-signature"].split():
            scene.find(f"changed: the signature of {request.id} is wrong")
        failures = failures + 1 if receiver_fails.is_set() else 0
        if failures >= 2:
            receiver_has_failed_twice.set()
        # Two failures in a row are a concern, so the requests that fail by themselves are apart.
        if receiver_fails.is_set() or next(requests) % 200 == 0:
            return 500, {}
        paid = json.loads(request.body)
        flow.arrived(paid["order"], f"{paid['seq']}/{request.id}")
        return 204, {}

    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(scene.FOLDER / "localhost.pem", scene.FOLDER / "localhost-key.pem")
    until_exit = types.SimpleNamespace(addCleanup=lambda _: None)
    receiver = Receiver(until_exit, answer, tls)
    receiver.received = collections.deque(maxlen=1)  # the requests of an hour would fill the memory
    (scene.FOLDER / "receiver.url").write_text(receiver.url)
