# SPDX-License-Identifier: MIT
"""A message before it is sent, its acknowledgement, and the stored message."""

import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from types import SimpleNamespace
from typing import Any, Literal, TypeAlias, TypedDict, TypeVar

from ._arguments import check_fields
from ._links import Link, Links, ReadPage, result_of
from ._values import Id, Moment, Seconds
from ._wire import BYTES, Body, body_of, is_content_type

T = TypeVar("T")
Headers: TypeAlias = Mapping[str, str | Sequence[str] | None] | Iterable[tuple[str, str]]


class JobOptions(TypedDict, total=False):
    """The options of one job. An omitted setting defaults to the queue's setting."""

    name: str  #: the job type, by which jobs are counted, listed and routed
    ref: Id  #: your own reference for finding the job; several jobs may share one
    summary: str  #: one line that job lists show instead of the payload
    unique: Id  #: the job is not stored while another job with this unique name is open
    replace: bool  #: with `unique`: store this job, and cancel the waiting job with that name
    attempts: int
    backoff: Sequence[Seconds]
    max_time: Seconds
    after: Sequence["Id | Receipt | Message"]  #: the jobs that this job waits for, in any queue
    #: what happens to this job if a predecessor does not succeed; default: "hold"
    after_failure: Literal["hold", "cancel", "run"]
    fail_fast: bool  #: the first job of this job's flow that does not succeed cancels the others
    unique_for: Literal["job", "flow"]  #: "flow": `unique` is taken until the whole flow has ended
    flow: "Id | Receipt | Message"  #: this job, and the rest of its call, join the flow of that job


@dataclass(frozen=True)
class Draft:
    """A message to send."""

    payload: Any  #: bytes, or any value that json.dumps() accepts
    recipient: str  #: "all" makes it a broadcast
    sender: str | None = None
    msg_id: Id | None = None  #: the deduplication id: each id is stored once; default: random
    ttl: Seconds | None = None  #: seconds until the message is removed
    key: Id | None = None  #: workers get jobs with the same key one at a time, in order
    delay: Seconds | None = None  #: seconds until the job is due
    #: a mapping, with a list for a repeated name; or pairs, which keep their exact order
    headers: Headers | None = field(default=None, kw_only=True)
    #: the type of a binary payload, by default application/octet-stream; a str is sent as UTF-8
    content_type: str | None = field(default=None, kw_only=True)
    #: from -9 to 9, by default 0; workers get higher priorities first
    priority: int | None = field(default=None, kw_only=True)
    #: within one priority, a queue serves its groups round-robin
    group: Id | None = field(default=None, kw_only=True)
    #: when the job is due, instead of a delay; a number is a Unix timestamp
    at: Moment | None = field(default=None, kw_only=True)
    job: JobOptions | None = field(default=None, kw_only=True)
    #: forget the id once the message is removed; only for messages that are never resent later
    brief_id: bool | None = field(default=None, kw_only=True)
    #: accepted even by a full cluster, so that a job can finish; by default true in a handler
    from_job: bool | None = field(default=None, kw_only=True)
    #: if the id belongs to a message with other content, keep that one instead of raising Refused
    keep_first: bool | None = field(default=None, kw_only=True)

    @property
    def has_id(self) -> bool:
        return self.msg_id not in (None, "")  # nodes take numbers as ids, also 0

    @property
    def names_jobs(self) -> bool:
        """Whether it has predecessors, or joins a flow."""
        return bool(self.job and (self.job.get("after") or self.job.get("flow") is not None))

    def __post_init__(self) -> None:
        if not self.recipient:
            raise ValueError('a message needs a recipient; use "all" to broadcast')
        if self.job is not None and not isinstance(self.job, Mapping):
            raise TypeError(f'job must be a dict such as {{"unique": "anna"}}, not {self.job!r}')
        if self.job and (unknown := self.job.keys() - JobOptions.__annotations__.keys()):
            known = ", ".join(JobOptions.__annotations__)
            raise TypeError(f"unknown option {min(unknown)!r} in job; valid options: {known}")
        if self.job and not isinstance(self.job.get("after") or (), (list, tuple)):
            raise TypeError('after must be a list of ids, such as ["resize-1", receipt.msg_id]')
        check_fields(Draft, vars(self))
        if self.job:
            check_fields(JobOptions, self.job, "job option ")
        if self.priority and abs(self.priority) > 9:
            raise ValueError("priority must be from -9 to 9")
        for name, seconds in ("ttl", self.ttl), ("delay", self.delay), ("at", self.at):
            if isinstance(seconds, float) and math.isinf(seconds):
                raise ValueError(f"{name} must be finite")
        if isinstance(self.headers, Iterator):  # a draft may be sent more than once
            object.__setattr__(self, "headers", list(self.headers))
        if self.content_type is not None:
            if not is_content_type(self.content_type):
                raise ValueError('content_type must look like "image/png" (ASCII, up to 256 bytes)')
            if not isinstance(self.payload, (*BYTES, str)):
                raise TypeError("with a content_type, the payload must be bytes or a str")


