# SPDX-License-Identifier: MIT
"""Asks the nodes of a cluster until one of them answers. Every request can be repeated: messages
have ids, and all other requests are idempotent.

A slow answer can be right, as for a long poll. So a node counts as hung only when it does not
answer /livez on a second connection either."""

import asyncio
import math
import random
import re
from contextlib import closing, suppress
from typing import Any, NamedTuple, TypeAlias

from ._access import Access
from ._addresses import HOST
from ._background import spawn
from ._clock import monotonic
from ._errors import NO_ROOM, Limited, Refused, Unavailable, logger
from ._http import Connections, Exchange, Response
from ._json import read_answer, to_json

WARNING_PAUSE = 10  #: seconds until the same failure of a node is logged again
Request: TypeAlias = tuple[str, str, bytes]  #: method, path and body


class Attempts:
    """The deadline of a request, and the failures of its attempts so far."""

    def __init__(self, timeout: float):
        self.end = monotonic() + timeout
        self.silence = max(0.05, min(1, timeout / 3))  #: seconds after which a node counts as hung
        self.said: dict[str, str] = {}  #: the first failure reason of each node, or its 429
        self.status = 0
        self.code = ""  #: of the last refusal
        self.full: Unavailable | None = None  #: the last answer 507: a full disk, or a limit

    def continue_from(self, earlier: "Attempts") -> None:
        self.said, self.status, self.code = dict(earlier.said), earlier.status, earlier.code
        self.silence = max(self.silence, earlier.silence)

    def left(self) -> float:
        return self.end - monotonic()

    def error(self) -> Unavailable:
        reasons = "; ".join(self.said.values()) or "no node responded in time"
        return Unavailable(f"no definite response, retry: {reasons}", self.status, code=self.code)


class Node:
    def __init__(self, url: str, access: Access):
        self.url = url
        self.requests = Connections(url, access.trust)
        self._probes = Connections(url, access.trust)  # no token: probes must not use up its limits
        self._probe: asyncio.Task[None] | None = None
        self._heard = -math.inf  # when the last probe ended
        self._warning = "", -math.inf  # the last one, and its time

    def warn(self, text: str) -> None:
        """Suppresses repeats: in an outage every request fails for the same reason."""
        if text != self._warning[0] or monotonic() > self._warning[1] + WARNING_PAUSE:
            self._warning = text, monotonic()
            logger.warning("%s", text)

    def close(self) -> None:
        if self._probe:
            self._probe.cancel()
        self.requests.close()
        self._probes.close()

    async def watch(self, exchange: "asyncio.Task[Any]", began: float, silence: float) -> None:
        """Returns when the exchange has ended, or the node has hung for `silence` seconds."""
        await asyncio.wait([exchange], timeout=began + silence / 2 - monotonic())
        while not exchange.done():
            if monotonic() - self._heard > silence / 2:
                if not self._probe or self._probe.done():
                    self._probe = spawn(self._ask_whether_alive())
                ended, _ = await asyncio.wait(
                    [exchange, self._probe], timeout=silence / 2, return_when="FIRST_COMPLETED"
                )
                if not ended:
                    return
            await asyncio.wait([exchange], timeout=silence)

    async def _ask_whether_alive(self) -> None:
        probe = Exchange(self._probes, "GET", "/livez", b"")
        with closing(probe), suppress(asyncio.TimeoutError):
            await asyncio.wait_for(probe.finish(), 10)
        if probe.response:
            self._heard = monotonic()


class Begun(NamedTuple):
    """A first attempt that another thread has begun."""

    node: Node
    exchange: Exchange


