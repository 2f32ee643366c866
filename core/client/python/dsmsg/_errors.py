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


class Error(Exception):
    def __init__(self, reason: str, status: int = 0, answer: Any = None, code: str = ""):
        super().__init__(reason)
        self.status = status  #: the HTTP status; 0 if there was no answer
        self.code = code  #: such as "forbidden"; empty without an answer, and from nodes up to 1.0
        self.answer: dict[str, Any] = answer or {}  #: the body of the node's answer
        self.drafts: list[Any] = []  #: the messages that may not be stored; send them again


class Refused(Error):
    """The cluster refused the request, and would refuse it again. The code "no_room" passes when
    the recipient's backlog has shrunk."""


class Unavailable(Error):
    """The request timed out without a definite answer."""


class JobFailed(Error):
    """The job that the program has waited for is dead, failed or cancelled."""

    def __init__(self, job: Any):
        why = f": {job.reason}" if job.reason else ""
        end = "has failed" if getattr(job, "failed", False) else f"is {job.state}"
        super().__init__(f"job {job.msg_id} {end}{why}")
        self.job = job


class Limited(Unavailable):
    """A node has answered 429, and asks for a pause."""

    def __init__(self, reason: str, retry_after: str):
        super().__init__(reason, 429, code="over_limit")
        self.seconds = float(retry_after) if retry_after.isdecimal() else 1


class Retry(Exception):
    """Raised by a handler: try again, after `after` seconds or the queue's backoff."""

    def __init__(self, reason: str = "", after: float | timedelta | datetime | None = None):
        super().__init__(reason)
        self.after = after


class Postpone(Exception):
    """Raised by a handler: run this job after `after` seconds. The attempt does not count. With
    `group`, no job of its group is handed out for so long; those that run already go on."""

    group = False

    def __init__(self, reason: str, after: float | timedelta | datetime, *, group: bool = False):
        super().__init__(reason)
        self.after = after
        self.group = group


class Dead(Exception):
    """Raised by a handler: trying this message again would not help."""
