# SPDX-License-Identifier: GPL-3.0-or-later
"""HTTP, server-sent events and WebSockets for tests. Unlike a client, a link never retries."""

import contextlib
import http.client
import io
import json
import socket
import struct
from collections.abc import Mapping
from typing import Any, NamedTuple

from cluster import TIMEOUT_SECONDS

Json = dict[str, Any]
BROKEN = (OSError, http.client.HTTPException)  #: what a failed connection raises
UPGRADE = {"Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Version": "13",
           "Sec-WebSocket-Key": "A" * 22 + "=="}
TEXT, BINARY, CLOSE = 1, 2, 8  #: opcodes of WebSocket frames


def frame_of(opcode: int, data: bytes) -> bytes:
    """A client's WebSocket frame. The mask is 0, which leaves the bytes as they are."""
    if len(data) < 126:
        return struct.pack(">BBI", 0x80 | opcode, 0x80 | len(data), 0) + data
    layout, width = (">BBHI", 0xFE) if len(data) < 2**16 else (">BBQI", 0xFF)
    return struct.pack(layout, 0x80 | opcode, width, len(data), 0) + data


class Answer(NamedTuple):
    status: int
    data: bytes
    headers: http.client.HTTPMessage

    @property
    def text(self) -> str:
        return self.data.decode(errors="replace")

    @property
    def body(self) -> Any:
        return json.loads(self.text)

    @property
    def reason(self) -> str:
        return self.body["reason"]


class _Input(io.BufferedReader):
    """One buffer for all responses of a connection. HTTPResponse would open and close its own."""

    def makefile(self, _mode: str) -> "_Input":
        return self

    def close(self) -> None:
        pass


class Link:
    """One HTTP connection. A request opens it if it is closed. Requests may be pipelined."""

    def __init__(self, port: int, headers: Mapping[str, str], timeout: float = TIMEOUT_SECONDS):
        self._address, self._timeout = ("127.0.0.1", port), timeout
        self._headers = {"Content-Type": "application/json", **headers}
        self.socket = self._response = None

    def over(self, connected: socket.socket) -> "Link":
        """Uses a connection that the caller has opened, for example with TLS."""
        connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket, self._input = connected, _Input(connected.makefile("rb", buffering=0))
        return self

    def begin(self, method: str, path: str, body: Any = None, headers: Any = None) -> "Link":
        """Sends a request in one write. A dict goes as JSON."""
        if not self.socket:
            self.over(socket.create_connection(self._address, self._timeout))
        encoder, pieces = http.client.HTTPConnection(*self._address), []
        encoder.send = pieces.append
        data = json.dumps(body) if isinstance(body, dict) else body
        encoder.request(method, path, data, self._headers | (headers or {}))
        self._method = method
        self.socket.sendall(b"".join(pieces))
        return self

    def answer(self) -> Answer:
        """Reads the next answer. Of a stream it reads only the head; `event` reads the rest."""
        response = self._response = http.client.HTTPResponse(self._input, method=self._method)
        response.begin()
        if response.getheader("Content-Type", "").startswith("text/event-stream"):
            return Answer(response.status, b"", response.headers)
        data = response.read()
        if response.will_close:
            self.close()
        return Answer(response.status, data, response.headers)

    def ask(self, *request: Any) -> Answer:
        try:
            return self.begin(*request).answer()
        except BROKEN:
            self.close()
            raise

    def event(self) -> tuple[str, Json] | None:
        """The name and the data of the next event, or None at the end of the stream."""
        name = "message"
        try:
            while line := self._response.readline().decode():
                field, _, value = line.rstrip().partition(": ")
                if field == "data":
                    return name, json.loads(value)
                name = value if field == "event" else name
        except (ConnectionError, http.client.IncompleteRead):
            pass
        return None

    def read_frame(self) -> tuple[int, bytes]:
        """The opcode and the data of the next message, after a request with UPGRADE."""
        fragments = [self._read_fragment()]
        while not fragments[-1][0] & 0x80:
            fragments.append(self._read_fragment())
        return fragments[0][0] & 15, b"".join(data for _, data in fragments)

    def _read_fragment(self) -> tuple[int, bytes]:
        first, size = self._read(2)
        if size >= 126:
            size = int.from_bytes(self._read(2 if size == 126 else 8), "big")
        return first, self._read(size)

    def _read(self, size: int) -> bytes:
        if len(data := self._input.read(size)) < size:
            raise ConnectionResetError("the node has closed the connection")
        return data

    def close(self) -> None:
        for part in (self._response, self.socket and self._input.raw, self.socket):
            if part:
                part.close()
        self.socket = self._response = None


class WebSocket:
    """The JSON frames of /ws. `status` is 101 if the node has accepted the connection."""

    def __init__(self, port: int, headers: Mapping[str, str], path: str = "/ws") -> None:
        self._link = Link(port, {**UPGRADE, **headers})
        self.status, _, self.headers = self._link.ask("GET", path)
        self.hello = self.frame() if self.status == 101 else None

    def send(self, **frame: Any) -> None:
        self._link.socket.sendall(frame_of(TEXT, json.dumps(frame).encode()))

    def frame(self) -> Json | None:
        """The next text frame, or None when the node has closed the connection."""
        with contextlib.suppress(ConnectionError):
            while (frame := self._link.read_frame())[0] != CLOSE:
                if frame[0] == TEXT:
                    return json.loads(frame[1])
        return None

    def ask(self, **frame: Any) -> Json:
        self.send(**frame)
        return self.frame()

    def publish(self, *messages: Json) -> list[Json]:
        """The result of each. The connection must have no subscription with credit."""
        results = self.ask(type="pub", ref=1, messages=messages)["results"]
        while len(results) < len(messages):
            results += self.frame()["results"]
        return sorted(results, key=lambda result: result["ref"])

    def close(self) -> None:
        self._link.close()
