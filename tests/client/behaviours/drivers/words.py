# SPDX-License-Identifier: GPL-3.0-or-later
"""What the words of the table mean in Python, for both of its drivers."""

import contextlib
import datetime
import json
import math
import os
import sys
import time
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

from dsmsg import Draft, Job, JobOptions, Message, Postpone, Receipt, Refused, Result, Retry
from dsmsg import Client, FlowStatus, Unavailable, parallel

PAYLOADS = {
    "large": "x" * 2_000_000,
    "nan": math.nan,
    "map": {(1, 2): 3},
    "date": datetime.date(2020, 1, 1),
    "hooked": [Decimal(1)],
    "big": 12345678901234567891,
}


class Strange(BaseException):
    def __str__(self) -> str:
        raise ValueError("this exception has no text")


FAILURES = {
    "exit": lambda: SystemExit(2),
    "strange": Strange,
    "past": lambda: Retry("too soon", -5),
    "soon": lambda: Retry("too soon", "soon"),
    "cut": lambda: Retry("cut \ud83d"),
    "later": lambda: Postpone("not now", datetime.datetime.now() + datetime.timedelta(hours=1)),
    "whenever": lambda: Postpone("not now", math.nan),
}
RESULTS = {"report": {"rows": 2}, "huge": "x" * 70_000}
JOBS: dict[str, JobOptions] = {
    "unique": {"unique": "anna"},
    "replace": {"unique": "anna", "replace": True},
    "own": {"attempts": 1, "backoff": [datetime.timedelta(seconds=2)], "max_time": 3},
}


def say(event: str) -> None:
    os.write(1, f"{event}\n".encode())


def log(sentence: str) -> None:
    os.write(2, f"{sentence}\n".encode())


def client_options() -> dict[str, Any]:
    return {"encode": lambda _: "encoded"} if "hooked" in sys.argv else {}


def send_options(word: str, timeout: str) -> dict[str, Any]:
    misspelt = {"msgId": "1"} if word == "misspelt" else {}
    return {"key": "one", "timeout": float(timeout), **misspelt}


def begin(job: Message) -> None:
    say(f"begun {job.seq}")
    if job.payload == "report":
        job.report_progress({"part": 1})


def holds(job: Message) -> bool:
    waits = job.payload in ("hang", "fan", "defy") or (
        job.payload in ("hold", "report") and not job.lost)
    return waits and not os.path.exists("go")


def stop_timeout() -> float | None:
    return float(sys.argv[5]) or None if sys.argv[1] == "work" else None


def receipt_text(receipt: Receipt) -> str:
    return f"{receipt.seq} {'open' if receipt.already_open else 'stored'}"


def end_text(job: Job) -> str:
    result = json.dumps(job.result, separators=(",", ":"))
    return " ".join([job.state, result, *(attempt["outcome"] for attempt in job.history)])


def flow_text(flow: FlowStatus) -> str:
    holdups = flow.holdups[:1] if flow.state == "failed" else ()
    return " ".join([flow.state, str(flow.jobs.total), *(job.id for job in holdups)])


def rows() -> int:
    return int(Path("rows").read_text())


def result_of(job: Message) -> Any:
    word, recipient = job.payload, job.recipient + ".next"
    if word == "defy":
        return Draft(word, recipient)
    if job.lost:
        say("lost")
        raise RuntimeError("it has stopped")
    if job.sender == "echo":
        data, content_type = job.body()
        return Draft(job.payload if content_type == "application/json" else data, recipient)
    if not isinstance(word, str):
        return None
    if word == "sends":
        Client().send(b"\xff", recipient)
    if word == "fan":
        parts = (Draft(row, recipient) for row in range(rows()))
        return parallel(parts).then(Draft(0, job.recipient + ".join"))
    if word in ("count", "sum"):
        return Result(rows() if word == "count" else sum(job.results()))
    if word in FAILURES:
        raise FAILURES[word]()
    if word in RESULTS:
        return Result(RESULTS[word])
    if word in PAYLOADS:
        return Draft(PAYLOADS[word], recipient)
    return {"rows": 1} if word == "value" else None


@contextlib.contextmanager
def outcome_into(events: list[str], index: int) -> Iterator[None]:
    begin, outcome = time.monotonic(), "stored"
    try:
        yield
    except Refused as refusal:
        outcome = f"refused-{refusal.status}"
    except Unavailable:
        outcome = "unavailable"
    except (TypeError, ValueError):
        outcome = "invalid"
    events[index] = f"{outcome} {time.monotonic() - begin}"
