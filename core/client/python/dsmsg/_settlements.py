# SPDX-License-Identifier: MIT
"""Turns what a handler returns or raises into a settlement that a node accepts."""

import inspect
import math
import signal
import time
from collections.abc import Callable, Coroutine, Generator, Mapping, Sequence
from contextlib import suppress
from dataclasses import fields
from datetime import datetime, timedelta
from traceback import format_exception, walk_tb
from typing import Any, NamedTuple

from ._errors import Dead, Postpone, Retry, logger
from ._graphs import Graph, drafts_in
from ._json import Encoder
from ._messages import Draft, Failure, Message, Result
from ._outbox import NEEDS_GRAPHS
from ._parcel import BATCH_BYTES, BATCH_COUNT, new_id
from ._values import plain
from ._wire import message_json, value_json

PAUSE_MIN, PAUSE_MAX = 0.1, 365 * 86400  #: the seconds that nodes take, besides 0
RESULT_BYTES, PROGRESS_BYTES = 65536, 4096
FAILURES = (Retry, Postpone, Dead)
DRAFT_FIELDS = [field.name for field in fields(Draft)]


class Job:
    """A leased message. It has its own copy of what the handler could change."""

    def __init__(self, taken: dict[str, Any], warn_once: Callable[[str], None]):
        self.warn_once = warn_once
        self.message = Message(**taken)
        self.lease: str = taken["lease"]
        self.msg_id: str = taken["msg_id"]
        self.seq: int = taken["seq"]
        self.attempt: int = taken["attempt"]
        self.knows_graphs = False  #: all nodes know `after`, and can put off a group
        self.knows_flows = False  #: all nodes know `sends` and `stopping`
        # The times below are those of monotonic().
        self.length = 0.0  #: of its lease
        self.extend_at = self.expires_at = self.check_at = math.inf
        self.stops_at = math.inf  #: the end of its max_time
        self.progress = self.reported = ""  #: JSON: the latest, and what the cluster has
        #: of a job that is told to stop: how it is settled unless it succeeds
        self.stopped: Settlement | None = None
        self.abandon_at = math.inf  #: then the worker goes on without it
        self.run: Running | None = None
        self.trace: dict[str, str] = {}  #: the headers that its follow-ups get


class Running:
    """One call of a handler, as the background thread sees it."""

    def __init__(self, jobs: list[Job], abandon: Callable[[], None]):
        self.jobs = jobs
        self.abandon = abandon  #: gives its slot to another runner
        self.interrupt: Callable[[], object] | None = None  #: set while a coroutine runs


class Settlement(NamedTuple):
    result: dict[str, Any]  #: for /settle, without the lease
    send: Sequence[bytes] = ()
    value: str = ""  #: the JSON of a Result

    @property
    def is_large(self) -> bool:
        """Whether its messages need a request of their own."""
        return len(self.send) > BATCH_COUNT or sum(map(len, self.send)) > BATCH_BYTES


DONE = Settlement({"do": "done"})
RETURN = Settlement({"do": "return"})
FINAL = ("done", "fail", "cancel", "resent")  #: the actions that settle a job


def by_name(handlers: Mapping[str, Any]) -> Callable[[Message], Any]:
    """One handler that calls the handler of each job's name, or else that of "*"."""
    known = dict(handlers)
    if not known or not all(isinstance(name, str) for name in known):
        raise TypeError('the handlers must be a dict such as {"resize": resize}')
    for handler in known.values():
        check_handler(handler)

    def route(message: Message) -> Any:
        name = (message.job or {}).get("name", "")
        if not (handler := known.get(name, known.get("*"))):
            which = f"the name {name!r}" if name else "a job without a name"
            raise Retry(f"this worker has no handler for {which}")  # another version may have one
        return handler(message)

    async def route_in_loop(message: Message) -> Any:
        return await route(message)

    return route_in_loop if all(map(inspect.iscoroutinefunction, known.values())) else route


def check_handler(handler: object) -> None:
    """Rejects an invalid handler before it costs the jobs their attempts."""
    if not callable(handler):
        raise TypeError("the handler must be a function")
    if inspect.isasyncgenfunction(handler):
        raise TypeError("an `async def` handler cannot yield; return a list of drafts")


def check_awaited(results: Sequence[Any]) -> None:
    if any(isinstance(result, Coroutine) for result in results):
        raise TypeError("the handler returned coroutines that were never awaited; await them")


def of_returned(job: Job, returned: Any, encoder: Encoder) -> Settlement:
    if returned is None:
        return DONE
    drafts: list[Draft] = []
    value, action = "", DONE.result
    for one in values_in(returned):
        if isinstance(one, FAILURES):
            return of_raised(job, one)
        if is_draft(one):
            drafts.append(one if isinstance(one, Draft) else draft_of(one))
        elif isinstance(one, Graph):
            drafts += drafts_in(one)
        elif isinstance(one, Result):
            value = value_json("result", one.value, RESULT_BYTES, encoder)
            if isinstance(one, Failure):
                action = {"do": "fail", "reason": sendable(one.reason)}
        else:
            warn_if_dropped(job, one)
    if not job.knows_graphs and any(draft.names_jobs for draft in drafts):
        raise RuntimeError(NEEDS_GRAPHS)
    named = (vars(one) if one.has_id else vars(one) | {"msg_id": new_id()} for one in drafts)
    send = [message_json(one, encoder, job.trace).encode() for one in named]
    return Settlement(action, send, value)


