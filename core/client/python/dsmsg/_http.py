# SPDX-License-Identifier: MIT
"""HTTP/1.1 with one node. An exchange advances in steps that never block, so one thread can begin
it and another can finish it."""

import asyncio
import math
import re
import ssl
from collections.abc import Callable, Generator
from contextlib import suppress
from typing import NamedTuple, TypeAlias, TypeVar
from urllib.parse import urlsplit
from weakref import WeakSet

from ._clock import monotonic
from ._connection import Connection

IDLE = 20  #: seconds after which an unused connection may be closed; nodes do so after a minute
LINE_BYTES = 65536  #: also of the whole head
STATUS = re.compile(r"HTTP/1\.([01]) (\d{3})")
LENGTH, CHUNK_LENGTH = re.compile("[0-9]{1,18}"), re.compile(b"[0-9a-fA-F]{1,16}")

T = TypeVar("T")
Steps: TypeAlias = Generator[None, None, T]  #: yields when it has to wait for its connection


class Response(NamedTuple):
    status: int
    headers: dict[str, str]  #: with names in lower case
    body: bytes


class NoAnswer(Exception):
    """The answer is incomplete, or is not HTTP."""


class Connections:
    """The connections to one node. Each carries one request at a time. Any thread may take and
    keep one; only the background thread opens them."""

    def __init__(self, url: str, trust: Callable[[], ssl.SSLContext]):
        self.url = urlsplit(url)
        self._trust = trust() if self.url.scheme == "https" else None
        self._idle: list[tuple[Connection, float]] = []  # each with the time of its last use
        self._all: WeakSet[Connection] = WeakSet()
        self._timer: asyncio.Handle | None = None

    def take(self) -> Connection | None:
        """An idle connection that the node has not closed."""
        while True:
            try:
                connection, _ = self._idle.pop()
            except IndexError:
                return None
            connection.read()
            if not connection.has_ended and not connection.received:
                return connection
            connection.close()

    def keep(self, connection: Connection) -> None:
        self._idle.append((connection, monotonic()))

    async def open(self) -> Connection:
        port = self.url.port or (443 if self._trust else 80)
        connection = await Connection.open(self.url.hostname or "", port, self._trust)
        self._all.add(connection)
        if not self._timer:
            self._sweep()
        return connection

    def close(self) -> None:
        self._close_idle(math.inf)
        if self._timer:
            self._timer.cancel()
            self._timer = None

    def _sweep(self) -> None:
        self._close_idle(monotonic() - IDLE)
        loop = asyncio.get_running_loop()
        self._timer = loop.call_later(IDLE / 2, self._sweep) if self._all else None

    def _close_idle(self, used_before: float) -> None:
        for entry in [entry for entry in self._idle.copy() if entry[1] < used_before]:
            with suppress(ValueError):  # another thread has taken it
                self._idle.remove(entry)
                entry[0].close()


