# SPDX-License-Identifier: MIT
"""One namespace of one cluster, as the broker and the result backend use it.

| recipient                     | has                                                       |
| NAMESPACE.QUEUE               | the tasks of a queue, as jobs                             |
| NAMESPACE.exchanges/NAME/WORD | commands, replies and events, which every listener gets   |
| NAMESPACE.bindings/NAME/...   | which queues an exchange has, as retained messages        |
| NAMESPACE.revoked/TASK        | that a task is revoked                                    |
| NAMESPACE.results/KEY         | the values of a key, of which the newest counts           |
| NAMESPACE.chords/GROUP/...    | how far a chord is, and the results of its parts          |
"""

import asyncio
import math
import os
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache
from hashlib import sha256
from pathlib import Path
from typing import Any
from urllib.parse import quote

from celery._state import get_current_worker_task
from celery.exceptions import ImproperlyConfigured

from .._access import DEFAULT_NODES
from .._background import Call
from .._client import Client
from .._clock import monotonic
from .._cluster import Cluster
from .._errors import Refused, logger
from .._messages import Draft, Message, Receipt
from .._origin import is_in_job
from .._queues import query
from .._reading import messages_of
from ._url import Url

DAY = 86400
TIMEOUT = 10  #: seconds
#: A task that cannot store its result or send its successor would break its chain or chord.
TASK_TIMEOUT = 600
LATER_TIMEOUT = 30
AT_ONCE = 16  #: requests in flight for many recipients
REMEMBERED = 10_000  #: topics whose newest seq a process knows
LEVEL_BYTES = 64


