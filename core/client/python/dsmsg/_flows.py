# SPDX-License-Identifier: MIT
"""Shows, awaits, cancels and retries flows."""

from collections.abc import Iterator, Sequence
from types import SimpleNamespace
from typing import Any, Literal, TypeAlias

from ._arguments import checks_arguments
from ._background import Call
from ._errors import FlowFailed, Unavailable
from ._queues import Which, naming, query, waiting
from ._session import Session
from ._values import Id, Seconds

FlowState: TypeAlias = Literal["running", "stopping", "failed", "cancelled", "done"]
#: "unfinished" stands for running, stopping and failed
SelectedFlows: TypeAlias = FlowState | Literal["unfinished"]


class FlowCounts(SimpleNamespace):
    """How many jobs of a flow are in each state."""

    queue: str | None = None  #: `queue` and `name` are set in FlowStatus.names
    name: str | None = None
    waiting: int  #: for a worker, a time or a key
    awaiting: int  #: for predecessors
    held: int
    leased: int
    dead: int
    failed: int
    cancelled: int  #: or purged, or removed while open
    replaced: int  #: another job does their work
    done: int
    total: int


class Holdup(SimpleNamespace):
    """A job that keeps its flow from being done."""

    seq: int
    id: str
    queue: str
    name: str | None
    state: Literal["waiting", "awaiting", "held", "leased", "dead", "failed", "cancelled"]
    reason: str


class FlowStatus(SimpleNamespace):
    """The state of a flow. Times are Unix timestamps."""

    seq: int  #: this and the next five are those of the flow's first job
    id: str | None
    queue: str | None  #: None if the token may not follow the first job
    name: str | None
    ref: str | None
    group: str | None
    state: FlowState
    began: float
    changed: float  #: when the state of one of its jobs last changed
    fail_fast: bool
    growing: bool  #: a job has returned many jobs, and they are not all counted yet
    jobs: FlowCounts
    names: Sequence[FlowCounts]  #: flows() leaves `names` and `holdups` empty
    holdups: Sequence[Holdup]  #: up to 3 jobs of each state, the gravest first
    retried = 0  #: from retry(): how many jobs run again


def status_of(flow: dict[str, Any]) -> FlowStatus:
    return FlowStatus(**flow | {
        "jobs": FlowCounts(**flow["jobs"]),
        "names": [FlowCounts(**one) for one in flow.get("names", ())],
        "holdups": [Holdup(**one) for one in flow.get("holdups", ())],
    })


@checks_arguments
class Flow:
    """The jobs of a graph and all that they return, from Client.flow(). Each call asks the
    cluster, and raises Refused with the status 404 if it has no such job."""

    def __init__(self, session: Session, which: Which | FlowStatus, id_space: str | None = None):
        self._session = session
        self._naming = (
            {"seq": which.seq} if isinstance(which, FlowStatus) else naming(which, id_space))

    def status(self) -> FlowStatus:
        answer = self._session.request("GET", "/flow" + query(**self._naming)).wait()
        return status_of(answer["flow"])

    def wait(self, timeout: Seconds = 30) -> FlowStatus:
        """Returns when the flow is done. Raises FlowFailed if it has failed or was cancelled, and
        Unavailable after the timeout."""
        return self._waiting(timeout).wait()

    def cancel(self) -> FlowStatus:
        """Final: afterwards no job of the flow begins, and none is added."""
        return status_of(self._change("cancel")["flow"])

    def retry(self) -> FlowStatus:
        """Runs the dead, failed and cancelled jobs again, with all their attempts. Raises Refused
        with the status 409 if the flow was cancelled."""
        answer = self._change("retry")
        return status_of(answer["flow"] | {"retried": answer["retried"]})

    def _change(self, action: str) -> Any:
        return self._session.request("POST", "/flow", self._naming | {"do": action}).wait()

    def _waiting(self, timeout: Seconds) -> Call[FlowStatus]:
        name = self._naming

        def outcome(answer: Any, is_last: bool) -> FlowStatus | None:
            nonlocal name
            flow = status_of(answer["flow"])
            if flow.state in ("failed", "cancelled"):
                raise FlowFailed(flow)
            if flow.state != "done" and is_last:
                raise Unavailable(f"flow {flow.id or flow.seq} is still {flow.state}; wait again")
            # The named job may be removed before its flow.
            name = {"seq": flow.seq} if flow.queue else name
            return flow if flow.state == "done" else None

        return waiting(self._session, lambda: "/flow" + query(**name), timeout, outcome)


def list_flows(
    session: Session, state: SelectedFlows | None, ref: Id | None, group: Id | None
) -> Iterator[FlowStatus]:
    page: Any = {"more": True, "next_after": None}
    while page["more"]:
        asked = query(state=state, ref=ref, group=group, after=page["next_after"], limit=200)
        page = session.request("GET", "/flows" + asked).wait()
        yield from map(status_of, page["flows"])