def changed(draft: Draft, **fields: Any) -> Draft:
    """As dataclasses.replace(), but without the checks, which would dominate a large graph."""
    copy = object.__new__(Draft)
    vars(copy).update(vars(draft), **fields)
    return copy


@dataclass(frozen=True)
class Result:
    """Return this from a handler to finish the job and store a value as its result."""

    value: Any  #: encoded like a payload; up to 64 KiB


@dataclass(frozen=True)
class Failure(Result):
    """Returned for a task of a framework that has its own rules of retrying: it has failed."""

    reason: str


class Receipt(SimpleNamespace):
    """The cluster's acknowledgement of a stored message."""

    msg_id: str
    seq: int  #: the message's sequence number in the log
    duplicate = False  #: the id was known, so this request stored nothing
    content_differs = False  #: with keep_first: the id belongs to a message with other content
    already_open = False  #: not stored; seq and msg_id identify the open job with that unique name
    reason = ""  #: why fewer nodes have the message on disk than `ack` asked for


class Message(SimpleNamespace):
    """A stored message. A handler receives its job as a Message."""

    __slots__ = ("_report", "_read")  # so vars(), copies and pickles have only the fields
    _report: Callable[[Any], None]
    _read: ReadPage

    msg_id: str
    recipient: str
    sender: str
    payload: Any
    seq: int
    cluster_id: str  #: the cluster to which the seq belongs
    ts: float  #: the send time, as a Unix timestamp in cluster time
    key: str | None = None
    priority = 0
    group: str | None = None
    id_space: str | None = None  #: the space in which msg_id is unique; None is the common space
    job: JobOptions | None = None
    attempt: int  #: the number of this attempt, starting at 1
    lost = False  #: becomes true when the handler should stop: job stopped, or lease lost
    predecessors: Sequence[Link] = ()  #: only the first page; see all_predecessors()
    more_predecessors = False

    @cached_property
    def headers(self) -> dict[str, str | list[str]]:
        """The message's headers. A repeated name has a list of values."""
        return {}  # the default: headers that the node sent hide this property

    @property
    def unique_id(self) -> str:
        """An id that is unique across id spaces: "@SPACE/ID", or msg_id in the common space."""
        space = (self.id_space or "").replace("%", "%25").replace("/", "%2F")
        return f"@{space}/{self.msg_id}" if space else self.msg_id

    def report_progress(self, value: Any) -> None:
        """Sets the job's progress, up to 4 KiB of JSON. Does not wait for the cluster."""
        if not hasattr(self, "_report"):
            raise RuntimeError("only the job that a handler was called with can report progress")
        self._report(value)

    def results(self) -> Links[Any]:
        """The results of the job's predecessors, in the order of `after`. A predecessor without a
        result yields None, and a removed predecessor raises LookupError. In a coroutine, use `async
        for`, because a long list needs further requests."""
        return self._links(result_of)

    def all_predecessors(self) -> Links[Link]:
        """Like results(), but yields each predecessor's id, seq, queue, state and reason."""
        return self._links(dict)

    def body(self) -> Body:
        """Returns the payload as bytes, with their content type."""
        return body_of(self.payload)

    def _links(self, pick: Callable[[Link], T]) -> Links[T]:
        known = self.predecessors
        more = self.more_predecessors or bool(not known and (self.job or {}).get("after"))
        if more and not hasattr(self, "_read"):
            raise RuntimeError("the predecessors are not loaded; use queue.predecessors(job)")
        first = {"jobs": known, "more": more, "next_after": len(known)}
        return Links(first, lambda after: self._read(after), pick)
