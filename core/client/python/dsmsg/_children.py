# SPDX-License-Identifier: MIT
"""Lets a handler start and end child processes as a script does. A child that it forks would
inherit the signal handlers by which the program stops its worker, and so survive terminate()."""

import os
import signal
from contextvars import ContextVar
from typing import Any

#: In the handler of a job: what the program did at SIGTERM and SIGINT when its worker began.
handlers_of_worker: ContextVar[dict[int, Any]] = ContextVar("handlers_of_worker")


def present_handlers() -> dict[int, Any]:
    return {number: signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT)}


def _forget_worker() -> None:
    if not (inherited := handlers_of_worker.get(None)):
        return
    handlers_of_worker.set({})
    signal.set_wakeup_fd(-1)  # or asyncio in the parent would get the signals of this process
    for number, handler in inherited.items():
        if callable(handler) and signal.getsignal(number) == handler:
            is_interrupt = number == signal.SIGINT
            signal.signal(number, signal.default_int_handler if is_interrupt else signal.SIG_DFL)


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_forget_worker)
