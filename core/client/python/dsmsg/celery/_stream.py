# SPDX-License-Identifier: MIT
"""A queue that belongs to one listener. It reads what is sent to its exchanges, or else to its
name, and leaves nothing in the cluster when its process dies."""

from collections.abc import Callable

import kombu

from .._messages import Message
from ._follower import Follower
from ._routing import Declaration
from ._site import Site, level_of


class Stream:
    def __init__(self, site: Site, name: str, queue: Declaration, wake: Callable[[], object]):
        self._bindings = list(queue.bindings)
        filters = []
        for exchange in {binding.exchange for binding in self._bindings}:
            words = {one.first_word() for one in self._bindings if one.exchange == exchange}
            word = words.pop() if len(words) == 1 else None
            level = "+" if word is None else level_of(word)
            filters.append(f"{site.topic('exchanges', exchange)}/{level}")
        # An exclusive queue starts when it is declared. Several connections share that of rpc://.
        since = queue.since if filters or queue.exclusive else 0
        self._followers = [
            Follower(site, filter, since, wake) for filter in filters or [site.queue(name)]
        ]

    def next(self) -> Message | None:
        return next(filter(None, (follower.next() for follower in self._followers)), None)

    def admits(self, message: kombu.Message) -> bool:
        exchange, key = message.delivery_info["exchange"], message.delivery_info["routing_key"]
        matches = (one.exchange == exchange and one.matches(key) for one in self._bindings)
        return not self._bindings or any(matches)

    def put_back(self, message: Message) -> None:
        self._followers[0].messages.appendleft(message)

    def fetch(self) -> None:
        for follower in self._followers:
            follower.catch_up()

    def cancel(self) -> None:
        for follower in self._followers:
            follower.pause()
