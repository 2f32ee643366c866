# SPDX-License-Identifier: GPL-3.0-or-later
"""A trace of OpenTelemetry's SDKs goes from JavaScript through two stages in Python, and back."""

import json
import shutil
import tempfile
import unittest
from pathlib import Path

from cluster import Cluster
from dsmsg import Client
from installed import ROOT, Installed
from processes import run

JAVASCRIPT = """
import { trace } from "@opentelemetry/api";
import * as sdk from "@opentelemetry/sdk-trace-node";
const { Client } = await import(process.env.CLIENT);
const exporter = new sdk.InMemorySpanExporter();
new sdk.NodeTracerProvider({ spanProcessors: [new sdk.SimpleSpanProcessor(exporter)] }).register();
const client = new Client();
const inSpan = (name, work) => trace.getTracer("shop").startActiveSpan(
    name, (span) => work().finally(() => span.end()));
%s
await client.close();
console.log(JSON.stringify(exporter.getFinishedSpans().map((span) => ({
    name: span.name, trace: span.spanContext().traceId, id: span.spanContext().spanId,
    parent: span.parentSpanContext?.spanId ?? null, failed: span.status.code === 2,
    links: span.links.map((link) => link.context.spanId),
}))));
"""
PYTHON = """
import asyncio, json, dsmsg
from opentelemetry import trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter
exporter, provider = InMemorySpanExporter(), TracerProvider()
provider.add_span_processor(SimpleSpanProcessor(exporter))
trace.set_tracer_provider(provider)
client, in_span = dsmsg.Client(), trace.get_tracer("shop").start_as_current_span
%s
print(json.dumps([{
    "name": span.name, "trace": f"{span.context.trace_id:032x}",
    "id": f"{span.context.span_id:016x}", "parent": span.parent and f"{span.parent.span_id:016x}",
    "failed": not span.status.is_ok, "links": [f"{one.context.span_id:016x}" for one in span.links],
} for span in exporter.get_finished_spans()]))
"""


class TestTracing(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        modules = ROOT / "build/tracing/node_modules"
        if not modules.exists() or not shutil.which("node"):
            raise unittest.SkipTest("build/tracing is missing; see packaging/packages/npm.list")
        cls.installed = cls.enterClassContext(Installed("watched"))
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        (cls.folder / "node_modules").symlink_to(modules)
        cls.cluster = cls.enterClassContext(Cluster(size=1))
        cls.client = cls.enterClassContext(Client(cls.cluster.addresses))

    def spans(self, *command, **more):
        client = (ROOT / "core/client/javascript/index.js").as_uri()
        own = {"DSMSG_NODES": self.cluster.addresses, "CLIENT": client, **more}
        ran = run(*command, cwd=self.folder, env=self.installed.environment | own)
        return json.loads(ran.stdout)

    def javascript(self, program, **more):
        return self.spans("node", "--input-type=module", "-e", JAVASCRIPT % program, **more)

    def python(self, *lines, **more):
        return self.spans(self.installed.python, "-c", PYTHON % "\n".join(lines), **more)

    def test_one_trace_has_the_sender_and_every_stage(self):
        spans = self.javascript("""await inSpan("checkout", () => client.send(1, "pay"));""")
        spans += self.python(
            "client.work('pay', lambda job: dsmsg.Draft(2, 'pack'), drain=True)",
            "async def pack(job):",
            "    with in_span('label'):",
            "        await dsmsg.AsyncClient().send(3, 'ship', headers={'own': 'x'})",
            "client.work('pack', pack, jobs=2, drain=True)")
        spans += self.javascript("""
            const ship = () => ({ payload: 4, recipient: "tell" });
            await client.work("ship", { "*": ship }, { drain: true });
            await client.work("tell", () => Promise.reject(new Error("no")), { drain: true });""")
        ids = {span["id"]: span["name"] for span in spans}
        self.assertEqual(len({span["trace"] for span in spans}), 1)
        self.assertEqual({span["name"]: ids.get(span["parent"]) for span in spans}, {
            "checkout": None, "process pay": "checkout", "process pack": "process pay",
            "label": "process pack", "process ship": "label", "process tell": "process ship"})
        self.assertEqual([span["name"] for span in spans if span["failed"]], ["process tell"])

    def test_a_batch_links_to_the_traces_of_its_jobs_and_hands_each_on(self):
        senders = self.python("for n in range(2):", "    with in_span('s'): client.send(n, 'b1')")
        batches = self.python("next = lambda jobs: [dsmsg.Draft(1, 'b2') for _ in jobs]",
                              "client.work_batches('b1', next, drain=True)")
        batches += self.javascript("""
            const next = (jobs) => jobs.map(() => ({ payload: 1, recipient: "b3" }));
            await client.workBatches("b2", next, { drain: true });""")
        ends = self.python("client.work('b3', lambda job: 1 / 0, drain=True)")
        ids = [span["id"] for span in senders]
        self.assertEqual([(one["parent"], one["links"]) for one in batches], [(None, ids)] * 2)
        self.assertEqual([(one["parent"], one["failed"]) for one in ends],
                         [(id, True) for id in ids])

    def test_headers_stay_as_they_are_without_a_span_or_room_or_with_an_own_trace(self):
        own = "{'Traceparent': 'own'}"
        self.python("client.send(1, 'h')", "with in_span('s'):",
                    f"    client.send(1, 'h', headers={own})",
                    "    client.send(1, 'h', headers=[('a', '')] * 256)")
        self.python("with in_span('s'): client.send(1, 'h')",
                    OTEL_PYTHON_DISABLED_INSTRUMENTATIONS="flask, dsmsg")
        self.javascript(f"""
            await client.send(1, "h");
            await inSpan("s", () => client.send(1, "h", {{ headers: {own} }}));
            const headers = Array(256).fill(["a", ""]);
            await inSpan("s", () => client.send(1, "h", {{ headers }}));""")
        self.javascript("""await inSpan("s", () => client.send(1, "h"));""",
                        OTEL_NODE_DISABLED_INSTRUMENTATIONS="dsmsg")
        names = [list(job.headers) for job in self.client.queue("h").jobs("ready")]
        self.assertEqual(names, [[], ["Traceparent"], ["a"], []] * 2)
