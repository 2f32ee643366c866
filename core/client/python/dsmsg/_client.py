# SPDX-License-Identifier: MIT
"""The client for threads. Each method waits for an operation of the background thread."""

import os
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Literal, TypeAlias, TypeVar

from ._access import Access
from ._background import background
from ._cluster import read_nodes
from ._endpoints import Endpoint, EndpointStatus, list_endpoints
from ._graphs import Graph
from ._json import encoder_with
from ._messages import Draft, Headers, JobOptions, Message, Receipt
from ._questions import DAY, answering, ask
from ._queues import JobQueue, QueueNumbers, list_queues
from ._reading import Subscription
from ._runners import work_in_threads
from ._session import Session
from ._values import Id, Moment, Seconds
from ._worker import Plan

Handler: TypeAlias = Callable[[Message], object]
BatchHandler: TypeAlias = Callable[[list[Message]], object]
Self = TypeVar("Self", bound="Client")


class BaseClient:
    def __init__(
        self, nodes: str | Iterable[str] = "", token: str | Callable[[], str] = "",
        ca: str | Path = "", *, encode: Callable[[Any], Any] | None = None
    ):
        """Arguments default to DSMSG_NODES (else this machine), DSMSG_TOKEN and DSMSG_CA.
        A function as `token` is called for each request, so that the token can be rotated.
        `encode` gives the replacement for a value that JSON cannot express."""
        text = nodes if isinstance(nodes, str) else ",".join(map(str, nodes or ()))
        urls = read_nodes(text or os.getenv("DSMSG_NODES") or "8000,8001,8002")
        self._session = Session(Access(urls, token, ca), encoder_with(encode))