class Site:
    def __init__(self, url: Url):
        self.namespace = url.namespace
        self._found_at: dict[str, int] = {}
        self._warned_at = -math.inf
        self._timeout = float(url.timeout or TIMEOUT)
        try:
            nodes = url.hosts or os.getenv("DSMSG_NODES") or DEFAULT_NODES
            if url.scheme and "https://" not in nodes:
                nodes = url.scheme + nodes.replace("http://", "")
            token: Any = Path(url.token_file).read_text if url.token_file else url.token
            self.client = Client(nodes, token, url.ca)
        except (OSError, ValueError) as error:
            raise ImproperlyConfigured(f"the dsmsg URL is invalid: {error}") from None
        self.session = self.client._session
        self.session.access.minimal_routes = "/send/batch", "/take"  # a tenth less processor time

    @property
    def timeout(self) -> float:
        return self.timeout_for(self._timeout)

    def timeout_for(self, usual: float | None) -> float:
        seconds = usual or self._timeout
        return max(seconds, TASK_TIMEOUT) if get_current_worker_task() else seconds

    @property
    def cluster(self) -> Cluster:
        return self.session.state.cluster

    def queue(self, name: str) -> str:
        return f"{self.namespace}.{name}"

    def topic(self, kind: str, *levels: str) -> str:
        return "/".join([f"{self.namespace}.{kind}", *map(level_of, levels)])

    def ask(self, method: str, path: str, body: Any = None) -> Any:
        return self.client.request(method, path, body, self.timeout)

    def path_of(self, name: str) -> str:
        return f"/queue/{quote(self.queue(name), safe='')}"

    def ask_queue(self, method: str, name: str) -> Any:
        return self.ask(method, self.path_of(name))

    def send(self, *drafts: Draft) -> list[Receipt]:
        try:
            parcel = self.session.send(brief(drafts), "quorum", self.timeout)
            parcel.waits_for_disk = is_in_job()  # a web request must not hang on a full cluster
            return parcel.wait()
        except Refused as refusal:
            if refusal.status != 413:
                raise
            advice = "compress it, pass a reference, or raise the nodes' --max-payload-bytes"
            raise Refused(f"{refusal}; {advice}", 413, code=refusal.code) from None

    def send_later(self, drafts: Sequence[Draft]) -> None:
        """Does not wait. A worker's loop sends events, and must keep time limits in an outage.
        Events never end, so they are dropped while the cluster is full."""
        def warn(error: BaseException) -> None:
            if monotonic() > self._warned_at + LATER_TIMEOUT:
                self._warned_at = monotonic()
                logger.warning("events are dropped: %s", error)

        events = [replace(draft, brief_id=True, from_job=False) for draft in drafts]
        parcel = self.session.send(events, "quorum", LATER_TIMEOUT)
        parcel.waits_for_disk = False
        parcel.send_later(warn)

    def last_seq(self) -> int:
        return int(self.ask("GET", f"/inbox/{self.topic('exchanges')}?limit=1")["last_seq"])

    def read(self, recipient: str, after: int, fresh_to: int) -> Iterator[Message]:
        """The messages after a seq, from a node that has those up to `fresh_to`."""
        while True:
            asked = query(recipient=recipient, after=after, min_seq=fresh_to, limit=1000)
            page = self.ask("GET", "/messages" + asked)
            yield from messages_of(page)
            if page["next_after"] == after or page["next_after"] >= fresh_to:
                return
            after = page["next_after"]

    def first_after(self, filter: str, after: int) -> Message | None:
        """The next message that a filter matches, of all that were acknowledged."""
        while True:
            asked = query(**selecting(filter), after=after, limit=1, consistency="linearizable")
            page = self.ask("GET", "/messages" + asked)
            if page["messages"] or page["next_after"] == after:
                return next(iter(messages_of(page)), None)
            after = page["next_after"]

    def newest(self, filters: Sequence[str], timeout: float | None = None) -> list[Message | None]:
        """The last message that each filter matches, of all that were acknowledged."""
        return Call(self._newest_of_all, filters, timeout or self.timeout).wait()

    async def _newest_of_all(self, filters: Sequence[str], timeout: float) -> list[Message | None]:
        found: list[Message | None] = []
        for start in range(0, len(filters), AT_ONCE):
            some = filters[start:start + AT_ONCE]
            found += await asyncio.gather(*(self._newest(one, timeout) for one in some))
        return found

    async def _newest(self, filter: str, timeout: float) -> Message | None:
        """Reads forwards, because only that uses the node's index. It begins at the message that it
        found last time, so a task that reports its progress does not read all its states again."""
        after = self._found_at.pop(filter, 1) - 1
        found = await self._last_after(filter, after, timeout)
        if not found and after:  # it has expired, or the cluster was restored
            found = await self._last_after(filter, 0, timeout)
        if found:
            self._found_at[filter] = found.seq
            if len(self._found_at) > REMEMBERED:
                del self._found_at[next(iter(self._found_at))]
        return found

    async def _last_after(self, filter: str, after: int, timeout: float) -> Message | None:
        last = None
        while True:
            asked = query(**selecting(filter), after=after, limit=1000, consistency="linearizable")
            page = await self.cluster.request("GET", "/messages" + asked, None, timeout)
            last = messages_of(page)[-1] if page["messages"] else last
            if page["next_after"] == after:
                return last
            after = page["next_after"]


@cache
def site_at(url: Url) -> Site:
    """All connections of a process share one client, whose requests carry several sends."""
    return Site(url)


def brief(drafts: Sequence[Draft]) -> list[Draft]:
    """Gives the drafts brief ids, which are forgotten without a retention rule."""
    return [draft if draft.brief_id else replace(draft, brief_id=True) for draft in drafts]


def selecting(filter: str) -> dict[str, str]:
    """The parameter of GET /messages for a recipient, or for a topic whose last level is +."""
    return {"filter" if filter.endswith("/+") else "recipient": filter}


def level_of(text: str) -> str:
    """Any text as one level of a topic, without a wildcard."""
    level = quote(text, safe="@:", errors="backslashreplace") or "%"
    return level if len(level) <= LEVEL_BYTES else sha256(level.encode()).hexdigest()[:40]
