# SPDX-License-Identifier: MIT
"""A worker's requests to the cluster: it takes jobs and settles them, each in batches. The handlers
run elsewhere (_runners.py), and use begin(), finish() and stop()."""

import asyncio
import math
import os
from collections import deque
from collections.abc import Callable, Coroutine, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from socket import gethostname
from typing import Any
from urllib.parse import quote

from ._background import GRACE, background, spawn
from ._clock import monotonic
from ._cluster import Cluster
from ._errors import Refused, logger
from ._json import to_json
from ._leases import TICK, Leases, action_json
from ._parcel import BATCH_BYTES, BATCH_COUNT, new_id
from ._settlements import DONE, FINAL, RETURN, Job, Running, Settlement, sendable
from ._values import Seconds, seconds_in

#: Seconds that a take waits. Stopping lets it end, because the jobs of an abandoned take would lose
#: an attempt.
WAIT = 1
QUICK = 0.002  #: seconds; a worker whose handlers take less on average takes jobs in advance
ADVANCE = 16  #: jobs that such a worker holds for each handler
REPORTED_BYTES = 256 * 1024  #: of the results and the progress in one request
OUTPUT_RATE = 2000  #: messages that a busy cluster stores in a second
STUCK = 100  #: abandoned handlers, beyond one for each slot, at which the worker gives up
WARNINGS = 100  #: the most different sentences that warn_once() logs


@dataclass(frozen=True)
class Plan:
    queue: str
    jobs: int  #: handlers that run at a time
    lease: Seconds | None  #: None: that of the queue
    name: str
    size: int | None = None  #: the most jobs for a batch handler; None for a handler of one job
    drain: bool = False

    def __post_init__(self) -> None:
        self.lease_seconds()
        for count in (self.jobs, 1 if self.size is None else self.size):
            if count < 1:
                raise ValueError("jobs and size must be whole numbers, 1 or more")

    def lease_seconds(self) -> float | None:
        return None if self.lease is None else seconds_in("lease", self.lease)


