# SPDX-License-Identifier: MIT
"""Shows and changes a queue: its numbers, settings, jobs and schedules."""

import asyncio
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import timedelta, tzinfo
from types import SimpleNamespace
from typing import Any, Literal, TypeAlias, TypedDict, TypeVar
from urllib.parse import quote, urlencode

from ._arguments import check_fields, checks_arguments
from ._background import Call
from ._clock import monotonic
from ._errors import JobFailed, Unavailable
from ._links import Link, Links
from ._messages import Draft, Message, Receipt
from ._session import Session, poll_among
from ._values import Id, Moment, Seconds, plain, seconds_in
from ._wire import message_json, with_member

T = TypeVar("T")
State: TypeAlias = Literal[
    "ready", "delayed", "blocked", "leased", "dead", "cancelled", "purged", "done"
]
#: a failed job has the state "done", but can be selected as "failed"
Selected: TypeAlias = State | Literal["failed"]
#: a msg_id, a job's reference, a receipt or a job
Which: TypeAlias = Id | Receipt | Message
POLL = 4  #: seconds for which one request waits


class NumberSettings(TypedDict):
    """Those of queues, groups and endpoints. A node would take them in quotes, too."""

    attempts: int
    backoff: Sequence[Seconds]
    concurrency: int
    disable_after: Seconds
    group_concurrency: int
    group_rate: int
    group_rate_period: Seconds
    keep_done: Seconds
    lease: Seconds
    max_time: Seconds
    overlap: Seconds
    rate: int
    rate_period: Seconds


class QueueNumbers(SimpleNamespace):
    """How many jobs of a queue are in each state."""

    queue: str
    ready: int
    delayed: int  #: not due yet
    blocked: int  #: due, but waiting for an earlier job with the same key, or for predecessors
    leased: int
    dead: int
    awaiting = 0  #: the blocked jobs that wait for predecessors
    held = 0  #: the awaiting jobs with an unsuccessful predecessor
    oldest_age: float | None  #: seconds since the oldest ready, blocked or leased job became due
    paused: bool
    totals: dict[str, int]  #: sent, done, failed, retried, dead, dropped and expired
    settings: dict[str, Any]  #: queues() omits `settings`, `workers` and `blocked_keys`
    workers: list[dict[str, Any]]
    blocked_keys: list[dict[str, Any]]


class NameNumbers(SimpleNamespace):
    """The counts, totals and times of the jobs with one name."""

    name: str
    ready: int
    delayed: int
    blocked: int
    leased: int
    dead: int
    totals: dict[str, int]  #: done, failed, retried and dead
    waiting: dict[str, Any]  #: the number of attempts, and their mean, p50 and p95 in seconds
    running: dict[str, Any]


class Job(Message):
    """A job with its state in the queue. Times are Unix timestamps."""

    state: State
    attempts: int
    reason: str | None  #: why the last attempt failed
    due: float | None
    worker: str | None = None  #: `worker`, `since` and `expires` are set for a leased job
    since: float | None = None
    expires: float | None = None
    died: float | None = None
    failed = False  #: the state is "done", but the worker reported a failure
    cancelling = False  #: the job is leased, and its worker is being told to stop
    result: Any = None  #: set for a done job whose handler returned a Result
    progress: Any = None
    #: the attempts that have ended, each with attempt, worker, began, ended, outcome and reason
    history: list[dict[str, Any]]
    #: counts of the predecessors (total, open, unsuccessful), and whether the job is held
    awaits: dict[str, Any] | None = None
    successors: Sequence[Link] = ()  #: the first 100, as for `predecessors`; absent in job lists
    more_successors = False
    #: the group limit that keeps this ready job from running
    group_limit: Literal["paused", "put_off", "rate", "concurrency"] | None = None
    flow: int | None = None  #: the seq of its flow


class GroupLimits(SimpleNamespace):
    """The limits of one group. None means the queue's setting, and 0 means no limit."""

    group: str
    concurrency: int | None
    rate: int | None
    rate_period: float | None
    paused: bool


class Schedule(SimpleNamespace):
    """A schedule, which sends a job to its queue at each tick. Times are Unix timestamps."""

    name: str
    cron: str  #: empty for an interval
    every: float | None = None
    overlap: Literal["allow", "skip"] = "allow"
    timezone: str
    missed: Literal["once", "skip"]
    next: float | None
    last: float | None
    message: dict[str, Any]


