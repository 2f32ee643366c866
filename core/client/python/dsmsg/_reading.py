# SPDX-License-Identifier: MIT
"""Reads subscriptions and inboxes a page at a time, and acknowledges in the background."""

import asyncio
import math
from typing import Any
from urllib.parse import quote

from ._background import GRACE, finish_before_exit, spawn
from ._cluster import Cluster
from ._errors import logger
from ._messages import Message

WAIT = 5  #: seconds that one long poll waits for new messages
PAGE = 200
NOTICES = ("renumbered", "gap", "beyond_end")  #: the members of a page that go to the log


class Subscription:
    def __init__(
        self, name: str, after: int, cluster_id: str, notices: tuple[str, ...] = NOTICES,
        filter: str = "", local: bool = False,
    ):
        self._notices = notices
        self._only = f"&recipient={quote(name)}" if name else ""
        self._only += f"&filter={quote(filter)}" if filter else ""
        self._only += "&consistency=local" if local else ""
        self._after = after
        self._cluster_id = cluster_id

    async def page(self, cluster: Cluster, timeout: float = math.inf) -> list[Message]:
        place = f"after={self._after}&cluster_id={self._cluster_id}"
        path = f"/messages?{place}&limit={PAGE}&wait={WAIT}{self._only}"
        page = await cluster.request("GET", path, None, timeout)
        for notice in page.keys() & self._notices:
            logger.warning("%s", page[notice]["text"])
        self._after, self._cluster_id = page["next_after"], page["cluster_id"]
        return messages_of(page)


class Inboxes:
    """An acknowledgement covers all earlier messages. So one request is in flight for an inbox,
    and the next one carries only the newest position."""

    def __init__(self, cluster: Cluster):
        self._cluster = cluster
        self._places: dict[str, dict[str, Any]] = {}  # not sent yet
        self._senders: dict[str, asyncio.Task[None]] = {}

    async def page(self, name: str) -> list[Message]:
        if sender := self._senders.get(name):
            await asyncio.wait([sender])
            if self._senders.get(name) is sender:
                del self._senders[name]
            sender.result()
        path = f"{path_of(name)}?limit={PAGE}&wait={WAIT}"
        return messages_of(await self._cluster.request("GET", path, None, math.inf))

    def acknowledge(self, name: str, seq: int, cluster_id: str) -> None:
        self._places[name] = {"seq": seq, "cluster_id": cluster_id}
        if name not in self._senders or self._senders[name].done():
            self._senders[name] = spawn(self._send(name))
            finish_before_exit(self._senders[name])

    async def flush(self, name: str | None = None) -> None:
        """Waits a few seconds for the acknowledgements of one inbox, or of all."""
        senders = {task: own for own, task in self._senders.items() if name in (None, own)}
        if senders:
            await asyncio.wait(senders, timeout=GRACE)
        for sender, own in senders.items():
            if sender.cancel() or sender.cancelled() or sender.exception():
                logger.warning("inbox %s: unacknowledged messages will be delivered again", own)
            if self._senders.get(own) is sender:
                del self._senders[own]

    async def _send(self, name: str) -> None:
        while place := self._places.pop(name, None):
            await self._cluster.request("POST", path_of(name) + "/ack", place, math.inf)


def path_of(name: str) -> str:
    return "/inbox/" + quote(name, safe="")


def messages_of(page: Any) -> list[Message]:
    return [Message(**fields | {"cluster_id": page["cluster_id"]}) for fields in page["messages"]]
