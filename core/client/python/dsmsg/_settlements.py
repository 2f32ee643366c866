# SPDX-License-Identifier: MIT
"""Turns what a handler returns or raises into a settlement that a node accepts."""

import inspect
import math
import signal
from collections.abc import Coroutine, Generator, Sequence
from contextlib import suppress
from datetime import timedelta
from hashlib import sha256
from traceback import format_exception, walk_tb
from typing import Any, NamedTuple

from ._errors import Dead, Retry, logger
from ._json import Encoder
from ._messages import Draft, Message
from ._wire import message_json

PAUSE_MIN, PAUSE_MAX = 0.1, 365 * 86400  #: the seconds that nodes take, besides 0


class Job:
    """A leased message. It has its own copy of what the handler could change."""

    def __init__(self, fields: dict[str, Any], queue: str):
        self.message = Message(**fields)
        self.lease: str = fields["lease"]
        self.msg_id: str = fields["msg_id"]
        self.attempt: int = fields["attempt"]
        # Several queues with filters may have the same message, and each sends its own successors.
        place = "" if self.message.recipient == queue else f"{queue}:"
        self.cause = place + self.message.unique_id
        self.extend_at = self.expires_at = math.inf


class Settlement(NamedTuple):
    result: dict[str, Any]  #: for /settle, without the lease
    send: Sequence[bytes] = ()


DONE = Settlement({"do": "done"})
RETURN = Settlement({"do": "return"})


def check_handler(handler: object) -> None:
    """A wrong handler is refused before it costs the jobs their attempts."""
    if not callable(handler):
        raise TypeError("the handler must be a function")
    if inspect.isasyncgenfunction(handler):
        raise TypeError("an `async def` handler cannot yield; return a list of drafts")


def check_awaited(results: Sequence[Any]) -> None:
    if any(isinstance(result, Coroutine) for result in results):
        raise TypeError("the handler has returned coroutines that have not run; await them")


def of_returned(job: Job, returned: Any, encoder: Encoder) -> Settlement:
    if returned is None:
        return DONE
    if isinstance(returned, (Retry, Dead)):
        return of_raised(job, returned)
    fields = (named(draft, job.cause, number) for number, draft in drafts_in(returned))
    return Settlement(DONE.result, [message_json(one, encoder).encode() for one in fields])


def of_batch(jobs: list[Job], returned: Any, encoder: Encoder) -> list[Settlement]:
    """If the handler returned a list with a result for each job, each job gets its own."""
    is_list = isinstance(returned, (list, tuple, Generator, map))
    results = list(returned) if is_list else [returned]
    check_awaited(results)
    if not is_list or len(results) != len(jobs):
        if any(isinstance(result, (Draft, Retry, Dead)) for result in results):
            raise TypeError(f"return None, or a list with a result for each of {len(jobs)} jobs")
        return [DONE] * len(jobs)
    settlements = []
    for job, result in zip(jobs, results):
        try:
            is_error = isinstance(result, BaseException)
            settlement = of_raised(job, result) if is_error else of_returned(job, result, encoder)
        except Exception as error:
            settlement = of_raised(job, error)
        settlements.append(settlement)
    return settlements


def of_raised(job: Job, error: BaseException) -> Settlement:
    if isinstance(error, Dead):
        return Settlement({"do": "dead", "reason": reason_of(error, str)})
    if isinstance(error, Retry):
        after = seconds_of(getattr(error, "after", None))
        return Settlement({"do": "retry", "reason": reason_of(error, str), "after": after})
    with suppress(Exception):  # the log prints the exception, whose methods may fail
        logger.error("message %s failed, attempt %d", job.msg_id, job.attempt, exc_info=error)
    # Lists show the beginning of a reason, and a traceback names its exception last.
    reason = reason_of(error, lambda _: f"{error!r}\n{''.join(format_exception(error))}")
    return Settlement({"do": "retry", "reason": reason})


def ends_the_work(error: BaseException) -> bool:
    """True for Ctrl+C, sys.exit() without an argument, and any exit of a signal handler."""
    if not isinstance(error, SystemExit):
        return isinstance(error, KeyboardInterrupt)
    handlers = [signal.getsignal(number) for number in signal.valid_signals()]
    functions = [getattr(handler, "func", handler) for handler in handlers]  # of a partial
    functions += [type(function).__call__ for function in functions if callable(function)]
    codes = [getattr(function, "__code__", None) for function in functions]
    frames = walk_tb(error.__traceback__)
    return error.code is None or any(frame.f_code in codes for frame, _ in frames)


def drafts_in(returned: Any) -> list[tuple[int, Draft]]:
    """Each with its position, from 1."""
    if isinstance(returned, Draft):
        return [(1, returned)]
    if not isinstance(returned, (list, tuple, Generator, map)):
        # Another iterable, such as a database cursor, is read only if it begins with a draft.
        try:
            rest = iter(returned)
            first = next(rest)
        except Exception:
            return []
        returned = [first, *rest] if isinstance(first, Draft) else []
    results = list(returned)
    check_awaited(results)
    return [(number, one) for number, one in enumerate(results, 1) if isinstance(one, Draft)]


def named(draft: Draft, cause: str, number: int) -> dict[str, Any]:
    """Gives a handler's draft an id that is derived from `cause`, the id of the job. Every attempt
    and every client derives the same id, so the draft is stored once."""
    id = f"out{number if number > 1 else ''}:{draft.recipient}:{cause}"
    if len(id.encode()) > 256:
        id = "out:" + sha256(id.encode()).hexdigest()
    return vars(draft) | {"msg_id": draft.msg_id if draft.has_id else id}


def reason_of(error: BaseException, describe: Any) -> str:
    try:
        reason: str = describe(error)
    except Exception:
        reason = type(error).__name__
    if len(reason) > 8192:  # nodes keep 4 KiB of both ends, and refuse a very long text
        reason = f"{reason[:4096]}...{reason[-4096:]}"
    return reason.rstrip().encode(errors="backslashreplace").decode()


def seconds_of(after: Any) -> float | None:
    """None stands for the queue's backoff."""
    try:
        seconds = after.total_seconds() if isinstance(after, timedelta) else float(after)
    except Exception:
        return None
    if math.isnan(seconds):
        return None
    return min(max(seconds, PAUSE_MIN), PAUSE_MAX) if seconds > 0 else 0
