# SPDX-License-Identifier: MIT
"""The settings with which a client reaches a cluster: nodes, token and certificate authority."""

import asyncio
import os
import re
import ssl
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ._addresses import for_token, read_nodes
from ._background import in_thread
from ._errors import Unavailable, logger

DEFAULT_NODES = "8000,8001,8002"


class Access:
    def __init__(self, nodes: str, token: str | Callable[[], str], ca: str | Path):
        self.minimal_routes: tuple[str, ...] = ()  #: ends of the paths whose answers may be short
        self._token = token or os.getenv("DSMSG_TOKEN") or ""
        self._last = self._read_token()  # a wrong token fails here, and not with the first request
        self._is_failing = False
        ca = ca or os.getenv("DSMSG_CA", "")
        self._authority = Path(ca).read_text("ascii", "ignore") if ca else None
        self.nodes = read_nodes(
            nodes or os.getenv("DSMSG_NODES") or DEFAULT_NODES,
            has_ca=bool(ca), has_token=bool(self._token)
        )
        self._cluster_id = ""  # of the cluster that answered first, or of its restore
        self._trusts: dict[int, ssl.SSLContext] = {}
        self.trust()  # a wrong file fails here, too

    def __getstate__(self) -> dict[str, Any]:
        return vars(self) | {"_trusts": {}}

    def trust(self) -> ssl.SSLContext:
        """One context for each process, because its lock may be held during a fork."""
        if (pid := os.getpid()) not in self._trusts:
            context = ssl.create_default_context(cadata=self._authority)
            context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # `ca` may be an intermediate
            self._trusts[pid] = context
        return self._trusts[pid]

    def secured(self, learned: str) -> str:
        """The URL at which to contact a node that the cluster has named."""
        return for_token(learned, self.nodes) if self._token else learned

    def expected_cluster(self) -> str:
        """A node of any other cluster refuses a request that names this one."""
        return self._cluster_id or "any"

    def note_cluster(self, expected: str, told: str) -> bool:
        """Notes the id in the answer to a request that named `expected`. False if another cluster
        has answered first, so that this answer must not be used."""
        if told in ("", expected):
            return True
        if expected == self.expected_cluster():
            self._cluster_id = told
        return told == self._cluster_id

    def fixed_token(self) -> str | None:
        """None for a function, which may block and so needs a thread of its own."""
        return None if callable(self._token) else self._last

    async def token(self, timeout: float) -> str:
        if not callable(self._token):
            return self._last
        try:
            return await asyncio.wait_for(in_thread(self._current_token), timeout)
        except asyncio.TimeoutError:
            raise Unavailable("the token function timed out") from None

    def _current_token(self) -> str:
        """A file that is being replaced may be missing or empty for a moment."""
        try:
            self._last, self._is_failing = self._read_token() or self._last, False
        except Exception as error:
            if not self._is_failing:
                logger.warning("the token function failed; keeping the previous token: %s", error)
            self._is_failing = True
        return self._last

    def _read_token(self) -> str:
        token = self._token() if callable(self._token) else self._token
        if not isinstance(token, str):
            raise TypeError("the token must be a str, or a function such as Path(...).read_text")
        if not re.fullmatch("[!-~]*", token.strip()):
            raise ValueError("the token must be one word of printable ASCII characters")
        return token.strip()
