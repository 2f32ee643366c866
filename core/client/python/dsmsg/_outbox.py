# SPDX-License-Identifier: MIT
"""Sends the messages of all calls in batches. One request is in flight for each value of `ack`,
which keeps the order of the calls. Calls that come meanwhile form the next request. A graph has
requests of its own, and waits for all earlier calls, because they may have its predecessors.

A call that finds the outbox empty makes its request itself (_direct.py). It joins a lane only if
that request does not succeed at once, or if another call comes meanwhile."""

import asyncio
from itertools import count
from typing import Any

from ._background import spawn, wait_for_event
from ._clock import monotonic
from ._cluster import Attempts, Begun, Cluster, pause
from ._direct import Direct
from ._errors import Refused
from ._parcel import BATCH_BYTES, BATCH_COUNT, Company, Parcel, batch_json

RESUME_SECONDS = 0.005  #: the longest wait for the callers of a batch to resume
NEEDS_GRAPHS = "jobs that wait for others need release 1.2 on every node; upgrade the cluster"


def graph_refusal(refusal: Refused) -> Refused:
    if refusal.status not in (404, 405):
        return refusal
    return Refused(f"{NEEDS_GRAPHS} (HTTP {refusal.status})", refusal.status, code=refusal.code)


class Lane:
    """The calls with one value of `ack`, each with its place among all calls."""

    def __init__(self) -> None:
        self.parcels: dict[Parcel, int] = {}
        self.changed = asyncio.Event()
        self.attempts = Attempts(1)  #: of the last request
        self.direct: tuple[Parcel, Direct] | None = None  #: a request that a caller still has


