# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks requests and answers against /openapi.json. A member that it does not name is a fault."""

import contextlib
import json
from typing import Any, Iterator

from jsonschema import Draft202012Validator
from jsonschema.exceptions import best_match

from description import resolved
from encoding import from_json
from request import Answer

# These refuse a request before it has a route, and are the description's "default".
_BEFORE_ROUTING = (408, 417, 431, 501)


def _strict(schema: dict, minimal: bool) -> dict:
    """Forbids unknown members. Those that minimal answers omit become required, or forbidden."""
    result = dict(schema)
    for keyword in ("items", "additionalProperties"):
        if isinstance(schema.get(keyword), dict):
            result[keyword] = _strict(schema[keyword], minimal)
    if "anyOf" in schema:
        result["anyOf"] = [_strict(one, minimal) for one in schema["anyOf"]]
    if "properties" in schema:
        members = {name: _strict(one, minimal) for name, one in schema["properties"].items()}
        details = [name for name, one in members.items() if one.get("x-unless-minimal")]
        result["properties"] = members | dict.fromkeys(details if minimal else (), False)
        result["required"] = schema["required"] + ([] if minimal else details)
        result["additionalProperties"] = False
    return result


def _faults(schema: dict | None, value: Any, what: str, minimal: bool = False) -> Iterator[str]:
    if schema is None:
        yield f"{what} is not described"
        return
    for error in Draft202012Validator(_strict(schema, minimal)).iter_errors(value):
        cause = best_match([error])
        yield f"{what}, at /{'/'.join(map(str, cause.absolute_path))}: {cause.message[:300]}"


def _schema_for(content: dict, content_type: str) -> dict | None:
    media = content.get(content_type.partition(";")[0]) or content.get("*/*")
    return media and media["schema"]


class Conformance:
    def __init__(self, description: dict) -> None:
        self.paths = resolved(description)

    def of_answer(self, method: str, path: str, answer: Answer) -> Iterator[str]:
        told = self.paths[path][method.lower()]
        if answer.frames:
            for frame in answer.frames:
                if frame["type"] != "close":
                    yield from self._of_frame(told["x-node-frames"].get(frame["type"]), frame)
            return
        status = "default" if answer.status in _BEFORE_ROUTING else str(answer.status)
        if status not in told["responses"]:
            yield f"the status {status} is not described"
            return
        response = told["responses"][status]
        for name in response.get("headers", {}):
            if name.lower() not in answer.headers:
                yield f"the answer lacks the header {name}"
        schema = _schema_for(response["content"], answer.type)
        if "application/json" in response["content"]:
            minimal = "preference-applied" in answer.headers
            yield from _faults(schema, from_json(answer.body), "the answer", minimal)
        elif schema is None:
            yield f"the type {answer.type} is not described"
        elif "x-events" in told:
            for kind, data in answer.events():
                yield from _faults(told["x-events"].get(kind), data, f"the event {kind}")

    @staticmethod
    def _of_frame(schema: dict | None, frame: dict) -> list[str]:
        """No header says whether the frames of a connection are minimal."""
        what = f"the frame {frame['type']}"
        return min((list(_faults(schema, frame, what, one)) for one in (False, True)), key=len)

    def of_request(
        self, method: str, path: str, query: list[tuple[str, str]], content_type: str, body: bytes
    ) -> Iterator[str]:
        told = self.paths[path][method.lower()]
        known = {one["name"]: one["schema"] for one in told["parameters"] if one["in"] == "query"}
        for name, text in query:
            schema = known.get(name)
            schema, value = schema and schema.get("items", schema), text
            if schema and schema.get("type") != "string":
                with contextlib.suppress(ValueError):
                    value = json.loads(text)
            yield from _faults(schema, value, f"the parameter {name}")
        wanted = told.get("requestBody", {"required": False, "content": {}})
        if body:
            value = from_json(body) if content_type == "application/json" else body.decode("latin1")
            yield from _faults(_schema_for(wanted["content"], content_type), value, "the body")
        elif wanted["required"]:
            yield "the body is described as required"
