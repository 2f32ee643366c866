# SPDX-License-Identifier: MIT
"""Asks the nodes of a cluster until one of them answers. Every request can be repeated: messages
have ids, and all other requests are idempotent."""

import json
import logging
import os
import random
import re
import ssl
import threading
import time
import weakref
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from pathlib import Path
from typing import Any

from ._wire import to_json

logger = logging.getLogger("dsmsg")


class Error(Exception):
    def __init__(self, reason: str, status: int = 0):
        super().__init__(reason)
        self.status = status  #: the HTTP status; 0 if there was no answer
        self.drafts: list[Any] = []  #: the messages that may not be stored; send them again


class Refused(Error):
    """The cluster refused the request, and would refuse it again."""


class Unavailable(Error):
    """There was no certain answer in time."""


class Cluster:
    def __init__(self, nodes: str = "", token: str = "", ca: str = ""):
        """Arguments default to DSMSG_NODES (else this machine), DSMSG_TOKEN and DSMSG_CA."""
        # The node that answered last comes first.
        self._nodes = read_nodes(nodes or os.getenv("DSMSG_NODES") or "8000,8001,8002")
        self._headers = {"Content-Type": "application/json"}
        if token := token or os.getenv("DSMSG_TOKEN", ""):
            if not re.fullmatch("[!-~]+", token):
                raise ValueError("the token must be one word, with nothing beside it")
            self._headers["Authorization"] = f"Bearer {token}"
        ca = ca or os.getenv("DSMSG_CA", "")
        authority = Path(ca).read_text("ascii", "ignore") if ca else None
        self._trust = ssl.create_default_context(cadata=authority)
        self._own = threading.local()  # each thread keeps a connection

    def request(self, method: str, path: str, body: Any = None, timeout: float = 30) -> Any:
        """The answer of any route of the HTTP API. The request may be sent several times.
        A `body` of bytes is JSON that is serialized already."""
        content = b"" if body is None else body
        if not isinstance(content, bytes):
            content = to_json(body).encode()
        patience = 10 + len(content) / 100_000  # nodes take 5 s, and a slow line 100 kB a second
        end = time.monotonic() + timeout
        said: dict[str, str] = {}  # the first reason of each node
        while True:
            for node in self._nodes:
                left = end - time.monotonic()
                if said and left <= 0:
                    raise Unavailable(f"no certain answer, ask again: {'; '.join(said.values())}")
                try:
                    answer = self._ask(node, (method, path, content), min(patience, left))
                    self._nodes = sorted(self._nodes, key=lambda other: other != node)
                    return answer
                except Unavailable as error:
                    logger.warning("%s; asking again", error)
                    said.setdefault(node, str(error))
            time.sleep(random.uniform(0.2, 1))

    def _ask(self, node: str, request: tuple[Any, ...], seconds: float) -> Any:
        try:
            status, answer = self._exchange(node, request, seconds)
        except (OSError, HTTPException, ValueError) as error:
            raise Unavailable(f"{node}: {error or type(error).__name__}") from error
        results = answer.get("results") or [answer]
        # "committed": on a majority of disks, if not on all that were asked for.
        if (status < 300 and answer) or "committed" in [one.get("outcome") for one in results]:
            return answer
        reason = results[0].get("reason") or answer.get("reason") or "is this a node of dsmsg?"
        if 400 <= status < 500 and status not in (408, 429):
            raise Refused(f"{reason} (HTTP {status})", status)
        raise Unavailable(f"{node}: {reason} (HTTP {status})", status)

    def _exchange(self, node: str, request: tuple[Any, ...], seconds: float) -> tuple[int, Any]:
        """Returns status and body. Uses this thread's kept connection, or opens a new one."""
        # Nodes close an idle connection after a minute, and a forked process must not share one.
        owner = (node, time.monotonic() // 30, os.getpid())
        kept, connection = vars(self._own).pop("kept", (None, None))
        if kept != owner or not connection.sock:
            scheme, _, host = node.partition("://")
            connection = HTTPConnection(host, timeout=2)
            if scheme == "https":
                connection = HTTPSConnection(host, timeout=2, context=self._trust)
            connection.connect()
            weakref.finalize(connection, connection.sock.close)
        connection.sock.settimeout(seconds)
        connection.request(*request, self._headers)
        response = connection.getresponse()
        text = response.read()
        self._own.kept = owner, connection
        leader = (response.headers["Location"] or node).removesuffix(request[1])
        if leader not in self._nodes:
            self._nodes.append(leader)  # so that the loop in request() tries the leader too
        return response.status, json.loads(text) if text.startswith(b"{") else {}


def read_nodes(text: str) -> list[str]:
    """The URLs in "https://a:8000,b:8000,8001": either all have https, or none. A port alone
    belongs to the host before it."""
    scheme = "https://" if "https://" in text else "http://"
    hosts = ["127.0.0.1"]
    for node in text.split(","):
        host = node.strip().removeprefix(scheme).rstrip("/")
        if host.isdigit():
            host = re.sub(r":\d+$", "", hosts[-1]) + ":" + host
        if not re.fullmatch(r"[\w.:[\]-]+", host):
            raise ValueError("write nodes as http://127.0.0.1:8000, without a path or a password")
        hosts.append(host)
    return [scheme + host for host in hosts[1:]]
