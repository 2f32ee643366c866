# SPDX-License-Identifier: MIT
"""Calls a worker's handler: in threads for Client, and in tasks for AsyncClient."""

import asyncio
import inspect
import os
import signal
import sys
import threading
from collections.abc import Awaitable, Callable, Mapping
from concurrent.futures import wait
from contextvars import copy_context
from functools import partial
from traceback import print_exception
from typing import Any, NoReturn
from urllib.parse import quote

from . import _tracing
from ._background import Call, in_thread, own_mailbox, value_of, waiting
from ._children import plain_children
from ._clock import monotonic
from ._errors import logger
from ._json import Encoder
from ._origin import is_in_work
from ._session import Session
from ._settlements import (PROGRESS_BYTES, RETURN, Job, Running, by_name, check_handler,
                           ends_the_work, of_batch, of_raised, of_returned)
from ._threads import new_queue
from ._wire import value_json
from ._worker import Plan, Worker

BEGIN_TIMEOUT = 0.5  #: seconds in which an event loop that is not blocked begins a job


class Run(Running):
    """One call of a handler. As a context, it turns an exception into the settlement."""

    def __init__(
        self, worker: Worker, jobs: list[Job], session: Session, abandon: Callable[[], None]
    ):
        super().__init__(jobs, abandon)
        self._worker = worker
        self._session = session
        self._encoder = session.encoder
        self._settlements = [RETURN] * len(jobs)
        self._begin = monotonic()
        self._pid = os.getpid()
        self._tracing: Any = None  # the context manager of `_span`
        self._span: Any = None

    def __enter__(self) -> "Run":
        plan = self._worker.plan
        for job in self.jobs:
            job.run, job.message._report = self, partial(report_progress, job, self._encoder)
            job.message._read = partial(read_predecessors, self._session, plan.queue, job.seq)
        try:
            self._begin_span()
        except Exception as error:  # a propagator may stumble over the headers of one job
            self._worker.warn_once(f"a job runs without a span: {error!r}")
        return self

    def __exit__(self, _: object, error: BaseException | None, __: object) -> bool:
        if os.getpid() != self._pid:
            end_child(error)
        for job in self.jobs:
            job.run, job.message._report = None, ignore
        is_stopped = self._worker.is_stopping or all(job.stopped for job in self.jobs)
        if error is not None and ends_the_work(error):
            self._worker.stop(error)
        elif error is not None and not (is_stopped and isinstance(error, asyncio.CancelledError)):
            self._settlements = [of_raised(job, error) for job in self.jobs]
        self._worker.finish(self.jobs, self._settlements, monotonic() - self._begin)
        if self._tracing:
            self._end_span()
        return True

    def _begin_span(self) -> None:
        if _tracing.api():
            plan, messages = self._worker.plan, [job.message for job in self.jobs]
            tracing = _tracing.handler_span(plan.queue, messages, bool(plan.size))
            self._span, traces = tracing.__enter__()
            self._tracing = tracing
            for job, trace in zip(self.jobs, traces):
                job.trace = trace

    def _end_span(self) -> None:
        for settlement in self._settlements:
            if settlement.result["do"] not in ("done", "return"):
                _tracing.mark_as_failed(self._span, settlement.result.get("reason", ""))
        self._tracing.__exit__(None, None, None)

    def argument(self) -> Any:
        messages = [job.message for job in self.jobs]
        return messages if self._worker.plan.size else messages[0]

    async def interruptibly(self, awaitable: Awaitable[Any]) -> Any:
        if task := asyncio.current_task():
            self.interrupt = partial(own_mailbox().post, task.cancel)
        try:
            return await awaitable
        finally:
            self.interrupt = None

    def returned(self, value: Any) -> None:
        if self._worker.plan.size:
            self._settlements = of_batch(self.jobs, value, self._encoder)
        else:
            self._settlements = [of_returned(self.jobs[0], value, self._encoder)]


def read_predecessors(session: Session, queue: str, seq: int, after: int) -> Call[Any]:
    path = f"/queue/{quote(queue, safe='')}/job?seq={seq}&list=predecessors&after={after}"
    return session.request("GET", path)


