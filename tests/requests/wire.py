# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests over HTTP and frames over a WebSocket."""

import contextlib
import http.client
import io
import json
import select
import socket
import struct
import time

from encoding import as_cbor, as_json, from_cbor, from_json
from request import HUNG_UP, NO_ANSWER, Answer

TIMEOUT_SECONDS = 120
# How long the test listens to a stream or a long poll. On a slow machine it sees less, which
# fails no check.
GLANCE_SECONDS = 0.01
_BROKEN = (OSError, http.client.HTTPException)
_LAST_FRAME = {"type": "unsub", "sub": 424242}


class Link:
    """A connection to a node, which is opened again when it has ended."""

    def __init__(self, port):
        self._connection = http.client.HTTPConnection("127.0.0.1", port, TIMEOUT_SECONDS)
        self._socket = None

    def send(self, method, target, content, headers):
        try:
            self._connection.request(method, target, content or None, headers)
        except _BROKEN:
            pass  # a node may refuse a large request before it has read all of it
        self._socket = self._connection.sock
        return self

    def receive(self, *, wait=TIMEOUT_SECONDS, listen=GLANCE_SECONDS, until=None):
        """Hangs up after `wait` without an answer, and on a stream that is quiet for `listen`
        or has a whole event with the bytes `until`."""
        try:
            if self._socket is None:
                raise ConnectionError
            if wait < TIMEOUT_SECONDS and not select.select([self._socket], [], [], wait)[0]:
                self.close()
                return Answer(HUNG_UP)
            response = self._connection.getresponse()
            kind = response.getheader("Content-Type", "")
            streams = kind.startswith("text/event-stream")
            body = self._stream(response, listen, until) if streams else response.read()
            return Answer(response.status, body, kind, headers=_by_name(response.headers))
        except _BROKEN:
            self.close()
            return Answer(NO_ANSWER)

    def _stream(self, response, listen, until):
        self._socket.settimeout(listen)
        body, end = b"", time.monotonic() + TIMEOUT_SECONDS
        with contextlib.suppress(*_BROKEN), response:
            while len(body) < 2**16 and time.monotonic() < end and (more := response.read1()):
                body += more
                if until and b"\n\n" in body.partition(until)[2]:
                    break
        self.close()
        return body[: body.rfind(b"\n") + 1]

    def close(self):
        self._connection.close()


class WebSocket:
    def __init__(self, request):
        self._request = request
        self._binary = request.operation.method == "CBOR"
        self._socket = socket.create_connection(("127.0.0.1", request.node.port), TIMEOUT_SECONDS)
        self._socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._input = self._socket.makefile("rb")
        headers = {
            **request.headers(),
            **({"Sec-WebSocket-Protocol": "dsmsg.cbor"} if self._binary else {}),
            "Host": "127.0.0.1",
            "Upgrade": "websocket",
            "Connection": "Upgrade",
            "Sec-WebSocket-Version": "13",
            "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==",
        }
        lines = [f"GET {request.target()} HTTP/1.1", *map(": ".join, headers.items()), "", ""]
        self._socket.sendall("\r\n".join(lines).encode())

    def receive(self, *, listen=GLANCE_SECONDS, **_):
        """Sends the frame. The answer has the node's frames, and a status as of HTTP."""
        frames = []
        with self._socket, self._input:
            try:
                status = int(self._read(13)[9:])
                self._input.readline()
                headers = http.client.parse_headers(self._input)
                if status != 101:
                    body = self._read(int(headers.get("Content-Length", 0)))
                    kind = headers.get("Content-Type", "")
                    return Answer(status, body, kind, headers=_by_name(headers))
                self._talk(frames, listen)
            except ValueError as error:
                return Answer(400, malformed=str(error))
            except _BROKEN:
                if not frames or self._request.operation.frame != "sub":
                    return Answer(NO_ANSWER)
        results = [result for frame in frames for result in frame.get("results", [])]
        results.sort(key=lambda result: result["ref"])
        others = [frame for frame in frames if frame["type"] not in ("hello", "ack")]
        body = json.dumps({"results": results, "frames": others}, separators=(",", ":"))
        return Answer(_status_of(others, results), body.encode(), "application/json", frames=frames)

    def _talk(self, frames, listen):
        """Until the last frame is answered, which the node does in order, and each message."""
        encode = as_cbor if self._binary else as_json
        frame, kind = self._request.body, self._request.operation.frame
        if kind in ("credit", "unsub"):
            self._send(encode({"type": "sub", "sub": 1, "after": "s:0", "credit": 1}))
        self._send(self._request.content())
        self._send(encode(_LAST_FRAME))
        self._read_until(frames, lambda: frames and frames[-1].get("sub") == _LAST_FRAME["sub"])
        frames[:] = [one for one in frames if one.get("sub") != _LAST_FRAME["sub"]]
        if any(one["type"] in ("error", "close") for one in frames):
            return
        if kind == "pub":
            count = len(frame.get("messages") or [None])
            self._read_until(
                frames, lambda: frames[-1]["type"] == "error"
                or sum(len(one.get("results", [])) for one in frames) >= count)
        elif kind == "sub":
            self._socket.settimeout(listen)
            self._read_until(frames, lambda: frames[-1]["type"] == "msg")

    def _send(self, data):
        """The mask is 0, which leaves the bytes as they are."""
        size = len(data)
        head = bytes([0x82 if self._binary else 0x81])
        if size < 126:
            head += bytes([0x80 | size])
        elif size < 2**16:
            head += struct.pack(">BH", 0xFE, size)
        else:
            head += struct.pack(">BQ", 0xFF, size)
        with contextlib.suppress(ConnectionError):  # the frame that says why is still to be read
            self._socket.sendall(head + bytes(4) + data)

    def _read(self, size):
        data = self._input.read(size)
        if len(data) < size:
            raise ConnectionError
        return data

    def _read_until(self, frames, enough):
        while not enough() and not (frames and frames[-1]["type"] == "close"):
            first, size = self._read(2)
            if size >= 126:
                size = int.from_bytes(self._read(2 if size == 126 else 8), "big")
            data, opcode = self._read(size), first & 15
            if opcode == 8:
                frames.append({"type": "close", "reason": data[2:].decode()})
            elif opcode in (1, 2):
                frames.append(_frame_in(opcode, data))


def _by_name(headers):
    return {name.lower(): text for name, text in headers.items()}


def _frame_in(opcode, data):
    return from_json(data) if opcode == 1 else from_cbor(io.BytesIO(data))


def _status_of(frames, results):
    if any(frame["type"] in ("error", "close") for frame in frames):
        return 400
    statuses = {result["status"] for result in results}
    if not results or "ok" in statuses:
        return 200
    if "error" in statuses:
        return 307 if any(result.get("leader_url") for result in results) else 503
    return 400


def begin(request, link=None):
    """Sends the request, by default on a connection of its own. receive() gives the answer."""
    if request.operation.frame:
        with contextlib.suppress(OSError):
            return WebSocket(request)
        return Link(request.node.port)
    link, method = link or Link(request.node.port), request.operation.method
    return link.send(method, request.target(), request.content(), request.headers())
