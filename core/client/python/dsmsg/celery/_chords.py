# SPDX-License-Identifier: MIT
"""Counts the parts of a chord, and calls its body after the last one, without polling.

The beginning of a chord, its size, each added part and each ended part are marks: small messages to
one topic. All workers read them in the same order, so exactly one finds that its part was the last.
A part that runs twice counts once.

The marks and the values are two series, which a full room keeps until the body is called or their
ttl ends. The parts also carry the size, in the signature of the body, so a chord that waits longer
behind a backlog needs no mark."""

import math
import threading
from functools import lru_cache
from typing import Any

from celery import maybe_signature, states
from celery.exceptions import ChordError
from celery.result import GroupResult, allow_join_result, result_from_tuple
from celery.utils.log import get_logger
from kombu.utils.encoding import ensure_bytes

from .._messages import Draft
from ._site import DAY, Site

SHORTEST_LIFE = 7 * DAY  #: of a mark; a chord that outlives its first marks would never end
FOR_EVER = 36_500 * DAY  #: a series needs a ttl
SIZE = "dsmsg_chord_size"
SERIES, SERIES_END = "dsmsg.series", "dsmsg.series.end"  #: groups that the room knows

logger = get_logger("dsmsg.celery")


class Count:
    """What the marks of a chord say, as far as this process has read them."""

    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.seq = 0  #: of the last mark
        self._begin()

    def _begin(self) -> None:
        self.begun = self.seq
        self.size = math.inf
        self._largest = 0  # of the marks "size"
        self.added: set[str] = set()
        self.ended: set[str] = set()
        self.caller: str | None = None  #: the last part, until it has called the body

    def note(self, seq: int, kind: str, value: Any) -> None:
        self.seq = seq
        # A chord may be applied again with the same ids, even before its last part has returned.
        # A process that has not seen the beginning has 0 for it.
        if kind == "begun" or kind == "called" and (value in (0, self.begun) or not self.begun):
            self._begin()
        elif kind == "size":  # in Celery 5.3, a group inside the header later gives its own size
            self.size = self._largest = max(self._largest, value)
        elif kind == "added":
            self.added.add(value)
        elif kind == "ended":
            self.ended.add(value)
            if not self.caller and len(self.ended) >= self.size + len(self.added):
                self.caller = value


@lru_cache(maxsize=200)
def count_of(site: Site, marks: str) -> Count:
    """Remembered, so that a process reads each mark once."""
    return Count()


class Chord:
    def __init__(self, backend: Any, group_id: str):
        self._backend = backend
        self._site: Site = backend.site
        self._id = group_id
        self._marks = self._site.topic("chords", str(group_id), "marks")
        self._values = self._site.topic("chords", str(group_id), "values")
        life = backend.app.conf.get("result_chord_expires")
        if life is None:
            life = backend.expires and max(backend.expires, SHORTEST_LIFE)
        else:
            life = backend.prepare_expires(life)
        self._ttl = life or FOR_EVER

    def begin(self, header_result_args: Any, body: Any) -> None:
        """A header with groups in it gives nested lists, so its shape is stored."""
        drafts, parts = [self._mark("begun")], header_result_args[1]
        # Parts from a generator must not be read before they are sent.
        is_listed = type(parts) in (list, tuple)
        if is_listed and any(isinstance(one, GroupResult) for one in parts):
            shape = self._backend.app.GroupResult(*header_result_args).as_tuple()
            drafts.append(self._value({"shape": shape}))
        elif is_listed:
            body[SIZE] = {str(self._id): len(parts)}
        self._site.send(*drafts)

    def set_size(self, size: int) -> None:
        self._site.send(self._mark("size", size))

    def add_part(self, task_id: str) -> None:
        self._site.send(self._mark("added", str(task_id)))

    def end_part(self, request: Any, state: str, result: Any) -> None:
        id, encoded = str(request.id), self._backend.encode_result(result, state)
        part = {"id": id, "index": request.group_index, "state": state, "result": encoded}
        seq = self._site.send(self._value(part), self._mark("ended", id))[1].seq
        count = count_of(self._site, self._marks)
        with count.lock:
            self._catch_up(count, seq, request.chord or {})
            is_last, span, size = count.caller == id, (count.begun, count.seq), len(count.ended)
        if is_last:
            self._call_body(maybe_signature(request.chord, app=self._backend.app), span, size)
            ends = map(self._end_of, (self._marks, self._values))
            self._site.send(self._mark("called", span[0]), *ends)

    def _catch_up(self, count: Count, seq: int, body: Any) -> None:
        if is_new := not count.seq:
            count.size = body.get(SIZE, {}).get(str(self._id), math.inf)
        for mark in self._site.read(self._marks, count.seq, seq):
            count.note(mark.seq, *mark.payload)
        if is_new and not count.begun and not count.caller:
            logger.warning(
                "Chord %r has lost its first parts, and may never call its body. Raise "
                "result_chord_expires", self._id,
            )

    def _call_body(self, body: Any, span: tuple[int, int], size: int) -> None:
        try:
            body.delay(self._results(span, size))
        except Exception as error:
            logger.exception("Chord %r raised: %r", self._id, error)
            if not isinstance(error, ChordError):
                error = caused(f"Join error: {error!r}", error)
            self._backend.chord_error_from_stack(body, error)

    def _results(self, span: tuple[int, int], size: int) -> list[Any]:
        backend = self._backend
        values = self._site.read(self._values, *span)
        parts = [backend.decode(value.body().data) for value in values]
        if shapes := [part["shape"] for part in parts if "shape" in part]:
            with allow_join_result():
                header = result_from_tuple(shapes[0], backend.app)
                return list(header.get(timeout=backend.app.conf.result_chord_join_timeout))
        parts = list({part["id"]: part for part in parts}.values())
        if len(parts) < size:
            raise ChordError("The first results have expired; raise result_chord_expires")
        parts.sort(key=lambda part: math.inf if part["index"] is None else part["index"])
        for part in parts:
            if part["state"] in states.EXCEPTION_STATES:
                part["result"] = error = backend.exception_to_python(part["result"])
                if part["state"] in states.PROPAGATE_STATES:
                    raise caused(f"Dependency {part['id']} raised {error!r}", error)
        return [part["result"] for part in parts]

    def _mark(self, kind: str, value: Any = None) -> Draft:
        return Draft([kind, value], self._marks, ttl=self._ttl, group=SERIES)

    def _value(self, value: dict[str, Any]) -> Draft:
        payload = ensure_bytes(self._backend.encode(value))
        return Draft(payload, self._values, ttl=self._ttl, group=SERIES)

    def _end_of(self, series: str) -> Draft:
        return Draft(None, f"{series}/end", ttl=self._ttl, group=SERIES_END)


def caused(text: str, cause: BaseException | None) -> ChordError:
    error = ChordError(text)
    error.__cause__ = cause
    return error