def of_batch(jobs: list[Job], returned: Any, encoder: Encoder) -> list[Settlement]:
    """If the handler returned a list with a result for each job, each job gets its own."""
    is_list = isinstance(returned, (list, tuple, Generator, map))
    results = list(returned) if is_list else [returned]
    check_awaited(results)
    if not is_list or len(results) != len(jobs):
        if any(isinstance(one, (Result, Graph, *FAILURES)) or is_draft(one) for one in results):
            raise TypeError(f"return None, or a list with a result for each of {len(jobs)} jobs")
        warn_if_dropped(jobs[0], returned)
        return [DONE] * len(jobs)
    settlements = []
    for job, result in zip(jobs, results):
        try:
            if isinstance(result, BaseException):
                settlement = of_raised(job, result)
            else:
                settlement = of_returned(job, result, encoder)
        except Exception as error:
            settlement = of_raised(job, error)
        settlements.append(settlement)
    return settlements


def warn_if_dropped(job: Job, value: Any) -> None:
    """Warns of a discarded return value that was probably meant as a result or a message."""
    if isinstance(value, (dict, str, bytes, int, float)) and not isinstance(value, bool):
        job.warn_once(
            f"the handler returned a value of type {type(value).__name__}, which is neither kept "
            "nor sent; return dsmsg.Result(value) to keep it, or a dsmsg.Draft to send it"
        )


def seems_to_name_a_pause(retry: Retry) -> bool:
    """Whether a Retry has a delay, even one passed as its reason by mistake."""
    in_reason = any(isinstance(one, (int, float, timedelta, datetime)) for one in retry.args)
    return in_reason or getattr(retry, "after", None) is not None


def of_raised(job: Job, error: BaseException) -> Settlement:
    if isinstance(error, Dead):
        return Settlement({"do": "dead", "reason": reason_of(error, str)})
    if isinstance(error, (Retry, Postpone)):
        after = seconds_of(getattr(error, "after", None))
        action: dict[str, Any] = {"do": "retry"}
        if isinstance(error, Postpone):
            if after is None:  # the job would be redelivered in an endless loop
                wrong = f"Postpone needs seconds, a timedelta or a datetime, not {error.after!r}"
                return of_raised(job, TypeError(wrong))
            action, after = {"do": "return"}, after or PAUSE_MIN
            if error.group and job.knows_graphs:
                action["group"] = True
            elif error.group:
                job.warn_once("only the job was postponed; groups need release 1.2 on every node")
        elif after is None and seems_to_name_a_pause(error):
            job.warn_once(
                "Retry expects a reason, and then seconds, a timedelta or a datetime; "
                "the backoff is used instead"
            )
        if after == PAUSE_MAX:
            job.warn_once("a job waits for 365 days at most, so it is due then")
        return Settlement(action | {"reason": reason_of(error, str), "after": after})
    with suppress(Exception):  # the log prints the exception, whose methods may fail
        logger.error("job %s failed in attempt %d", job.msg_id, job.attempt, exc_info=error)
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


def values_in(returned: Any) -> list[Any]:
    if isinstance(returned, (Draft, dict, str, bytes)):
        return [returned]
    if not isinstance(returned, (list, tuple, Generator, map)):
        # Another iterable, such as a database cursor, is read only if it begins with a draft.
        try:
            rest = iter(returned)
            first = next(rest)
        except Exception:
            return [returned]
        returned = [first, *rest] if isinstance(first, Draft) else []
    results = list(returned)
    check_awaited(results)
    return results


def is_draft(value: Any) -> bool:
    """A dict with a payload or a recipient is meant as a draft, unless it is a stored message."""
    if isinstance(value, dict):
        return ("payload" in value or "recipient" in value) and not value.get("seq")
    return isinstance(value, Draft)


def draft_of(returned: dict[str, Any]) -> Draft:
    if unknown := [name for name in returned if name not in DRAFT_FIELDS]:
        raise TypeError(f"unknown option {unknown[0]!r}; valid options: {', '.join(DRAFT_FIELDS)}")
    if "payload" not in returned:
        raise TypeError("a message needs a payload")
    given: dict[str, Any] = {"recipient": "", **returned}
    return Draft(**given)


def reason_of(error: BaseException, describe: Any) -> str:
    try:
        return sendable(describe(error))
    except Exception:
        return type(error).__name__


def sendable(reason: str) -> str:
    if len(reason) > 8192:  # nodes keep 4 KiB of both ends, and refuse a very long text
        reason = f"{reason[:4096]}...{reason[-4096:]}"
    return reason.rstrip().encode(errors="backslashreplace").decode()


def seconds_of(after: Any) -> float | None:
    """None stands for the queue's backoff."""
    try:
        seconds = float(plain(after)) - (time.time() if isinstance(after, datetime) else 0)
    except Exception:
        return None
    if math.isnan(seconds):
        return None
    return min(max(seconds, PAUSE_MIN), PAUSE_MAX) if seconds > 0 else 0
