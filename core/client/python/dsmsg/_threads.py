# SPDX-License-Identifier: MIT
"""Threads, whether they are those of the system or greenlets. gevent and eventlet may patch Python
before or after this package is imported, so no name of `threading` or `queue` is bound early."""

import _thread
import os
import queue
from types import BuiltinFunctionType
from typing import Any, TypeAlias

Runtime: TypeAlias = tuple[int, bool]


def is_green() -> bool:
    return not isinstance(_thread.start_new_thread, BuiltinFunctionType)


def runtime() -> Runtime:
    """Threads of another runtime cannot be used: they have not survived a fork, or cannot wake a
    greenlet."""
    return os.getpid(), is_green()


def new_queue() -> "queue.Queue[Any] | queue.SimpleQueue[Any]":
    """eventlet leaves SimpleQueue as it is, so a wait in it would stop all greenlets."""
    return queue.Queue() if is_green() else queue.SimpleQueue()
