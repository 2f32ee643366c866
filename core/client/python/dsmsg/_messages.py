# SPDX-License-Identifier: MIT
"""A message before it is sent, its acknowledgement, and the stored message."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from types import SimpleNamespace
from typing import Any, Literal, TypeAlias, TypedDict, TypeVar

from ._links import Link, Links, ReadPage, result_of
from ._values import Id, Moment, Seconds
from ._wire import BYTES, Body, body_of, is_content_type

T = TypeVar("T")
Headers: TypeAlias = Mapping[str, str | Sequence[str] | None] | Iterable[tuple[str, str]]


class JobOptions(TypedDict, total=False):
    """The options of one job. An omitted one defaults to the queue's setting."""

    name: str  #: its kind of work, by which jobs are counted, listed and routed
    ref: Id  #: by which its sender finds it; several jobs may have the same
    summary: str  #: a line that lists show instead of the payload
    unique: Id  #: while a job of this name is open, the message is not stored
    replace: bool  #: with `unique`: the message is stored, and cancels the waiting job of its name
    attempts: int
    backoff: Sequence[Seconds]
    max_time: Seconds
    after: Sequence["Id | Receipt"]  #: the jobs that it waits for, in any queues
    #: what becomes of it if one of those ends without success; by default it is held
    after_failure: Literal["hold", "cancel", "run"]


@dataclass(frozen=True)
class Draft:
    """A message to send."""

    payload: Any  #: bytes, or whatever json.dumps() takes
    recipient: str  #: "all" makes it a broadcast
    sender: str | None = None
    msg_id: Id | None = None  #: the cluster stores an id once, for ever
    ttl: Seconds | None = None  #: seconds until the message is removed
    key: Id | None = None  #: workers get messages with the same key in their order
    delay: Seconds | None = None  #: seconds until workers get it
    #: a mapping, with a list for a name that repeats; or pairs, which keep their exact order
    headers: Headers | None = field(default=None, kw_only=True)
    #: the type of a payload of bytes, by default application/octet-stream; a str is sent as UTF-8
    content_type: str | None = field(default=None, kw_only=True)
    #: from -9 to 9, by default 0; workers get higher ones first
    priority: int | None = field(default=None, kw_only=True)
    #: within one priority, the groups of a queue take turns
    group: Id | None = field(default=None, kw_only=True)
    #: when workers get it, instead of a delay; a number is seconds since 1970
    at: Moment | None = field(default=None, kw_only=True)
    job: JobOptions | None = field(default=None, kw_only=True)
    #: the id is forgotten when the message is removed, because nothing will repeat it then
    brief_id: bool | None = field(default=None, kw_only=True)
    #: a full cluster takes it, because a job cannot end without it; by default true in a handler
    from_job: bool | None = field(default=None, kw_only=True)

    @property
    def has_id(self) -> bool:
        return self.msg_id not in (None, "")  # nodes take numbers as ids, also 0

    @property
    def has_predecessors(self) -> bool:
        return bool(self.job and self.job.get("after"))

    def __post_init__(self) -> None:
        if not self.recipient:
            raise ValueError('a message needs a recipient; "all" is everybody')
        if self.job is not None and not isinstance(self.job, Mapping):
            raise TypeError(f'job must be a dict such as {{"unique": "anna"}}, not {self.job!r}')
        if self.job and (unknown := self.job.keys() - JobOptions.__annotations__.keys()):
            known = ", ".join(JobOptions.__annotations__)
            raise TypeError(f"unknown option {min(unknown)!r} in job; known here: {known}")
        if self.job and not isinstance(self.job.get("after") or (), (list, tuple)):
            raise TypeError('after must be a list of ids, such as ["resize-1", receipt.msg_id]')
        if isinstance(self.headers, Iterator):  # a draft may be sent more than once
            object.__setattr__(self, "headers", list(self.headers))
        if self.content_type is not None:
            if not is_content_type(self.content_type):
                raise ValueError('write content_type as "image/png", in up to 256 ASCII characters')
            if not isinstance(self.payload, (*BYTES, str)):
                raise TypeError("with a content_type, the payload must be bytes or a str")


@dataclass(frozen=True)
class Result:
    """Returned by a handler: the job is done, and stores this value as its result."""

    value: Any  #: as a payload, up to 64 KiB


@dataclass(frozen=True)
class Failure(Result):
    """Returned for a task of a framework that has its own rules of retrying: it has failed."""

    reason: str


class Receipt(SimpleNamespace):
    """The cluster's acknowledgement of a stored message."""

    msg_id: str
    seq: int  #: its place in the order of the cluster
    duplicate = False  #: it was stored before; this request changed nothing
    content_differs = False  #: the id belongs to a message with another payload, which is kept
    already_open = False  #: nothing was stored; seq and msg_id are the open job of its unique name
    reason = ""  #: why fewer disks have the message than `ack` asks for


class Message(SimpleNamespace):
    """A stored message."""

    __slots__ = ("_report", "_read")  # so vars(), copies and pickles have only the fields
    _report: Callable[[Any], None]
    _read: ReadPage

    msg_id: str
    recipient: str
    sender: str
    payload: Any
    seq: int
    cluster_id: str  #: the cluster to which the seq belongs
    ts: float  #: when it was sent, in seconds since 1970, by the time of the cluster
    key: str | None = None
    priority = 0
    group: str | None = None
    id_space: str | None = None  #: the msg_id is unique within it; None is the common one
    job: JobOptions | None = None
    attempt: int  #: how often the message was delivered to a worker, from 1
    lost = False  #: becomes true when the handler should stop, because its result may not count
    predecessors: Sequence[Link] = ()  #: the first ones; all_predecessors() has all
    more_predecessors = False

    @cached_property
    def headers(self) -> dict[str, str | list[str]]:
        """A name that repeats has a list of its texts."""
        return {}  # the default: headers that the node sent hide this property

    @property
    def unique_id(self) -> str:
        """An id that also tells id spaces apart: "@SPACE/ID", or the msg_id in the common space."""
        space = (self.id_space or "").replace("%", "%25").replace("/", "%2F")
        return f"@{space}/{self.msg_id}" if space else self.msg_id

    def report_progress(self, value: Any) -> None:
        """Sets the job's progress, up to 4 KiB of JSON. Does not wait for the cluster."""
        if not hasattr(self, "_report"):
            raise RuntimeError("only the message that a handler was called with has a progress")
        self._report(value)

    def results(self) -> Links[Any]:
        """The results of the job's predecessors, in the order of `after`. None stands for one that
        has no result, and one that is no longer kept raises LookupError. In a coroutine use
        `async for`, because a long list needs requests."""
        return self._links(result_of)

    def all_predecessors(self) -> Links[Link]:
        """As results(), with the id, seq, queue, state and reason of each."""
        return self._links(dict)

    def body(self) -> Body:
        """The payload as bytes, with their content type."""
        return body_of(self.payload)

    def _links(self, pick: Callable[[Link], T]) -> Links[T]:
        known = self.predecessors
        more = self.more_predecessors or bool(not known and (self.job or {}).get("after"))
        if more and not hasattr(self, "_read"):
            raise RuntimeError("this message lacks predecessors; use queue.predecessors(message)")
        first = {"jobs": known, "more": more, "next_after": len(known)}
        return Links(first, lambda after: self._read(after), pick)
