# SPDX-License-Identifier: MIT
"""Hands a channel's jobs and streamed messages to its consumers, and takes their results."""

import math
import weakref
from collections import deque
from collections.abc import Callable
from itertools import count
from typing import Any, NamedTuple

import kombu
from celery.exceptions import TaskRevokedError

from .._background import Call
from .._clock import monotonic
from .._errors import logger
from .._messages import Message
from .._settlements import DONE, RETURN, Job, Settlement
from ._envelope import opened
from ._prefetch import Feed, Window
from ._revocations import Revocations
from ._site import Site
from ._stream import Stream

TURN = 0.01  #: seconds after which the caller's loop goes on, although more jobs are ready
#: It counts as an attempt. So the task comes again as redelivered, and not for ever.
REQUEUE = Settlement({"do": "retry", "after": 0, "reason": "a worker has given it back"})


class Consumer(NamedTuple):
    tag: str | None
    queue: str
    no_ack: bool
    callback: Callable[[kombu.Message], object]


class Deliveries:
    def __init__(self, site: Site, channel: Any, wake: Callable[[], object]):
        self.window = Window()
        self.consumers: deque[Consumer] = deque()
        self._site = site
        self._channel = channel
        self._wake = wake
        self._tags = count(1)
        self._unacknowledged: dict[int, tuple[Feed, Job] | tuple[Stream, Message]] = {}
        self._requests: dict[int, Any] = {}  # Celery's Request for each delivery tag
        self._revocations = Revocations(site)

    def add(self, consumer: Consumer) -> None:
        self.consumers.append(consumer)
        self._wake()

    def cancel(self, tag: str) -> None:
        for consumer in [one for one in self.consumers if one.tag == tag]:
            self.consumers.remove(consumer)
            self._source(consumer.queue).cancel()

    def deliver(self) -> bool:
        """Returns whether there was a message. Serves the consumers round-robin."""
        end, misses, has_delivered = monotonic() + TURN, 0, False
        while misses < len(self.consumers):
            consumer = self.consumers[0]
            self.consumers.rotate(-1)
            source = self._source(consumer.queue)
            if isinstance(source, Feed):
                source.want()
            if not (message := self._next(consumer, source, self.window.free())):
                misses += 1
                continue
            consumer.callback(message)
            misses, has_delivered = 0, True
            # One streamed message for each call: Celery counts calls to count replies.
            if isinstance(source, Stream) or monotonic() > end:
                break
        return has_delivered

    def get(self, queue: str, no_ack: bool) -> kombu.Message | None:
        source = self._source(queue)
        source.fetch()
        return self._next(Consumer(None, queue, no_ack, lambda _: None), source, math.inf)

    def settle(self, tag: int, settlement: Settlement) -> None:
        """Any thread may call this."""
        self._requests.pop(tag, None)
        match self._unacknowledged.pop(tag, None):
            case Feed() as feed, Job() as job:
                feed.settle(job, settlement)
                if any(one.has_jobs() for one in list(self.window.feeds.values())):
                    self._wake()
            case Stream() as stream, Message() as message if settlement is REQUEUE:
                stream.put_back(message)
                self._wake()

    def requeue_all(self) -> None:
        for tag in self.tags():
            has_waited = (request := self._requests.get(tag)) and not request.time_start
            self.settle(tag, RETURN if has_waited else REQUEUE)

    def guard(self, request: Any) -> None:
        """Keeps a prefetched task from beginning after its lease has ended, as in a partition."""
        from celery.worker.state import task_ready  # only a worker loads it

        def execute(*arguments: Any, **options: Any) -> Any:
            waiting = weak()
            if not job.message.lost:
                return type(waiting).execute_using_pool(waiting, *arguments, **options)
            task_ready(waiting)
            self.settle(tag, RETURN)
            raise TaskRevokedError(job.msg_id)  # it frees the slot, and changes no state

        tag = request.message.delivery_tag
        weak: Any = weakref.ref(request)
        job: Any = self._unacknowledged.get(tag, (None, None))[1]
        if isinstance(job, Job):  # and not a broadcast
            self._requests[tag], request.execute_using_pool = request, execute

    def tags(self) -> list[int]:
        return list(self._unacknowledged)

    def close(self) -> None:
        """Sends the last results, and returns the other jobs to their queues."""
        for consumer in list(self.consumers):
            self.cancel(str(consumer.tag))
        self.requeue_all()
        if self.window.feeds:
            Call(self.window.close).wait()

    def _source(self, queue: str) -> Feed | Stream:
        stream: Stream | None = self._channel.connection.stream(queue)
        if stream:
            return stream
        if queue not in self.window.feeds:
            self.window.feeds[queue] = Feed(self._site, queue, self.window, self._wake)
        return self.window.feeds[queue]

    def _next(self, consumer: Consumer, source: Feed | Stream, free: float) -> kombu.Message | None:
        tag = next(self._tags)
        if isinstance(source, Stream):
            while stored := source.next():
                if (message := self._open(stored, consumer, tag)) and source.admits(message):
                    if not consumer.no_ack:
                        self._unacknowledged[tag] = source, stored
                    return message
            return None
        if source.error:
            raise source.error
        while free > 0 and (job := source.hand_over()):
            self._unacknowledged[tag] = source, job
            if not (message := self._open(job.message, consumer, tag)):
                self.settle(tag, rejection("it is no message of Celery; send tasks by Celery"))
            elif not self._revocations.are_checked(job.message, message):
                self.settle(tag, RETURN)
            else:
                if consumer.no_ack:
                    self.settle(tag, DONE)
                return message
        return None

    def _open(self, stored: Message, consumer: Consumer, tag: int) -> kombu.Message | None:
        try:
            return opened(stored, self._channel, tag, consumer.tag)
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            logger.error("message %s is passed over, as none of Celery: %r", stored.msg_id, error)
            return None


def rejection(reason: str) -> Settlement:
    return Settlement({"do": "dead", "reason": reason})
