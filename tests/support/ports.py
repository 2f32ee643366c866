# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports for nodes, which must know each other's before they start, and come back on their own.

A test reserves a TCP port by binding the UDP port of the same number until its process ends.
The tests in C++ and JavaScript do the same, so no test takes the port of a node that is down.
"""

import contextlib
import random
import socket


def free_port() -> int:
    """Reserved, and below the ports that the kernel gives to outgoing connections."""
    while True:
        address = ("127.0.0.1", random.SystemRandom().randrange(15000, 32000))
        with socket.socket() as probe, socket.socket(type=socket.SOCK_DGRAM) as reservation:
            with contextlib.suppress(OSError):
                reservation.bind(address)
                probe.bind(address)
                reservation.detach()
                return address[1]
