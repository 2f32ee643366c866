# SPDX-License-Identifier: MIT
"""The messages of one call, from their encoding to their receipts."""

import asyncio
import os
from collections import Counter
from collections.abc import Callable, Iterable
from typing import TYPE_CHECKING, Any
from urllib.parse import quote

from ._background import Operation, Reply, background, finish_before_exit, spawn
from ._clock import monotonic
from ._cluster import Attempts, is_accepted, pause
from ._direct import Direct, may_poll
from ._errors import NO_ROOM, Error, Refused
from ._json import Encoder, read_answer, to_json
from ._messages import Draft, Receipt, changed
from ._origin import is_in_job
from ._tracing import current_trace
from ._values import plain
from ._wire import message_json

if TYPE_CHECKING:
    from ._outbox import Outbox

BATCH_COUNT = 1000
BATCH_BYTES = 1 << 20  #: nodes take 8 MiB
GRAPH_COUNT = 10_000
GRAPH_BYTES = (8 << 20) - 2 * GRAPH_COUNT  #: leaves room for the commas and the option `flow`

_ids: list[str] = []
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_ids.clear)


def new_id() -> str:
    """A random UUID. Ids are made in advance, because each system call switches threads."""
    while True:
        try:
            return _ids.pop()
        except IndexError:
            digits = os.urandom(16 * 64).hex()
            _ids.extend([
                f"{x[:8]}-{x[8:12]}-4{x[13:16]}-{'89ab'[int(x[16], 16) % 4]}{x[17:20]}-{x[20:]}"
                for x in (digits[start:start + 32] for start in range(0, len(digits), 32))
            ])


def fields_of(draft: Draft, id: Any) -> dict[str, Any]:
    from_job = is_in_job() if draft.from_job is None else draft.from_job
    return vars(draft) | {"msg_id": id, "from_job": from_job or None}


def batch_json(texts: Iterable[bytes]) -> bytes:
    return b'{"messages":[%b]}' % b",".join(texts)


def is_stored(result: dict[str, Any]) -> bool:
    if result["status"] == "error":
        return bool(result["outcome"] == "committed")
    return bool(result["status"] != "bad_request")


def receipt_of(result: dict[str, Any], id: Any) -> Receipt:
    return Receipt(**(result if result.get("already_open") else result | {"msg_id": id}))


def first_job(drafts: list[Draft]) -> int:
    """The index of the first draft that a node takes for a job, and stores in any case."""
    counts = Counter(draft.recipient for draft in drafts)
    return next((
        index for index, one in enumerate(drafts)
        if one.recipient != "all" and (one.job or counts[one.recipient] > 1)
        and "unique" not in (one.job or ())
    ), 0)


