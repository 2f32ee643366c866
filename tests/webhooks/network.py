# SPDX-License-Identifier: GPL-3.0-or-later
"""A name server and a proxy on the loopback, which lead only to the test's receivers."""

import contextlib
import http.client
import select
import socket
import socketserver
import struct
import threading
from unittest import TestCase


def serve(test: TestCase, server: socketserver.BaseServer) -> str:
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    test.addCleanup(server.server_close)
    test.addCleanup(server.shutdown)
    return f"127.0.0.1:{server.server_address[1]}"


class NameServer(socketserver.UDPServer):
    """Is silent about names that begin with "slow", denies "absent", and else says 127.0.0.1."""

    def __init__(self, test: TestCase) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self.asked: set[bytes] = set()
        self.address = serve(test, self)

    def finish_request(self, request: tuple[bytes, socket.socket], client: tuple[str, int]) -> None:
        query = request[0]
        question = query[12:query.index(0, 12) + 5]
        name = question[1:1 + question[0]]
        self.asked.add(name)
        flags = 0x8183 if name == b"absent" else 0x8180
        count = int(name != b"absent" and question[-3] == 1)  # of the type A
        record = struct.pack("!HHHIH4B", 0xC00C, 1, 1, 60, 4, 127, 0, 0, 1)
        if not name.startswith(b"slow"):
            head = query[:2] + struct.pack("!5H", flags, 1, count, 0, 0)
            self.socket.sendto(head + question + record * count, client)


class Proxy(socketserver.ThreadingTCPServer):
    """Makes tunnels to `ports` for the user u with the password "hidden"."""

    daemon_threads = True

    def __init__(self, test: TestCase, *ports: int) -> None:
        super().__init__(("127.0.0.1", 0), socketserver.BaseRequestHandler)
        self._ports = {f"127.0.0.1:{port}": port for port in ports}
        self.asked: list[str] = []
        self.address = serve(test, self)

    def finish_request(self, near: socket.socket, _: tuple[str, int]) -> None:
        with near.makefile("rb") as head:
            self.asked.append(target := head.readline().decode().split()[1])
            login = http.client.parse_headers(head)["Proxy-Authorization"]
        status = 407 if login != "Basic dTpoaWRkZW4=" else 200 if target in self._ports else 403
        near.sendall(b"HTTP/1.1 %d hidden\r\n\r\n" % status)
        if status != 200:
            return
        with socket.create_connection(("127.0.0.1", self._ports[target])) as far:
            with contextlib.suppress(OSError):
                while data := (ready := select.select([near, far], [], [])[0][0]).recv(65536):
                    (far if ready is near else near).sendall(data)
