# SPDX-License-Identifier: GPL-3.0-or-later
"""The operations and fields of the interface, as a node describes them in /openapi.json."""

from dataclasses import dataclass, field

FRAME_ENCODINGS = ("JSON", "CBOR")
_TEXT = {"type": "string"}
# The description has no headers. These are the ones whose values the manual gives a meaning.
_HEADERS = {
    "/in/{recipient}": ("Content-Type", "ce-id", "ce-source", "webhook-id", "Idempotency-Key"),
    "/events": ("Last-Event-ID",),
    "/observe": ("Last-Event-ID",),
}


@dataclass
class Field:
    place: str  # "path", "query", "header" or "body"
    steps: tuple  # member names and array indexes; empty: the whole body
    schema: dict

    @property
    def word(self):
        """The innermost name."""
        return next((step for step in reversed(self.steps) if isinstance(step, str)), "")

    def __str__(self):
        return " ".join([self.place, ".".join(map(str, self.steps))]).strip()


@dataclass
class Operation:
    method: str  # of HTTP; for a frame of a WebSocket its encoding
    path: str
    frame: str = ""  # the type of the frame
    fields: list = field(default_factory=list)

    @property
    def name(self):
        """The key in the tables of this test. Both encodings of a frame have the same."""
        return f"frame {self.frame}" if self.frame else f"{self.method} {self.path}"

    def __str__(self):
        return f"{self.method} {self.name}" if self.frame else self.name


def _body_fields(schema, steps=()):
    yield Field("body", steps, schema)
    for name, member in schema.get("properties", {}).items():
        yield from _body_fields(member, (*steps, name))
    if "items" in schema:
        yield from _body_fields(schema["items"], (*steps, 0))


def operations_in(description):
    for path, methods in description["paths"].items():
        for method, told in methods.items():
            fields = [Field(one["in"], (one["name"],), one["schema"]) for one in told["parameters"]]
            fields += [Field("header", (one,), _TEXT) for one in _HEADERS.get(path, ())]
            for content in told.get("requestBody", {}).get("content", {}).values():
                fields += _body_fields(content.get("schema", {}))
            yield Operation(method.upper(), path, fields=fields)
            for frame, schema in told.get("x-frames", {}).items():
                for encoding in FRAME_ENCODINGS:
                    yield Operation(encoding, path, frame, list(_body_fields(schema)))