class Parcel(Operation[list[Receipt]]):
    """The messages of one call. The calling thread encodes them."""

    def __init__(
        self, outbox: "Outbox", drafts: Iterable[Draft], ack: str, timeout: float, encoder: Encoder,
        *, is_graph: bool = False
    ):
        self._outbox = outbox
        self._drafts = list(drafts)
        if not all(isinstance(one, Draft) for one in self._drafts):
            raise TypeError("drafts must be dsmsg.Draft objects")
        self._ids = [plain(one.msg_id) if one.has_id else new_id() for one in self._drafts]
        self._receipts: list[Receipt] = []
        trace = current_trace()
        self._texts = [
            message_json(fields_of(draft, id), encoder, trace).encode()
            for draft, id in zip(self._drafts, self._ids)
        ]
        self._timer: asyncio.Handle | None = None
        self.path = "/send/batch" + (f"?ack={quote(ack)}" if ack else "")
        #: A node of release 1.1 would ignore `after` in a batch, but does not know /send/graph.
        self.is_graph = is_graph or any(one.names_jobs for one in self._drafts)
        #: By its index, the message of each part of a graph that joins the part to the flow.
        self._joiners: dict[int, tuple[Draft, bytes]] = {}
        self._flow_is_given = False
        if self.is_graph and len(self._part(0)) < len(self._texts):
            self._join_parts(encoder, trace)
        self.keys = {(one.recipient, str(one.key)) for one in self._drafts if one.key is not None}
        self.timeout = float(timeout)  #: for each request, not for all messages
        self.end = monotonic() + timeout
        self.attempts: Attempts | None = None  #: of its last request
        self.rests_until = 0.0  #: not 0 after a node has failed to store one of the messages
        self.goes_alone = False
        self.waits_for_disk = True  #: false: a full disk fails it at once, as a full room does
        self.company: Company | None = None
        self.direct: Direct | None = None  #: its first request, if the caller has begun that

    def submit(self, reply: Reply) -> None:
        self._reply = reply
        if self._outbox.announce(self) and (receipts := self._send_directly()):
            reply((receipts, None))
        else:
            super().submit(reply)

    def send_later(self, on_error: Callable[[BaseException], object]) -> None:
        """Does not wait, but keeps its place among the calls."""
        async def report(outcome: "asyncio.Future[Any]") -> None:
            _, error = await outcome
            self.resumed()
            if error:
                on_error(error)

        def start() -> None:
            outcome = asyncio.get_running_loop().create_future()
            self.start(outcome.set_result)
            finish_before_exit(spawn(report(outcome)))

        self._outbox.announce(self)
        background().post(start)

    def start(self, reply: Reply) -> None:
        self._reply = reply
        if self._texts:
            self._outbox.add(self)
        else:
            self.cancel()
            reply(([], None))

    def cancel(self) -> None:
        if self._timer:
            self._timer.cancel()
        self._outbox.remove(self)

    def resumed(self) -> None:
        if self.company:
            self.company.leave(self)

    def set_sender(self, sender: str) -> None:
        """Adds the sender to messages that were encoded without one."""
        member = f'{{"sender": {to_json(sender)}, '.encode()
        self._texts = [member + text[1:] for text in self._texts]

    def count_left(self) -> int:
        return len(self._texts) - len(self._receipts)

    def next_texts(self, most: int, room: int) -> list[bytes]:
        """The next messages that fit. An empty request has room for one of any size."""
        return self._fitting(len(self._receipts), most, room)

    def next_part(self) -> list[bytes]:
        """The next messages of a graph that one request can store."""
        start = len(self._receipts)
        texts = self._part(start)
        for index, (_, text) in self._joiners.items():
            if start <= index < start + len(texts):
                texts[index - start] = text
        return texts

    def goes_on_without_flow(self, refusal: Refused) -> bool:
        """A cluster before release 2.0 refuses the option `flow`, and gets the parts without it."""
        is_unknown = refusal.status == 400 or refusal.code == "needs_upgrade"
        if not is_unknown or self._flow_is_given or not self._receipts or not self._joiners:
            return False
        self._joiners = {}
        return True

    def take_results(self, results: list[Any]) -> None:
        before = len(self._receipts)
        for result in results:
            code = result.get("reason_code", "")
            is_full = code == NO_ROOM or (code == "disk_full" and not self.waits_for_disk)
            if result["status"] == "bad_request" or is_full:
                status = 507 if is_full else result.get("code", 400)
                return self.fail(Refused(f"{result['reason']} (HTTP {status})", status, code=code))
            if not is_stored(result):
                # This message and all after it are resent; each is stored once.
                self.rests_until = monotonic() + pause()
                if self.attempts:
                    self.attempts.said.setdefault("", result["reason"])
                    self.attempts.code = code
                break
            self._receipts.append(receipt_of(result, self._ids[len(self._receipts)]))
        if self._joiners and self._has_yielded(before):
            self._receipts += [self._receipts[-1]] * self.count_left()
        if not self.count_left():
            self.cancel()
            self._reply((self._receipts, None))
        elif len(self._receipts) > before:
            self.end = monotonic() + self.timeout
            self.set_timer()

    def give_up(self) -> None:
        self.fail((self.attempts or self._outbox.last_attempts(self)).error())

    def fail(self, error: Exception) -> None:
        self.cancel()
        if isinstance(error, Error):
            for index, (draft, _) in self._joiners.items() if self._receipts else ():
                self._drafts[index] = draft
            left = list(zip(self._drafts, self._ids))[len(self._receipts):]
            about = "graph that begins with message" if self.is_graph else "message"
            error = type(error)(f"{about} {left[0][1]}: {error}", error.status, code=error.code)
            error.drafts = [changed(draft, msg_id=id) for draft, id in left]
        self._reply((None, error))

    def set_timer(self) -> None:
        if self._timer:
            self._timer.cancel()
        self._timer = asyncio.get_running_loop().call_later(self.end - monotonic(), self.give_up)

    def _fitting(self, start: int, most: int, room: int) -> list[bytes]:
        texts: list[bytes] = []
        for text in self._texts[start:start + most]:
            room -= len(text)
            if room < 0 and (texts or most < BATCH_COUNT):
                break
            texts.append(text)
        return texts

    def _part(self, start: int) -> list[bytes]:
        return self._fitting(start, GRAPH_COUNT, GRAPH_BYTES)

    def _join_parts(self, encoder: Encoder, trace: dict[str, str] | None) -> None:
        """All parts join the flow that a draft names, or else that of the graph's first job."""
        named = (one.job.get("flow") for one in self._drafts if one.job)
        flow = next((one for one in named if one is not None), None)
        self._flow_is_given, start = flow is not None, 0
        while count := len(self._part(start)):
            index = start + first_job(self._drafts[start:start + count])
            draft, id = self._drafts[index], self._ids[index]
            if flow is None:
                flow = id
            else:
                draft = changed(draft, job={**(draft.job or {}), "flow": flow})
                text = message_json(fields_of(draft, id), encoder, trace)
                self._joiners[index] = draft, text.encode()
            start += count

    def _has_yielded(self, start: int) -> bool:
        """Whether the part from `start` was not stored, because a running flow has its name."""
        jobs = (one.job or {} for one in self._drafts[start:len(self._receipts)])
        is_unique = any(job.get("unique_for") == "flow" for job in jobs)
        return is_unique and all(one.already_open for one in self._receipts[start:])

    def _send_directly(self) -> list[Receipt]:
        """Empty if the background thread has to go on. That may change the parcel at any time."""
        texts, left = self._texts, self.end - monotonic()
        fits = 0 < len(texts) == len(self.next_texts(BATCH_COUNT, BATCH_BYTES))
        if self.is_graph or not fits or left <= 0 or not may_poll():
            return []
        if not (begun := self._outbox.cluster.begin("POST", self.path, batch_json(texts))):
            return []
        self.direct = Direct(begun, min(left, Attempts(self.timeout).silence / 2))
        response = self.direct.run()
        if not response or not self._outbox.cluster.is_own(begun.exchange, response):
            return []
        answer = read_answer(response.body)
        results = answer.get("results", ()) if is_accepted(response.status, answer) else ()
        if len(results) != len(texts) or not all(map(is_stored, results)):
            return []
        return list(map(receipt_of, results, self._ids)) if self._outbox.withdraw(self) else []


class Company:
    """The calls that one request has completed. Many callers send again as soon as they resume. The
    next request leaves when all have resumed; else they would split into two groups that alternate,
    at half the batch size."""

    def __init__(self, parcels: list[Parcel]):
        self._parcels = set(parcels)
        self.has_resumed = asyncio.Event()
        for parcel in parcels:
            parcel.company = self

    def leave(self, parcel: Parcel) -> None:
        self._parcels.discard(parcel)
        if not self._parcels:
            background().post(self.has_resumed.set)
