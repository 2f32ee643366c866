# SPDX-License-Identifier: MIT
"""HTTP/1.1 with one node. The standard library has no HTTP client for asyncio."""

import asyncio
import re
import ssl
from collections.abc import Callable
from typing import NamedTuple
from urllib.parse import urlsplit

IDLE = 30  #: seconds for which an unused connection is kept; nodes close it after a minute


class Response(NamedTuple):
    status: int
    headers: dict[str, str]  #: with names in lower case
    body: bytes


class Connections:
    """The connections to one node. Each carries one request at a time."""

    def __init__(self, url: str, trust: Callable[[], ssl.SSLContext]):
        self._url = urlsplit(url)
        self._trust = trust() if self._url.scheme == "https" else None
        self._idle: dict[asyncio.StreamWriter, tuple[asyncio.StreamReader, asyncio.Handle]] = {}

    async def exchange(
        self, method: str, path: str, body: bytes, token: str, *, minimal: bool = False
    ) -> Response:
        """Raises OSError, EOFError or ValueError if there is no complete answer."""
        shown = f"Authorization: Bearer {token}\r\n" if token else ""
        shown += "Prefer: return=minimal\r\n" if minimal else ""
        head = (
            f"{method} {path} HTTP/1.1\r\nHost: {self._url.netloc}\r\n{shown}"
            f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n"
        )
        reader, writer = await self._connection()
        try:
            writer.write(head.encode() + body)
            response, may_be_kept = await read_response(reader, method)
        except BaseException:
            writer.transport.abort()
            raise
        if may_be_kept:
            timer = asyncio.get_running_loop().call_later(IDLE, self._close, writer)
            self._idle[writer] = reader, timer
        else:
            writer.transport.abort()
        return response

    def close(self) -> None:
        for writer in list(self._idle):
            self._close(writer)

    def _close(self, writer: asyncio.StreamWriter) -> None:
        self._idle.pop(writer)[1].cancel()
        writer.transport.abort()

    async def _connection(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        while self._idle:
            writer, (reader, timer) = self._idle.popitem()
            timer.cancel()
            if not reader.at_eof() and not writer.is_closing():
                return reader, writer
            writer.transport.abort()
        port = self._url.port or (443 if self._trust else 80)
        return await asyncio.open_connection(self._url.hostname, port, ssl=self._trust)


async def read_response(reader: asyncio.StreamReader, method: str) -> tuple[Response, bool]:
    """Returns the response, and whether the connection can carry another request."""
    try:
        first, *lines = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1").split("\r\n")
    except asyncio.IncompleteReadError:
        raise EOFError("the connection was closed without an answer") from None
    except asyncio.LimitOverrunError:
        raise ValueError("the answer is not HTTP") from None
    if not (found := re.match(r"HTTP/1\.([01]) (\d{3})", first)):
        raise ValueError("the answer is not HTTP")
    status = int(found[2])
    if status < 200:
        return await read_response(reader, method)
    pairs = (line.partition(":") for line in lines)
    headers = {name.lower(): value.strip() for name, _, value in pairs}
    may_be_kept = found[1] == "1" and headers.get("connection", "").lower() != "close"
    if method == "HEAD" or status in (204, 304):
        body = b""
    elif "chunked" in headers.get("transfer-encoding", "").lower():
        body = await read_chunks(reader)
    elif "content-length" in headers:
        body = await reader.readexactly(int(headers["content-length"]))
    else:
        body, may_be_kept = await reader.read(), False
    return Response(status, headers, body), may_be_kept


async def read_chunks(reader: asyncio.StreamReader) -> bytes:
    chunks = []
    while size := int((await reader.readline()).partition(b";")[0], 16):
        chunks.append((await reader.readexactly(size + 2))[:-2])
    while (await reader.readline()).strip():  # trailers
        pass
    return b"".join(chunks)
