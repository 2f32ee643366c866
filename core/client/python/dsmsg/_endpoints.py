# SPDX-License-Identifier: MIT
"""Administers the endpoints to which events are delivered as webhooks."""

import os
from base64 import b64encode
from collections.abc import Iterable, Iterator
from types import SimpleNamespace
from typing import Any, Literal
from urllib.parse import quote
from uuid import uuid4

from ._arguments import checks_arguments
from ._queues import State, given, query, settings_of
from ._session import Session
from ._values import Id, Moment, Seconds


class EndpointStatus(SimpleNamespace):
    """The state, counts and settings of an endpoint. Times are Unix timestamps."""

    name: str
    queue: str  #: the name of the endpoint's queue, for Client.queue()
    url: str
    filters: list[str]
    state: Literal["active", "failing", "paused", "disabled"]
    disabled: str | None  #: why the endpoint is disabled
    ready: int
    leased: int
    delayed: int
    blocked: int
    dead: int
    totals: dict[str, int]
    failures: int  #: consecutive failures
    failing_since: float | None
    last_attempt: float | None
    last_status: int | None
    last_success: float | None


class EndpointAttempt(SimpleNamespace):
    """One delivery attempt to an endpoint. Times are Unix timestamps."""

    seq: int
    msg_id: str
    topic: str
    state: State  #: the event's current state
    due: float | None
    attempt: int
    began: float
    ended: float
    outcome: str
    reason: str | None
    answer: dict[str, Any] | None  #: the response: status, duration, and the start of the body


@checks_arguments
class Endpoint:
    """A webhook endpoint, from Client.endpoint(). Nothing is cached: each call asks the cluster."""

    def __init__(self, session: Session, name: str):
        self.name = name
        self._session = session
        self._path = "/endpoints/" + quote(name, safe="")

    def create(
        self, /, url: str, filters: str | Iterable[str], *, from_first: bool = False,
        **settings: Any
    ) -> str:
        """Creates the endpoint and returns its secret. Raises Refused with the status 409 if the
        endpoint exists with other settings. With `from_first`, the endpoint also gets the messages
        that are already stored."""
        if "name" in settings:
            raise TypeError("unknown option 'name'; client.endpoint(name) names the endpoint")
        body = members(settings | {"name": self.name, "url": url, "filters": filters})
        if from_first:
            body["from"] = "first"
        return str(self._session.request("POST", "/endpoints", body).wait()["secret"])

    def status(self) -> EndpointStatus:
        return EndpointStatus(**self._ask("GET"))

    def configure(self, /, **settings: Any) -> dict[str, Any]:
        """Changes the given settings, and returns all settings."""
        return dict(self._ask("PUT", body=members(settings)))

    def pause(self) -> None:
        """Pauses delivery. Events wait until resume()."""
        self.configure(paused=True)

    def resume(self) -> None:
        """Resumes a paused endpoint, or enables a disabled endpoint."""
        self.configure(paused=False)

    def remove(self) -> None:
        """Removes the endpoint, and discards its pending events."""
        self._ask("DELETE")

    def secret(self) -> str:
        return str(self._ask("GET", "/secret")["secret"])

    def rotate(self, secret: str | None = None, *, overlap: Seconds | None = None) -> str:
        """Replaces the secret and returns the new one. For the time `overlap` (default: one day),
        requests are also signed with the previous secret."""
        if secret is None:  # made here, so that a repeated request does not rotate twice
            secret = "whsec_" + b64encode(os.urandom(32)).decode()
        return str(self._ask("POST", "/rotate", given(secret=secret, overlap=overlap))["secret"])

    def test(self, payload: Any = None) -> int:
        """Sends an event to this endpoint only, with one attempt. Returns the event's seq."""
        body = {"msg_id": uuid4().hex} | ({} if payload is None else {"payload": payload})
        return int(self._ask("POST", "/test", body)["seq"])

    def attempts(
        self, msg_id: Id | None = None, *, seq: int | None = None, failed: bool = False
    ) -> Iterator[EndpointAttempt]:
        """Iterates over the latest attempts, or the attempts of one event, newest first."""
        which = given(id=msg_id, seq=seq, failed="true" if failed else None)
        for one in entries(self._session, self._path + "/attempts", "attempts", which):
            yield EndpointAttempt(**one)

    def replay(
        self, msg_id: Id | None = None, *, seq: int | None = None, failed: bool = False,
        since: Moment | None = None, until: Moment | None = None
    ) -> int:
        """Delivers one event again, all failed events, or all events since a time. Returns how
        many."""
        id = None if msg_id is None else str(msg_id)
        which = given(id=id, seq=seq, failed=failed or None, since=since, until=until)
        return int(self._ask("POST", "/replay", which)["replayed"])

    def _ask(self, method: str, rest: str = "", body: Any = None) -> Any:
        return self._session.request(method, self._path + rest, body).wait()


def list_endpoints(session: Session, prefix: str) -> Iterator[EndpointStatus]:
    for one in entries(session, "/endpoints", "endpoints", {"prefix": prefix or None}):
        yield EndpointStatus(**one)


def entries(session: Session, path: str, member: str, which: dict[str, Any]) -> Iterator[Any]:
    after = None
    while True:
        page = session.request("GET", path + query(after=after, **which)).wait()
        yield from page[member]
        if not (after := page["next"]):
            return


def members(settings: dict[str, Any]) -> Any:
    if isinstance(filters := settings.get("filters"), Iterable):
        settings = settings | {"filters": [filters] if isinstance(filters, str) else list(filters)}
    return settings_of(settings)
