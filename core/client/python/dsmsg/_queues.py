# SPDX-License-Identifier: MIT
"""Shows and changes a queue: its numbers, settings, jobs and schedules."""

import asyncio
from collections.abc import Iterator, Sequence
from datetime import timedelta, tzinfo
from types import SimpleNamespace
from typing import Any, Literal, TypeAlias
from urllib.parse import quote, urlencode

from ._background import Call
from ._clock import monotonic
from ._errors import JobFailed, Unavailable
from ._links import Link, Links
from ._messages import Draft, Message, Receipt
from ._session import Session, poll_among
from ._values import Id, Moment, Seconds, plain, seconds_in
from ._wire import message_json, with_member

State: TypeAlias = Literal["ready", "delayed", "blocked", "leased", "dead", "cancelled", "done"]
#: a failed job has the state "done", but is selected by its own word
Selected: TypeAlias = State | Literal["failed"]
#: a msg_id or a reference, or what send() or a list of jobs has given
Which: TypeAlias = Id | Receipt | Message
POLL = 4  #: seconds for which one request waits


class QueueNumbers(SimpleNamespace):
    """How many jobs of a queue are in each state."""

    queue: str
    ready: int
    delayed: int  #: not due yet
    blocked: int  #: due, but behind an earlier job of the same key, or waiting for predecessors
    leased: int
    dead: int
    awaiting = 0  #: the blocked jobs that wait for predecessors
    held = 0  #: those of them with a predecessor that has ended without success
    oldest_age: float | None  #: seconds since the oldest ready, blocked or leased job became due
    paused: bool
    totals: dict[str, int]  #: sent, done, failed, retried, dead, dropped and expired
    settings: dict[str, Any]  #: not in the list of queues, like `workers` and `blocked_keys`
    workers: list[dict[str, Any]]
    blocked_keys: list[dict[str, Any]]


class NameNumbers(SimpleNamespace):
    """How many jobs of one name are in each state, and what has become of the others."""

    name: str
    ready: int
    delayed: int
    blocked: int
    leased: int
    dead: int
    totals: dict[str, int]  #: done, failed, retried and dead
    waiting: dict[str, Any]  #: the count of attempts, and their mean, p50 and p95 in seconds
    running: dict[str, Any]


class Job(Message):
    """A message with its state in the queue. Times are seconds since 1970."""

    state: State
    attempts: int
    reason: str | None  #: why the last attempt failed
    due: float | None
    worker: str | None = None  #: of a leased job, like `since` and `expires`
    since: float | None = None
    expires: float | None = None
    died: float | None = None
    failed = False  #: it is done, and its worker has reported a failure
    cancelling = False  #: it is leased, and its worker is to stop
    result: Any = None  #: of a done job, if its handler has returned a Result
    progress: Any = None
    #: the attempts that have ended, each with attempt, worker, began, ended, outcome and reason
    history: list[dict[str, Any]]
    #: of a job with predecessors: their total, how many are open or unsuccessful, and held
    awaits: dict[str, Any] | None = None
    successors: Sequence[Link] = ()  #: the first 100, like `predecessors`; not in lists of jobs
    more_successors = False
    #: why the group of a ready job holds it back
    group_limit: Literal["paused", "put_off", "rate", "concurrency"] | None = None


class GroupLimits(SimpleNamespace):
    """The exception for one group. None stands for the queue's setting, and 0 for no limit."""

    group: str
    concurrency: int | None
    rate: int | None
    rate_period: float | None
    paused: bool


class Schedule(SimpleNamespace):
    """Sends a message to its queue at each tick. Times are seconds since 1970."""

    name: str
    cron: str  #: empty for an interval
    every: float | None = None
    overlap: Literal["allow", "skip"] = "allow"
    timezone: str
    missed: Literal["once", "skip"]
    next: float | None
    last: float | None
    message: dict[str, Any]


