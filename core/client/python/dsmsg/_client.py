# SPDX-License-Identifier: MIT
"""The client for threads. Each method waits for an operation of the background thread."""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Literal, TypeAlias, TypeVar

from ._access import Access
from ._arguments import checks_arguments
from ._background import background
from ._endpoints import Endpoint, EndpointStatus, list_endpoints
from ._flows import Flow, FlowStatus, SelectedFlows, list_flows
from ._graphs import Graph
from ._json import encoder_with
from ._messages import Draft, Headers, JobOptions, Message, Receipt
from ._questions import DAY, answering, ask
from ._queues import JobQueue, QueueNumbers, Which, list_queues
from ._reading import Subscription
from ._runners import work_in_threads
from ._session import Session
from ._values import Id, Moment, Seconds
from ._worker import Plan

Handler: TypeAlias = Callable[[Message], object]
BatchHandler: TypeAlias = Callable[[list[Message]], object]
Self = TypeVar("Self", bound="Client")


@checks_arguments
class BaseClient:
    def __init__(
        self, nodes: str | Iterable[str] | None = "", token: str | Callable[[], str] | None = "",
        ca: str | Path | None = "", *, encode: Callable[[Any], Any] | None = None
    ):
        """`nodes`, `token` and `ca` default to DSMSG_NODES, DSMSG_TOKEN and DSMSG_CA. Without any
        nodes, the client uses ports 8000, 8001 and 8002 of this machine. If `token` is a function,
        it is called for each request, so that the token can be rotated. `encode` converts values
        that JSON cannot represent. An address without a scheme means https if there is a CA, or if
        the token would leave this machine."""
        text = nodes if isinstance(nodes, str) else ",".join(map(str, nodes or ()))
        self._session = Session(Access(text, token or "", ca or ""), encoder_with(encode))


