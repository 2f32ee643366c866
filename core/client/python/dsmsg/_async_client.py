# SPDX-License-Identifier: MIT
"""The client for asyncio. Its methods await the operations on which those of Client block."""

import asyncio
from collections.abc import AsyncGenerator, AsyncIterator, Awaitable, Callable, Coroutine
from collections.abc import Generator, Iterable, Iterator, Mapping
from functools import wraps
from itertools import islice
from typing import Any, Concatenate, Literal, ParamSpec, TypeVar

from ._arguments import checks_arguments
from ._async_reader import Reader
from ._background import Operation, in_thread
from ._client import BaseClient, BatchHandler, Handler
from ._endpoints import Endpoint, EndpointAttempt, EndpointStatus, list_endpoints
from ._flows import Flow, FlowStatus, SelectedFlows, list_flows
from ._graphs import Graph
from ._links import Link, Links
from ._messages import Draft, Headers, JobOptions, Message, Receipt
from ._questions import DAY, answering, ask
from ._queues import (GroupLimits, Job, JobQueue, NameNumbers, QueueNumbers, Selected, Which,
                      list_queues)
from ._reading import Subscription
from ._runners import work_in_tasks
from ._values import Id, Moment, Seconds
from ._worker import Plan

T = TypeVar("T")
P = ParamSpec("P")
Self = TypeVar("Self", bound="AsyncClient")


