# SPDX-License-Identifier: MIT
"""Calls a worker's handler: in threads for Client, and in tasks for AsyncClient."""

import asyncio
import inspect
import os
import sys
from collections.abc import Awaitable, Callable
from contextvars import copy_context
from functools import partial
from queue import SimpleQueue
from threading import Lock, Thread
from time import monotonic
from traceback import print_exception
from typing import Any, NoReturn

from ._background import in_thread, own_mailbox, value_of
from ._json import Encoder
from ._session import Session, is_in_work
from ._settlements import (RETURN, Job, check_handler, ends_the_work, of_batch, of_raised,
                           of_returned)
from ._worker import Plan, Worker


class Run:
    """One call of a handler. As a context, it turns an exception into the settlement."""

    def __init__(self, worker: Worker, jobs: list[Job], encoder: Encoder):
        self._worker = worker
        self._jobs = jobs
        self._encoder = encoder
        self._settlements = [RETURN] * len(jobs)
        self._begin = monotonic()
        self._pid = os.getpid()

    def __enter__(self) -> "Run":
        return self

    def __exit__(self, _: object, error: BaseException | None, __: object) -> bool:
        if os.getpid() != self._pid:
            end_child(error)
        is_cancelled = isinstance(error, asyncio.CancelledError) and self._worker.is_stopping
        if error is not None and ends_the_work(error):
            self._worker.stop(error)
        elif error is not None and not is_cancelled:
            self._settlements = [of_raised(job, error) for job in self._jobs]
        self._worker.finish(self._jobs, self._settlements, monotonic() - self._begin)
        return True

    def argument(self) -> Any:
        messages = [job.message for job in self._jobs]
        return messages if self._worker.plan.size else messages[0]

    def returned(self, value: Any) -> None:
        if self._worker.plan.size:
            self._settlements = of_batch(self._jobs, value, self._encoder)
        else:
            self._settlements = [of_returned(self._jobs[0], value, self._encoder)]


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


class HandlerLoop:
    """The event loop in which the `async def` handlers of one Client.work() run."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._loop: asyncio.AbstractEventLoop | None = None

    def run(self, awaitable: Awaitable[Any]) -> Any:
        async def outcome() -> tuple[Any, BaseException | None]:
            try:
                return await awaitable, None
            except BaseException as error:
                return None, error

        with self._lock:
            if not self._loop:
                self._loop = asyncio.new_event_loop()
                Thread(target=self._serve, args=[self._loop], daemon=True).start()
        future = asyncio.run_coroutine_threadsafe(outcome(), self._loop)
        try:
            return value_of(future.result())
        finally:
            future.cancel()

    def close(self) -> None:
        if self._loop:
            self._loop.call_soon_threadsafe(self._loop.stop)

    @staticmethod
    def _serve(loop: asyncio.AbstractEventLoop) -> None:
        while True:
            try:
                loop.run_forever()
                return loop.close()
            except (SystemExit, KeyboardInterrupt):  # asyncio passes them on from any task
                continue


def work_in_threads(session: Session, plan: Plan, handler: Callable[[Any], Any]) -> None:
    check_handler(handler)
    wakes: SimpleQueue[None] = SimpleQueue()
    ends: SimpleQueue[None] = SimpleQueue()
    handler_loop = HandlerLoop()
    running: set[int] = set()

    def wake(count: int) -> None:
        for _ in range(min(count, plan.jobs - wakes.qsize())):
            wakes.put(None)

    def serve() -> None:
        while not worker.is_stopping:
            if not (jobs := worker.begin()):
                wakes.get()
                continue
            with Run(worker, jobs, session.encoder) as run:
                value = handler(run.argument())
                run.returned(handler_loop.run(value) if inspect.isawaitable(value) else value)

    def serve_in_thread(number: int) -> None:
        try:
            running.add(number)
            serve()
        except BaseException as error:
            worker.stop(error)
        finally:
            running.discard(number)
            ends.put(None)

    worker, mark = session.worker(plan, wake), is_in_work.set(True)
    try:
        session.enlist(worker)
        if plan.jobs == 1:
            serve()
        else:
            for number in range(plan.jobs):
                arguments = serve_in_thread, number
                Thread(target=copy_context().run, args=arguments, daemon=True).start()
            ends.get()
    finally:
        try:
            worker.stop()
            while running:  # Thread.join() is not reliable after Ctrl+C
                ends.get()
        finally:
            is_in_work.reset(mark)
            session.dismiss(worker).wait()
            handler_loop.close()
    if worker.error:
        raise worker.error


async def work_in_tasks(session: Session, plan: Plan, handler: Callable[[Any], Any]) -> None:
    check_handler(handler)
    wakes: asyncio.Queue[None] = asyncio.Queue()
    is_async = inspect.iscoroutinefunction(handler)

    def wake(count: int) -> None:
        for _ in range(min(count, plan.jobs - wakes.qsize())):
            wakes.put_nowait(None)

    async def call(argument: Any) -> Any:
        try:
            if is_async:
                return await handler(argument)
            run: Callable[..., Any] = copy_context().run
            value: Any = await in_thread(partial(run, handler, argument))
            return await value if inspect.isawaitable(value) else value
        except asyncio.CancelledError:
            await asyncio.sleep(0)  # if all tasks are cancelled, the worker stops meanwhile
            raise

    async def run_next() -> bool:
        if jobs := worker.begin():
            with Run(worker, jobs, session.encoder) as run:
                run.returned(await call(run.argument()))
        return bool(jobs)

    async def serve() -> None:
        is_in_work.set(True)
        while not worker.is_stopping:
            # In a task of its own, a job does not see the context variables of the one before.
            if not await asyncio.create_task(run_next()):
                await wakes.get()

    worker = session.worker(plan, partial(own_mailbox().post, wake))
    session.enlist(worker)
    tasks = [asyncio.create_task(serve()) for _ in range(plan.jobs)]
    try:
        await asyncio.wait(tasks, return_when="FIRST_COMPLETED")
    finally:
        try:
            worker.stop()
            await asyncio.wait(tasks)
        finally:
            for task in tasks:  # work() was cancelled a second time
                task.cancel()
            await session.dismiss(worker).result()
    if worker.error:
        raise worker.error
