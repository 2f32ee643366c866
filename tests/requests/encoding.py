# SPDX-License-Identifier: GPL-3.0-or-later
"""Values as JSON, as part of a URL and as CBOR, including those that no encoder would write."""

import itertools
import json
import struct
from urllib.parse import quote

from edges import LONE_SURROGATE, Literal

_INDEFINITE = 31
_BREAK = object()


def as_json(value):
    if isinstance(value, Literal):
        return value.text.encode()
    if isinstance(value, dict):
        return b"{%s}" % b",".join(as_json(k) + b":" + as_json(v) for k, v in value.items())
    if isinstance(value, list):
        return b"[%s]" % b",".join(map(as_json, value))
    text = json.dumps(value, ensure_ascii=False).replace(LONE_SURROGATE, "\\ud800")
    return text.encode(errors="surrogateescape")


def as_bytes(value):
    """A text without quotes, and any other value as JSON."""
    if not isinstance(value, str):
        return as_json(value)
    return value.replace(LONE_SURROGATE, "\udced\udca0\udc80").encode(errors="surrogateescape")


def as_name(value):
    """The name that a node reads: a number is as good as its digits."""
    return as_bytes(value).decode(errors="surrogateescape")


def in_url(value):
    return quote(as_bytes(value), safe="")


def _finite(digits):
    """A payload may be 1e999, which Python would write back as Infinity."""
    return max(-1e308, min(float(digits), 1e308))


def from_json(data):
    """Raises ValueError unless it is strict JSON in UTF-8."""

    def refuse(constant):
        raise ValueError(f"{constant} is not JSON")

    value = json.loads(data.decode(), parse_constant=refuse, parse_float=_finite)
    if b"\\ud" in data or b"\\uD" in data:
        json.dumps(value, ensure_ascii=False).encode()  # fails on half of a surrogate pair
    return value


def _head(major, number):
    return struct.pack(">BQ", major << 5 | 27, number)


def as_cbor(value, name=""):
    if name == "payload":
        return _head(2, len(as_json(value))) + as_json(value)
    if isinstance(value, Literal):
        try:
            value = float(value.text)
        except ValueError:
            return b"\x81" * value.text.count("[") + b"\xa0" * value.text.endswith(("]", "}"))
    if value is None or isinstance(value, bool):
        return {False: b"\xf4", True: b"\xf5", None: b"\xf6"}[value]
    if isinstance(value, int) and -(2**64) <= value < 2**64:
        return _head(0, value) if value >= 0 else _head(1, -1 - value)
    if isinstance(value, (int, float)):
        return struct.pack(">Bd", 0xFB, value)
    if isinstance(value, str):
        return _head(3, len(as_bytes(value))) + as_bytes(value)
    if isinstance(value, list):
        return _head(4, len(value)) + b"".join(map(as_cbor, value))
    return _head(5, len(value)) + b"".join(as_cbor(k) + as_cbor(v, k) for k, v in value.items())


def from_cbor(stream):
    """The next value. Byte strings are payloads, which become their JSON text."""
    first = stream.read(1)
    if not first:
        raise ValueError("the CBOR ends too early")
    major, number = divmod(first[0], 32)
    argument = stream.read(1 << number - 24) if 24 <= number <= 27 else b""
    if major == 7:
        if argument:
            return struct.unpack({2: ">e", 4: ">f", 8: ">d"}[len(argument)], argument)[0]
        return {20: False, 21: True, _INDEFINITE: _BREAK}.get(number)
    if argument:
        number = int.from_bytes(argument, "big")
    if major in (0, 1):
        return -1 - number if major else number
    if major in (2, 3):
        return stream.read(number).decode()
    items = iter(lambda: from_cbor(stream), _BREAK)
    if first[0] % 32 != _INDEFINITE:
        items = itertools.islice(items, number if major == 4 else 2 * number)
    return list(items) if major == 4 else dict(zip(items, items))
