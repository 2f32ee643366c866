# SPDX-License-Identifier: MIT
"""A worker's requests to the cluster: it takes jobs, extends their leases and settles them, each in
batches. The handlers run elsewhere (_runners.py), and use begin(), finish() and stop()."""

import asyncio
import math
import os
from collections import deque
from collections.abc import Callable, Coroutine
from contextlib import suppress
from dataclasses import dataclass
from socket import gethostname
from time import monotonic
from typing import Any
from urllib.parse import quote

from ._background import GRACE, background, spawn
from ._cluster import Cluster
from ._errors import Error, Refused, logger
from ._json import to_json
from ._outbox import BATCH_BYTES, BATCH_COUNT, new_id
from ._settlements import RETURN, Job, Settlement, of_raised
from ._values import seconds_in

#: Seconds that a take waits. Stopping lets it end, because the jobs of an abandoned take would lose
#: an attempt.
WAIT = 1
QUICK = 0.002  #: seconds; a worker whose handlers take less on average takes jobs in advance
ADVANCE = 16  #: jobs that such a worker holds for each handler
TICK = 0.1  #: seconds between checks of the leases


@dataclass(frozen=True)
class Plan:
    queue: str
    jobs: int  #: handlers that run at a time
    lease: float
    name: str
    size: int | None = None  #: the most jobs for a batch handler; None for a handler of one job

    def __post_init__(self) -> None:
        seconds_in("lease", self.lease)
        for count in (self.jobs, 1 if self.size is None else self.size):
            if not isinstance(count, int) or count < 1:
                raise ValueError("jobs and size must be whole numbers, 1 or more")


