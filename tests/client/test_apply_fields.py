# SPDX-License-Identifier: GPL-3.0-or-later
"""`dsmsg apply` and `dsmsg export` know every field that the node describes in OpenAPI."""

import json
import re
import unittest

from applying import ROOT, Site


class EveryFieldTest(unittest.TestCase):
    """A field that a route takes is a key of the file: it is set, exported, and reset."""

    KINDS = {
        "queue": ("put", "/queue/{name}", "queue.x", {}),
        "group": ("post", "/queue/{name}/groups", "group.q.x", {}),
        "schedule": ("put", "/queue/{name}/schedules", "schedule.q.x", {"every": 3600}),
        "endpoint": ("post", "/endpoints", "endpoint.x",
                     {"url": "https://a.example", "filters": ["a"]}),
        "hook": ("post", "/cluster/hooks", "hook.x", {"from": "hmac", "header": "X-Sign"}),
        "rule": ("post", "/cluster/retention", "[rule]", {"filter": "a", "max_messages": 5}),
        "room": ("post", "/cluster/room", "room", {"bytes": 2**30}),
        "token": ("post", "/tokens", "token.x", {"allow": ["observe"]}),
    }
    # Names, options of one request, and what other tests cover.
    OTHERS = {"name", "group", "recipient", "filter", "from", "expires_in", "warning", "paused",
              "secret", "token", "verify_token", "headers", "message.recipient",
              "message.job.after", "message.job.after_failure", "message.job.flow"}
    # Where the type does not tell a valid value, or the field needs other settings.
    SAMPLES = {
        "schedule cron": {"cron": "0 0 1 1 *", "every": None},
        "schedule timezone": {"timezone": "Asia/Tokyo"},
        "schedule message.headers": {"message.headers": {"a": "b"}},
        "schedule message.job.replace": {"message.job.replace": True, "message.job.unique": "u"},
        "schedule message.job.unique_for": {"message.job.unique_for": "flow",
                                            "message.job.unique": "u"},
        "endpoint url": {"url": "https://b.example"}, "endpoint sign": {"sign": "github"},
        "hook id_from": {"id_from": "body:id"}, "hook key_from": {"key_from": "body:id"},
        "hook exclusive": {"exclusive": False},
        "hook url": {"url": "https://b.example", "from": "twilio", "header": None},
        "rule forget_ids_after": {"forget_ids_after": 7, "filter": None},
        "rule quota": {"quota": True, "filter": "b"},
        "room bytes": {"bytes": 2**31}, "token allow": {"allow": ["send:x"]},
        "queue filter": {"filter": "a/#"},
    }

    def fields(self, schema, prefix=""):
        """Yields the name of each field, and values that it may have."""
        while "$ref" in schema or "oneOf" in schema or "anyOf" in schema or "allOf" in schema:
            schema = (self.schemas[schema["$ref"].rsplit("/")[-1]] if "$ref" in schema else
                      (schema.get("oneOf") or schema.get("anyOf") or schema["allOf"])[0])
        for name, inner in schema.get("properties", {}).items():
            yield from self.fields(inner, f"{prefix}{name}.")
        if "properties" not in schema:
            kind = schema.get("items", schema).get("type", "string")
            values = schema.get("enum") or {"boolean": [True], "string": ["abc"]}.get(
                kind if isinstance(kind, str) else kind[0], [7])
            yield prefix[:-1], [values] if "items" in schema else [one for one in values if one]

    def file(self, kind, settings):
        lines = [f"[{self.KINDS[kind][2]}]"] + [
            f"{key} = {json.dumps(value, separators=(',', '='))}"
            for key, value in settings.items() if value is not None]
        if kind in ("endpoint", "hook", "token"):
            lines.append('secret.file = "secrets/pay"')
        return ROOT + "\n".join(lines)

    def test_every_field_of_the_description(self):
        site = Site(self)
        site.apply(ROOT)
        description = site.get("/openapi.json")
        self.schemas = description["components"]["schemas"]
        tried = 0
        for kind, (method, path, _, base) in self.KINDS.items():
            body = description["paths"][path][method]["requestBody"]["content"]["application/json"]
            for key, values in self.fields(body["schema"]):
                sample = self.SAMPLES.get(f"{kind} {key}")
                if sample or key not in self.OTHERS:
                    with self.subTest(f"{kind} {key}"):
                        self.try_field(site, kind, base, key,
                                       [sample] if sample else [{key: one} for one in values])
                    tried += 1
        self.assertGreater(tried, 60)

    def try_field(self, site, kind, base, key, samples):
        # The kind of a hook and the scope of a rule cannot change, so such a sample is a new thing.
        is_new = len(samples[0]) > 1 and kind in ("hook", "rule")
        before = ROOT if is_new else self.file(kind, base)
        site.apply(before, "--prune --yes --rotate")
        text = next(text for text in (self.file(kind, base | one) for one in samples)
                    if site.changes(text, "--rotate"))
        exported = site.dsmsg("export").stdout
        self.assertRegex(exported, f"(?m)^{re.escape(key)}(_json)? = ")
        self.assertEqual(site.changes(text) + site.changes(exported), [])
        self.assertNotEqual(site.changes(before, "--prune --yes --rotate"), [])
        self.assertEqual(site.changes(before, "--prune"), [])
