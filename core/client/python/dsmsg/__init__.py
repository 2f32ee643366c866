# SPDX-License-Identifier: MIT
"""A client of dsmsg, a messaging system that loses no message, with the names of its HTTP API."""

import math
import os
import time
import uuid
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from dataclasses import replace
from hashlib import sha256
from socket import gethostname
from threading import Event, Thread
from traceback import format_exception
from typing import Any, Literal, TypeAlias
from urllib.parse import quote

from ._cluster import Cluster, Error, Refused, Unavailable, logger
from ._messages import Draft, Headers, Message, Receipt
from ._queues import Job, JobQueue, QueueNumbers, Schedule, list_queues
from ._wire import Body, message_json, with_member

__all__ = [
    "Body", "Client", "Dead", "Draft", "Headers", "Job", "JobQueue", "Message", "QueueNumbers",
    "Receipt", "Refused", "Retry", "Schedule", "Unavailable",
]
WAIT = 5  #: seconds that one long poll waits for new messages
Handler: TypeAlias = "Callable[[Message], None | Draft | Iterable[Draft]]"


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

    def work(
        self, queue: str, handler: Handler, jobs: int = 1, lease: float = 30, worker: str = ""
    ) -> None:
        """Calls the handler with each message of a queue, without end, and sends what it returns.
        If the program dies, others get its messages after `lease` seconds. `worker`: a name that
        no other process uses."""
        # Containers can have the same host name and process id.
        name = worker or f"{gethostname()}-{os.getpid()}-{uuid.uuid4().hex[:6]}"
        Worker(self, "/queue/" + quote(queue, safe=""), handler, lease, name).run(jobs)

    def queue(self, name: str) -> JobQueue:
        """The numbers, settings, jobs and schedules of a queue."""
        return JobQueue(self, name)

    def queues(
        self, search: str = "", sort: Literal["name", "worst", "ready", "dead"] = "name"
    ) -> Iterator[QueueNumbers]:
        """All queues, or those whose name contains a text. Reads a page at a time."""
        return list_queues(self, search, sort)


class Worker:
    def __init__(self, client: Client, path: str, handler: Handler, lease: float, name: str):
        self._client = client
        self._path = path
        self._handler = handler
        self._lease = lease
        self._name = name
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
        while not self._is_over:
            # The same take_id gives the same message: a lost answer costs no attempt.
            take_id = str(uuid.uuid4())
            wish = {"lease": self._lease, "wait": WAIT, "take_id": take_id, "worker": self._name}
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
            outcome = self._settle(message, {"do": "done"}, send=self._handle(message))
        except Retry as wish:
            outcome = self._fail(message, "retry", str(wish), wish.after)
        except Dead as end:
            outcome = self._fail(message, "dead", str(end))
        except Exception as error:
            if isinstance(error, Refused) and error.status in (401, 403):
                raise  # without the right to send, every message would fail
            logger.exception("message %s failed, attempt %d", message["msg_id"], message["attempt"])
            # Lists show the beginning of a reason, and a traceback names its exception last.
            outcome = self._fail(message, "retry", f"{error!r}\n{''.join(format_exception(error))}")
        if outcome["status"] == "lost":
            why = outcome["reason"]
            logger.warning("the result of message %s does not count: %s", message["msg_id"], why)

    def _fail(self, message: Any, do: str, reason: str, after: float | None = None) -> Any:
        if len(reason) > 8192:  # nodes keep 4 KiB of both ends, and refuse a very long text
            reason = f"{reason[:4096]}...{reason[-4096:]}"
        reason = reason.rstrip().encode(errors="backslashreplace").decode()
        return self._settle(message, {"do": do, "reason": reason, "after": after})

    def _handle(self, message: Any) -> list[str]:
        """Runs the handler while the lease is extended. Returns the JSON of its drafts."""
        job, is_done = Message(**message), Event()
        Thread(target=self._extend, args=(message, job, is_done), daemon=True).start()
        try:
            returned = self._handler(job)
            drafts = [returned] if isinstance(returned, Draft) else returned or []
            cause = message["msg_id"]
            return [message_json(named(draft, cause, i)) for i, draft in enumerate(drafts, 1)]
        finally:
            is_done.set()

    def _extend(self, message: Any, job: Message, is_done: Event) -> None:
        """The queue's max_time cuts a lease short. Then the next request is made at its end."""
        outcome = message
        while not is_done.wait(min(self._lease / 3, outcome["expires_in"] + 0.05)):
            with suppress(Error):  # the lease may expire, and another worker get the message
                outcome = self._settle(message, {"do": "extend"}, timeout=self._lease / 3)
            if "expires_in" not in outcome:
                if not is_done.is_set():  # else the result has overtaken this request
                    why = outcome.get("reason")
                    logger.warning("the lease of message %s has ended: %s", message["msg_id"], why)
                    job.lost = True
                return

    def _settle(self, message: Any, result: Any, send: Any = (), timeout: float = math.inf) -> Any:
        results = {"results": [{"lease": message["lease"], **result}]}
        body = with_member(results, "send", f"[{', '.join(send)}]" if send else "null")
        answer = self._client.request("POST", self._path + "/settle", body.encode(), timeout)
        return answer["results"][0]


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
