# SPDX-License-Identifier: GPL-3.0-or-later
"""The generators for Go, Java and Rust, with their default settings, make clients that work.

Each client reads every answer of the scenario without a loss, and sends nothing for unset members.
"""

import json
import math
import re
import shutil
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import scenario
from cluster import Cluster
from nodes import Setup, SteeredCluster
from session import JSON, Session
from test_followers import MINIMAL, play_undisturbed, setup_with
from toolchains import CARGO, GO, MAVEN, OPENAPI_GENERATOR, REDOCLY, needs, output_of

CHECKS = Path(__file__).with_name("generated")


def large_values(s):
    """They do not fit into 32 bits."""
    s.ask("POST /cluster/room", {"bytes": 2**60})
    s.ask("PUT /queue/large", {"attempts": 2**32 - 1, "keep_done": 4e11})
    s.ask("GET /cluster/room")


def redirected():
    with SteeredCluster(Setup(False, "redirect", "async")) as cluster:
        cluster.await_health()
        session = Session(cluster, next(n for n in cluster.nodes if n is not cluster.leading), {})
        session.ask("POST /send", {"recipient": "all"}, 307)
        return session


def played():
    plays = (
        (setup_with("sync_quorum"), {}, scenario.PARTS, 0),
        (setup_with("async", tokens=True), MINIMAL, scenario.PARTS, 1),
        (setup_with("async"), {}, [large_values, scenario.full_disk], 0),
        (setup_with("async"), {}, [scenario.alone], 1),
    )
    with ThreadPoolExecutor(2) as pool:
        return [*pool.map(lambda play: play_undisturbed(*play), plays), redirected()]


def losses(real, parsed, place=""):
    """A client may write null or an empty list for what is absent, and leave out a null."""
    if isinstance(real, dict) and isinstance(parsed, dict):
        for name in (real.keys() | parsed.keys()) - {"later"}:
            if name in real or parsed[name] not in ([], {}):
                yield from losses(real.get(name), parsed.get(name), f"{place}/{name}")
    elif isinstance(real, list) and isinstance(parsed, list) and len(real) == len(parsed):
        for one, other in zip(real, parsed):
            yield from losses(one, other, f"{place}/[]")
    elif isinstance(real, float) and isinstance(parsed, float):  # Rust may miss the last bit
        yield from [] if math.isclose(real, parsed, rel_tol=1e-15) else [f"{place} is rounded"]
    elif real != parsed:
        yield f"{place} is {parsed!r:.300} instead of {real!r:.80}"


def camel(operation):
    return "".join(word.capitalize() for word in operation["operationId"].split("_"))


