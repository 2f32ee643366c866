# SPDX-License-Identifier: GPL-3.0-or-later
"""The values at and beyond the edges of each type."""

import re
from dataclasses import dataclass


@dataclass(frozen=True)
class Literal:
    """Text that goes into the request as it stands, because no Python value is written so."""

    text: str


@dataclass(frozen=True)
class Repeated:
    """The array of the valid request, with its first element so many times."""

    times: int


ABSENT = Literal("")
AUDIT = "dsmsg.audit"
BAD_UTF8 = "a\udcff\udcfe"  # the bytes ff and fe, as the error handler surrogateescape has them
LONE_SURROGATE = "\ud800"

WRONG_TYPES = [ABSENT, None, True, [], {}, "", "x", 1]
# Seconds overflow 64 bits as nanoseconds at 9.2e9, as microseconds at 9.2e12, and as milliseconds
# at 9.2e15. A value just below such a bound overflows when the present time is added.
NUMBERS = [
    0, -1, 0.5, 1e-7, 5e-324, 1001, 2**31, 2**32, 9_223_372_036, 2 * 10**12, 9_223_372_036_854,
    2**53 - 1, 2**63 - 1, 2**63, 2**64 - 1, 2**64, -(2**63), 1e308, -1e308,
    Literal("1e999"), Literal("-0"), Literal("NaN"), "9223372036854775807", "nan",
]
TEXTS = [
    " ", ".", "..", "*", "all", AUDIT, "a/b?c#d%", 'a"\\\r\n', "a\0b", BAD_UTF8, LONE_SURROGATE,
    "\uffff\U0010ffff", "n" * 256, "n" * 257, "é" * 128, "n" + "é" * 128, "€" * 2000,
]
# Positions, leases and ids are texts that hold numbers.
NUMBERS_IN_TEXTS = [0, -1, 2**63 - 1, 2**63, 2**64 - 1, 2**64, f"s:{2**64 - 1}", f"d:{2**63}"]
ARRAYS = [Repeated(2), Repeated(1001), [None], [[]]]
STRUCTURES = [
    {"unknown": 1}, Literal('{"a":1,"a":2}'), Literal('{"a":'), {BAD_UTF8: 1}, {LONE_SURROGATE: 1},
    Literal("[" * 60 + "]" * 60), Literal("[" * 5000 + "]" * 5000),
]
TOO_LARGE = "n" * (2**20 + 1)

_ADDRESS = re.compile(r"url|uri\b|host|address|peer|endpoint", re.IGNORECASE)


def is_address(field):
    """Whether a node might connect to the value, going by its name or its description."""
    return bool(_ADDRESS.search(f"{field.word} {field.schema.get('description', '')}"))


def _addresses(own_url):
    """Nearly any word is a host name, so each of these is no address at all, or the test's own."""
    invalid = ["", " ", "http://", "://", "http://[", "%" * 257, "http://[" + BAD_UTF8]
    own = [own_url + end for end in ("/", "/path", "?query", "/" + "n" * 257, "/\0")]
    return [ABSENT, None, [], {}, *invalid, *own, own_url.replace("http", "ftp")]


def edges_of(field, own_url):
    if is_address(field):
        return _addresses(own_url)
    schema = field.schema
    if "enum" in schema:
        return WRONG_TYPES + schema["enum"] + [BAD_UTF8, "a\0b", "n" * 257]
    return WRONG_TYPES + {
        "integer": NUMBERS,
        "number": NUMBERS,
        "string": TEXTS + NUMBERS_IN_TEXTS,
        "boolean": [False, 0, "true", BAD_UTF8],
        "array": ARRAYS,
        "object": STRUCTURES,
    }.get(schema.get("type"), NUMBERS + TEXTS + STRUCTURES + [TOO_LARGE])
