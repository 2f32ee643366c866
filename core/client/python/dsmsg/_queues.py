# SPDX-License-Identifier: MIT
"""Shows and changes a queue: its numbers, settings, jobs and schedules."""

from collections.abc import Iterator
from datetime import tzinfo
from types import SimpleNamespace
from typing import Any, Literal
from urllib.parse import quote, urlencode

from ._messages import Draft, Message
from ._session import Session
from ._values import Id, Moment, Seconds, plain
from ._wire import message_json, with_member


class QueueNumbers(SimpleNamespace):
    """How many jobs of a queue are in each state."""

    queue: str
    ready: int
    delayed: int  #: not due yet
    blocked: int  #: due, but behind an earlier job of the same key
    leased: int
    dead: int
    oldest_age: float | None  #: seconds since the oldest ready, blocked or leased job became due
    paused: bool
    totals: dict[str, int]  #: sent, done, retried, dead and dropped
    settings: dict[str, Any]  #: not in the list of queues, like `workers` and `blocked_keys`
    workers: list[dict[str, Any]]
    blocked_keys: list[dict[str, Any]]


class Job(Message):
    """A message with its state in the queue. Times are seconds since 1970."""

    state: Literal["ready", "delayed", "blocked", "leased", "dead", "cancelled", "done"]
    attempts: int
    reason: str | None  #: why the last attempt failed
    due: float | None
    worker: str | None = None  #: of a leased job, like `since` and `expires`
    since: float | None = None
    expires: float | None = None
    died: float | None = None


class Schedule(SimpleNamespace):
    """Sends a message to its queue at each tick. Times are seconds since 1970."""

    name: str
    cron: str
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

    def jobs(
        self, state: Literal["ready", "delayed", "blocked", "leased", "dead"], reason: str = ""
    ) -> Iterator[Job]:
        """All jobs in a state, or those whose reason contains a text. Reads a page at a time."""
        after = None
        while True:
            asked = query(state=state, reason=reason or None, after=after, limit=200)
            page = self._ask("GET", "/jobs" + asked)
            yield from (Job(**job) for job in page["jobs"])
            if not page["more"]:
                return
            after = page["next_after"]

    def job(self, msg_id: Id | None = None, *, seq: int | None = None) -> Job:
        """Raises Refused with the status 404 if the queue has no such message."""
        asked = query(id=msg_id, seq=seq, id_space=self._id_space if seq is None else None)
        return Job(**self._ask("GET", "/job" + asked)["job"])

    def cancel(self, msg_id: Id) -> Job:
        """Raises Refused with the status 409 if the job is leased or done."""
        return self._change(msg_id, do="cancel")

    def run_now(self, msg_id: Id) -> Job:
        """Makes a job due. A dead one gets all its attempts again."""
        return self._change(msg_id, do="run")

    def reschedule(
        self, msg_id: Id, *, delay: Seconds | None = None, at: Moment | None = None
    ) -> Job:
        """Makes a job due in `delay` seconds, or `at` a time in seconds since 1970."""
        return self._change(msg_id, do="reschedule", delay=delay, at=at)

    def revive(self, reason: str | None = None) -> int:
        """Revives the dead jobs, or those whose reason contains a text. Returns their number."""
        return int(self._ask("POST", "/revive", given(reason=reason))["revived"])

    def purge_dead(self, reason: str | None = None) -> int:
        """Drops the dead jobs, or those whose reason contains a text. Returns their number."""
        return int(self._ask("DELETE", query(only="dead", reason=reason))["settled"])

    def purge(self) -> int:
        """Drops all jobs, and returns their number."""
        return int(self._ask("DELETE")["settled"])

    def schedule(
        self, /, name: str, cron: str, payload: Any = "", *, timezone: str | tzinfo = "UTC",
        missed: Literal["once", "skip"] = "once", **more: Any
    ) -> Schedule:
        """Creates or replaces a schedule. `more`: fields of a Draft, except msg_id and delay."""
        fields = vars(Draft(payload, self.name, **more)) | {"recipient": None}
        rule = given(name=name, cron=cron, timezone=timezone, missed=missed)
        message = message_json(fields, self._session.encoder)
        body = with_member(rule, "message", message)
        return Schedule(**self._ask("PUT", "/schedules", body.encode())["schedule"])

    def schedules(self) -> list[Schedule]:
        return [Schedule(**one) for one in self._ask("GET", "/schedules")["schedules"]]

    def unschedule(self, name: str) -> bool:
        """Returns whether the schedule existed. The jobs that it has sent stay."""
        return bool(self._ask("DELETE", "/schedules" + query(name=name))["removed"])

    def _change(self, msg_id: Id, **change: Any) -> Job:
        asked = given(id=msg_id, id_space=self._id_space, **change)
        return Job(**self._ask("POST", "/job", asked)["job"])

    def _ask(self, method: str, rest: str = "", body: Any = None) -> Any:
        path = "/queue/" + quote(self.name, safe="") + rest
        return self._session.request(method, path, body).wait()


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
        # A name keeps its place when queues come and go; an offset does not.
        place = {"after": page["queues"][-1]["queue"]} if sort == "name" else {"offset": count}


def given(**members: Any) -> dict[str, Any]:
    return {name: plain(value) for name, value in members.items() if value is not None}


def query(**parameters: Any) -> str:
    return "?" + urlencode(given(**parameters), quote_via=quote)
