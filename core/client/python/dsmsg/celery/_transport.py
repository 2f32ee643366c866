# SPDX-License-Identifier: MIT
"""A connection of kombu. It has no socket to a node: the client of its process has those. The
client's background thread wakes Celery's loop through a pair of sockets."""

import atexit
import os
import socket
from contextlib import suppress
from dataclasses import replace
from itertools import count
from typing import Any

from kombu.exceptions import ChannelError
from kombu.transport import base

from .._clock import monotonic
from .._errors import Refused, Unavailable
from ._channel import KINDS, Channel
from ._options import warn_of_transport_options
from ._routing import Declaration
from ._site import site_at
from ._stream import Stream
from ._url import Url


class Transport(base.Transport):
    driver_type = driver_name = "dsmsg"
    can_parse_url = True
    implements = base.Transport.implements.extend(asynchronous=True, exchange_type=KINDS)
    # kombu raises the base class's errors for a producer whose channel it has closed.
    connection_errors = (*base.Transport.connection_errors, Unavailable)
    recoverable_connection_errors = connection_errors
    channel_errors = (Refused, ChannelError)

    def __init__(self, client: Any, **_: Any):
        self.client = client
        self.exchanges: dict[str, str] = {}  #: the kind of each
        self.queues: dict[str, Declaration] = {}
        self._url = take_url(client)
        warn_of_transport_options(client.transport_options)
        self._streams: dict[str, Stream] = {}
        self._channels: list[Channel] = []
        self._channel_ids = count(1)
        self._pid = os.getpid()
        self._sockets: tuple[socket.socket, socket.socket] | None = None
        self._is_awake = False
        self._hub: Any = None

    def as_uri(self, uri: str, include_password: bool = False, mask: str = "**") -> str:
        return self._url.written(self._url.token if include_password else mask)

    def establish_connection(self) -> "Transport":
        site = site_at(self._url)
        site.client.request("GET", "/whoami", None, site.timeout_for(self.client.connect_timeout))
        return self

    def close_connection(self, connection: object) -> None:
        atexit.unregister(self.close_connection)
        for channel in list(self._channels):
            self.close_channel(channel)
        for queue in list(self.queues):
            self.forget(queue)
        sockets, self._sockets = self._sockets, None
        if sockets and self._hub and os.getpid() == self._pid:
            self._hub.remove(sockets[0])
        for one in sockets or ():
            one.close()

    def create_channel(self, connection: object) -> Channel:
        self._channels.append(Channel(self, site_at(self._url), next(self._channel_ids)))
        return self._channels[-1]

    def close_channel(self, channel: Channel) -> None:
        self._channels.remove(channel)
        if os.getpid() == self._pid:  # the jobs of a forked process belong to its parent
            channel.deliveries.close()
        channel.connection = None

    # Streams belong to the connection, because kombu declares and reads them on any channel.

    def stream(self, queue: str) -> Stream | None:
        declared = self.queues.get(queue)
        if queue not in self._streams and declared and declared.is_stream:
            self._streams[queue] = Stream(site_at(self._url), queue, declared, self.wake)
        return self._streams.get(queue)

    def rebind(self, queue: str) -> None:
        """A stream that has begun goes on with its new bindings."""
        if stream := self._streams.pop(queue, None):
            stream.cancel()
            self.queues[queue].since = site_at(self._url).last_seq()
            self.wake()

    def forget(self, queue: str) -> None:
        self.queues.pop(queue, None)
        if (stream := self._streams.pop(queue, None)) and os.getpid() == self._pid:
            stream.cancel()

    # Waiting

    def wake(self) -> None:
        """Any thread may call this."""
        if (sockets := self._sockets) and not self._is_awake:
            self._is_awake = True
            with suppress(OSError):  # the connection is closed meanwhile
                sockets[1].send(b".")

    def drain_events(self, connection: object, timeout: float | None = None, **_: Any) -> None:
        end = monotonic() + (timeout or 0)
        alarm = self._alarm()
        while not self._deliver():
            if timeout is not None and monotonic() >= end:
                raise socket.timeout("no message arrived")
            self._sleep(alarm, None if timeout is None else max(0, end - monotonic()))

    def register_with_event_loop(self, connection: object, loop: Any) -> None:
        self._hub, alarm = loop, self._alarm()
        loop.add_reader(alarm, self._on_alarm, alarm)
        self.wake()

    def _on_alarm(self, alarm: socket.socket) -> None:
        self._sleep(alarm, 0)
        self._deliver()

    def _deliver(self) -> bool:
        try:
            return any([channel.deliveries.deliver() for channel in list(self._channels)])
        except BaseException:
            self.wake()
            raise

    def _sleep(self, alarm: socket.socket, timeout: float | None) -> None:
        if alarm.gettimeout() != timeout:
            alarm.settimeout(timeout)
        with suppress(BlockingIOError, socket.timeout):
            alarm.recv(64)
            self._is_awake = False

    def _alarm(self) -> socket.socket:
        if not self._sockets:
            self._sockets, self._is_awake = socket.socketpair(), False
            atexit.register(self.close_connection, self)  # or the last results might not be sent
        return self._sockets[0]


def take_url(connection: Any) -> Url:
    """The URL of a kombu connection. The connection is left with one URL for all nodes, since the
    client changes nodes itself, and with the token as its password, which `inspect` hides."""
    text = ";".join(connection.alt) or connection.hostname or ""
    url = Url.read(text if "://" in text else "dsmsg://")
    if ssl := connection.ssl:
        ca = ssl.get("ca_certs") or ssl.get("ssl_ca_certs") if isinstance(ssl, dict) else None
        url = replace(url, scheme="https://", ca=url.ca or str(ca or ""))
    url = replace(url, token=url.token or connection.password or "")
    connection.hostname, connection.password = url.written(), url.token or None
    connection.alt, connection.cycle = [], None
    return url
