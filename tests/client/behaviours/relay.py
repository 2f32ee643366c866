# SPDX-License-Identifier: GPL-3.0-or-later
"""A TCP relay in front of one node. It records what a client sends, and can delay, hang or be down.
So a row can have an outage of its own on a cluster that it shares with other rows."""

import contextlib
import re
import socket
import threading
import time


class Relay:
    def __init__(self, node: str):
        self.delay = 0.0  #: seconds that each piece of an answer takes
        self._node = ("127.0.0.1", int(node.rpartition(":")[2]))
        self._listener = socket.create_server(("127.0.0.1", 0), backlog=1024)
        self.url = f"http://127.0.0.1:{self._listener.getsockname()[1]}"
        self._sockets: list[socket.socket] = []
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
                client, node = self._listener.accept()[0], socket.create_connection(self._node)
                self._sockets += [client, node]
                self._received.append(bytearray())
                for way in ((client, node, self._received[-1]), (node, client, None)):
                    threading.Thread(target=self._copy, args=way, daemon=True).start()

    def _copy(self, source: socket.socket, sink: socket.socket, record: bytearray | None) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while piece := source.recv(1 << 20):
                if record is None:
                    time.sleep(self.delay)
                    self._passes_answers.wait()
                else:
                    record += piece
                    self._passes_requests.wait()
                if self._is_down:
                    break
                sink.sendall(piece)
        end(source, sink)


def end(*sockets: socket.socket) -> None:
    for each in sockets:
        with contextlib.suppress(OSError):
            each.shutdown(socket.SHUT_RDWR)
