# SPDX-License-Identifier: MIT
"""The exceptions of calls and of handlers, and the log."""

import logging
import re
from datetime import datetime, timedelta
from typing import Any

NO_ROOM = "no_room"  #: the code of a message that the room or a quota refuses

_CONTROL = re.compile("[\x00-\x1f\x7f-\x9f\u2028\u2029]")


def _keep_on_one_line(record: logging.LogRecord) -> bool:
    """Escapes control characters, so that an id or a reason cannot forge a line of the log."""
    text = record.getMessage()
    if _CONTROL.search(text):
        record.msg, record.args = _CONTROL.sub(lambda found: repr(found[0])[1:-1], text), ()
    return True


logger = logging.getLogger("dsmsg")
logger.addFilter(_keep_on_one_line)


def restored(kind: type[BaseException], args: tuple[Any, ...]) -> BaseException:
    return kind.__new__(kind, *args)


class Picklable(Exception):
    """Unpickling calls no constructor, whose parameters differ from `args`."""

    def __reduce__(self) -> tuple[Any, ...]:
        return restored, (type(self), self.args), vars(self)


class Error(Picklable):
    def __init__(self, reason: str, status: int = 0, answer: Any = None, code: str = ""):
        super().__init__(reason)
        self.status = status  #: the HTTP status; 0 if there was no response
        self.code = code  #: such as "forbidden"; empty without a response, or before release 1.1
        self.answer: dict[str, Any] = answer or {}  #: the body of the node's response
        self.drafts: list[Any] = []  #: the messages that may not have been stored; retry them


class Refused(Error):
    """The cluster refused the request, and an immediate retry would not help. If `code` is
    "no_room", retry when the recipient's backlog has shrunk."""


class Unavailable(Error):
    """The request timed out without a definite response. It may or may not have taken effect."""


class JobFailed(Error):
    """The awaited job is dead, failed, cancelled or purged. `job` holds that job."""

    def __init__(self, job: Any):
        why = f": {job.reason}" if job.reason else ""
        end = "has failed" if getattr(job, "failed", False) else f"is {job.state}"
        super().__init__(f"job {job.msg_id} {end}{why}")
        self.job = job


class FlowFailed(Error):
    """The awaited flow has failed or was cancelled. `flow` holds its status."""

    def __init__(self, flow: Any):
        end = "has failed" if flow.state == "failed" else "was cancelled"
        why = "".join(
            f": job {job.id} in {job.queue} is {job.state}{job.reason and ': '}{job.reason}"
            for job in flow.holdups[:1]
        )
        super().__init__(f"flow {flow.id or flow.seq} {end}{why}")
        self.flow = flow


class Limited(Unavailable):
    """A node has answered 429, and asks for a pause."""

    def __init__(self, reason: str, retry_after: str):
        super().__init__(reason, 429, code="over_limit")
        self.seconds = float(retry_after) if retry_after.isdecimal() else 1


class Retry(Picklable):
    """Raise this in a handler to retry the job after `after` seconds, or the queue's backoff."""

    def __init__(self, reason: str = "", after: float | timedelta | datetime | None = None):
        super().__init__(reason)
        self.after = after


class Postpone(Picklable):
    """Raise this in a handler to run the job again after `after` seconds. The attempt does not
    count. With `group`, the job's whole group is postponed; running jobs continue."""

    after: float | timedelta | datetime | None = None
    group = False

    def __init__(self, reason: str, after: float | timedelta | datetime, *, group: bool = False):
        super().__init__(reason)
        if type(group) is not bool:
            raise TypeError("group must be True or False; it means the job's own group")
        self.after = after
        self.group = group


class Dead(Picklable):
    """Raise this in a handler to make the job dead (dead-letter it) without further retries."""
