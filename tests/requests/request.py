# SPDX-License-Identifier: GPL-3.0-or-later
"""One generated request, and its answer."""

import re
from dataclasses import dataclass, field

from description import Operation
from edges import ABSENT, Repeated
from encoding import as_bytes, as_cbor, as_json, from_json, in_url
from rights import Caller


@dataclass
class Request:
    operation: Operation
    segment: object = ""  # the value of the path's {name}
    query: dict = field(default_factory=dict)
    body: object = ABSENT
    more_headers: dict = field(default_factory=dict)
    caller: Caller = None
    node: object = None
    changed: list = field(default_factory=list)  # the fields that differ from the valid request

    def put(self, where, value):
        """Sets a field, and creates the objects and arrays on the way to it."""
        self.changed.append(where)
        if where.place == "path":
            self.segment = value
        elif where.place == "query":
            self.query = _with(self.query, where.steps, value)
        elif where.place == "header":
            self.more_headers = _with(self.more_headers, where.steps, value)
        else:
            self.body = _with(self.body, where.steps, value)

    def target(self):
        path = re.sub(r"\{\w+\}", in_url(self.segment), self.operation.path)
        query = "&".join(f"{name}={in_url(value)}" for name, value in self.query.items())
        return f"{path}?{query}" if query else path

    def content(self):
        return as_cbor(self.body) if self.operation.method == "CBOR" else as_json(self.body)

    def headers(self):
        shown = {"Authorization": f"Bearer {self.caller.token}"} if self.caller.token else {}
        more = {
            name: re.sub(rb"[\r\n]", b"", as_bytes(value)).decode("latin-1")
            for name, value in self.more_headers.items()
        }
        return {"Content-Type": "application/json", **shown, **more}

    def __str__(self):
        """The request as a command for bash."""
        content = as_json(self.body)
        body = _quoted(content[:2000].decode("latin-1"))
        headers = " ".join("-H " + _quoted(": ".join(header)) for header in self.headers().items())
        url = f"127.0.0.1:{self.node.port}{self.target()}"
        note = f"# {self.caller}" + (f"; {len(content)} bytes, cut" if len(content) > 2000 else "")
        if self.operation.frame:
            return f"echo {body} | websocat 'ws://{url}' {headers}  {note}; {self.operation}"
        data = f" --data-binary {body}" if content else ""
        method = self.operation.method
        return f"curl --path-as-is -X {method} {headers}{data} 'http://{url}'  {note}"


def _quoted(text):
    escaped = re.sub(r"[^ -~]|['\\]", lambda match: f"\\x{ord(match[0]):02x}", text)
    return f"'{text}'" if escaped == text else f"$'{escaped}'"


def _with(old, steps, value):
    """A copy of `old` with the value at the end of the steps. `old` may be shared."""
    if not steps:
        if isinstance(value, Repeated):
            return (old[:1] if isinstance(old, list) and old else [1]) * value.times
        return value
    step, rest = steps[0], steps[1:]
    if isinstance(step, int):
        elements = old if isinstance(old, list) and old else [ABSENT]
        return [e for e in (_with(elements[0], rest, value), *elements[1:]) if e is not ABSENT]
    members = dict(old) if isinstance(old, dict) else {}
    members[step] = _with(members.get(step, ABSENT), rest, value)
    return {name: member for name, member in members.items() if member is not ABSENT}


@dataclass
class Answer:
    status: int  # NO_ANSWER, HUNG_UP, or that of HTTP
    body: bytes = b""
    type: str = ""
    malformed: str = ""  # what was wrong with a frame
    headers: dict = field(default_factory=dict)  # by their names in lower case
    frames: list = field(default_factory=list)  # of a WebSocket, as the node sent them

    @property
    def done(self):
        return 100 < self.status < 300

    def json(self):
        """The object in the body; an empty one if there is none."""
        try:
            value = from_json(self.body)
        except (ValueError, RecursionError):
            return {}
        return value if isinstance(value, dict) else {}

    def events(self) -> list[tuple[str, object]]:
        """The type and the data of each server-sent event."""
        found = re.findall(rb"^(?:event: (.*)\n)?data: (.*)\n", self.body, re.MULTILINE)
        return [(kind.decode() or "message", from_json(data)) for kind, data in found]

    def __str__(self):
        return f"{self.status or 'no answer'} {self.body[:500].decode(errors='backslashreplace')}"


NO_ANSWER = 0
HUNG_UP = 1  # the test closed the connection instead of waiting for the answer
