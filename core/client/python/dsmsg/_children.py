# SPDX-License-Identifier: MIT
"""Lets a handler start and end child processes as a script does. A child that it forks would
inherit the signal handlers by which the program stops its worker, and so survive terminate()."""

import os
import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from ._origin import is_in_work

_STOPS: frozenset[int] = frozenset({signal.SIGTERM, signal.SIGINT})
#: For each running worker: what the program did at those signals when the worker began.
_signal_handlers: dict[object, dict[int, Any]] = {}
#: During a fork that may be a handler's: the signals that were blocked for it.
_held: ContextVar[frozenset[int] | None] = ContextVar("held_signals", default=None)


@contextmanager
def plain_children() -> Iterator[None]:
    """Encloses the run of a worker."""
    _signal_handlers[key := object()] = {number: signal.getsignal(number) for number in _STOPS}
    try:
        yield
    finally:
        _signal_handlers.pop(key, None)


def _hold_signals() -> None:
    """A signal that reached the child before its handlers are reset would be lost.

    A thread does not inherit the context of the handler that starts it, such as the thread in
    which a pool replaces its processes. So every fork outside the main thread counts."""
    if not _signal_handlers:
        return
    if is_in_work.get() or threading.current_thread() is not threading.main_thread():
        _held.set(held := _STOPS - signal.pthread_sigmask(signal.SIG_BLOCK, ()))
        signal.pthread_sigmask(signal.SIG_BLOCK, held)


def _release_signals() -> None:
    if (held := _held.get()) is not None:
        _held.set(None)
        signal.pthread_sigmask(signal.SIG_UNBLOCK, held)


def _forget_workers() -> None:
    workers = list(_signal_handlers.values())
    _signal_handlers.clear()
    if _held.get() is None:
        return
    signal.set_wakeup_fd(-1)  # or asyncio in the parent would get the signals of this process
    for number in _STOPS:
        handler = signal.getsignal(number)
        if callable(handler) and any(handler == worker[number] for worker in workers):
            is_interrupt = number == signal.SIGINT
            signal.signal(number, signal.default_int_handler if is_interrupt else signal.SIG_DFL)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_hold_signals, after_in_child=_forget_workers)
    os.register_at_fork(after_in_parent=_release_signals, after_in_child=_release_signals)