@checks_arguments
class Client(BaseClient):
    """A blocking client. Create one for the whole program; threads can share it. A pickled
    copy has the same settings, and connections of its own."""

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
        brief_id: bool | None = None, from_job: bool | None = None, keep_first: bool | None = None
    ) -> Receipt:
        """Stores one message and returns its receipt. Retries use the same id, so the message is
        stored once. The keyword arguments are the fields of Draft. `ack` says which nodes must have
        the message on disk: "leader", "quorum" or "all"."""
        draft = Draft(
            payload, recipient, sender, msg_id, ttl, key, delay, at=at, headers=headers,
            content_type=content_type, priority=priority, group=group, job=job, brief_id=brief_id,
            from_job=from_job, keep_first=keep_first
        )
        return self.send_many([draft], ack, timeout)[0]

    def send_many(
        self, drafts: Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> list[Receipt]:
        """Stores messages in order, up to 1000 per request. `timeout` applies to each request. If
        any draft has the job option `after` or `flow`, the call behaves like send_graph()."""
        return self._session.send(drafts, ack, timeout).wait()

    def send_graph(
        self, graph: Graph | Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> list[Receipt]:
        """Stores all messages atomically, after the messages of earlier calls. A graph of more than
        10 000 messages or 8 MiB is sent in atomic parts, in order, so list predecessors first. All
        parts are one flow. After an error, send `error.drafts` to complete the graph. `ack` cannot
        be "all"."""
        return self._session.send_graph(graph, ack, timeout).wait()

    def subscribe(
        self, name: str = "", after: int = 0, cluster_id: str = "", *, filter: str = "",
        local: bool = False
    ) -> Iterator[Message]:
        """Yields the messages to `name`, or all messages, until stop(). Starts at the first
        message, or after the seq `after`. To continue after a restart, store the last message's
        `seq` and `cluster_id` with your results. `filter` selects recipients, as in
        "orders/+/paid". With `local`, a node that is cut off or behind serves its own copy."""
        return self._read(Subscription(name, after, cluster_id, filter=filter, local=local))

    def inbox(self, name: str) -> Generator[Message, None, None]:
        """Yields the messages to `name` and to "all", until stop(). A message is acknowledged when
        you ask for the next one. An unacknowledged message is delivered again."""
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
        """Calls the handler for each job of a queue, until stop(), and sends the drafts that the
        handler returns. `handler` may be a dict of handlers by job name, with "*" for all other
        names. `jobs` handlers run concurrently. If the program crashes, other workers get its jobs
        after `lease` (default: the queue's setting). `worker` is a name that is unique to this
        process. With `drain`, the call returns when no job is ready."""
        work_in_threads(self._session, Plan(queue, jobs, lease, worker, None, drain), handler)

    def work_batches(
        self, queue: str, handler: BatchHandler, size: int = 100, jobs: int = 1,
        lease: Seconds | None = None, worker: str = "", *, drain: bool = False
    ) -> None:
        """Like work(), but calls the handler with lists of up to `size` jobs. To settle each job
        separately, return a list with one entry for each job. An entry is anything that the handler
        of a single job may return."""
        work_in_threads(self._session, Plan(queue, jobs, lease, worker, size, drain), handler)

    def ask(
        self, payload: Any, recipient: str, timeout: Seconds = 30, *, msg_id: Id | None = None,
        ttl: Seconds = DAY, **more: Any
    ) -> Message:
        """Sends a question and returns its answer. `more` accepts the fields of a Draft, except
        `sender`."""
        question = Draft(payload, recipient, None, msg_id, ttl, **more)
        return ask(self._session, question, timeout).wait()

    def answer(
        self, name: str, handler: Handler, jobs: int = 1, lease: Seconds | None = None,
        worker: str = ""
    ) -> None:
        """Like work(), but the handler's return value becomes the payload of the answer."""
        self.work(name, answering(name, handler), jobs, lease, worker)

    def queue(self, name: str, id_space: str | None = None) -> JobQueue:
        """Returns an object that inspects and manages a queue. Job ids are looked up in `id_space`,
        which defaults to the token's id space. "" is the common id space."""
        return JobQueue(self._session, name, id_space)

    def queues(
        self, search: str = "", sort: Literal["name", "worst", "ready", "dead"] = "name"
    ) -> Iterator[QueueNumbers]:
        """Iterates over all queues, or the queues whose name contains `search`."""
        return list_queues(self._session, search, sort)

    def flow(self, which: Which | FlowStatus, id_space: str | None = None) -> Flow:
        """Returns an object that watches, cancels and retries the flow of a job. `id_space` is as
        for queue()."""
        return Flow(self._session, which, id_space)

    def flows(
        self, state: SelectedFlows | None = None, ref: Id | None = None, group: Id | None = None
    ) -> Iterator[FlowStatus]:
        """Iterates over the flows, the newest first. `ref` and `group` are their first job's."""
        return list_flows(self._session, state, ref, group)

    def endpoint(self, name: str) -> Endpoint:
        """Returns an object that manages a webhook endpoint: its settings, secret and attempts."""
        return Endpoint(self._session, name)

    def endpoints(self, prefix: str = "") -> Iterator[EndpointStatus]:
        """Iterates over all endpoints, or the endpoints whose name begins with `prefix`."""
        return list_endpoints(self._session, prefix)

    def request(self, method: str, path: str, body: Any = None, timeout: Seconds = 30) -> Any:
        """Calls any route of the HTTP API and returns the response. The request may be sent more
        than once. A `body` of bytes must be serialized JSON."""
        return self._session.request(method, path, body, timeout).wait()

    def stop(self, *, timeout: Seconds | None = None) -> None:
        """Permanently stops workers and readers, and returns immediately. work() returns when its
        running handlers have finished. After `timeout`, those handlers are stopped and their jobs
        return to the queue. Safe to call from any thread or signal handler."""
        self._session.stop(timeout)

    def close(self, *, timeout: Seconds | None = None) -> None:
        """Like stop(), but also waits for workers and sends in flight, and closes the
        connections."""
        self._session.stop(timeout)
        self._session.close().wait()

    def _read(self, source: Subscription | str) -> Iterator[Message]:
        while not self._session.is_stopped:
            for message in self._session.next_page(source).wait():
                if self._session.is_stopped:
                    return
                yield message
