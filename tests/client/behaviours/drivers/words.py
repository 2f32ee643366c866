# SPDX-License-Identifier: GPL-3.0-or-later
"""What the words of the table mean in Python, for both of its drivers."""

import contextlib
import datetime
import math
import os
import sys
import time
from collections.abc import Iterator
from decimal import Decimal
from typing import Any

from dsmsg import Draft, Message, Refused, Retry, Unavailable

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


def holds(job: Message) -> bool:
    return job.payload == "hold" and not job.lost and not os.path.exists("go")


def result_of(job: Message) -> Any:
    word, recipient = job.payload, job.recipient + ".next"
    if job.lost:
        say("lost")
    if job.sender == "echo":
        data, content_type = job.body()
        return Draft(job.payload if content_type == "application/json" else data, recipient)
    if not isinstance(word, str):
        return None
    if word in FAILURES:
        raise FAILURES[word]()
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