class Generators(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        sessions = played()
        cls.exchanges = [one for session in sessions for one in session.exchanges]
        cls.api = next(one.answer.json() for one in cls.exchanges
                       if one.operation == "GET /openapi.json")

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "api.json").write_text(json.dumps(self.api, indent=1))

    def assert_none(self, faults):
        self.assertEqual(len(faults), 0, "\n" + "\n".join(sorted(set(faults))))

    def named(self, part):
        kind, name = part["$ref"].split("/")[-2:] if "$ref" in part else (None, None)
        return self.api["components"][kind][name] if kind else part

    def schema_in(self, body):
        return self.named(body).get("content", {}).get(JSON, {}).get("schema")

    def answers(self):
        """Those in JSON, with their operation and schema. Each has a member of a later release."""
        for one in self.exchanges:
            method, path = one.operation.lower().split()
            operation, answer = self.api["paths"][path][method], one.answer
            schema = self.schema_in(operation["responses"].get(str(answer.status), {}))
            if schema and answer.type.startswith(JSON) and path not in ("/openapi.json", "/ws"):
                yield operation, answer, schema, answer.body.decode().replace("{", '{"later":1,', 1)

    def unasked(self, schema, sent, place):
        """The members that a client has sent, although they are optional and were not set."""
        schema = self.named(schema.get("anyOf", [schema])[0])
        if isinstance(sent, list):
            for element in sent:
                yield from self.unasked(schema["items"], element, place)
        for name, value in sent.items() if isinstance(sent, dict) else ():
            member = schema["properties"][name]
            is_object = "properties" in self.named(member.get("anyOf", [member])[0])
            is_set = value is not None if is_object else isinstance(value, list) and value != []
            if name not in schema["required"] and not is_set:  # the check in Go sets all objects
                yield f"{place} sends the unset {name} as {json.dumps(value)}"
            yield from self.unasked(member, value, place)

    def through(self, command, lines):
        text = output_of(self.folder, *command, input="".join(json.dumps(x) + "\n" for x in lines))
        results = [json.loads(line) for line in text.split("\n")[:-1]]
        self.assertEqual(len(results), len(lines))
        return results

    @needs(REDOCLY)
    def test_redocly_finds_no_error(self):
        report = json.loads(output_of(self.folder, REDOCLY, "lint", "--format=json", "api.json"))
        self.assertEqual(report["totals"]["errors"], 0)

    @needs(GO)
    def test_go(self):
        shutil.copy(CHECKS / "go/main.go", self.folder)
        (self.folder / "oapi").mkdir()
        for words in ("mod init check", "generate main.go", "get github.com/ogen-go/ogen@v1.27.0",
                      "get github.com/oapi-codegen/runtime@v1.11.1", "mod tidy", "vet .", "build"):
            output_of(self.folder, GO, *words.split())
        answers = list(self.answers())
        lines = [{"method": camel(operation), "status": answer.status, "headers": answer.headers,
                  "body": body} for operation, answer, _, body in answers]
        for generator in "oapi-codegen", "ogen":
            faults = []
            results = self.through(["./check", generator], lines)
            for (operation, answer, _, body), result in zip(answers, results):
                name = f"{generator}, {camel(operation)}"
                faults += losses(json.loads(body), result["parsed"], f"{name} {answer.status} ")
                if result["sent"] and (given := self.schema_in(operation.get("requestBody", {}))):
                    faults += self.unasked(given, json.loads(result["sent"]), name)
            with self.subTest(generator):
                self.assert_none(faults)

    @needs(OPENAPI_GENERATOR, MAVEN)
    def test_java(self):
        self.generate("java")
        for source in CHECKS.glob("*.java"):
            shutil.copy(source, self.folder / "src/main/java")
        output_of(self.folder, MAVEN, "--batch-mode", "--quiet", "compile",
                  "dependency:build-classpath", "-Dmdep.outputFile=classpath")
        libraries = (self.folder / "classpath").read_text()
        java = ["java", "-Dfile.encoding=UTF-8", f"-Djava.io.tmpdir={self.folder}",
                "-cp", f"target/classes:{libraries}"]
        models = self.folder.glob("src/main/java/**/model/*.java")
        self.check_models([*java, "Check"], {file.stem for file in models})
        with Cluster(size=1) as cluster:
            cluster.leader()
            said = output_of(self.folder, *java, "Calls", cluster.urls[0])
        operations = sum(map(len, self.api["paths"].values()))
        self.assertEqual(said.split(), [str(operations), '{"n":1}', "a;b"])

    @needs(OPENAPI_GENERATOR, CARGO)
    def test_rust(self):
        self.generate("rust")
        models = re.findall(r"pub use .*::(\w+);", (self.folder / "src/models/mod.rs").read_text())
        shutil.copy(CHECKS / "main.rs", self.folder / "src")
        checks = "".join(f'("{model}", through::<models::{model}>),' for model in models)
        (self.folder / "src/checks.rs").write_text(f"[{checks}]")
        self.check_models([CARGO, "run", "--quiet"], set(models))

    def generate(self, language):
        output_of(self.folder, "java", "-XX:TieredStopAtLevel=1", "-cp", OPENAPI_GENERATOR / "*",
                  "org.openapitools.codegen.OpenAPIGenerator", "generate", "-i", "api.json",
                  "-g", language)

    def check_models(self, command, generated):
        """openapi-generator names an unnamed schema after the first place that has it."""
        models, given = {}, []
        for operation in (one for path in self.api["paths"].values() for one in path.values()):
            bodies = {f"{status}Response": one for status, one in operation["responses"].items()}
            for suffix, body in (bodies | {"Request": operation.get("requestBody", {})}).items():
                if camel(operation) + suffix in generated:
                    models[json.dumps(self.schema_in(body))] = camel(operation) + suffix
                    given += [self.schema_in(body)] if suffix == "Request" else []
        for name, schema in self.api["components"]["schemas"].items():
            reference = {"$ref": f"#/components/schemas/{name}"}
            models[json.dumps(reference)] = name
            if "properties" in schema and not schema.get("additionalProperties"):
                given += [reference] if name in generated else []

        read = [{"model": models[json.dumps(schema)], "body": body}
                for _, _, schema, body in self.answers()]
        made = [{"model": models[json.dumps(schema)]} for schema in given]
        self.assertLess({"Draft", "Settle", "PutQueueNameRequest"}, {one["model"] for one in made})
        results = self.through(command, read + made)
        self.assert_none([
            *(loss for one, parsed in zip(read, results)
              for loss in losses(json.loads(one["body"]), parsed, one["model"] + " ")),
            *(fault for schema, one, sent in zip(given, made, results[len(read):])
              for fault in self.unasked(schema, sent, one["model"]))])
