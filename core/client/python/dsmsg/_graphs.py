# SPDX-License-Identifier: MIT
"""The short form of a graph: stages of jobs, of which each waits for the stage before it."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from ._messages import Draft, JobOptions
from ._values import Id, plain


@dataclass(frozen=True)
class Graph:
    """Made by parallel(). Send it with send_graph(), or return it from a handler."""

    stages: tuple[tuple[Draft, ...], ...]

    def then(self, drafts: Draft | Iterable[Draft]) -> "Graph":
        """A new graph with one more stage. Each of its jobs waits for all jobs of the last stage
        that has any, and then for those that its own `after` names."""
        stage = tuple(drafts) if isinstance(drafts, Iterable) else (drafts,)
        if not all(isinstance(one, Draft) for one in stage):
            raise TypeError("a stage of a graph must be a dsmsg.Draft, or a list of them")
        return Graph((*self.stages, stage))


def parallel(drafts: Draft | Iterable[Draft]) -> Graph:
    """Jobs that may run at the same time: `parallel(parts).then(join)`."""
    return Graph(()).then(drafts)


def drafts_in(graph: Graph, id_of: Callable[[int], str]) -> list[Draft]:
    """The drafts in their order, with ids and `after`. `id_of` gets a draft's place, from 1."""
    drafts: list[Draft] = []
    before: list[Id] = []
    for stage in graph.stages:
        ids: list[Id] = []
        for draft in stage:
            ids.append(plain(draft.msg_id) if draft.has_id else id_of(len(drafts) + 1))
            job = JobOptions()
            job.update(draft.job or {})
            if before:
                job["after"] = [*before, *(job.get("after") or ())]
            drafts.append(replace(draft, msg_id=ids[-1], job=job or None))
        before = ids or before
    return drafts
