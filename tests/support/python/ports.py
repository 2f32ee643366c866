# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports for nodes, which must know each other's before they start, and come back on their own.

A test reserves a port by binding the UDP port 32768 above it until its process ends. The UDP port
of the same number stays free, because Caddy needs it for HTTP/3. The tests in C++ and JavaScript
do the same, so no test takes the port of a node that is down.
"""

import contextlib
import random
import socket


def free_port() -> int:
    """Reserved, and below the ports that the kernel gives to outgoing connections."""
    while True:
        port = random.SystemRandom().randrange(15000, 32000)
        with socket.socket() as probe, socket.socket(type=socket.SOCK_DGRAM) as reservation:
            with contextlib.suppress(OSError):
                reservation.bind(("127.0.0.1", port + 32768))
                probe.bind(("127.0.0.1", port))
                reservation.detach()
                return port


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0
