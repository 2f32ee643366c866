# SPDX-License-Identifier: MIT
"""Turns a task into a job, and a job into a TaskResult.

The payload has the call. The job's history has the workers, the times and the errors of attempts
that were retried. Its result has either `return_value` or `error`.
"""

import json
import re
import reprlib
from bisect import bisect_right
from datetime import datetime, timezone
from traceback import format_exception
from typing import Any

from django.conf import settings

from .. import Draft, Job, Message, Result
from .._wire import labels_of
from ._framework import InvalidTask, TaskError, TaskResult, TaskResultStatus
from ._lookup import find_task

#: the lowest of Django's priorities for each of the cluster's from 1 to 9
PRIORITY_STEPS = (1, 2, 3, 5, 10, 20, 50, 75, 100)
LOST_ATTEMPTS = 4  #: beside its retries, a task outlives so many workers, as by a queue's default
RESULT_BYTES = 65536  #: the most that a node keeps
RESULT_DEPTH = 100  #: of nested lists and dicts; a node refuses JSON that is much deeper
ERROR_CHARACTERS = 10_000  #: they fit into a result even if JSON escapes each
BRIEF = reprlib.Repr()  #: writes the arguments for lists of jobs
BRIEF.maxstring, BRIEF.maxlevel = 80, 3


class NoTaskCall(Exception):
    """The payload of a job is not that of a task."""


def draft_of(result: TaskResult, queue: str, retries: int) -> Draft:
    task = result.task
    payload = {
        "task": task.module_path, "args": result.args, "kwargs": result.kwargs,
        "priority": task.priority, "retries": retries,
        "run_after": task.run_after and task.run_after.isoformat(),
        "enqueued_at": result.enqueued_at.timestamp(),
    }
    step = bisect_right(PRIORITY_STEPS, abs(task.priority))
    arguments = [*map(BRIEF.repr, result.args[:20])]
    arguments += [f"{name}={BRIEF.repr(value)}" for name, value in result.kwargs.items()]
    job: Any = labels_of(task.module_path, "", f"({', '.join(arguments)})")
    if retries:
        job["attempts"] = 1 + retries + LOST_ATTEMPTS
    return Draft(
        payload, queue, msg_id=result.id, priority=step if task.priority > 0 else -step,
        at=task.run_after and max(task.run_after.timestamp(), 1),
        job=job, brief_id=True,
    )


def read_call(message: Message, alias: str, queue_name: str) -> TaskResult:
    """The result as it is before the first attempt. Raises NoTaskCall or UnknownTask."""
    call: dict[str, Any] = {"args": [], "kwargs": {}, "retries": 0, "enqueued_at": message.ts}
    call |= message.payload if isinstance(message.payload, dict) else {}
    kinds = {"task": str, "args": list, "kwargs": dict, "retries": int}
    if not all(isinstance(call.get(name), kind) for name, kind in kinds.items()):
        raise NoTaskCall('the payload must be JSON such as {"task": "app.tasks.name", "args": [1]}')
    task = find_task(call["task"])
    try:
        run_after = datetime.fromisoformat(call["run_after"]) if call.get("run_after") else None
        task = task.using(
            backend=alias, queue_name=queue_name, priority=call.get("priority"), run_after=run_after
        )
        enqueued_at = moment(call["enqueued_at"])
        return new_result(task, message.msg_id, call["args"], call["kwargs"], enqueued_at)
    except (InvalidTask, TypeError, ValueError, OverflowError, OSError) as error:
        raise NoTaskCall(f"the payload has an invalid value: {error}") from error


def new_result(task: Any, id: str, args: Any, kwargs: Any, enqueued_at: datetime) -> TaskResult:
    return TaskResult(
        task=task, id=id, status=TaskResultStatus.READY, args=args, kwargs=kwargs,
        backend=task.backend, errors=[], worker_ids=[], enqueued_at=enqueued_at, started_at=None,
        last_attempted_at=None, finished_at=None,
    )


