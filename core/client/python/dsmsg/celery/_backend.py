# SPDX-License-Identifier: MIT
"""Celery's result backend. A key is a recipient, and its newest message is its value. Each message
has result_expires as its ttl."""

import math
import queue
from collections.abc import Callable, Generator, Iterable, Iterator
from contextlib import closing, suppress
from functools import cached_property, partial
from typing import Any

from celery import states
from celery.backends.base import KeyValueStoreBackend
from celery.exceptions import TimeoutError
from kombu.utils.encoding import bytes_to_str, ensure_bytes

from .._clock import monotonic
from .._errors import Unavailable
from .._messages import Draft, Message
from .._threads import new_queue
from ._chords import Chord
from ._follower import Follower
from ._options import warn_of_backend_settings
from ._site import AT_ONCE, Site, site_at
from ._url import Url

Meta = dict[str, Any]
Listener = Callable[..., object] | None


class Backend(KeyValueStoreBackend):
    supports_autoexpire = True
    supports_native_join = True
    supports_result_compression = True
    task_keyprefix = "task:"
    group_keyprefix = "group:"

    def __init__(self, *arguments: Any, url: str | None = None, **options: Any):
        super().__init__(*arguments, url=url, **options)
        self._url = Url.read(url or "dsmsg://")
        warn_of_backend_settings(self.app.conf)

    def __reduce__(self, args: Any = (), kwargs: Any = None) -> Any:
        return super().__reduce__(args, {**(kwargs or {}), "url": self.url})

    @cached_property
    def site(self) -> Site:
        return site_at(self._url)

    def as_uri(self, include_password: bool = False) -> str:
        return self._url.written(self._url.token if include_password else "**")

    def exception_safe_to_retry(self, exc: BaseException) -> bool:
        return isinstance(exc, Unavailable)

    # Keys

    def get(self, key: bytes) -> bytes | None:
        return self.mget([key])[0]

    def mget(self, keys: Iterable[bytes]) -> list[bytes | None]:
        return list(map(value_of, self.site.newest(list(map(self._topic, keys)))))

    def set(self, key: bytes, value: str | bytes | None) -> None:
        payload = None if value is None else ensure_bytes(value)
        self.site.send(Draft(payload, self._topic(key), ttl=self.expires or None))

    def delete(self, key: bytes) -> None:
        self.set(key, None)

    def _topic(self, key: bytes) -> str:
        return self.site.topic("results", bytes_to_str(key))

    def _store_result(
        self, task_id: str, result: Any, state: str, traceback: Any = None, request: Any = None,
        **more: Any
    ) -> Any:
        """The base class first reads the state, so that nothing replaces a success. Storing a
        success skips that read."""
        if state != states.SUCCESS:
            return super()._store_result(task_id, result, state, traceback, request, **more)
        meta = self._get_result_meta(result, state, traceback, request)
        self.set(self.get_key_for_task(task_id), self.encode(meta | {"task_id": str(task_id)}))
        return result

    # Waiting

    def wait_for_pending(
        self, result: Any, timeout: float | None = None, interval: float = 0.5,
        on_message: Listener = None, on_interval: Listener = None, callback: Listener = None,
        propagate: bool = True, **_: Any
    ) -> Any:
        self._ensure_not_eager()
        ended = dict(self.get_many([result.id], timeout, interval, True, on_message, on_interval))
        result._maybe_set_cache(ended[result.id])
        if on_interval and result.state in states.PROPAGATE_STATES:
            on_interval()  # raises the error of a chord's part, and not ChordError, as with Redis
        return result.maybe_throw(propagate=propagate, callback=callback)

    def get_many(
        self, task_ids: Iterable[str], timeout: float | None = None, interval: float | None = 0.5,
        no_ack: bool = True, on_message: Listener = None, on_interval: Listener = None,
        max_iterations: int | None = None, **_: Any
    ) -> Iterator[tuple[str, Meta]]:
        """Gives each task when it has ended. `on_message` gets every state on the way."""
        waiting = {self._topic(self.get_key_for_task(id)): id for id in task_ids}
        end = math.inf if timeout is None else monotonic() + timeout
        news = self._news(waiting, end, interval or 0.5, on_interval, max_iterations)
        with closing(news):
            for message in news:
                if message.recipient in waiting and (value := value_of(message)):
                    meta = self.decode_result(value)
                    if on_message:
                        on_message(meta)
                    if meta["status"] in states.READY_STATES:
                        yield waiting.pop(message.recipient), meta

    def _news(
        self, waiting: dict[str, str], end: float, interval: float, on_interval: Listener,
        rounds: int | None
    ) -> Generator[Message, None, None]:
        """The values of some topics, and then their changes, until the caller has removed all."""
        topics, site = list(waiting), self.site
        try:
            since = site.last_seq() if len(topics) > AT_ONCE else 0
            found = site.newest(topics, max(1, end - monotonic()))
        except Unavailable as error:
            raise TimeoutError(f"The operation timed out: {error}") from error
        yield from filter(None, found)
        wakes = new_queue()
        follow = partial(Follower, site, wake=partial(wakes.put, None))
        if len(waiting) > AT_ONCE:  # one poll for all results costs less than one for each
            followers = {"": follow(site.topic("results") + "/+", since)}
        else:
            followers = {
                topic: follow(topic, last.seq if last else since)
                for topic, last in zip(topics, found) if topic in waiting
            }
        next_interval = monotonic() + interval
        try:
            while waiting and not rounds:
                for topic, follower in followers.items():
                    while waiting and (not topic or topic in waiting) and (new := follower.next()):
                        yield new
                if not waiting:
                    return
                if (now := monotonic()) >= end:
                    raise TimeoutError("The operation timed out.")
                if now >= next_interval:
                    next_interval = now + interval
                    if on_interval:
                        on_interval()
                with suppress(queue.Empty):
                    wakes.get(timeout=min(end, next_interval) - now)
        finally:
            for follower in followers.values():
                follower.pause()

    # Chords

    def apply_chord(self, header_result_args: Any, body: Any, **_: Any) -> None:
        Chord(self, header_result_args[0]).begin(header_result_args, body)

    def set_chord_size(self, group_id: str, chord_size: int) -> None:
        Chord(self, group_id).set_size(chord_size)

    def add_to_chord(self, chord_id: str, result: Any) -> None:
        Chord(self, chord_id).add_part(result.id)

    def on_chord_part_return(self, request: Any, state: str, result: Any, **_: Any) -> None:
        if request.group and request.id:
            Chord(self, request.group).end_part(request, state, result)


def value_of(message: Message | None) -> bytes | None:
    return None if not message or message.payload is None else message.body().data
