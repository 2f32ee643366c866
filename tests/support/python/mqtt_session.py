# SPDX-License-Identifier: GPL-3.0-or-later
"""A connected MQTT client, for the suites of HTTP routes that need a session to exist."""

import socket

from cluster import TIMEOUT_SECONDS


def open_session(port, client_id, token):
    """Returns its socket."""
    texts = b"".join(bytes([0, len(text)]) + text.encode() for text in (client_id, "", token))
    body = b"\0\4MQTT\4\xc2\0\0" + texts
    link = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
    link.sendall(bytes([0x10, len(body)]) + body)
    if (answer := link.recv(4)) != b"\x20\2\0\0":
        raise AssertionError(f"the answer to CONNECT is {answer}")
    return link