@checks_arguments
class JobQueue:
    """A queue, from Client.queue(). Nothing is cached: each call asks the cluster."""

    def __init__(self, session: Session, name: str, id_space: str | None = None):
        self.name = name
        self._session = session
        self._id_space = id_space

    def numbers(self) -> QueueNumbers:
        return QueueNumbers(**self._ask("GET"))

    def configure(self, /, **settings: Any) -> dict[str, Any]:
        """Changes the given settings, and returns all settings."""
        return dict(self._ask("PUT", body=settings_of(settings))["settings"])

    def pause(self) -> None:
        """Workers get no further jobs until resume(). Sending still works."""
        self.configure(paused=True)

    def resume(self) -> None:
        self.configure(paused=False)

    def configure_group(self, group: Id, /, **limits: Any) -> None:
        """Changes the given fields of GroupLimits. For this group, they override the queue's
        group_concurrency, group_rate and group_rate_period. None removes an override."""
        if "group" in limits:
            raise TypeError("unknown option 'group'; the first argument names the group")
        self._ask("POST", "/groups", settings_of(limits) | {"group": str(group)})

    def pause_group(self, group: Id) -> None:
        self.configure_group(group, paused=True)

    def resume_group(self, group: Id) -> None:
        """Resumes a paused group, or a group that a handler has postponed."""
        self.configure_group(group, paused=False)

    def groups(self) -> Iterator[GroupLimits]:
        """Iterates over the groups that are paused or have their own limits, unsorted."""
        page: Any = {"more": True, "next_after": None}
        while page["more"]:
            page = self._ask("GET", "/groups" + query(after=page["next_after"]))
            yield from (GroupLimits(**one) for one in page["groups"])

    def names(self) -> Iterator[NameNumbers]:
        """Iterates over the job names, with their counts and times."""
        page: Any = {"more": True, "names": [{"name": ""}]}
        while page["more"]:
            page = self._ask("GET", "/names" + query(after=page["names"][-1]["name"]))
            yield from (NameNumbers(**one) for one in page["names"])

    def jobs(
        self, state: Selected | None = None, reason: str = "", *, name: str | None = None,
        ref: Id | None = None
    ) -> Iterator[Job]:
        """Iterates over the jobs with the given state, name or reference. `reason` selects the jobs
        whose failure reason contains that string."""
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
        """Returns one job. Raises Refused with the status 404 if the queue has no such job."""
        name = naming(msg_id, self._id_space, seq)
        return Job(**self._ask("GET", "/job" + query(**name))["job"])

    def predecessors(self, msg_id: Which) -> Links[Link]:
        """The jobs that this job waits for, in the order of its `after`, with their results."""
        return self._links(msg_id, "predecessors")

    def successors(self, msg_id: Which) -> Links[Link]:
        """The jobs that wait for this job, except in queues that the token may not see."""
        return self._links(msg_id, "successors")

    def wait(self, msg_id: Which, timeout: Seconds = 30) -> Job:
        """Returns the job when it is done. Raises JobFailed if the job is dead, failed,
        cancelled or purged, and Unavailable after the timeout."""
        return self._waiting(msg_id, timeout).wait()

    def cancel(self, msg_id: Which, *, running: bool = False) -> Job:
        """Cancels a job. Raises Refused with the status 409 if the job is done, or if it is leased
        and `running` is false. A running job is cancelled once its handler has stopped."""
        return self._change(msg_id, do="cancel", running=running or None)

    def run_now(self, msg_id: Which) -> Job:
        """Makes a job due now. A dead job gets all its attempts back. A held job no longer waits
        for its unsuccessful predecessors."""
        return self._change(msg_id, do="run")

    def rerun(self, msg_id: Which) -> Job:
        """Runs a done, cancelled or dead job again, with all its attempts."""
        return self._change(msg_id, do="rerun")

    def reschedule(
        self, msg_id: Which, *, delay: Seconds | None = None, at: Moment | None = None
    ) -> Job:
        """Makes a job due after a `delay`, or `at` a time."""
        return self._change(msg_id, do="reschedule", delay=delay, at=at)

    def cancel_all(
        self, *, name: str | None = None, ref: Id | None = None, state: Selected | None = None
    ) -> int:
        """Cancels the jobs with the given name or reference that are waiting, or that are in
        `state`. Returns how many were cancelled."""
        return self._change_all("cancel", ref, name=name, state=state)

    def rerun_all(
        self, *, name: str | None = None, ref: Id | None = None, state: Selected | None = None,
        reason: str | None = None
    ) -> int:
        """Reruns the jobs with the given name or reference that are dead or failed, or that are in
        `state`. With state="failed", name and reference are optional. Returns how many were
        rerun."""
        return self._change_all("rerun", ref, name=name, state=state, reason=reason)

    def revive(self, reason: str | None = None, *, name: str | None = None) -> int:
        """Retries the dead jobs, and returns how many. `name` selects by job name, and `reason`
        selects the jobs whose failure reason contains that string."""
        return int(self._ask("POST", "/revive", given(reason=reason, name=name))["revived"])

    def purge_dead(self, reason: str | None = None, *, name: str | None = None) -> int:
        """Purges the dead jobs, and returns how many. The arguments select as in revive()."""
        return int(self._ask("DELETE", query(only="dead", reason=reason, name=name))["settled"])

    def purge(self) -> int:
        """Purges all jobs, and returns how many. A purged job is discarded without running again,
        and its state is "purged"."""
        return int(self._ask("DELETE")["settled"])

    def schedule(
        self, /, name: str, cron: str | Seconds, payload: Any = "", *,
        timezone: str | tzinfo = "UTC", missed: Literal["once", "skip"] = "once",
        overlap: Literal["allow", "skip"] | None = None, recipient: str | None = None, **more: Any
    ) -> Schedule:
        """Creates or replaces a schedule. `cron` is a cron expression, or a duration for a fixed
        interval. A queue with a filter needs a `recipient`. `more` accepts the fields of a Draft,
        except msg_id, keep_first, delay, at, brief_id and from_job."""
        for option in ("msg_id", "keep_first", "delay", "at", "brief_id", "from_job"):
            if more.get(option) is not None:
                raise TypeError(f"the message of a schedule cannot have {option}")
        fields = vars(Draft(payload, self.name, **more)) | {"recipient": recipient}
        ticks = {"every" if isinstance(cron, (int, float, timedelta)) else "cron": cron}
        rule = given(name=name, timezone=timezone, missed=missed, overlap=overlap, **ticks)
        message = message_json(fields, self._session.encoder)
        body = with_member(rule, "message", message)
        return Schedule(**self._ask("PUT", "/schedules", body.encode())["schedule"])

    def schedules(self) -> list[Schedule]:
        return [Schedule(**one) for one in self._ask("GET", "/schedules")["schedules"]]

    def unschedule(self, name: str) -> bool:
        """Removes a schedule, and returns whether it existed. Jobs that it has sent remain."""
        return bool(self._ask("DELETE", "/schedules" + query(name=name))["removed"])

    def _links(self, which: Which, kind: str) -> Links[Link]:
        def read(after: Any) -> Call[Any]:
            return self._request("GET", "/job" + query(**name, list=kind, after=after))

        name = naming(which, self._id_space)
        return Links({"jobs": (), "more": True, "next_after": None}, read, dict)

    def _change(self, which: Which, **change: Any) -> Job:
        body = naming(which, self._id_space) | given(**change)
        return Job(**self._ask("POST", "/job", body)["job"])

    def _change_all(self, action: str, ref: Id | None, **selection: Any) -> int:
        body = given(do=action, ref=None if ref is None else str(ref), **selection)
        return int(self._ask("POST", "/jobs", body)["changed"])

    def _waiting(self, which: Which, timeout: Seconds) -> Call[Job]:
        def outcome(answer: Any, is_last: bool) -> Job | None:
            job = Job(**answer["job"])
            if job.state == "done" and not job.failed:
                return job
            if job.state in ("dead", "cancelled", "purged", "done"):
                raise JobFailed(job)
            if is_last:
                raise Unavailable(f"job {job.msg_id} is still {job.state}; wait again")
            return None

        path = f"/queue/{quote(self.name, safe='')}/job{query(**naming(which, self._id_space))}"
        return waiting(self._session, lambda: path, timeout, outcome)

    def _ask(self, method: str, rest: str = "", body: Any = None) -> Any:
        return self._request(method, rest, body).wait()

    def _request(self, method: str, rest: str, body: Any = None) -> Call[Any]:
        return self._session.request(method, "/queue/" + quote(self.name, safe="") + rest, body)