def report_progress(job: Job, encoder: Encoder, value: Any) -> None:
    job.progress = value_json("progress", value, PROGRESS_BYTES, encoder)


def ignore(_: object) -> None:
    """Discards progress that is reported after the handler has ended."""


def end_child(error: BaseException | None) -> NoReturn:
    """Ends a process that a handler has forked. The job and the worker belong to its parent."""
    code = error.code if isinstance(error, SystemExit) else error
    try:
        if isinstance(code, BaseException):
            print_exception(code)
        elif not isinstance(code, int | None):
            print(code, file=sys.stderr)
        sys.stdout.flush()
        sys.stderr.flush()
    finally:
        os._exit(code if isinstance(code, int) else int(code is not None))


class HandlerLoops:
    """The event loops in which the `async def` handlers of one Client.work() run. They share the
    first, because their connections may belong to it. While a blocking call keeps a job in a loop
    from being stopped, new jobs begin in the next loop."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._jobs: dict[asyncio.AbstractEventLoop, set[Job]] = {}
        self._blocked: set[asyncio.AbstractEventLoop] = set()

    def run(self, jobs: list[Job], awaitable: Awaitable[Any]) -> Any:
        async def outcome(claim: threading.Lock) -> tuple[Any, BaseException | None]:
            try:
                return await awaitable if claim.acquire(blocking=False) else None, None
            except BaseException as error:
                return None, error

        # Either the loop gets the claim and begins, or this thread gets it and changes the loop.
        loop, claim = self._free_loop(), threading.Lock()
        self._jobs[loop].update(jobs)
        future = asyncio.run_coroutine_threadsafe(outcome(claim), loop)
        try:
            while not wait([future], BEGIN_TIMEOUT).done and not claim.locked():
                has_stopped = any(job.stopped for job in self._jobs[loop].copy())
                if has_stopped and claim.acquire(blocking=False):
                    self._avoid(loop)
                    return self.run(jobs, awaitable)
            return value_of(future.result())
        finally:
            self._jobs[loop].difference_update(jobs)
            future.cancel()

    def close(self) -> None:
        for loop in list(self._jobs):
            loop.call_soon_threadsafe(loop.stop)

    def _avoid(self, loop: asyncio.AbstractEventLoop) -> None:
        logger.warning("an `async def` handler blocks its event loop; new jobs run in a new loop")
        self._blocked.add(loop)
        loop.call_soon_threadsafe(self._blocked.discard, loop)

    def _free_loop(self) -> asyncio.AbstractEventLoop:
        with self._lock:
            for loop in self._jobs:
                if loop not in self._blocked:
                    return loop
            loop = asyncio.new_event_loop()
            if isinstance(loop, asyncio.BaseEventLoop):  # uvloop has a clock that no test freezes
                setattr(loop, "time", monotonic)
            threading.Thread(target=self._serve, args=[loop], daemon=True).start()
            self._jobs[loop] = set()
            return loop

    @staticmethod
    def _serve(loop: asyncio.AbstractEventLoop) -> None:
        while True:
            try:
                loop.run_forever()
                return loop.close()
            except (SystemExit, KeyboardInterrupt):  # asyncio passes them on from any task
                continue


def one_handler(plan: Plan, given: Any) -> Callable[[Any], Any]:
    handler: Callable[[Any], Any] = given
    if isinstance(given, Mapping) and not callable(given) and not plan.size:
        handler = by_name(given)
    check_handler(handler)
    return handler


@plain_children()
def work_in_threads(session: Session, plan: Plan, given: Any) -> None:
    handler = one_handler(plan, given)
    wakes = new_queue()
    ends = new_queue()
    loops = HandlerLoops()
    slots: set[object] = set()  # one for each runner that work() waits for

    def wake(count: int) -> None:
        for _ in range(min(count, plan.jobs - wakes.qsize())):
            wakes.put(None)

    def serve(slot: object) -> None:
        abandon = partial(replace, slot, threading.current_thread())
        try:
            while not worker.is_stopping and slot in slots:
                if not (jobs := worker.begin()):
                    wakes.get()
                    continue
                with Run(worker, jobs, session, abandon) as run:
                    value = handler(run.argument())
                    if inspect.isawaitable(value):
                        value = loops.run(jobs, run.interruptibly(value))
                    run.returned(value)
        finally:
            slots.discard(slot)
            ends.put(None)

    def serve_in_thread(slot: object) -> None:
        try:
            serve(slot)
        except BaseException as error:
            worker.stop(error)
            ends.put(None)

    def start_thread() -> None:
        slots.add(slot := object())
        try:
            run = partial(context.copy().run, serve_in_thread, slot)
            with waiting():
                threading.Thread(target=run, daemon=True).start()
        except RuntimeError:
            slots.discard(slot)
            raise

    def replace(slot: object, thread: threading.Thread) -> None:
        slots.discard(slot)
        ends.put(None)
        if thread is threading.main_thread():
            blocked.append(thread)
        if not worker.is_stopping:
            start_thread()
        elif worker.error and blocked and hasattr(signal, "pthread_kill"):
            signal.pthread_kill(blocked.pop().ident or 0, signal.SIGINT)  # or work() never raises

    blocked: list[threading.Thread] = []  # the main thread, while its handler does not end
    worker, mark = session.worker(plan, wake), is_in_work.set(True)
    context = copy_context()
    try:
        session.enlist(worker)
        if plan.jobs == 1:
            slots.add(None)
            serve(None)
            blocked.clear()
        else:
            for _ in range(plan.jobs):
                start_thread()
        while not worker.is_stopping:
            ends.get()
    finally:
        try:
            worker.stop()
            while slots:  # Thread.join() is not reliable after Ctrl+C
                ends.get()
        finally:
            is_in_work.reset(mark)
            session.dismiss(worker).wait()
            loops.close()
    if worker.error:
        raise worker.error


async def work_in_tasks(session: Session, plan: Plan, given: Any) -> None:
    handler = one_handler(plan, given)
    wakes: asyncio.Queue[None] = asyncio.Queue()
    is_async = inspect.iscoroutinefunction(handler)

    def wake(count: int) -> None:
        for _ in range(min(count, plan.jobs - wakes.qsize())):
            wakes.put_nowait(None)

    async def call(run: Run) -> Any:
        try:
            if is_async:
                return await run.interruptibly(handler(run.argument()))
            in_context: Callable[..., Any] = copy_context().run
            value: Any = await in_thread(partial(in_context, handler, run.argument()))
            return await run.interruptibly(value) if inspect.isawaitable(value) else value
        except asyncio.CancelledError:
            await asyncio.sleep(0)  # if all tasks are cancelled, the worker stops meanwhile
            raise

    async def run_next(jobs: list[Job], abandon: Callable[[], None]) -> None:
        with Run(worker, jobs, session, abandon) as run:
            run.returned(await call(run))

    async def serve() -> None:
        is_in_work.set(True)
        with plain_children():
            while not worker.is_stopping:
                if not (jobs := worker.begin()):
                    await wakes.get()
                    continue
                # In a task of its own, a job does not see the context variables of the one before.
                is_free = asyncio.Event()
                task = asyncio.create_task(run_next(jobs, partial(mailbox.post, is_free.set)))
                handlers[task] = is_free
                task.add_done_callback(lambda ended: handlers.pop(ended).set())
                await is_free.wait()

    handlers: dict[asyncio.Task[None], asyncio.Event] = {}  # also those that were abandoned
    mailbox = own_mailbox()
    worker = session.worker(plan, partial(mailbox.post, wake))
    session.enlist(worker)
    tasks = [asyncio.create_task(serve()) for _ in range(plan.jobs)]
    try:
        await asyncio.wait(tasks, return_when="FIRST_COMPLETED")
    finally:
        try:
            worker.stop()
            await asyncio.wait(tasks)
        finally:
            for task in (*tasks, *handlers):  # work() was cancelled a second time
                task.cancel()
            await session.dismiss(worker).result()
    if worker.error:
        raise worker.error
