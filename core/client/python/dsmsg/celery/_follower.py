# SPDX-License-Identifier: MIT
"""Follows new messages for a thread that waits for several things at once."""

import math
from collections import deque
from collections.abc import Callable
from typing import Any

from .._background import Call, background
from .._messages import Message
from .._queues import query
from .._reading import PAGE, WAIT, messages_of
from ._site import Site, selecting


class Follower:
    """Reads a page only when the last one is used up, so the backlog stays in the cluster."""

    def __init__(self, site: Site, filter: str, after: int, wake: Callable[[], object]):
        """The background thread calls `wake` when a poll has ended."""
        self.messages: deque[Message] = deque()
        self._site = site
        self._place: dict[str, Any] = {**selecting(filter), "after": after}
        self._wake = wake
        self._poll: Call[None] | None = None
        self._error: BaseException | None = None

    def next(self) -> Message | None:
        """Does not wait. Without a message, it begins a poll."""
        if self._error:
            raise self._error
        is_idle = not self._poll  # read first: a poll adds its messages before it ends
        if self.messages:
            return self.messages.popleft()
        if is_idle:
            self._poll = Call(self._read, math.inf, {"wait": WAIT})
            background().post(self._poll.start, self._end_poll)
        return None

    def catch_up(self) -> None:
        if not self.messages:
            self.pause()
            Call(self._read, self._site.timeout, {"consistency": "linearizable"}).wait()

    def pause(self) -> None:
        poll, self._poll = self._poll, None
        if poll:
            background().post(poll.cancel)

    async def _read(self, timeout: float, how: dict[str, Any]) -> None:
        path = "/messages" + query(**self._place, **how, limit=PAGE)
        page = await self._site.cluster.request("GET", path, None, timeout)
        self._place |= {"after": page["next_after"], "cluster_id": page["cluster_id"]}
        self.messages.extend(messages_of(page))

    def _end_poll(self, outcome: tuple[None, BaseException | None]) -> None:
        self._error, self._poll = outcome[1], None
        self._wake()