def naming(which: Which | None, id_space: str | None, seq: int | None = None) -> dict[str, Any]:
    """The parameters that name a job."""
    if isinstance(which, (Receipt, Message)):
        return {"seq": which.seq}
    id = None if which is None else str(which)
    return given(id=id, seq=seq, id_space=id_space if seq is None else None)


def waiting(
    session: Session, path: Callable[[], str], timeout: Seconds,
    outcome: Callable[[Any, bool], T | None]
) -> Call[T]:
    """Polls until `outcome` gives a value or raises. It gets each answer, and whether the time is
    up."""
    end = monotonic() + seconds_in("timeout", timeout)

    async def poll(left: float) -> list[Any]:
        asking = f"{path()}&wait={min(left, POLL):.3f}"
        return [await session.state.cluster.request("GET", asking, None, left + 1)]

    async def wait() -> T:
        while True:
            asked, polls = monotonic(), session.state.questions
            found = [] if session.is_closed else await poll_among(polls, poll(max(0, end - asked)))
            if not found:
                raise Unavailable("the client is closed")
            if (value := outcome(found[0], monotonic() >= end)) is not None:
                return value
            await asyncio.sleep(asked + 0.2 - monotonic())  # a node may answer early

    return Call(wait)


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


def settings_of(settings: Mapping[str, Any]) -> Any:
    """In the form of the API. The node refuses any other wrong setting by its name."""
    numbers = settings.keys() & NumberSettings.__annotations__.keys()
    check_fields(NumberSettings, {name: settings[name] for name in numbers})
    return plain(settings)


def given(**members: Any) -> dict[str, Any]:
    return {name: plain(value) for name, value in members.items() if value is not None}


def query(**parameters: Any) -> str:
    return "?" + urlencode(given(**parameters), quote_via=quote)