class Cluster:
    def __init__(self, access: Access):
        self.access = access
        # The node that answered last comes first, and one that hung comes last.
        self._nodes = [Node(url, access) for url in access.nodes]

    def close(self) -> None:
        for node in self._nodes:
            node.close()

    async def request(
        self, method: str, path: str, body: Any, timeout: float, *, waits_if_full: bool = True
    ) -> Any:
        """A `body` of bytes is JSON that is serialized already."""
        if not re.fullmatch("[A-Za-z]+ [!-~]+", f"{method} {path}"):
            raise ValueError("the path must be ASCII without whitespace; use urllib.parse.quote")
        content = b"" if body is None else body
        if not isinstance(content, bytes):
            content = to_json(body).encode()
        attempts = Attempts(timeout)
        while not (answer := await self.ask_each(method, path, content, attempts)):
            if attempts.full and not waits_if_full:
                raise attempts.full
            await asyncio.sleep(min(pause(), attempts.left()))
            if attempts.left() <= 0:
                raise attempts.error()
        return answer

    def begin(self, method: str, path: str, body: bytes) -> Begun | None:
        """Any thread may call this. None if the request would have to wait, for a connection or
        for the token function."""
        if (token := self.access.fixed_token()) is None:
            return None
        for node in self._nodes[:1]:  # a list is empty while another thread sorts it
            exchange = self._new_exchange(node, (method, path, body), token)
            return Begun(node, exchange) if exchange.connection else None
        return None

    def is_own(self, exchange: Exchange, response: Response) -> bool:
        """Any thread may call this. False if the answer is from another cluster."""
        told = response.headers.get("x-dsmsg-cluster-id", "")
        return self.access.note_cluster(exchange.cluster, told)

    async def ask_each(
        self, method: str, path: str, body: bytes, attempts: Attempts, begun: Begun | None = None
    ) -> Any:
        """Asks each node at most once. Returns the first answer, or None."""
        asked: list[Node] = []
        while node := next((node for node in self._nodes if node not in asked), None):
            if not begun and attempts.left() <= 0:
                break
            node, exchange = begun or (node, None)
            begun = None
            asked.append(node)
            try:
                answer = await self._ask(node, (method, path, body), attempts, exchange)
                if self._nodes[0] is not node:
                    self._nodes.sort(key=lambda other: other is not node)
                return answer
            except Limited as limit:
                logger.warning("%s; retrying in %g s", limit, limit.seconds)
                attempts.said[node.url], attempts.status = str(limit), limit.status
                attempts.code = limit.code
                await asyncio.sleep(min(limit.seconds, attempts.left()))
            except Unavailable as error:
                # A redirect is no problem, and after the timeout the caller gets the error.
                if error.status != 307 and attempts.left() > 0:
                    node.warn(f"{error}; retrying")
                attempts.said.setdefault(node.url, str(error))
                attempts.code = error.code or attempts.code
                attempts.full = error if error.status == 507 else attempts.full
        attempts.silence = min(10, attempts.silence * 2)  # the network may be slow, not the nodes
        return None

    async def _ask(
        self, node: Node, request: Request, attempts: Attempts, exchange: Exchange | None
    ) -> Any:
        token = await self.access.token(attempts.left())
        with closing(exchange or self._new_exchange(node, request, token)) as exchange:
            response = await self._response(node, exchange, len(request[2]), attempts)
        if not self.is_own(exchange, response):
            raise Unavailable(f"{node.url}: this node belongs to another cluster than the one that "
                              "answered first")
        status, answer = response.status, read_answer(response.body)
        if is_accepted(status, answer):
            return answer
        results = answer.get("results") or [answer]
        cause = next((one for one in results if one.get("reason_code") == NO_ROOM), results[0])
        reason = cause.get("reason") or answer.get("reason") or "is this a dsmsg node?"
        code = cause.get("reason_code") or answer.get("code", "")
        if leader := response.headers.get("location", "").removesuffix(request[1]):
            self._prefer(leader)
        if status == 429:
            seconds = response.headers.get("retry-after", "")
            raise Limited(f"{node.url}: {reason} (HTTP 429)", seconds)
        if status == 401 and token != await self.access.token(attempts.left()):
            raise Unavailable(f"{node.url}: the token was rotated during the request", status)
        if (400 <= status < 500 and status != 408) or (status >= 500 and code == NO_ROOM):
            raise Refused(f"{reason} (HTTP {status})", status, answer, code)
        raise Unavailable(f"{node.url}: {reason} (HTTP {status})", status, answer, code)

    def _new_exchange(self, node: Node, request: Request, token: str) -> Exchange:
        minimal = request[1].partition("?")[0].endswith(self.access.minimal_routes)
        cluster = self.access.expected_cluster()
        return Exchange(node.requests, *request, token, minimal=minimal, cluster=cluster)

    async def _response(
        self, node: Node, exchange: Exchange, size: int, attempts: Attempts
    ) -> Response:
        # A node may take 5 s, and a slow link carries 100 kB a second.
        end = min(exchange.began + 10 + size / 100_000, attempts.end)
        # Leaving the only node would gain nothing.
        silence = attempts.silence if len(self._nodes) > 1 else math.inf
        await exchange.go_on(min(end, exchange.began + silence / 2))  # most need no task or watch
        if not exchange.response and not exchange.failure:
            rest = spawn(exchange.finish())
            timer = asyncio.get_running_loop().call_at(end, rest.cancel)
            try:
                await node.watch(rest, exchange.began, silence)
            finally:
                timer.cancel()
                is_cut_off = rest.cancel() or rest.cancelled()
            if is_cut_off:
                self._nodes.sort(key=lambda other: other is node)
                raise Unavailable(f"{node.url}: timed out")
            rest.result()
        if not exchange.response:
            raise Unavailable(f"{node.url}: {exchange.failure}")
        return exchange.response

    def _prefer(self, url: str) -> None:
        if re.fullmatch(f"https?://{HOST}", url):
            url = self.access.secured(url)
            if all(node.url != url for node in self._nodes):
                self._nodes.append(Node(url, self.access))
            self._nodes.sort(key=lambda node: node.url != url)


def is_accepted(status: int, answer: dict[str, Any]) -> bool:
    if status < 300 and answer:
        return True
    # "committed": on a majority of disks, if not on all that were asked for.
    return any(one.get("outcome") == "committed" for one in answer.get("results") or [answer])


def pause() -> float:
    """Seconds until the nodes are asked again, with jitter to spread the load of clients."""
    return random.uniform(0.2, 1)
