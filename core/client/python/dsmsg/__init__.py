# SPDX-License-Identifier: MIT
"""A client of dsmsg, a messaging system that loses no message, with the names of its HTTP API."""

import math
import os
import time
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from hashlib import sha256
from socket import gethostname
from threading import Event, Thread
from types import SimpleNamespace
from typing import Any, TypeAlias
from urllib.parse import quote

from ._cluster import Cluster, Error, Refused, Unavailable, logger
from ._wire import BYTES, Body, body_of, is_content_type, message_json, with_member

__all__ = [
    "Body", "Client", "Dead", "Draft", "Message", "Receipt", "Refused", "Retry", "Unavailable"
]
WAIT = 5  #: seconds that one long poll waits for new messages
Handler: TypeAlias = "Callable[[Message], None | Draft | Iterable[Draft]]"
Headers: TypeAlias = Mapping[str, str | Sequence[str] | None] | Iterable[tuple[str, str]]


@dataclass(frozen=True)
class Draft:
    """A message to send."""

    payload: Any  #: bytes, or whatever json.dumps() takes
    recipient: str  #: "all" is everybody
    sender: str | None = None
    msg_id: str | None = None  #: the cluster stores an id once, for ever
    ttl: float | None = None  #: seconds until the message is removed
    key: str | None = None  #: workers get messages with the same key in their order
    delay: float | None = None  #: seconds until workers get it
    #: a mapping, with a list for a name that repeats; or pairs, which keep their exact order
    headers: Headers | None = field(default=None, kw_only=True)
    #: the type of a payload of bytes, by default application/octet-stream; a str is sent as UTF-8
    content_type: str | None = field(default=None, kw_only=True)

    def __post_init__(self) -> None:
        if not self.recipient:
            raise ValueError('a message needs a recipient; "all" is everybody')
        if isinstance(self.headers, Iterator):  # a draft may be sent more than once
            object.__setattr__(self, "headers", list(self.headers))
        if self.content_type is not None:
            if not is_content_type(self.content_type):
                raise ValueError('write content_type as "image/png", in up to 256 ASCII characters')
            if not isinstance(self.payload, (*BYTES, str)):
                raise TypeError("with a content_type, the payload must be bytes or a str")


class Receipt(SimpleNamespace):
    """The cluster's acknowledgement of a stored message."""

    msg_id: str
    seq: int  #: its place in the order of the cluster
    duplicate = False  #: it was stored before; this request changed nothing
    content_differs = False  #: the id belongs to a message with another payload, which is kept
    reason = ""  #: why fewer disks have the message than `ack` asks for


class Message(SimpleNamespace):
    """A stored message."""

    msg_id: str
    recipient: str
    sender: str
    payload: Any
    seq: int
    cluster_id: str  #: the cluster to which the seq belongs
    ts: float  #: when it was sent, in seconds since 1970, by the time of the cluster
    key: str | None = None
    attempt: int  #: how often the message was delivered to a worker, from 1

    @cached_property
    def headers(self) -> dict[str, str | list[str]]:
        """A name that repeats has a list of its texts."""
        return {}  # the default: headers that the node sent hide this property

    def body(self) -> Body:
        """The payload as bytes, with their content type."""
        return body_of(self.payload)


class Retry(Exception):
    """Raised by a handler: try again, after `after` seconds or the queue's backoff."""

    def __init__(self, reason: str = "", after: float | None = None):
        super().__init__(reason)
        self.after = after


class Dead(Exception):
    """Raised by a handler: trying this message again would not help."""


class Client(Cluster):
    """One client serves a whole program and all its threads."""

    def send(
        self, payload: Any, recipient: str, ack: str = "", timeout: float = 30, **more: Any
    ) -> Receipt:
        """Returns when the message is stored: once, however many requests that takes. `more`: other
        fields of a Draft. `ack`: whose disks must have it, "leader", "quorum" or "all"."""
        return self.send_many([Draft(payload, recipient, **more)], ack, timeout)[0]

    def send_many(self, drafts: list[Draft], ack: str = "", timeout: float = 30) -> list[Receipt]:
        """Stores messages in their order, up to 1000 in a request; `timeout` is for a request."""
        path = "/send/batch" + (f"?ack={quote(ack)}" if ack else "")
        drafts = [replace(draft, msg_id=draft.msg_id or str(uuid.uuid4())) for draft in drafts]
        receipts: list[Receipt] = []
        try:
            while left := drafts[len(receipts):]:
                body = f'{{"messages": [{", ".join(first_batch(left))}]}}'
                answer = self.request("POST", path, body.encode(), timeout)
                for draft, result in zip(left, answer["results"]):
                    if result["status"] == "bad_request":
                        raise Refused(result["reason"], result.get("code", 400))
                    if result["status"] == "error" and result["outcome"] != "committed":
                        time.sleep(0.2)
                        break  # this message and all after it are resent; each is stored once
                    receipts.append(Receipt(**result | {"msg_id": draft.msg_id}))
        except Error as error:
            error.drafts = drafts[len(receipts):]
            error.args = (f"message {error.drafts[0].msg_id}: {error}",)
            raise
        return receipts

    def subscribe(self, name: str = "", after: int = 0, cluster_id: str = "") -> Iterator[Message]:
        """Messages to `name`, or all, from the first or after a seq, without end. To go on after a
        restart, store `seq` and `cluster_id` of the last message with the results of the work."""
        only = f"&recipient={quote(name)}" if name else ""
        while True:
            place = f"after={after}&cluster_id={cluster_id}"
            page = self.request("GET", f"/messages?{place}&wait={WAIT}{only}", None, math.inf)
            for notice in page.keys() & {"renumbered", "gap", "beyond_end"}:
                logger.warning("%s", page[notice]["text"])
            after, cluster_id = page["next_after"], page["cluster_id"]
            for message in page["messages"]:
                yield Message(**message | {"cluster_id": cluster_id})

    def inbox(self, name: str) -> Iterator[Message]:
        """Messages to `name` and to all, without end. Each is acknowledged when the next one is
        asked for, and comes again if that never happens."""
        path = "/inbox/" + quote(name, safe="")
        while True:
            page = self.request("GET", f"{path}?wait={WAIT}", None, math.inf)
            for message in page["messages"]:
                place = {"seq": message["seq"], "cluster_id": page["cluster_id"]}
                yield Message(**message | place)
                self.request("POST", path + "/ack", place, math.inf)

    def work(self, queue: str, handler: Handler, jobs: int = 1, lease: float = 30) -> None:
        """Calls the handler with each message of a queue, without end, and sends what it returns.
        If the program dies, others get its messages after `lease` seconds."""
        Worker(self, "/queue/" + quote(queue, safe=""), handler, lease).run(jobs)