class Outbox:
    def __init__(self, cluster: Cluster):
        self.cluster = cluster
        self._lanes: dict[str, Lane] = {}
        # Calls that are in no lane yet. Only the first can be direct. All threads use the list,
        # by single operations: a signal handler may send, and would wait for a lock for ever.
        self._arriving: list[Parcel] = []
        self._places = count()
        self.answered = 0.0  #: when the cluster last stored a message

    # Any thread may call the next two methods.

    def announce(self, parcel: Parcel) -> bool:
        """Keeps later calls from overtaking this one. Returns whether it is the only call."""
        self._arriving.append(parcel)
        return len(self._arriving) == 1 and not self._lanes

    def withdraw(self, parcel: Parcel) -> bool:
        """True for only one thread. That decides who ends a direct call."""
        try:
            self._arriving.remove(parcel)
        except ValueError as error:
            if "list.remove" not in str(error):  # a signal handler has raised it
                raise
            return False
        return True

    def parcels(self) -> list[Parcel]:
        self._adopt_direct_call()
        return [parcel for lane in self._lanes.values() for parcel in lane.parcels]

    def add(self, parcel: Parcel) -> None:
        if parcel.direct:
            return self._take_from_caller(parcel, parcel.direct)
        self._adopt_direct_call()
        self._enlist(parcel, self._lane(parcel.path))
        if self._arriving:
            self.withdraw(parcel)

    def remove(self, parcel: Parcel) -> None:
        if parcel.direct:
            self._take_from_caller(parcel, parcel.direct)  # later calls still wait for its request
        if lane := self._lanes.get(parcel.path):
            if lane.parcels.pop(parcel, None) is not None:
                return
        self.withdraw(parcel)

    def last_attempts(self, parcel: Parcel) -> Attempts:
        return self._lanes[parcel.path].attempts

    def _lane(self, path: str) -> Lane:
        if not (lane := self._lanes.get(path)):
            lane = self._lanes[path] = Lane()
            spawn(self._send_all(path, lane))
        return lane

    def _enlist(self, parcel: Parcel, lane: Lane) -> None:
        parcel.set_timer()
        lane.parcels[parcel] = next(self._places)
        lane.changed.set()

    def _adopt_direct_call(self) -> None:
        for parcel in self._arriving[:1]:
            if parcel.direct:
                lane = self._lane(parcel.path)  # first, or a caller might find the outbox empty
                if self.withdraw(parcel):
                    lane.direct = parcel, parcel.direct
                    self._enlist(parcel, lane)

    def _take_from_caller(self, parcel: Parcel, direct: Direct) -> None:
        direct.is_left = True
        self._adopt_direct_call()
        if lane := self._lanes.get(parcel.path):
            lane.changed.set()

    async def _send_all(self, path: str, lane: Lane) -> None:
        while lane.parcels or lane.direct:
            lane.changed.clear()
            batch, begun = {} if lane.direct else self._next_batch(lane), None
            if lane.direct and lane.direct[1].take_over():
                (parcel, direct), lane.direct = lane.direct, None
                batch, begun = {parcel: parcel.next_texts(BATCH_COUNT, BATCH_BYTES)}, direct.rest()
            if not batch:
                await wait_for_event(lane.changed, 0.02)
                continue
            try:
                await self._send(path, lane, batch, begun)
            except Exception as error:  # from the token function, or a malformed answer
                for parcel in batch.keys() & lane.parcels.keys():
                    parcel.fail(error)
        del self._lanes[path]

    def _next_batch(self, lane: Lane) -> dict[Parcel, list[bytes]]:
        batch: dict[Parcel, list[bytes]] = {}
        most, room, now = BATCH_COUNT, BATCH_BYTES, monotonic()
        # For each key, the place of the first call that later calls must not overtake.
        barriers: dict[tuple[str, str], int] = {}
        for other in self._lanes.values():
            for parcel, place in other.parcels.items() if other is not lane else ():
                barriers |= {key: min(place, barriers.get(key, place)) for key in parcel.keys}
        for parcel, place in lane.parcels.items():
            if parcel.is_graph:
                is_due = parcel.rests_until <= now and self._is_first(place)
                return {parcel: parcel.next_part()} if is_due else batch
            is_held = any(barriers.get(key, place) < place for key in parcel.keys)
            if is_held or parcel.rests_until:
                barriers |= {key: min(place, barriers.get(key, place)) for key in parcel.keys}
            if is_held or parcel.rests_until > now:
                continue
            if (parcel.goes_alone and batch) or not (texts := parcel.next_texts(most, room)):
                break
            batch[parcel] = texts
            most, room = most - len(texts), room - sum(map(len, texts))
            if parcel.goes_alone or len(texts) < parcel.count_left():
                break
        return batch

    def _is_first(self, place: int) -> bool:
        firsts = (next(iter(lane.parcels.values()), place) for lane in self._lanes.values())
        return place == min(firsts)

    async def _send(
        self, path: str, lane: Lane, batch: dict[Parcel, list[bytes]], begun: Begun | None
    ) -> None:
        attempts = Attempts(min(parcel.timeout for parcel in batch))
        attempts.end = max(parcel.end for parcel in batch)
        first = next(iter(batch))
        if first.attempts:
            attempts.continue_from(first.attempts)
        if first.is_graph:
            path = path.replace("/batch", "/graph", 1)
        lane.attempts = attempts
        for parcel in batch:
            parcel.attempts = attempts
        body = batch_json(text for one in batch.values() for text in one)
        try:
            answer = await self.cluster.ask_each("POST", path, body, attempts, begun)
        except Refused as refusal:
            if first.is_graph:
                if first in lane.parcels and not first.goes_on_without_flow(refusal):
                    first.fail(graph_refusal(refusal))
                return
            answer = refusal.answer
            if "results" not in answer:
                # One message can be the cause, for example by its size.
                for parcel in batch.keys() & lane.parcels.keys():
                    parcel.goes_alone = True
                    if len(batch) == 1 or refusal.status == 401:
                        parcel.fail(refusal)
                return
        if answer:
            self.answered = monotonic()
        elif attempts.full and "results" in attempts.full.answer:
            answer = attempts.full.answer  # a limit was hit, perhaps not for the other calls
        else:
            await asyncio.sleep(min(pause(), max(0, attempts.left()), attempts.silence))
            return
        await self._reply(lane, batch, answer)

    async def _reply(self, lane: Lane, batch: dict[Parcel, list[bytes]], answer: Any) -> None:
        results = iter(answer["results"])
        shares = {parcel: [next(results) for _ in texts] for parcel, texts in batch.items()}
        waiting = [parcel for parcel in batch if parcel in lane.parcels]
        company = Company(waiting) if waiting and len(lane.parcels) > 1 else None
        for parcel in waiting:
            parcel.take_results(shares[parcel])
        if company and not any(parcel in lane.parcels for parcel in waiting):
            await wait_for_event(company.has_resumed, RESUME_SECONDS)