def update(result: TaskResult, **fields: Any) -> None:
    """A TaskResult is frozen for applications; backends change it in this way."""
    for name, value in fields.items():
        object.__setattr__(result, name, value)


def moment(seconds: float) -> datetime:
    return datetime.fromtimestamp(seconds, timezone.utc if settings.USE_TZ else None)


def note_attempt(result: TaskResult, worker: str, began: datetime, number: int) -> None:
    # A history leaves out the middle of more than 20 attempts, and Django counts the workers.
    result.worker_ids.extend([""] * (number - 1 - result.attempts) + [worker])
    began = max(began, result.enqueued_at)  # they come from different clocks
    update(result, started_at=result.started_at or began, last_attempted_at=began)


def note_history(result: TaskResult, job: Job) -> None:
    attempts = [attempt for attempt in job.history if attempt["outcome"] != "postponed"]
    for attempt in attempts:
        note_attempt(result, attempt["worker"], moment(attempt["began"]), attempt["attempt"])
        # The job has more of the last reason than its history.
        reason = job.reason if attempt is job.history[-1] and job.reason else attempt["reason"]
        if attempt["outcome"] == "failed" and (error := read_error(reason)):
            result.errors.append(error)


def note_state(result: TaskResult, job: Job) -> None:
    if job.state == "leased":
        note_attempt(result, job.worker or "", moment(job.since or job.ts), job.attempts)
        return update(result, status=TaskResultStatus.RUNNING)
    if job.state not in ("done", "dead", "cancelled", "purged"):
        return
    ended = job.died or (job.history[-1]["ended"] if job.history else job.ts)
    finished_at = max(moment(ended), result.last_attempted_at or result.enqueued_at)
    update(result, status=TaskResultStatus.FAILED, finished_at=finished_at)
    match job.state, job.result:
        case "done", {"return_value": value}:
            update(result, status=TaskResultStatus.SUCCESSFUL, _return_value=value)
        case "done", {"error": str(text)} if error := read_error(text):
            result.errors.append(error)
        case "dead", _ if read_error(job.reason):
            pass  # the history has given that error
        case _:
            state = "purged, or has ended without a result" if job.state == "done" else job.state
            why = f"dsmsg.JobFailed: the job is {state}" + (f": {job.reason}" if job.reason else "")
            result.errors.append(TaskError(exception_class_path="dsmsg.JobFailed", traceback=why))


def result_of(value: Any) -> Result:
    """Raises if a node would refuse the value, because the task would then run again."""
    kept = {"return_value": value}
    size = len(json.dumps(kept, ensure_ascii=False, allow_nan=False).encode())
    if size > RESULT_BYTES or is_deeper(value, RESULT_DEPTH):
        raise ValueError(
            f"the task finished, but its return value cannot be kept: it has {size} bytes of JSON, "
            f"and the limits are {RESULT_BYTES} bytes and {RESULT_DEPTH} levels. Store the value "
            "in a model or a file, and return its key"
        )
    return Result(kept)


def is_deeper(value: Any, levels: int) -> bool:
    if not isinstance(value, list | dict):
        return False
    members = value.values() if isinstance(value, dict) else value
    return levels == 0 or any(is_deeper(member, levels - 1) for member in members)


def error_text(error: BaseException) -> str:
    """A line with the class, and then the traceback."""
    kind = type(error)
    text = f"{kind.__module__}.{kind.__qualname__}\n{''.join(format_exception(error))}"
    text = text.encode(errors="backslashreplace").decode()
    half = ERROR_CHARACTERS // 2
    return text if len(text) <= ERROR_CHARACTERS else f"{text[:half]}\n...\n{text[-half:]}"


def read_error(text: str | None) -> TaskError | None:
    """None if the reason is not a task's exception, as after an expired lease."""
    found = re.fullmatch(r"(\S+\.\S+)\n(.*?)\n?", text or "", re.DOTALL)
    return found and TaskError(exception_class_path=found[1], traceback=found[2] + "\n")
