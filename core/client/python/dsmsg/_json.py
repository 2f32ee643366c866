# SPDX-License-Identifier: MIT
"""Writes JSON with the program's hook, and reads whatever JSON a node has stored."""

import json
import math
from collections.abc import Callable
from decimal import Decimal
from functools import partial
from typing import Any, TypeAlias

Encoder: TypeAlias = Callable[[Any], str]
to_json: Encoder = json.JSONEncoder(ensure_ascii=False, allow_nan=False).encode


def encoder_with(hook: Callable[[Any], Any] | None) -> Encoder:
    """`hook` gives the replacement for a value that JSON cannot express."""
    if not hook:
        return to_json
    encode = json.JSONEncoder(ensure_ascii=False, allow_nan=False, default=hook).encode
    return partial(encode_with, encode, hook)  # unlike a closure, it can be pickled


def encode_with(encode: Encoder, hook: Callable[[Any], Any], value: Any) -> str:
    def finite(value: Any) -> Any:
        if isinstance(value, dict):
            return {name: finite(member) for name, member in value.items()}
        if isinstance(value, (list, tuple)):
            return [finite(element) for element in value]
        return hook(value) if isinstance(value, float) and not math.isfinite(value) else value

    try:
        return encode(value)
    except ValueError as error:
        if "Out of range float" not in str(error):
            raise
        return encode(finite(value))  # json does not call a hook for NaN and infinity


def read_answer(body: bytes) -> dict[str, Any]:
    """Empty if the body is no JSON object."""
    if not body.startswith(b"{"):
        return {}
    text = body.decode(errors="replace")
    try:
        return dict(json.loads(text))
    except json.JSONDecodeError:
        return {}
    except ValueError as error:  # the hook is slow, so only an answer that needs it gets it
        if "integer string conversion" not in str(error):  # a signal handler has raised it
            raise
        return dict(json.loads(text, parse_int=whole_number))


def whole_number(digits: str) -> int | Decimal:
    try:
        return int(digits)
    except ValueError:  # Python limits the digits of an int, by default to 4300
        return Decimal(digits)
