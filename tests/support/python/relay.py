# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP relay in front of one server. It records what clients send, and can delay, hang, be down or
answer itself. So a test can have an outage of its own on a server that it shares."""

import contextlib
import re
import socket
import threading
import time


def answer(status: int, body: str) -> bytes:
    """An HTTP response, for `intercept`."""
    head = f"HTTP/1.1 {status} No\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n"
    return (head + body).encode()


class Relay:
    def __init__(self, port: int):
        self.delay = 0.0  #: seconds that each piece of an answer takes
        #: Called with a client's bytes. If it returns an answer, the bytes are not forwarded.
        self.intercept = lambda data: None
        #: Called likewise, until it returns an offset. There all open connections fall silent.
        self.cut_before = None
        self._server = ("127.0.0.1", port)
        self._listener = socket.create_server(("127.0.0.1", 0), backlog=1024)
        self.port = self._listener.getsockname()[1]
        self.url = f"http://127.0.0.1:{self.port}"
        self._sockets: list[socket.socket] = []
        self._silent: set[socket.socket] = set()  # they forward nothing, and stay open
        self._received: list[bytearray] = []  # one for each connection
        self._passes_requests, self._passes_answers = threading.Event(), threading.Event()
        self.recover()
        threading.Thread(target=self._accept, daemon=True).start()

    def requests(self, pattern: str) -> list[str]:
        """The requests so far that match, each with its head and its body."""
        streams = [bytes(received).decode("latin-1") for received in list(self._received)]
        start = r"(?=(?:GET|POST) /\S* HTTP/1\.1\r\n)"
        requests = [request for stream in streams for request in re.split(start, stream)]
        return [request for request in requests if re.search(pattern, request, re.DOTALL)]

    def hang(self) -> None:
        """Accepts connections and requests, and passes nothing on."""
        self._passes_requests.clear()
        self.hold_answers()

    def hold_answers(self) -> None:
        self._passes_answers.clear()

    def go_down(self) -> None:
        """Closes all connections, and each new one as soon as it has sent something."""
        self._is_down = True
        end(*self._sockets)

    def recover(self) -> None:
        self._is_down = False
        self._passes_requests.set()
        self._passes_answers.set()

    def close(self) -> None:
        end(self._listener, *self._sockets)
        self.recover()
        for each in (self._listener, *self._sockets):
            each.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, server = self._listener.accept()[0], socket.socket()
                self._sockets += [client, server]
                server.connect_ex(self._server)  # if that fails, _copy() ends at once
                self._received.append(bytearray())
                for way in ((client, server, self._received[-1]), (server, client, None)):
                    threading.Thread(target=self._copy, args=way, daemon=True).start()

    def _copy(self, source: socket.socket, sink: socket.socket, record: bytearray | None) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (piece := source.recv(1 << 20)) and source not in self._silent:
                if record is None:
                    time.sleep(self.delay)
                    self._passes_answers.wait()
                else:
                    record += piece
                    self._passes_requests.wait()
                    if own_answer := self.intercept(piece):
                        source.sendall(own_answer)
                        break
                    if offset := self.cut_before and self.cut_before(piece):
                        self._silent.update(self._sockets)
                        piece, self.cut_before = piece[:offset], None
                if self._is_down:
                    break
                sink.sendall(piece)
        if source not in self._silent:
            end(source, sink)


def end(*sockets: socket.socket) -> None:
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
