# SPDX-License-Identifier: GPL-3.0-or-later
"""Connections to a node that repeat nothing and hide nothing: HTTP, events and WebSockets."""

import http.client
import json
import socket
import struct
from collections.abc import Mapping
from typing import Any, NamedTuple

from cluster import TIMEOUT_SECONDS

Json = dict[str, Any]


class Answer(NamedTuple):
    status: int
    text: str
    headers: http.client.HTTPMessage

    @property
    def body(self) -> Any:
        return json.loads(self.text)

    @property
    def reason(self) -> str:
        return self.body["reason"]


class Link:
    """One HTTP connection. Of a stream, the answer is only the head; `event` reads the rest."""

    def __init__(self, port: int, headers: Mapping[str, str]) -> None:
        self._connection = http.client.HTTPConnection("127.0.0.1", port, TIMEOUT_SECONDS)
        self._headers = {"Content-Type": "application/json", **headers}
        self._response: http.client.HTTPResponse | None = None

    @property
    def socket(self) -> socket.socket:
        return self._connection.sock

    def begin(self, method: str, path: str, body: Json | bytes | None = None) -> "Link":
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        self._connection.request(method, path, data, self._headers)
        return self

    def answer(self) -> Answer:
        response = self._response = self._connection.getresponse()
        streams = response.getheader("Content-Type", "").startswith("text/event-stream")
        text = "" if streams else response.read().decode(errors="replace")
        return Answer(response.status, text, response.headers)

    def ask(self, *request: Any) -> Answer:
        return self.begin(*request).answer()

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

    def close(self) -> None:
        if self._response:
            self._response.close()
        self._connection.close()


class WebSocket:
    """`status` is 101 if the node has accepted it."""

    def __init__(self, port: int, headers: Mapping[str, str], path: str = "/ws") -> None:
        self._socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._input = self._socket.makefile("rb")
        upgrade = {"Host": "127.0.0.1", "Upgrade": "websocket", "Connection": "Upgrade",
                   "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "A" * 22 + "==", **headers}
        lines = [f"GET {path} HTTP/1.1", *map(": ".join, upgrade.items()), "", ""]
        self._socket.sendall("\r\n".join(lines).encode())
        self.status = int(self._input.readline().split()[1])
        self.headers = http.client.parse_headers(self._input)
        self.hello = self.frame() if self.status == 101 else None

    def send(self, **frame: Any) -> None:
        """The mask is 0, which leaves the bytes as they are."""
        data = json.dumps(frame).encode()
        self._socket.sendall(self._head(len(data)) + bytes(4) + data)

    @staticmethod
    def _head(size: int) -> bytes:
        return bytes([0x81, 0x80 | size]) if size < 126 else struct.pack(">BBH", 0x81, 0xFE, size)

    def frame(self) -> Json | None:
        """The next text frame, or None when the node has closed the connection."""
        try:
            while len(head := self._input.read(2)) == 2 and head[0] & 15 != 8:
                width = {126: 2, 127: 8}.get(head[1])
                size = int.from_bytes(self._input.read(width), "big") if width else head[1]
                data = self._input.read(size)
                if head[0] & 15 == 1:
                    return json.loads(data)
        except ConnectionError:
            pass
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
        self._input.close()
        self._socket.close()