class Worker:
    def __init__(self, client: Client, path: str, handler: Handler, lease: float):
        self._client = client
        self._path = path
        self._handler = handler
        self._lease = lease
        self._is_over = False

    def run(self, jobs: int) -> None:
        if jobs == 1:
            return self._work()
        with ThreadPoolExecutor(jobs) as threads:
            try:
                for work in as_completed([threads.submit(self._work) for _ in range(jobs)]):
                    work.result()
            finally:
                self._is_over = True  # the other threads finish their current jobs

    def _work(self) -> None:
        name = f"{gethostname()}-{os.getpid()}"  # shown by GET /queue/{name}
        while not self._is_over:
            # The same take_id gives the same message: a lost answer costs no attempt.
            take_id = str(uuid.uuid4())
            wish = {"lease": self._lease, "wait": WAIT, "take_id": take_id, "worker": name}
            answer = self._client.request("POST", self._path + "/take", wish, math.inf)
            for message in answer["messages"]:
                try:
                    self._do(message)
                except BaseException:
                    with suppress(Error):  # another worker can have it at once
                        self._settle(message, {"do": "return"}, timeout=2)
                    raise

    def _do(self, message: Any) -> None:
        try:
            self._settle(message, {"do": "done"}, send=self._handle(message))
        except Retry as wish:
            self._settle(message, {"do": "retry", "reason": str(wish), "after": wish.after})
        except Dead as end:
            self._settle(message, {"do": "dead", "reason": str(end)})
        except Exception as error:
            if isinstance(error, Refused) and error.status in (401, 403):
                raise  # without the right to send, every message would fail
            logger.exception("message %s failed, attempt %d", message["msg_id"], message["attempt"])
            self._settle(message, {"do": "retry", "reason": repr(error)})

    def _handle(self, message: Any) -> list[str]:
        """Runs the handler while the lease is extended. Returns the JSON of its drafts."""
        is_done = Event()
        Thread(target=self._extend, args=(message, is_done), daemon=True).start()
        try:
            returned = self._handler(Message(**message))
            drafts = [returned] if isinstance(returned, Draft) else returned or []
            cause = message["msg_id"]
            return [message_json(named(draft, cause, i)) for i, draft in enumerate(drafts, 1)]
        finally:
            is_done.set()

    def _extend(self, message: Any, is_done: Event) -> None:
        while not is_done.wait(self._lease / 3):
            with suppress(Error):  # the lease may expire, and another worker get the message
                self._settle(message, {"do": "extend"}, timeout=self._lease / 3)

    def _settle(self, message: Any, result: Any, send: Any = (), timeout: float = math.inf) -> None:
        results = {"results": [{"lease": message["lease"], **result}]}
        body = with_member(results, "send", f"[{', '.join(send)}]" if send else "null")
        self._client.request("POST", self._path + "/settle", body.encode(), timeout)


def first_batch(drafts: list[Draft]) -> Iterator[str]:
    """The JSON of the drafts that fit into one request, and at least of the first."""
    characters = 0
    for index, draft in enumerate(drafts[:1000]):
        text = message_json(vars(draft))
        characters += len(text)
        if index > 0 and characters > 1 << 20:  # nodes take 8 MiB
            return
        yield text


def named(draft: Draft, cause: str, number: int) -> dict[str, Any]:
    """Gives a handler's draft an id that is derived from `cause`, the id of the job. Every attempt
    and every client derives the same id, so the draft is stored once."""
    if not isinstance(draft, Draft):
        raise TypeError("a handler returns a Draft, a list of them, or None")
    id = f"out{number if number > 1 else ''}:{draft.recipient}:{cause}"
    if len(id.encode()) > 256:
        id = "out:" + sha256(id.encode()).hexdigest()
    return vars(replace(draft, msg_id=draft.msg_id or id))
