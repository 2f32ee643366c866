# SPDX-License-Identifier: MIT
"""Converts Python's times, durations, zones and ids to the forms of the HTTP API."""

import math
from collections.abc import Mapping
from datetime import datetime, timedelta, tzinfo
from numbers import Real
from typing import Any, TypeAlias
from uuid import UUID

Seconds: TypeAlias = float | timedelta
Moment: TypeAlias = float | datetime  #: a number is seconds since 1970
Id: TypeAlias = str | int | UUID


def plain(value: Any) -> Any:
    """Converts an option's value. Not for payloads, which the program's own hook encodes."""
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, timedelta):
        return value.total_seconds()
    if isinstance(value, datetime):
        return value.timestamp()
    if isinstance(value, tzinfo):
        # zoneinfo and pytz know their names; datetime.timezone.utc calls itself UTC.
        return getattr(value, "key", None) or getattr(value, "zone", None) or value.tzname(None)
    if isinstance(value, Mapping):
        return {name: plain(member) for name, member in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(element) for element in value]
    return str(value) if isinstance(value, UUID) else value


def seconds_in(name: str, value: object) -> float:
    """NaN would disorder the timers of all calls."""
    seconds = value.total_seconds() if isinstance(value, timedelta) else value
    if not isinstance(seconds, (float, int, Real)) or math.isnan(seconds):
        raise TypeError(f"{name} must be a number of seconds or a timedelta, not {value!r}")
    return float(seconds)
