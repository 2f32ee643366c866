# SPDX-License-Identifier: MIT
"""The short form of a graph: stages of jobs, of which each waits for the stage before it."""

import os
from collections.abc import Iterable
from dataclasses import dataclass
from typing import TypeAlias

from ._messages import Draft, JobOptions, changed
from ._values import Id, plain

Stage: TypeAlias = "Draft | Graph | Iterable[Draft | Graph]"


@dataclass(frozen=True)
class Graph:
    """A graph of jobs from parallel(). Send it with send_graph(), or return it from a handler."""

    stages: tuple[tuple["Draft | Graph", ...], ...]

    def then(self, drafts: Stage) -> "Graph":
        """Returns a new graph with one more stage. Each job of that stage waits for all jobs of the
        last non-empty stage, followed by the jobs in its own `after`. In a nested graph, the first
        jobs wait for the previous stage, and the next stage waits for the last jobs."""
        stage = tuple(drafts) if isinstance(drafts, Iterable) else (drafts,)
        if not all(isinstance(one, (Draft, Graph)) for one in stage):
            raise TypeError("a stage must be a dsmsg.Draft, a graph, or a list of them")
        return Graph((*self.stages, stage))


def parallel(drafts: Stage) -> Graph:
    """Starts a graph with jobs that may run concurrently: `parallel(parts).then(join)`."""
    return Graph(()).then(drafts)


def drafts_in(graph: Graph) -> list[Draft]:
    """The drafts in their order, with ids and `after`."""
    drafts: list[Draft] = []
    stem = os.urandom(12).hex()  # short, so that 200 000 ids fit into `after`

    def add(part: Draft | Graph, before: list[Id]) -> list[Id]:
        """Gives the ids of the part's last jobs."""
        if isinstance(part, Graph):
            last: list[Id] = []
            for stage in part.stages:
                last = [id for one in stage for id in add(one, last or before)] or last
            return last
        id = plain(part.msg_id) if part.has_id else f"{stem}.{len(drafts) + 1}"
        job = JobOptions()
        job.update(part.job or {})
        if before:
            job["after"] = [*before, *(job.get("after") or ())]
        drafts.append(changed(part, msg_id=id, job=job or None))
        return [id]

    add(graph, [])
    return drafts
