# SPDX-License-Identifier: MIT
"""Watches the jobs that a worker holds: extends their leases, reports their progress, and stops
their handlers. A coroutine is cancelled. Any other handler finds `lost` set. If a handler has not
ended after a grace period, the worker goes on without it. Until the handler ends, the cluster is
told that it is stopping, so that its job keeps a key or a place in a limit of concurrency."""

import asyncio
import math
from collections.abc import Awaitable, Callable
from typing import Any

from ._clock import monotonic
from ._errors import Error, Refused, logger
from ._json import to_json
from ._parcel import BATCH_COUNT
from ._settlements import DONE, RETURN, Job, Running, Settlement

TICK = 0.1  #: seconds between two looks at the jobs
CHECK = 1  #: seconds between two questions whether a running job is cancelled
STOP_GRACE = 10  #: seconds that a handler gets after its job is cancelled or over its max_time
DEADLINE_GRACE = 1  #: the same after the timeout of stop()
PROGRESS_COUNT = 50  #: reports that fit into one request


def action_json(job: Job, action: dict[str, Any], result: str = "", progress: str = "") -> str:
    """An element of `results`. The result and the progress are JSON already."""
    if action is DONE.result:  # the encoder is much quicker for a string than for a dict
        text = f'{{"lease":{to_json(job.lease)},"do":"done"'
    else:
        text = to_json({"lease": job.lease, **action})[:-1]
    text += f',"result":{result}' if result else ""
    return text + (f',"progress":{progress}}}' if progress else "}")


class Leases:
    def __init__(
        self, post: Callable[[str, Any, float], Awaitable[Any]], abandon: Callable[[Running], None]
    ):
        self.open: set[Job] = set()  #: taken, and without a settlement
        #: no longer open, but still extended: their handlers were abandoned, or their large outputs
        #: are on their way
        self.kept: set[Job] = set()
        #: all nodes know checks, progress, results, and jobs that are taken in advance
        self.accepts_reports = False
        self.deadline = math.inf  #: of stop(); any thread may lower it
        self._post = post
        self._abandon = abandon
        self._tick = TICK

    def add(self, job: Job, taken: dict[str, Any], length: float | None) -> None:
        self.open.add(job)
        job.length = length or max(taken["expires_in"], TICK)
        now = monotonic()
        job.stops_at = now + taken.get("time_left", math.inf)
        job.check_at = now + CHECK
        self._tick = min(TICK, job.length / 6)
        self._note(job, taken["expires_in"])

    async def watch(self) -> None:
        """Makes no requests, so that an outage delays no stop."""
        while True:
            await asyncio.sleep(TICK)
            now = monotonic()
            for job in list(self.open):
                if now >= self.deadline:
                    self._stop(job, "its worker is stopping", RETURN, DEADLINE_GRACE)
                elif now >= job.stops_at:
                    self._stop(job, "the attempt reached its max_time")
            for run in {job.run for job in self.open if job.stopped and job.run}:
                if all(job.stopped for job in run.jobs) and (interrupt := run.interrupt):
                    run.interrupt = None
                    interrupt()
                if all(now >= job.abandon_at for job in run.jobs):
                    self._abandon(run)

    async def extend_all(self) -> None:
        while True:
            await asyncio.sleep(self._tick)
            now = monotonic()
            held = [job for job in (*self.open, *self.kept) if job.extend_at < math.inf]
            due = {job: job.reported for job in held if job.extend_at <= now}
            checked: list[Job] = []
            if self.accepts_reports:
                news = [job for job in held if job.progress != job.reported][:PROGRESS_COUNT]
                due |= {job: job.progress for job in news}
                if any(job.check_at <= now for job in held):
                    checked = [job for job in held if job not in due and not job.stopped]
            if due or checked:
                await self._extend(due, checked)

    async def _extend(self, due: dict[Job, str], checked: list[Job]) -> None:
        """`due` has the progress of each job that is to be extended."""
        jobs = [*due, *checked][:BATCH_COUNT]
        stopping = {job for job in due if job.stopped}

        def action_of(job: Job) -> str:
            if job not in due:
                return action_json(job, {"do": "check"})
            action: dict[str, Any] = {"do": "extend"}
            if job in stopping:
                action = {"do": "stopping", "after": job.length}
            return action_json(job, action, progress=due[job] * (due[job] != job.reported))

        body = f'{{"results":[{",".join(map(action_of, jobs))}]}}'.encode()
        for job in (*due, *checked):
            job.check_at = monotonic() + CHECK
        try:
            answer = await self._post("/settle", body, min(10, jobs[0].length / 3))
        except Error as error:
            for job in due:
                if isinstance(error, Refused) and job.extend_at < math.inf:
                    job.extend_at, job.reported = monotonic() + job.length / 3, due[job]
                if job.expires_at < monotonic():
                    self._lose(job, f"it could not be extended: {error}")
            return
        for job, result in zip(jobs, answer["results"]):
            if job.stopped and job not in stopping:
                continue  # it was stopped while the request was in flight
            if "expires_in" in result:
                if job in due:
                    job.reported = due[job]
                    self._note(job, result["expires_in"])
                continue
            job.extend_at = math.inf
            if result.get("reason_code") == "job_cancelled":
                self._stop(job, "it was cancelled")
            else:
                self._lose(job, result.get("reason"))

    def _note(self, job: Job, seconds: float) -> None:
        """A max_time cuts a lease short. Then the next request is made at its end."""
        job.expires_at = monotonic() + seconds
        job.extend_at = min(monotonic() + job.length / 3, job.expires_at + 0.05)

    def _lose(self, job: Job, why: str) -> None:
        if job in self.open and not job.message.lost:  # else the result has overtaken the request
            logger.warning("the lease of job %s has ended: %s", job.msg_id, why)
            job.message.lost = True

    def _stop(
        self, job: Job, why: str, settlement: Settlement | None = None, grace: float = STOP_GRACE
    ) -> None:
        job.abandon_at = min(job.abandon_at, monotonic() + grace)
        if job in self.open and not job.stopped:
            logger.warning("job %s was stopped: %s", job.msg_id, why)
            job.stopped = settlement or Settlement({"do": "retry", "reason": why})
            job.extend_at = 0 if job.knows_flows and not settlement else math.inf
            job.message.lost = True