class Worker:
    def __init__(self, cluster: Cluster, plan: Plan, wake: Callable[[int], object]):
        """`wake(n)` makes n runners call begin()."""
        self.plan = plan
        self.is_stopping = False
        self.error: BaseException | None = None  #: what has ended the work
        self._cluster = cluster
        self._wake = wake
        self._path = "/queue/" + quote(plan.queue, safe="")
        # Containers can have the same host name and process id.
        self._name = plan.name or f"{gethostname()}-{os.getpid()}-{new_id()[:6]}"
        self._cluster_id = ""
        self._ready: deque[tuple[float, list[Job]]] = deque()  # not begun; shared with the runners
        self._open: set[Job] = set()  # taken, and without a settlement
        self._settlements: deque[tuple[Job, Settlement]] = deque()  # not sent yet
        self._held = 0  # jobs that are asked for, or taken and not settled
        self._pace = 10 * QUICK  # the moving average of a handler's seconds
        self._has_room = asyncio.Event()
        self._has_settlements = asyncio.Event()
        self._tasks: list[asyncio.Task[None]] = []

    # Any thread may call the next three methods.

    def begin(self) -> list[Job]:
        """The jobs for one call of the handler. Empty if there are none."""
        try:
            return [] if self.is_stopping else self._ready.popleft()[1]
        except IndexError:
            return []

    def finish(self, jobs: list[Job], settlements: list[Settlement], seconds: float) -> None:
        background().post(self._conclude, jobs, settlements, seconds)

    def stop(self, error: BaseException | None = None) -> None:
        self.error = self.error or error
        if not self.is_stopping:
            self.is_stopping = True
            background().post(self._halt)

    def start(self) -> None:
        duties = (self._take_all(), self._settle_all(), self._extend_all())
        self._tasks = [spawn(self._stop_on_error(duty)) for duty in duties]

    async def drain(self) -> None:
        """Settles what is left after the handlers have ended."""
        self._return(list(self._open))
        end = monotonic() + GRACE
        while self._held and monotonic() < end and not self._tasks[1].done():
            await asyncio.sleep(0.01)
        if self._settlements:
            count = len(self._settlements)
            logger.warning("%d jobs are not settled, and come again when their leases end", count)
        for task in self._tasks:
            task.cancel()

    async def _stop_on_error(self, duty: Coroutine[Any, Any, None]) -> None:
        try:
            await duty
        except Exception as error:
            self.stop(error)

    def _halt(self) -> None:
        self._return_ready(math.inf)
        self._wake(self.plan.jobs)

    def _return_ready(self, taken_before: float) -> None:
        with suppress(IndexError):
            while self._ready[0][0] < taken_before:
                self._return(self._ready.popleft()[1])
                self._pace = 10 * QUICK

    def _return(self, jobs: list[Job]) -> None:
        self._conclude(jobs, [RETURN] * len(jobs), self._pace)

    def _conclude(self, jobs: list[Job], settlements: list[Settlement], seconds: float) -> None:
        self._pace += (min(seconds, 100 * QUICK) - self._pace) / 16
        self._settlements += [one for one in zip(jobs, settlements) if one[0] in self._open]
        self._open.difference_update(jobs)
        self._has_settlements.set()

    # Taking

    def _room(self) -> int:
        plan = self.plan
        is_ahead = plan.jobs > 1 and not plan.size and self._pace < QUICK
        most = plan.jobs * (ADVANCE if is_ahead else plan.size or 1)
        return 0 if self.is_stopping else max(0, min(BATCH_COUNT, most - self._held))

    def _take_body(self, count: int) -> dict[str, Any]:
        # The same take_id gives the same messages: a lost answer costs no attempt.
        return {"max": count, "lease": self.plan.lease, "take_id": new_id(), "worker": self._name}

    async def _take_all(self) -> None:
        with suppress(Refused):  # a proxy may pass on only some paths
            self._cluster_id = await self._ask_for_cluster_id()
        while not self.is_stopping:
            if not (count := self._room()):
                self._has_room.clear()
                await self._has_room.wait()
                continue
            self._held += count
            try:
                self._accept(await self._post("/take", self._take_body(count) | {"wait": WAIT}))
            finally:
                self._held -= count

    async def _ask_for_cluster_id(self) -> str:
        path = f"/inbox/{quote(self.plan.queue, safe='')}?limit=1&consistency=local"
        return str((await self._cluster.request("GET", path, None, math.inf))["cluster_id"])

    def _accept(self, answer: Any) -> None:
        place = {"cluster_id": answer.get("cluster_id", self._cluster_id)}
        jobs = []
        for fields in answer.get("messages", ()):
            jobs.append(Job(fields | place, self.plan.queue))
            self._note_lease(jobs[-1], fields["expires_in"])
        self._held += len(jobs)
        self._open.update(jobs)
        if self.is_stopping:
            self._return(jobs)
        elif jobs:
            size, now = self.plan.size or 1, monotonic()
            batches = [(now, jobs[start:start + size]) for start in range(0, len(jobs), size)]
            self._ready.extend(batches)
            self._wake(min(len(batches), self.plan.jobs))

    # Settling

    async def _settle_all(self) -> None:
        while True:
            self._has_settlements.clear()
            if not (batch := self._next_settlements()):
                await self._has_settlements.wait()
                continue
            # The request also takes the jobs that replace these.
            self._held -= len(batch)
            count = self._room()
            self._held += max(count, len(batch))
            await self._settle(batch, count)
            self._held -= max(count, len(batch))
            for _ in batch:
                self._settlements.popleft()
            if self._room():
                self._has_room.set()

    def _next_settlements(self) -> list[tuple[Job, Settlement]]:
        batch: list[tuple[Job, Settlement]] = []
        count = size = 0
        for job, settlement in self._settlements:
            count += len(settlement.send) or 1
            size += sum(map(len, settlement.send)) + len(settlement.result.get("reason", ""))
            if batch and (count > BATCH_COUNT or size > BATCH_BYTES):
                break
            batch.append((job, settlement))
        return batch

    async def _settle(self, batch: list[tuple[Job, Settlement]], take: int = 0) -> None:
        results = [{"lease": job.lease, **settlement.result} for job, settlement in batch]
        further = self._take_body(take) if take else None
        body = to_json({"results": results, "take": further}).encode()
        if send := b",".join(text for _, settlement in batch for text in settlement.send):
            body = b'%b,"send":[%b]}' % (body[:-1], send)
        try:
            answer = await self._post("/settle", body)
        except Refused as refusal:
            answer = refusal.answer
            if len(batch) > 1:  # nothing is settled, and one job can be the cause
                self._accept(answer)
                await self._settle(batch[:len(batch) // 2])
                return await self._settle(batch[len(batch) // 2:])
            if answer.get("status") != "lost":
                if not send or refusal.status == 401:
                    raise
                return await self._settle([self._instead_of_sending(batch[0][0], refusal)])
        self._accept(answer)
        for (job, settlement), result in zip(batch, answer["results"]):
            if result["status"] == "lost" and settlement is not RETURN:
                why = result["reason"]
                logger.warning("the result of message %s does not count: %s", job.msg_id, why)

    def _instead_of_sending(self, job: Job, refusal: Refused) -> tuple[Job, Settlement]:
        if refusal.status != 403:
            return job, of_raised(job, refusal)
        self.stop(refusal)  # without the right to send, every job would fail
        return job, RETURN

    # Leases

    def _note_lease(self, job: Job, seconds: float) -> None:
        """The queue's max_time cuts a lease short. Then the next request is made at its end."""
        job.expires_at = monotonic() + seconds
        job.extend_at = min(monotonic() + self.plan.lease / 3, job.expires_at + 0.05)

    async def _extend_all(self) -> None:
        while True:
            await asyncio.sleep(min(TICK, self.plan.lease / 6))
            now = monotonic()
            if not self.plan.size:  # other workers can run the jobs that wait for a slow handler
                self._return_ready(now - 5 * TICK)
            if due := [job for job in self._open if job.extend_at <= now][:BATCH_COUNT]:
                await self._extend(due)

    async def _extend(self, jobs: list[Job]) -> None:
        body = {"results": [{"lease": job.lease, "do": "extend"} for job in jobs]}
        try:
            answer = await self._post("/settle", body, self.plan.lease / 3)
        except Error as error:
            for job in jobs:
                job.extend_at = monotonic() + (isinstance(error, Refused) and self.plan.lease / 3)
                if job.expires_at < monotonic():
                    self._lose(job, f"it could not be extended: {error}")
            return
        for job, result in zip(jobs, answer["results"]):
            if "expires_in" in result:
                self._note_lease(job, result["expires_in"])
            else:
                job.extend_at = math.inf
                self._lose(job, result.get("reason"))

    def _lose(self, job: Job, why: str) -> None:
        if job in self._open and not job.message.lost:  # else the result has overtaken the request
            logger.warning("the lease of message %s has ended: %s", job.msg_id, why)
            job.message.lost = True

    async def _post(self, route: str, body: Any, timeout: float = math.inf) -> Any:
        return await self._cluster.request("POST", self._path + route, body, timeout)
