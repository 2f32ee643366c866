# SPDX-License-Identifier: MIT
"""Tells whether a message is sent for a job. A full cluster takes those, so that it can drain."""

import os
from contextvars import ContextVar

#: True in a handler, and in a signal handler that interrupts work(). Neither can wait for the end
#: of the work.
is_in_work = ContextVar("is_in_work", default=False)


class Process:
    #: All threads work on jobs: in a command of `dsmsg work`, or a worker of Celery or Django.
    is_worker = os.getenv("DSMSG_FROM_JOB") == "1"


def is_in_job() -> bool:
    return Process.is_worker or is_in_work.get()
