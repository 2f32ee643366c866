# SPDX-License-Identifier: MIT
"""Writes messages as JSON, and reads bytes out of a payload. A node stores a payload as bytes only
if it is spelled exactly as the node writes it, and json.dumps() spells it differently."""

import json
import re
from base64 import b64decode, b64encode
from contextlib import suppress
from typing import Any, NamedTuple

from ._json import Encoder, to_json
from ._tracing import with_trace
from ._values import plain

BYTES = (bytes, bytearray, memoryview)


class Body(NamedTuple):
    """A payload as bytes."""

    data: bytes
    content_type: str


def is_content_type(text: Any) -> bool:
    return isinstance(text, str) and "/" in text and bool(re.fullmatch("[ -~]{1,256}", text))


def message_json(
    fields: dict[str, Any], encoder: Encoder, trace: dict[str, str] | None = None
) -> str:
    """A message for /send, from the fields of a Draft. `trace`: the headers of a trace."""
    fields = {
        name: one if name in ("payload", "headers") else plain(one)
        for name, one in fields.items() if one is not None or name == "payload"
    }
    if fields.get("keep_first") is False:
        del fields["keep_first"]
    if job := fields.get("job"):
        job |= {name: id_of(job[name]) for name in ("unique", "ref", "flow") if name in job}
        if job.get("after"):
            job["after"] = list(map(id_of, job["after"]))
    content_type = fields.pop("content_type", None)
    if headers := fields.pop("headers", None):
        fields["headers"] = header_pairs(headers)
    if trace:
        fields["headers"] = with_trace(fields.get("headers", []), trace)
    if content_type is None and not isinstance(fields["payload"], BYTES):
        return encoder(fields)
    payload = fields.pop("payload")
    data = payload.encode() if isinstance(payload, str) else bytes(payload)
    stored = bytes_json(data, content_type)
    return f'{encoder(fields)[:-1]}{", " if fields else ""}"payload": {stored}}}'


def id_of(which: Any) -> Any:
    """The text of a number, or the id of a receipt or a message."""
    return str(which) if isinstance(which, int) else getattr(which, "msg_id", which)


def with_member(fields: dict[str, Any], name: str, value_json: str) -> str:
    """The JSON of `fields`, and of one more member that is JSON already."""
    return f'{to_json(fields)[:-1]}{", " if fields else ""}"{name}": {value_json}}}'


def header_pairs(headers: Any) -> list[Any]:
    if not hasattr(headers, "items"):  # the headers of http.server have it, but are no Mapping
        return list(headers)
    return [
        (name, text)
        for name, texts in headers.items()
        for text in (texts if isinstance(texts, (list, tuple)) else [texts])
    ]


def bytes_json(data: bytes, content_type: str | None) -> str:
    try:
        # Nodes write backspace and form feed as \u0008 and \u000c. An escaped backslash is
        # matched too, so that a "b" or an "f" behind it stays a letter.
        escapes = {r"\b": r"\u0008", r"\f": r"\u000c", r"\\": r"\\"}
        text = re.sub(r"\\[bf\\]", lambda found: escapes[found[0]], to_json(data.decode()))
        content = f'"text":{text}'
    except UnicodeDecodeError:
        content = f'"base64":"{b64encode(data).decode()}"'
    return f'{{"content_type":{to_json(content_type or "application/octet-stream")},{content}}}'


def body_of(payload: Any) -> Body:
    """By the rules of GET /messages/{seq}/body, except that JSON is serialized anew."""
    content_type = payload.get("content_type") if isinstance(payload, dict) else None
    if content_type and is_content_type(content_type) and len(payload) == 2:
        with suppress(ValueError):  # not base64, or not Unicode: the payload is ordinary JSON
            match payload:
                case {"text": str(text)}:
                    return Body(text.encode(), content_type)
                case {"base64": str(text)}:
                    return Body(b64decode(text + -len(text) % 4 * "=", validate=True), content_type)
                case {"json": value}:
                    return Body(compact_json(value), content_type)
    return Body(compact_json(payload), "application/json")


def compact_json(value: Any) -> bytes:
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return text.encode(errors="backslashreplace")  # a lone surrogate becomes its JSON escape


def labels_of(name: object, ref: object, summary: str) -> dict[str, Any]:
    """The labels of a framework's task, cut to what nodes take."""
    def cut(text: object, most: int) -> str:
        data = str(text).encode(errors="backslashreplace")
        if len(data) <= most:
            return data.decode()
        return data[:most - 3].decode(errors="ignore") + "..."

    labels = {"name": cut(name, 256), "ref": cut(ref, 256), "summary": cut(summary, 256)}
    return {label: text for label, text in labels.items() if text}


def value_json(name: str, value: Any, bytes_max: int, encoder: Encoder) -> str:
    """The result or the progress of a job."""
    text = bytes_json(bytes(value), None) if isinstance(value, BYTES) else encoder(value)
    if (size := len(text.encode())) > bytes_max:
        raise ValueError(f"the {name} has {size} bytes, but the limit is {bytes_max}")
    return text
