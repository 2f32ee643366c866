# SPDX-License-Identifier: GPL-3.0-or-later
"""The clients, their types and the command line have every field of the node's records."""

import json
import re
import subprocess
import unittest
from pathlib import Path
from urllib.request import ProxyHandler, build_opener

from cluster import PROGRAMS, Cluster

CLIENTS = Path(__file__).resolve().parents[2] / "core/client"
# The fields whose option has another name, by command. None: it needs no option.
OPTIONS = {
    "queue": {"paused": "pause", "rate_period": "rate", "group_rate_period": "group-rate",
              "from": "from-first"},
    "token": {"expires_in": "expires", "token": None},
    "hook": {"secret": "secret-file"},
    "endpoint": {"secret": "secret-file", "filters": "filter", "headers": "header",
                 "paused": "pause", "rate_period": "rate", "from": "from-first"},
    "retention": {"warning": None},
    "schedule": {"message": "value"},
}


class Fields(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with Cluster(size=1) as cluster:
            cluster.leader()
            with build_opener(ProxyHandler({})).open(cluster.urls[0] + "/openapi.json") as answer:
                cls.api = json.load(answer)

    def fields(self, schema):
        """The field names of a schema. A nested object contributes those of its members."""
        if "$ref" in schema:
            return self.fields(self.api["components"]["schemas"][schema["$ref"].split("/")[-1]])
        names = {name for choice in schema.get("oneOf", schema.get("anyOf", ()))
                 for name in self.fields(choice)}
        for name, member in schema.get("properties", {}).items():
            names |= self.fields(member) if name == "limits" else {name}
        return names

    def given(self, request):
        method, path = request.lower().split()
        body = self.api["paths"][path][method]["requestBody"]
        return self.fields(body["content"]["application/json"]["schema"])

    def shown(self, name):
        return self.fields({"$ref": name})

    def test_typescript(self):
        types = (CLIENTS / "javascript/index.d.ts").read_text()
        for interface, fields in (
            ("QueueSettings", self.given("PUT /queue/{name}") | self.shown("QueueSettings")),
            ("Schedule", self.shown("Schedule")),
        ):
            body = re.search(rf"interface {interface} {{(.*?)\n}}", types, re.S)[1]
            self.assertEqual(fields - set(re.findall(r"^    (\w+)\??:", body, re.M)), set())

    def test_python_schedules(self):
        """The settings of a queue are keyword arguments of any name."""
        source = (CLIENTS / "python/dsmsg/_queues.py").read_text()
        function = re.search(r"def schedule\(.*?\n\n", source, re.S)[0]
        fields = self.given("PUT /queue/{name}/schedules")
        self.assertEqual(fields - set(re.findall(r"\w+", function)), set())

    def test_cpp(self):
        for file, fields in (
            ("QueueAdmin.cpp", self.given("PUT /queue/{name}")),
            ("QueueAdmin.cpp", self.given("PUT /queue/{name}/schedules")),
            ("QueueAnswers.cpp", self.shown("QueueSettings") | self.shown("Schedule")),
        ):
            quoted = re.findall(r'(?<=")(\w+)\\?"', (CLIENTS / file).read_text())
            self.assertEqual(fields - set(quoted), set(), file)

    def test_the_command_line(self):
        for command, request in (
            ("queue", "PUT /queue/{name}"),
            ("token", "POST /tokens"),
            ("hook", "POST /cluster/hooks"),
            ("endpoint", "POST /endpoints"),
            ("retention", "POST /cluster/retention"),
            ("schedule", "PUT /queue/{name}/schedules"),
        ):
            text = subprocess.check_output([PROGRAMS / "dsmsg", command, "--help"], text=True)
            options = set(re.findall(r"^  --([a-z-]+)", text, re.M))
            wanted = {OPTIONS[command].get(field, field.replace("_", "-"))
                      for field in self.given(request) - {"name"}}  # an argument
            with self.subTest(command):
                self.assertEqual(wanted - options - {None}, set())