class JobQueue:
    """Made by Client.queue(). It holds no state: each call asks the cluster."""

    def __init__(self, session: Session, name: str, id_space: str | None = None):
        self.name = name
        self._session = session
        self._id_space = id_space

    def numbers(self) -> QueueNumbers:
        return QueueNumbers(**self._ask("GET"))

    def configure(self, /, **settings: Any) -> dict[str, Any]:
        """Changes the settings that are named, and returns all."""
        return dict(self._ask("PUT", body=plain(settings))["settings"])

    def pause(self) -> None:
        """Workers get no further jobs until resume(). Sending goes on."""
        self.configure(paused=True)

    def resume(self) -> None:
        self.configure(paused=False)

    def configure_group(self, group: Id, /, **limits: Any) -> None:
        """Changes the members of GroupLimits that are named. They replace group_concurrency,
        group_rate and group_rate_period of the queue for this group; None goes back to those."""
        self._ask("POST", "/groups", plain(limits) | {"group": str(group)})

    def pause_group(self, group: Id) -> None:
        self.configure_group(group, paused=True)

    def resume_group(self, group: Id) -> None:
        """Also ends the time for which a handler has put the group off."""
        self.configure_group(group, paused=False)

    def groups(self) -> Iterator[GroupLimits]:
        """The groups that have an exception or are paused, unsorted. Reads a page at a time."""
        page: Any = {"more": True, "next_after": None}
        while page["more"]:
            page = self._ask("GET", "/groups" + query(after=page["next_after"]))
            yield from (GroupLimits(**one) for one in page["groups"])

    def names(self) -> Iterator[NameNumbers]:
        """The numbers of each name that jobs have. Reads a page at a time."""
        page: Any = {"more": True, "names": [{"name": ""}]}
        while page["more"]:
            page = self._ask("GET", "/names" + query(after=page["names"][-1]["name"]))
            yield from (NameNumbers(**one) for one in page["names"])

    def jobs(
        self, state: Selected | None = None, reason: str = "", *, name: str | None = None,
        ref: Id | None = None
    ) -> Iterator[Job]:
        """The jobs with a state, a name or a reference, or those of them whose reason contains a
        text. Reads a page at a time."""
        after = None
        while True:
            asked = query(
                state=state, name=name, ref=ref, reason=reason or None, after=after, limit=200
            )
            page = self._ask("GET", "/jobs" + asked)
            yield from (Job(**job) for job in page["jobs"])
            if not page["more"]:
                return
            after = page["next_after"]

    def job(self, msg_id: Which | None = None, *, seq: int | None = None) -> Job:
        """Raises Refused with the status 404 if the queue has no such message."""
        return Job(**self._ask("GET", "/job" + query(**self._naming(msg_id, seq)))["job"])

    def predecessors(self, msg_id: Which) -> Links[Link]:
        """The jobs that a job waits for, in the order of its `after`, with their results."""
        return self._links(msg_id, "predecessors")

    def successors(self, msg_id: Which) -> Links[Link]:
        """The jobs that wait for a job, except those in queues that the token may not follow."""
        return self._links(msg_id, "successors")

    def wait(self, msg_id: Which, timeout: Seconds = 30) -> Job:
        """Returns the job when it is done. Raises JobFailed if it is dead, failed or cancelled,
        and Unavailable after the timeout."""
        return self._waiting(msg_id, timeout).wait()

    def cancel(self, msg_id: Which, *, running: bool = False) -> Job:
        """Raises Refused with the status 409 if the job is done, or if it is leased and `running`
        is false. A job that runs is cancelled when its handler has stopped."""
        return self._change(msg_id, do="cancel", running=running or None)

    def run_now(self, msg_id: Which) -> Job:
        """Makes a job due. A dead one gets all its attempts again. A held one goes on without
        its unsuccessful predecessors."""
        return self._change(msg_id, do="run")

    def rerun(self, msg_id: Which) -> Job:
        """Makes a done, cancelled or dead job due, with all its attempts."""
        return self._change(msg_id, do="rerun")

    def reschedule(
        self, msg_id: Which, *, delay: Seconds | None = None, at: Moment | None = None
    ) -> Job:
        """Makes a job due after a `delay`, or `at` a time."""
        return self._change(msg_id, do="reschedule", delay=delay, at=at)

    def cancel_all(
        self, *, name: str | None = None, ref: Id | None = None, state: Selected | None = None
    ) -> int:
        """Cancels the waiting jobs with a name or a reference, or those in `state`. Returns their
        number."""
        return self._change_all("cancel", ref, name=name, state=state)

    def rerun_all(
        self, *, name: str | None = None, ref: Id | None = None, state: Selected | None = None,
        reason: str | None = None
    ) -> int:
        """Reruns the dead and failed jobs with a name or a reference, or those in `state`. The
        state "failed" needs neither. Returns their number."""
        return self._change_all("rerun", ref, name=name, state=state, reason=reason)

    def revive(self, reason: str | None = None, *, name: str | None = None) -> int:
        """Revives the dead jobs, or those of a name, or whose reason contains a text. Returns
        their number."""
        return int(self._ask("POST", "/revive", given(reason=reason, name=name))["revived"])

    def purge_dead(self, reason: str | None = None, *, name: str | None = None) -> int:
        """Drops dead jobs, which are selected as for revive(). Returns their number."""
        return int(self._ask("DELETE", query(only="dead", reason=reason, name=name))["settled"])

    def purge(self) -> int:
        """Drops all jobs, and returns their number."""
        return int(self._ask("DELETE")["settled"])

    def schedule(
        self, /, name: str, cron: str | Seconds, payload: Any = "", *,
        timezone: str | tzinfo = "UTC", missed: Literal["once", "skip"] = "once",
        overlap: Literal["allow", "skip"] | None = None, recipient: str | None = None, **more: Any
    ) -> Schedule:
        """Creates or replaces a schedule. A duration as `cron` is an interval. A queue with a
        filter needs a `recipient`. `more`: fields of a Draft, except msg_id, delay and at."""
        fields = vars(Draft(payload, self.name, **more)) | {"recipient": recipient}
        ticks = {"every" if isinstance(cron, (int, float, timedelta)) else "cron": cron}
        rule = given(name=name, timezone=timezone, missed=missed, overlap=overlap, **ticks)
        message = message_json(fields, self._session.encoder)
        body = with_member(rule, "message", message)
        return Schedule(**self._ask("PUT", "/schedules", body.encode())["schedule"])

    def schedules(self) -> list[Schedule]:
        return [Schedule(**one) for one in self._ask("GET", "/schedules")["schedules"]]

    def unschedule(self, name: str) -> bool:
        """Returns whether the schedule existed. The jobs that it has sent stay."""
        return bool(self._ask("DELETE", "/schedules" + query(name=name))["removed"])

    def _naming(self, which: Which | None, seq: int | None = None) -> dict[str, Any]:
        if isinstance(which, (Receipt, Message)):
            return {"seq": which.seq}
        id = None if which is None else str(which)
        return given(id=id, seq=seq, id_space=self._id_space if seq is None else None)

    def _links(self, which: Which, kind: str) -> Links[Link]:
        def read(after: Any) -> Call[Any]:
            return self._request("GET", "/job" + query(**naming, list=kind, after=after))

        naming = self._naming(which)
        return Links({"jobs": (), "more": True, "next_after": None}, read, dict)

    def _change(self, which: Which, **change: Any) -> Job:
        return Job(**self._ask("POST", "/job", self._naming(which) | given(**change))["job"])

    def _change_all(self, action: str, ref: Id | None, **selection: Any) -> int:
        body = given(do=action, ref=None if ref is None else str(ref), **selection)
        return int(self._ask("POST", "/jobs", body)["changed"])

    def _waiting(self, which: Which, timeout: Seconds) -> Call[Job]:
        end = monotonic() + seconds_in("timeout", timeout)
        path = f"/queue/{quote(self.name, safe='')}/job{query(**self._naming(which))}"

        async def poll(left: float) -> list[Job]:
            asking = f"{path}&wait={min(left, POLL):.3f}"
            answer = await self._session.state.cluster.request("GET", asking, None, left + 1)
            return [Job(**answer["job"])]

        async def wait() -> Job:
            while True:
                asked = monotonic()
                polls = self._session.state.questions
                left = max(0, end - asked)
                found = [] if self._session.is_closed else await poll_among(polls, poll(left))
                if not found:
                    raise Unavailable("the client is closed")
                job = found[0]
                if job.state == "done" and not job.failed:
                    return job
                if job.state in ("dead", "cancelled", "done"):
                    raise JobFailed(job)
                if monotonic() >= end:
                    raise Unavailable(f"job {job.msg_id} is still {job.state}; wait again")
                await asyncio.sleep(asked + 0.2 - monotonic())  # a node may answer early

        return Call(wait)

    def _ask(self, method: str, rest: str = "", body: Any = None) -> Any:
        return self._request(method, rest, body).wait()

    def _request(self, method: str, rest: str, body: Any = None) -> Call[Any]:
        return self._session.request(method, "/queue/" + quote(self.name, safe="") + rest, body)


def list_queues(session: Session, search: str, sort: str) -> Iterator[QueueNumbers]:
    place: dict[str, Any] = {}
    count = 0
    while True:
        path = "/queues" + query(search=search or None, sort=sort, **place)
        page = session.request("GET", path).wait()
        yield from (QueueNumbers(**queue) for queue in page["queues"])
        if not page["more"]:
            return
        count += len(page["queues"])
        # Paging by name is stable when queues come and go; paging by offset is not.
        place = {"after": page["queues"][-1]["queue"]} if sort == "name" else {"offset": count}


def given(**members: Any) -> dict[str, Any]:
    return {name: plain(value) for name, value in members.items() if value is not None}


def query(**parameters: Any) -> str:
    return "?" + urlencode(given(**parameters), quote_via=quote)
