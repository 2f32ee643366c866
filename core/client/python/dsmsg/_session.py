# SPDX-License-Identifier: MIT
"""What Client and AsyncClient share: the operations of a client, and how it stops and closes."""

import asyncio
import math
import weakref
from collections.abc import Callable, Coroutine, Iterable
from typing import Any, TypeAlias, TypeVar

from ._access import Access
from ._background import GRACE, Call, background, spawn
from ._clock import monotonic
from ._cluster import Cluster
from ._graphs import Graph, drafts_in
from ._json import Encoder
from ._messages import Draft, Message
from ._origin import is_in_work
from ._outbox import Outbox
from ._parcel import Parcel
from ._reading import Inboxes, Subscription
from ._threads import Runtime, runtime
from ._values import Seconds, seconds_in
from ._worker import Plan, Worker

T = TypeVar("T")
Polls: TypeAlias = "set[asyncio.Task[Any]]"


class State:
    """The part of a client that belongs to one process. A forked process begins a new one."""

    def __init__(self, access: Access):
        self.cluster = Cluster(access)
        self.outbox = Outbox(self.cluster)
        self.inboxes = Inboxes(self.cluster)
        self.workers: set[Worker] = set()
        self.polls: Polls = set()  #: of readers; stop() ends them
        self.questions: Polls = set()  #: close() ends them
        self.closing: asyncio.Task[None] | None = None


class Session:
    def __init__(self, access: Access, encoder: Encoder):
        self.encoder = encoder
        self.is_stopped = False
        self.is_closed = False
        self.access = access
        self._states: dict[Runtime, State] = {}
        weakref.finalize(self, release, self._states).atexit = False
        background()  # Python starts no thread for a first call in an atexit function

    def __reduce__(self) -> tuple[Any, ...]:
        return Session, (self.access, self.encoder)

    @property
    def state(self) -> State:
        own = runtime()
        return self._states.get(own) or self._states.setdefault(own, State(self.access))

    def open_state(self) -> State:
        if self.is_closed:
            raise RuntimeError("the client is closed; create a new client")
        return self.state

    def request(self, method: str, path: str, body: Any = None, timeout: Seconds = 30) -> Call[Any]:
        seconds = seconds_in("timeout", timeout)
        if body is not None and not isinstance(body, bytes):
            body = self.encoder(body).encode()
        return Call(self.open_state().cluster.request, method, path, body, seconds)

    def send(self, drafts: Iterable[Draft], ack: str, timeout: Seconds) -> Parcel:
        seconds = seconds_in("timeout", timeout)
        return Parcel(self.open_state().outbox, drafts, ack, seconds, self.encoder)

    def send_graph(self, graph: Graph | Iterable[Draft], ack: str, timeout: Seconds) -> Parcel:
        drafts = drafts_in(graph) if isinstance(graph, Graph) else graph
        seconds = seconds_in("timeout", timeout)
        return Parcel(self.open_state().outbox, drafts, ack, seconds, self.encoder, is_graph=True)

    def next_page(self, source: Subscription | str) -> Call[list[Message]]:
        """The next page of a subscription, or of the named inbox. Empty after stop()."""
        return Call(self._poll, source)

    def acknowledge(self, name: str, seq: int, cluster_id: str) -> None:
        if not self.is_closed:
            background().post(self.state.inboxes.acknowledge, name, seq, cluster_id)

    def flush(self, name: str) -> Call[None]:
        return Call(self.state.inboxes.flush, name)

    def worker(self, plan: Plan, wake: Callable[[int], object]) -> Worker:
        return Worker(self.state.cluster, plan, wake)

    def enlist(self, worker: Worker) -> None:
        self.state.workers.add(worker)
        if self.is_stopped:
            worker.stop()
        background().post(worker.start)

    def dismiss(self, worker: Worker) -> Call[None]:
        return Call(self._dismiss, worker)

    def stop(self, timeout: Seconds | None = None) -> None:
        deadline = math.inf if timeout is None else monotonic() + seconds_in("timeout", timeout)
        self.is_stopped = True
        for worker in list(self.state.workers):
            worker.stop(deadline=deadline)
        background().post(lambda: [poll.cancel() for poll in self.state.polls])

    def stopped(self) -> Call[None]:
        """Completes when the workers have ended, or at once if a handler calls it."""
        return Call(self._await_workers, set() if is_in_work.get() else self.state.workers)

    def close(self) -> Call[None]:
        self.stop()
        if is_in_work.get():
            background().post(self._closing)
            return self.stopped()
        return Call(self._await_closing)

    async def _poll(self, source: Subscription | str) -> list[Message]:
        if self.is_stopped:
            return []
        state = self.state
        page = state.inboxes.page(source) if isinstance(source, str) else source.page(state.cluster)
        return await poll_among(state.polls, page)

    async def _dismiss(self, worker: Worker) -> None:
        draining = spawn(worker.drain())
        draining.add_done_callback(lambda _: self.state.workers.discard(worker))
        await asyncio.shield(draining)  # it goes on if the caller is interrupted

    async def _await_workers(self, workers: set[Worker]) -> None:
        while workers:
            await asyncio.sleep(0.01)

    def _closing(self) -> "asyncio.Task[None]":
        self.state.closing = self.state.closing or spawn(self._close())
        return self.state.closing

    async def _await_closing(self) -> None:
        await asyncio.shield(self._closing())

    async def _close(self) -> None:
        state = self.state
        flush, busy_since = spawn(state.inboxes.flush()), monotonic()
        # Running handlers may still send.
        while (parcels := state.outbox.parcels()) or state.workers:
            if not parcels:
                busy_since = monotonic()
            elif monotonic() > max(busy_since, state.outbox.answered) + GRACE:
                for parcel in parcels:
                    parcel.give_up()
            await asyncio.sleep(0.01)
        self.is_closed = True
        for question in state.questions:
            question.cancel()
        await flush
        state.cluster.close()
        await asyncio.sleep(0)  # sockets are closed in the next turn of the loop


async def poll_among(polls: Polls, page: Coroutine[Any, Any, list[T]]) -> list[T]:
    """Runs `page` as a task in `polls`. Returns an empty list if that task is cancelled."""
    poll = spawn(page)
    polls.add(poll)
    try:
        await asyncio.wait([poll])
    finally:
        polls.discard(poll)
        poll.cancel()
    return [] if poll.cancelled() else poll.result()


def release(states: dict[Runtime, State]) -> None:
    """Closes the connections of a client that was dropped without close()."""
    if state := states.get(runtime()):
        background().post(state.cluster.close)
