# SPDX-License-Identifier: GPL-3.0-or-later
"""A relay between a bridge and a server. It can fall silent, hold data back, or answer itself."""

import contextlib
import socket
import threading


def answer(status, body):
    """A response of HTTP, for `intercept`."""
    head = f"HTTP/1.1 {status} No\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n"
    return (head + body).encode()


class Relay:
    def __init__(self, port):
        self._target = ("127.0.0.1", port)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]
        self._sockets, self._silent = [], set()
        # Called with the client's bytes. If it returns an answer, the bytes are not forwarded.
        self.intercept = lambda data: None
        # Called likewise. At the offset that it returns, all connections fall silent, only once.
        self.cut_before = None
        threading.Thread(target=self._accept, daemon=True).start()

    def fall_silent(self):
        """Stops forwarding on the current connections, without closing them."""
        self._silent.update(self._sockets)

    def close(self):
        for end in (self._listener, *self._sockets):
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)
            end.close()

    def _accept(self):
        with contextlib.suppress(OSError):
            while True:
                client = self._listener.accept()[0]
                server = socket.socket()
                self._sockets += [client, server]
                server.connect_ex(self._target)  # if that fails, the pumps end
                for ends in ((client, server, True), (server, client, False)):
                    threading.Thread(target=self._pump, args=ends, daemon=True).start()

    def _pump(self, source, sink, is_client):
        with contextlib.suppress(OSError):
            while (data := source.recv(1 << 20)) and source not in self._silent:
                if answer := is_client and self.intercept(data):
                    source.sendall(answer)
                    break
                if place := is_client and self.cut_before and self.cut_before(data):
                    self.fall_silent()
                    data, self.cut_before = data[:place], None
                sink.sendall(data)
            if source not in self._silent:
                sink.shutdown(socket.SHUT_RDWR)