@checks_arguments
class AsyncClient(BaseClient):
    """The asyncio client. It has the methods of Client, and works in any event loop. The sending
    methods are not `async def`, because they encode the payload as soon as they are called."""

    async def __aenter__(self: Self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    def send(
        self, payload: Any, recipient: str, ack: str = "", timeout: Seconds = 30, *,
        sender: str | None = None, msg_id: Id | None = None, ttl: Seconds | None = None,
        key: Id | None = None, delay: Seconds | None = None, at: Moment | None = None,
        headers: Headers | None = None, content_type: str | None = None,
        priority: int | None = None, group: Id | None = None, job: JobOptions | None = None,
        brief_id: bool | None = None, from_job: bool | None = None, keep_first: bool | None = None
    ) -> Coroutine[Any, Any, Receipt]:
        draft = Draft(
            payload, recipient, sender, msg_id, ttl, key, delay, at=at, headers=headers,
            content_type=content_type, priority=priority, group=group, job=job, brief_id=brief_id,
            from_job=from_job, keep_first=keep_first
        )
        return first(self._session.send([draft], ack, timeout))

    def send_many(
        self, drafts: Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> Coroutine[Any, Any, list[Receipt]]:
        return self._session.send(drafts, ack, timeout).result()

    def send_graph(
        self, graph: Graph | Iterable[Draft], ack: str = "", timeout: Seconds = 30
    ) -> Coroutine[Any, Any, list[Receipt]]:
        return self._session.send_graph(graph, ack, timeout).result()

    def subscribe(
        self, name: str = "", after: int = 0, cluster_id: str = "", *, filter: str = "",
        local: bool = False
    ) -> AsyncGenerator[Message, None]:
        source = Subscription(name, after, cluster_id, filter=filter, local=local)
        return Reader(self._session, source)

    def inbox(self, name: str) -> AsyncGenerator[Message, None]:
        return Reader(self._session, name)

    async def work(
        self, queue: str, handler: Handler | Mapping[str, Handler], jobs: int = 1,
        lease: Seconds | None = None, worker: str = "", *, drain: bool = False
    ) -> None:
        """Like Client.work(). An `async def` handler runs in this event loop, and any other handler
        runs in a thread. If the call is cancelled, running handlers still finish."""
        await work_in_tasks(self._session, Plan(queue, jobs, lease, worker, None, drain), handler)

    async def work_batches(
        self, queue: str, handler: BatchHandler, size: int = 100, jobs: int = 1,
        lease: Seconds | None = None, worker: str = "", *, drain: bool = False
    ) -> None:
        await work_in_tasks(self._session, Plan(queue, jobs, lease, worker, size, drain), handler)

    def ask(
        self, payload: Any, recipient: str, timeout: Seconds = 30, *, msg_id: Id | None = None,
        ttl: Seconds = DAY, **more: Any
    ) -> Coroutine[Any, Any, Message]:
        question = Draft(payload, recipient, None, msg_id, ttl, **more)
        return ask(self._session, question, timeout).result()

    async def answer(
        self, name: str, handler: Handler, jobs: int = 1, lease: Seconds | None = None,
        worker: str = ""
    ) -> None:
        await self.work(name, answering(name, handler), jobs, lease, worker)

    def queue(self, name: str, id_space: str | None = None) -> "AsyncJobQueue":
        return AsyncJobQueue(JobQueue(self._session, name, id_space))

    def queues(
        self, search: str = "", sort: Literal["name", "worst", "ready", "dead"] = "name"
    ) -> AsyncIterator[QueueNumbers]:
        return read_in_thread(list_queues(self._session, search, sort))

    def flow(self, which: Which | FlowStatus, id_space: str | None = None) -> "AsyncFlow":
        return AsyncFlow(Flow(self._session, which, id_space))

    def flows(
        self, state: SelectedFlows | None = None, ref: Id | None = None, group: Id | None = None
    ) -> AsyncIterator[FlowStatus]:
        return read_in_thread(list_flows(self._session, state, ref, group))

    def endpoint(self, name: str) -> "AsyncEndpoint":
        return AsyncEndpoint(Endpoint(self._session, name))

    def endpoints(self, prefix: str = "") -> AsyncIterator[EndpointStatus]:
        return read_in_thread(list_endpoints(self._session, prefix))

    def request(
        self, method: str, path: str, body: Any = None, timeout: Seconds = 30
    ) -> Coroutine[Any, Any, Any]:
        return self._session.request(method, path, body, timeout).result()

    def stop(self, *, timeout: Seconds | None = None) -> Awaitable[None]:
        """Stops workers and readers even without `await`, so it can be a signal handler. Await the
        result to wait until the workers have ended."""
        self._session.stop(timeout)
        return Stopping(self._session.stopped())

    async def close(self, *, timeout: Seconds | None = None) -> None:
        self._session.stop(timeout)
        await asyncio.sleep(0)  # lets sends that were wrapped in tasks start
        await self._session.close().result()


class Stopping:
    """An awaitable that, unlike a coroutine, need not be awaited."""

    def __init__(self, operation: Operation[None]):
        self._operation = operation

    def __await__(self) -> Generator[Any, None, None]:
        return self._operation.result().__await__()


async def first(operation: Operation[list[T]]) -> T:
    return (await operation.result())[0]


async def read_in_thread(items: Iterator[T]) -> AsyncIterator[T]:
    while some := await in_thread(lambda: list(islice(items, 100))):
        for item in some:
            yield item


def awaited(
    method: Callable[Concatenate[Any, P], T],
) -> Callable[Concatenate[Any, P], Coroutine[Any, Any, T]]:
    @wraps(method)
    async def call(self: Any, /, *arguments: P.args, **options: P.kwargs) -> T:
        return await in_thread(lambda: method(self._blocking, *arguments, **options))

    return call


@checks_arguments
class AsyncJobQueue:
    """The methods of JobQueue, for asyncio. Most calls run in a thread."""

    def __init__(self, queue: JobQueue):
        self.name = queue.name
        self._blocking = queue

    def jobs(
        self, state: Selected | None = None, reason: str = "", *, name: str | None = None,
        ref: Id | None = None
    ) -> AsyncIterator[Job]:
        return read_in_thread(self._blocking.jobs(state, reason, name=name, ref=ref))

    def names(self) -> AsyncIterator[NameNumbers]:
        return read_in_thread(self._blocking.names())

    def groups(self) -> AsyncIterator[GroupLimits]:
        return read_in_thread(self._blocking.groups())

    def predecessors(self, msg_id: Which) -> Links[Link]:
        return self._blocking.predecessors(msg_id)

    def successors(self, msg_id: Which) -> Links[Link]:
        return self._blocking.successors(msg_id)

    async def wait(self, msg_id: Which, timeout: Seconds = 30) -> Job:
        return await self._blocking._waiting(msg_id, timeout).result()

    numbers = awaited(JobQueue.numbers)
    configure = awaited(JobQueue.configure)
    pause = awaited(JobQueue.pause)
    resume = awaited(JobQueue.resume)
    configure_group = awaited(JobQueue.configure_group)
    pause_group = awaited(JobQueue.pause_group)
    resume_group = awaited(JobQueue.resume_group)
    job = awaited(JobQueue.job)
    cancel = awaited(JobQueue.cancel)
    run_now = awaited(JobQueue.run_now)
    rerun = awaited(JobQueue.rerun)
    reschedule = awaited(JobQueue.reschedule)
    cancel_all = awaited(JobQueue.cancel_all)
    rerun_all = awaited(JobQueue.rerun_all)
    revive = awaited(JobQueue.revive)
    purge_dead = awaited(JobQueue.purge_dead)
    purge = awaited(JobQueue.purge)
    schedule = awaited(JobQueue.schedule)
    schedules = awaited(JobQueue.schedules)
    unschedule = awaited(JobQueue.unschedule)


@checks_arguments
class AsyncFlow:
    """The methods of Flow, for asyncio."""

    def __init__(self, flow: Flow):
        self._blocking = flow

    async def wait(self, timeout: Seconds = 30) -> FlowStatus:
        return await self._blocking._waiting(timeout).result()

    status = awaited(Flow.status)
    cancel = awaited(Flow.cancel)
    retry = awaited(Flow.retry)


@checks_arguments
class AsyncEndpoint:
    """The methods of Endpoint, for asyncio. Each call runs in a thread."""

    def __init__(self, endpoint: Endpoint):
        self.name = endpoint.name
        self._blocking = endpoint

    def attempts(
        self, msg_id: Id | None = None, *, seq: int | None = None, failed: bool = False
    ) -> AsyncIterator[EndpointAttempt]:
        return read_in_thread(self._blocking.attempts(msg_id, seq=seq, failed=failed))

    create = awaited(Endpoint.create)
    status = awaited(Endpoint.status)
    configure = awaited(Endpoint.configure)
    pause = awaited(Endpoint.pause)
    resume = awaited(Endpoint.resume)
    remove = awaited(Endpoint.remove)
    secret = awaited(Endpoint.secret)
    rotate = awaited(Endpoint.rotate)
    test = awaited(Endpoint.test)
    replay = awaited(Endpoint.replay)