class Worker:
    def __init__(self, cluster: Cluster, plan: Plan, wake: Callable[[int], object]):
        """`wake(n)` makes n runners call begin()."""
        self.plan = plan
        self.is_stopping = False
        self.error: BaseException | None = None  #: what has ended the work
        self.knows_outcomes = False  #: all nodes know the actions of release 1.2
        self._cluster = cluster
        self._wake = wake
        self._path = "/queue/" + quote(plan.queue, safe="")
        # Containers can have the same host name and process id.
        self._name = plan.name or f"{gethostname()}-{os.getpid()}-{new_id()[:6]}"
        self._lease = plan.lease_seconds()
        self._cluster_id = ""
        self._ready: deque[tuple[float, list[Job]]] = deque()  # not begun; shared with the runners
        self._leases = Leases(self._post, self._abandon)
        self._stuck: set[Job] = set()  # the first job of each handler that was abandoned
        self._settlements: deque[tuple[Job, Settlement]] = deque()  # not sent yet
        self._large: dict[asyncio.Task[None], int] = {}  # in flight, with their numbers of messages
        self._held = 0  # jobs that are requested, or taken and not settled
        self._asked = 0  # the requested ones among `_held`
        self._ahead = 0  # the prefetches among `_asked`
        self._pace = 10 * QUICK  # the moving average of a handler's seconds
        self._warned: set[str] = set()
        self._has_room = asyncio.Event()
        self._has_settlements = asyncio.Event()
        self._tasks: list[asyncio.Task[None]] = []

    # Any thread may call the next four methods.

    def begin(self) -> list[Job]:
        """The jobs for one call of the handler. Empty if there are none."""
        try:
            return [] if self.is_stopping else self._ready.popleft()[1]
        except IndexError:
            return []

    def finish(self, jobs: list[Job], settlements: list[Settlement], seconds: float) -> None:
        background().post(self._finish, jobs, settlements, seconds)

    def stop(self, error: BaseException | None = None, deadline: float = math.inf) -> None:
        self.error = self.error or error
        self._leases.deadline = min(self._leases.deadline, deadline)
        if not self.is_stopping:
            self.is_stopping = True
            background().post(self._halt)

    def warn_once(self, sentence: str) -> None:
        if sentence not in self._warned and len(self._warned) < WARNINGS:
            self._warned.add(sentence)
            logger.warning("queue %s: %s", self.plan.queue, sentence)

    def start(self) -> None:
        duties = (
            self._take_all(), self._settle_all(), self._return_unbegun(),
            self._leases.extend_all(), self._leases.watch(),
        )
        self._tasks = [spawn(self._stop_on_error(duty)) for duty in duties]

    async def drain(self) -> None:
        """Settles what is left after the handlers have ended."""
        self._return(list(self._leases.open))
        for job in list(self._leases.kept):
            if job.stopped:
                self._end_abandoned(job, job.stopped)
        end = monotonic() + GRACE + sum(self._large.values()) / OUTPUT_RATE
        while self._held and monotonic() < end and not self._tasks[1].done():
            await asyncio.sleep(0.01)
        if count := len(self._settlements) + len(self._large):
            logger.warning("%d unsettled jobs will run again when their leases expire", count)
        for task in (*self._tasks, *self._large):
            task.cancel()

    async def _stop_on_error(self, duty: Coroutine[Any, Any, None]) -> None:
        try:
            await duty
        except Exception as error:
            self.stop(error)

    def _halt(self) -> None:
        self._return_ready(math.inf)
        self._wake(self.plan.jobs)

    async def _return_unbegun(self) -> None:
        """Returns jobs that wait behind a slow handler, so that other workers can run them."""
        while not self.plan.size:
            await asyncio.sleep(TICK)
            self._return_ready(monotonic() - 5 * TICK)

    def _return_ready(self, taken_before: float) -> None:
        with suppress(IndexError):
            while self._ready[0][0] < taken_before:
                self._return(self._ready.popleft()[1])
                self._pace = 10 * QUICK

    def _return(self, jobs: list[Job]) -> None:
        self._conclude(jobs, [RETURN] * len(jobs))

    def _finish(self, jobs: list[Job], settlements: list[Settlement], seconds: float) -> None:
        self._pace += (min(seconds, 100 * QUICK) - self._pace) / 16
        if jobs[0] in self._stuck:
            self._stuck.remove(jobs[0])
            for job, settlement in zip(jobs, settlements):
                self._end_abandoned(job, settlement)
        self._conclude(jobs, settlements)
        for settlement in settlements:
            if "group" in settlement.result:
                self._return_ready(math.inf)  # they may be of the group that is put off

    def _conclude(self, jobs: list[Job], settlements: list[Settlement]) -> None:
        for job, settlement in zip(jobs, settlements):
            if job in self._leases.open:
                self._leases.open.remove(job)
                if job.stopped and settlement.result["do"] not in FINAL:
                    settlement = job.stopped
                self._submit(job, settlement)
        self._has_settlements.set()

    def _submit(self, job: Job, settlement: Settlement) -> None:
        if not settlement.is_large:
            self._settlements.append((job, settlement))
            return self._has_settlements.set()
        job.stopped = None
        self._leases.kept.add(job)
        task = spawn(self._stop_on_error(self._settle_large(job, settlement)))
        self._large[task] = len(settlement.send)
        task.add_done_callback(self._large.pop)

    def _end_abandoned(self, job: Job, settlement: Settlement) -> None:
        """A late success counts unless another worker has the job."""
        is_final = settlement.result["do"] in FINAL
        if is_final or job in self._leases.kept:
            self._leases.kept.discard(job)
            self._held += 1
            self._submit(job, settlement if is_final else job.stopped or settlement)

    def _abandon(self, run: Running) -> None:
        logger.error("the handler of job %s does not stop; abandoning it", run.jobs[0].msg_id)
        for job in run.jobs:
            if job.extend_at < math.inf and job in self._leases.open:  # it holds a key or a limit
                self._leases.open.remove(job)
                self._leases.kept.add(job)
                self._held -= 1
                self._has_room.set()
        self._return(run.jobs)
        self._stuck.add(run.jobs[0])
        if len(self._stuck) > STUCK + self.plan.jobs:
            self.stop(RuntimeError(f"{len(self._stuck)} handlers are stuck; restart the program"))
        run.abandon()

    # Taking

    def _room(self) -> tuple[int, int]:
        """How many jobs to request, and how many of those are prefetched."""
        plan = self.plan
        slots = plan.jobs * (plan.size or 1)
        is_quick = plan.jobs > 1 and not plan.size and self._pace < QUICK
        most = slots * ADVANCE if is_quick and self._leases.accepts_reports else slots
        count = 0 if self.is_stopping else max(0, min(BATCH_COUNT, most - self._held))
        return count, max(0, count - max(0, slots - self._held + self._ahead))

    @contextmanager
    def _asking(self, held: int, count: int, ahead: int) -> Iterator[None]:
        """Counts the jobs of a request while it is in flight."""
        def add(sign: int) -> None:
            self._held += sign * held
            self._asked += sign * count
            self._ahead += sign * ahead

        add(1)
        try:
            yield
        finally:
            add(-1)

    def _take_body(self, count: int, ahead: int) -> dict[str, Any]:
        # The same take_id gives the same messages: a lost answer costs no attempt.
        body = {"max": count, "lease": self._lease, "take_id": new_id(), "worker": self._name}
        return body | {"ahead": ahead} if ahead else body

    async def _take_all(self) -> None:
        with suppress(Refused):  # a proxy may pass on only some paths
            self._cluster_id = await self._ask_for_cluster_id()
        while not self.is_stopping:
            self._has_room.clear()
            count, ahead = self._room()
            if count == ahead:  # no slot is free
                await self._has_room.wait()
                continue
            if not await self._take(count, ahead) and self.plan.drain:
                if not self._held and not self._has_room.is_set():
                    return self.stop()
                await self._has_room.wait()  # a settlement may make further jobs ready

    async def _take(self, count: int, ahead: int) -> int:
        with self._asking(count, count, ahead):
            body = self._take_body(count, ahead) | {"wait": 0 if self.plan.drain else WAIT}
            return self._accept(await self._post("/take", body))

    async def _ask_for_cluster_id(self) -> str:
        path = f"/inbox/{quote(self.plan.queue, safe='')}?limit=1&consistency=local"
        return str((await self._cluster.request("GET", path, None, math.inf))["cluster_id"])

    def _accept(self, answer: Any) -> int:
        place = {"cluster_id": answer.get("cluster_id", self._cluster_id)}
        known = {"recipient": self.plan.queue}  # a minimal answer leaves it out
        jobs = []
        if answer.get("messages"):
            self._leases.accepts_reports = "release" in answer
            self.knows_outcomes = answer.get("release", "1.1") != "1.1"
        for fields in answer.get("messages", ()):
            job = Job({**known, **fields, **place}, self.warn_once)
            job.knows_graphs = self.knows_outcomes
            job.knows_flows = not answer.get("release", "1.").startswith("1.")
            self._leases.add(job, fields, self._lease)
            jobs.append(job)
        self._held += len(jobs)
        if self.is_stopping:
            self._return(jobs)
        elif jobs:
            size, now = self.plan.size or 1, monotonic()
            batches = [(now, jobs[start:start + size]) for start in range(0, len(jobs), size)]
            self._ready.extend(batches)
            self._wake(min(len(batches), self.plan.jobs))
        return len(jobs)

    # Settling

    async def _settle_all(self) -> None:
        while True:
            await self._linger()
            self._has_settlements.clear()
            if not (batch := self._next_settlements()):
                await self._has_settlements.wait()
                continue
            # The request also takes the jobs that replace these.
            self._held -= len(batch)
            count, ahead = self._room()
            with self._asking(max(count, len(batch)), count, ahead):
                await self._settle(batch, self._take_body(count, ahead) if count else None)
            for _ in batch:
                self._settlements.popleft()
            self._has_room.set()

    async def _settle_large(self, job: Job, settlement: Settlement) -> None:
        """The request may take many seconds, so it goes beside the others."""
        try:
            await self._settle([(job, settlement)])
        finally:
            self._leases.kept.discard(job)
            self._held -= 1
            self._has_room.set()

    async def _linger(self) -> None:
        """Returns when the settlements so far are to be sent."""

    def _next_settlements(self) -> list[tuple[Job, Settlement]]:
        batch: list[tuple[Job, Settlement]] = []
        count = size = reported = 0
        for job, settlement in self._settlements:
            count += len(settlement.send) or 1
            size += sum(map(len, settlement.send)) + len(settlement.result.get("reason", ""))
            reported += len((settlement.value + job.progress).encode())
            if batch and (count > BATCH_COUNT or size > BATCH_BYTES or reported > REPORTED_BYTES):
                break
            batch.append((job, settlement))
        return batch

    def _result_json(self, job: Job, settlement: Settlement) -> str:
        progress = job.progress if job.progress != job.reported else ""
        is_plain = settlement.result["do"] in FINAL and not self.knows_outcomes
        action = DONE.result if is_plain else settlement.result
        if settlement.send and job.knows_flows:
            action = action | {"sends": len(settlement.send)}
        if self._leases.accepts_reports:
            return action_json(job, action, settlement.value, progress)
        if settlement.value or progress:
            self.warn_once("results and progress are not kept until all nodes run release 1.1")
        return action_json(job, action)

    async def _settle(self, batch: list[tuple[Job, Settlement]], take: Any = None) -> None:
        results = ",".join(self._result_json(*one) for one in batch)
        body = f'{{"results":[{results}],"take":{to_json(take)}}}'.encode()
        if texts := [text for _, settlement in batch for text in settlement.send]:
            body = b'%b,"send":[%b]}' % (body[:-1], b",".join(texts))
        try:
            answer = await self._post("/settle", body)
        except Refused as refusal:
            answer = refusal.answer
            if answer.get("status") != "lost":
                return await self._recover(batch, refusal)
        self._accept(answer)
        self._log_losses(batch, answer)
        if answer.get("status") == "lost":  # with messages to send, nothing else is settled
            outcomes = zip(batch, answer["results"])
            others = [one for one, result in outcomes if result["status"] != "lost"]
            if 0 < len(others) < len(batch):
                await self._settle(others)

    async def _recover(self, batch: list[tuple[Job, Settlement]], refusal: Refused) -> None:
        """Finds the job that has caused a refusal, and fails its attempt."""
        job, settlement = batch[0]
        is_bare = not (settlement.send or settlement.value or job.progress)
        if refusal.status == 401 or (refusal.status == 403 and is_bare and len(batch) == 1):
            raise refusal  # the worker itself is refused
        if len(batch) > 1:
            await self._settle(batch[:len(batch) // 2])
            await self._settle(batch[len(batch) // 2:])
        elif is_bare:
            logger.error("job %s runs again when its lease ends: %s", job.msg_id, refusal)
        else:
            job.progress, reason = "", f"its output was refused: {refusal}"
            logger.error("job %s failed in attempt %d: %s", job.msg_id, job.attempt, reason)
            await self._settle([(job, Settlement({"do": "retry", "reason": sendable(reason)}))])

    def _log_losses(self, batch: list[tuple[Job, Settlement]], answer: Any) -> None:
        for (job, settlement), result in zip(batch, answer["results"]):
            if result["status"] == "lost" and settlement not in (RETURN, job.stopped):
                why = result["reason"]
                logger.warning("the result of job %s does not count: %s", job.msg_id, why)
        causes = (job for job, settlement in batch for _ in settlement.send)
        for job, sent in zip(causes, answer.get("sent", ())):
            if sent.get("id_taken"):
                logger.error(
                    "job %s is done, but the message that its handler returned was not stored: "
                    "its id %s belongs to seq %d", job.msg_id, sent["msg_id"], sent["seq"]
                )
            elif sent.get("already_open"):
                logger.warning(
                    "job %s is done, but the message that its handler returned was not stored: "
                    "its unique name belongs to the open job with seq %d", job.msg_id, sent["seq"]
                )

    async def _post(self, route: str, body: Any, timeout: float = math.inf) -> Any:
        return await self._cluster.request("POST", self._path + route, body, timeout)