class Client(BaseClient):
    """One client serves a whole program and all its threads."""

    def __enter__(self: Self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def send(
        self, payload: Any, recipient: str, ack: str = "", timeout: Seconds = 30, *,
        sender: str | None = None, msg_id: Id | None = None, ttl: Seconds | None = None,
        key: Id | None = None, delay: Seconds | None = None, at: Moment | None = None,
        headers: Headers | None = None, content_type: str | None = None,
        priority: int | None = None, group: Id | None = None, job: JobOptions | None = None,
        brief_id: bool | None = None, from_job: bool | None = None
    ) -> Receipt:
        """Returns when the message is stored: once, however many requests that takes. The keywords
        are those of Draft. `ack`: whose disks must have it, "leader", "quorum" or "all"."""
        draft = Draft(
            payload, recipient, sender, msg_id, ttl, key, delay, at=at, headers=headers,
            content_type=content_type, priority=priority, group=group, job=job, brief_id=brief_id,
            from_job=from_job
        )
        return self.send_many([draft], ack, timeout)[0]

    def send_many(
        self, drafts: Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> list[Receipt]:
        """Stores messages in their order, up to 1000 in a request; `timeout` is for a request.
        If one has `after`, this is send_graph()."""
        return self._session.send(drafts, ack, timeout).wait()

    def send_graph(
        self, graph: Graph | Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> list[Receipt]:
        """Stores all messages or none, after those of earlier calls. Beyond 10 000 messages or
        8 MiB that holds for each part, and the parts go in their order: list predecessors first.
        The `drafts` of an error complete the graph. `ack` cannot be "all"."""
        return self._session.send_graph(graph, ack, timeout).wait()

    def subscribe(
        self, name: str = "", after: int = 0, cluster_id: str = "", *, filter: str = ""
    ) -> Iterator[Message]:
        """Messages to `name`, or all, from the first or after a seq, until stop(). To go on after a
        restart, store `seq` and `cluster_id` of the last message with the results of the work.
        `filter` selects recipients, as "orders/+/paid" does."""
        return self._read(Subscription(name, after, cluster_id, filter=filter))

    def inbox(self, name: str) -> Generator[Message, None, None]:
        """Messages to `name` and to all, until stop(). Each is acknowledged when the next one is
        asked for, and comes again if that never happens."""
        try:
            for message in self._read(name):
                place = message.seq, message.cluster_id
                yield message
                self._session.acknowledge(name, *place)
        finally:
            if background().can_be_waited_for():  # the garbage collector runs in any thread
                self._session.flush(name).wait()

    def work(
        self, queue: str, handler: Handler | Mapping[str, Handler], jobs: int = 1,
        lease: Seconds | None = None, worker: str = "", *, drain: bool = False
    ) -> None:
        """Calls the handler with each message of a queue, until stop(), and sends the drafts that
        it returns. If the program dies, others get its messages after `lease`, by default that of
        the queue. `worker`: a name that no other process uses. `drain`: return when no job is
        ready. A dict has a handler for each name of a job, and under "*" one for all others."""
        work_in_threads(self._session, Plan(queue, jobs, lease, worker, None, drain), handler)

    def work_batches(
        self, queue: str, handler: BatchHandler, size: int = 100, jobs: int = 1,
        lease: Seconds | None = None, worker: str = "", *, drain: bool = False
    ) -> None:
        """As work(), with lists of up to `size` messages. The handler may return a list with a
        result for each: whatever a handler of one job may return."""
        work_in_threads(self._session, Plan(queue, jobs, lease, worker, size, drain), handler)

    def ask(
        self, payload: Any, recipient: str, timeout: Seconds = 30, *, msg_id: Id | None = None,
        ttl: Seconds = DAY, **more: Any
    ) -> Message:
        """Sends a question, and returns its answer. `more`: fields of a Draft, except sender."""
        question = Draft(payload, recipient, None, msg_id, ttl, **more)
        return ask(self._session, question, timeout).wait()

    def answer(
        self, name: str, handler: Handler, jobs: int = 1, lease: Seconds | None = None,
        worker: str = ""
    ) -> None:
        """As work(); what the handler returns is the payload of the answer."""
        self.work(name, answering(name, handler), jobs, lease, worker)

    def queue(self, name: str, id_space: str | None = None) -> JobQueue:
        """The numbers, settings, jobs and schedules of a queue. Ids of jobs are looked up in
        `id_space`, by default that of the token; "" is the common one."""
        return JobQueue(self._session, name, id_space)

    def queues(
        self, search: str = "", sort: Literal["name", "worst", "ready", "dead"] = "name"
    ) -> Iterator[QueueNumbers]:
        """All queues, or those whose name contains a text. Reads a page at a time."""
        return list_queues(self._session, search, sort)

    def endpoint(self, name: str) -> Endpoint:
        """A receiver of webhooks: its settings, secret and attempts."""
        return Endpoint(self._session, name)

    def endpoints(self, prefix: str = "") -> Iterator[EndpointStatus]:
        """All endpoints, or those whose name begins with a text. Reads a page at a time."""
        return list_endpoints(self._session, prefix)

    def request(self, method: str, path: str, body: Any = None, timeout: Seconds = 30) -> Any:
        """The answer of any route of the HTTP API. The request may be sent several times.
        A `body` of bytes is JSON that is serialized already."""
        return self._session.request(method, path, body, timeout).wait()

    def stop(self, *, timeout: Seconds | None = None) -> None:
        """Ends workers and readers for good, and returns at once. work() returns when its running
        handlers have finished. After the `timeout` they are stopped, and their jobs go back to the
        queue. Any thread and any signal handler may call this."""
        self._session.stop(timeout)

    def close(self, *, timeout: Seconds | None = None) -> None:
        """Stops, waits for the workers and the sends in flight, and closes the connections."""
        self._session.stop(timeout)
        self._session.close().wait()

    def _read(self, source: Subscription | str) -> Iterator[Message]:
        while not self._session.is_stopped:
            for message in self._session.next_page(source).wait():
                if self._session.is_stopped:
                    return
                yield message