class Exchange:
    """One request and its answer. It ends with a `response` or a `failure`."""

    def __init__(
        self, connections: Connections, method: str, path: str, body: bytes, token: str = "", *,
        minimal: bool = False, cluster: str = ""
    ):
        shown = f"Authorization: Bearer {token}\r\n" if token else ""
        shown += "Prefer: return=minimal\r\n" if minimal else ""
        shown += f"X-Dsmsg-Expected-Cluster: {cluster}\r\n" if cluster else ""
        head = (
            f"{method} {path} HTTP/1.1\r\nHost: {connections.url.netloc}\r\n{shown}"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n"
        )
        self.began = monotonic()
        self.cluster = cluster  #: the one that the request names
        self.response: Response | None = None
        self.failure = ""
        self.is_torn = False  #: an exception, as of a signal handler, has interrupted a step
        self.connection = connections.take()  #: None before it has connected, and after its end
        self._connections = connections
        self._method, self._request = method, head.encode() + body
        self._steps: Steps[tuple[Response, bool]] | None = None

    def step(self) -> Connection | None:
        """Does what needs no waiting. Returns the connection if that has to be waited for."""
        if not (connection := self.connection):
            return None
        self.is_torn = True
        if not self._steps:
            connection.write(self._request)
            self._steps = read_response(connection, self._method)
        try:
            next(self._steps)
        except StopIteration as end:
            self.response, may_be_kept = end.value
            if may_be_kept and not (connection.unsent or connection.failure):
                self.connection = None
                self._connections.keep(connection)
            self.close()
        except NoAnswer as error:
            self.failure = connection.failure or str(error)
            self.close()
        self.is_torn = False
        return self.connection

    async def go_on(self, end: float) -> None:
        """Takes steps until the exchange has ended, or until the time `end`. Does not connect."""
        while (connection := self.step()) and monotonic() < end:
            await connection.wait(end)

    async def finish(self) -> None:
        try:
            self.connection = self.connection or await self._connections.open()
            await self.go_on(math.inf)
        except (OSError, ValueError) as error:
            self.failure = str(error) or type(error).__name__
            if isinstance(error, ssl.SSLError) and not isinstance(error, ssl.CertificateError):
                self.failure += "; if this node has no TLS, name it with http:// among the nodes"
        finally:
            self.close()

    def close(self) -> None:
        connection, self.connection = self.connection, None
        if connection:
            connection.close()


def read_response(connection: Connection, method: str) -> Steps[tuple[Response, bool]]:
    """Returns the response, and whether the connection can carry another request."""
    status = 0
    while status < 200:
        head = yield from read_until(connection, b"\r\n\r\n")
        first, *lines = head.decode("latin-1").split("\r\n")
        if not (found := STATUS.match(first)):
            raise NoAnswer("the response is not HTTP")
        status, is_persistent = int(found[2]), found[1] == "1"
    pairs = [line.partition(":") for line in lines]
    headers = {name.lower(): value.strip() for name, _, value in pairs}
    may_be_kept = is_persistent and headers.get("connection", "").lower() != "close"
    if method == "HEAD" or status in (204, 304):
        body = b""
    elif "chunked" in headers.get("transfer-encoding", "").lower():
        body = yield from read_chunks(connection)
    elif "content-length" in headers:
        if not LENGTH.fullmatch(headers["content-length"]):
            raise NoAnswer("the response is not HTTP")
        body = yield from read_exactly(connection, int(headers["content-length"]))
    else:
        while not connection.has_ended or connection.failure:
            yield from read_more(connection)
        body, may_be_kept = bytes(connection.received), False
    return Response(status, headers, body), may_be_kept


def read_chunks(connection: Connection) -> Steps[bytes]:
    chunks = []
    while True:
        length = (yield from read_until(connection, b"\n")).partition(b";")[0].strip()
        if not CHUNK_LENGTH.fullmatch(length):
            raise NoAnswer("the response is not HTTP")
        if not (size := int(length, 16)):
            break
        chunks.append((yield from read_exactly(connection, size + 2))[:-2])
    while (yield from read_until(connection, b"\n")).strip():  # trailers
        pass
    return b"".join(chunks)


def read_until(connection: Connection, mark: bytes) -> Steps[bytes]:
    while (size := connection.received.find(mark)) < 0:
        if len(connection.received) > LINE_BYTES:
            raise NoAnswer("the response is not HTTP")
        yield from read_more(connection)
    return (yield from read_exactly(connection, size + len(mark)))[:size]


def read_exactly(connection: Connection, size: int) -> Steps[bytes]:
    while len(connection.received) < size:
        yield from read_more(connection)
    data = bytes(connection.received[:size])
    del connection.received[:size]
    return data


def read_more(connection: Connection) -> Steps[None]:
    """Sends meanwhile, because an answer may come before the request is complete."""
    if connection.has_ended:
        raise NoAnswer("the connection was closed without a response")
    connection.flush()
    yield
    connection.read()
