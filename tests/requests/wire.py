# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends generated requests and frames. A broken connection is an answer here, not an exception."""

import contextlib
import io
import json
import select
import time

from encoding import as_cbor, as_json, from_cbor, from_json
from links import BINARY, BROKEN, CLOSE, TEXT, UPGRADE, Link, frame_of
from request import HUNG_UP, NO_ANSWER, Answer

TIMEOUT_SECONDS = 120
# How long the test listens to a stream or a long poll. On a slow machine it sees less, which
# fails no check.
GLANCE_SECONDS = 0.01
_LAST_FRAME = {"type": "unsub", "sub": 424242}


class TolerantLink(Link):
    def __init__(self, port):
        super().__init__(port, {}, TIMEOUT_SECONDS)

    def send(self, method, target, content, headers):
        with contextlib.suppress(*BROKEN):  # a node may refuse a large request before its end
            self.begin(method, target, content or None, headers)
        return self

    def receive(self, *, wait=TIMEOUT_SECONDS, listen=GLANCE_SECONDS, until=None):
        """Hangs up after `wait` without an answer, and on a stream that is quiet for `listen`
        or has a whole event with the bytes `until`."""
        try:
            if self.socket is None:
                raise ConnectionError
            if wait < TIMEOUT_SECONDS and not select.select([self.socket], [], [], wait)[0]:
                self.close()
                return Answer(HUNG_UP)
            status, body, headers = self.answer()
            if (kind := headers.get("Content-Type", "")).startswith("text/event-stream"):
                body = self._stream(listen, until)
            by_name = {name.lower(): text for name, text in headers.items()}
            return Answer(status, body, kind, headers=by_name)
        except BROKEN:
            self.close()
            return Answer(NO_ANSWER)

    def _stream(self, listen, until):
        self.socket.settimeout(listen)
        body, end = b"", time.monotonic() + TIMEOUT_SECONDS
        with contextlib.suppress(*BROKEN):
            while len(body) < 2**16 and time.monotonic() < end and (more := self._response.read1()):
                body += more
                if until and b"\n\n" in body.partition(until)[2]:
                    break
        self.close()
        return body[: body.rfind(b"\n") + 1]


class _FrameLink(TolerantLink):
    """A WebSocket for one generated frame."""

    def __init__(self, request):
        super().__init__(request.node.port)
        self._request = request
        self._binary = request.operation.method == "CBOR"
        protocol = {"Sec-WebSocket-Protocol": "dsmsg.cbor"} if self._binary else {}
        self.send("GET", request.target(), None, request.headers() | protocol | UPGRADE)

    def receive(self, *, listen=GLANCE_SECONDS, **_):
        """Sends the frame. The answer has the node's frames, and the equivalent HTTP status."""
        frames = []
        with contextlib.closing(self):
            if (handshake := super().receive()).status != 101:
                return handshake
            try:
                self._talk(frames, listen)
            except ValueError as error:
                return Answer(400, malformed=str(error))
            except BROKEN:
                if not frames or self._request.operation.frame != "sub":
                    return Answer(NO_ANSWER)
        results = [result for frame in frames for result in frame.get("results", [])]
        results.sort(key=lambda result: result["ref"])
        others = [frame for frame in frames if frame["type"] not in ("hello", "ack")]
        body = json.dumps({"results": results, "frames": others}, separators=(",", ":"))
        return Answer(_status_of(others, results), body.encode(), "application/json", frames=frames)

    def _talk(self, frames, listen):
        """Reads all answers. The node answers in order, so _LAST_FRAME marks their end."""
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
            self.socket.settimeout(listen)
            self._read_until(frames, lambda: frames[-1]["type"] == "msg")

    def _send(self, data):
        with contextlib.suppress(ConnectionError):  # the frame that says why is still to be read
            self.socket.sendall(frame_of(BINARY if self._binary else TEXT, data))

    def _read_until(self, frames, enough):
        while not enough() and not (frames and frames[-1]["type"] == "close"):
            opcode, data = self.read_frame()
            if opcode == CLOSE:
                frames.append({"type": "close", "reason": data[2:].decode()})
            elif opcode in (TEXT, BINARY):
                frames.append(from_json(data) if opcode == TEXT else from_cbor(io.BytesIO(data)))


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
        return _FrameLink(request)
    link, method = link or TolerantLink(request.node.port), request.operation.method
    return link.send(method, request.target(), request.content(), request.headers())
