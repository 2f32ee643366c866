// SPDX-License-Identifier: GPL-3.0-or-later
//
// Headers and bytes arrive as they were sent, on every way in and out.
/* global Headers */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { after, before, test } from "node:test";
import { Client, Dead, bodyOf } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

const payloadBytesMax = 1 << 20;
const headers = { trace: "1", Trace: "", via: ["a", "", "a"], "größe 📦": "груз 📦", lines: 'a\r\nb\n\0\b\f"\\' };
const utf8 = (text) => new TextEncoder().encode(text);
const picture = Uint8Array.from({ length: 256 }, (_, byte) => byte);
// Every character that JSON escapes or could escape, and what looks like an escape.
const text = utf8(`\ufeff${String.fromCharCode(...picture)}\\b\\\\f\\\b\u2028\uffff📦`);

let cluster, client;
before(async () => {
    cluster = await Cluster.start();
    client = new Client(cluster.urls.join());
});
after(() => cluster.stop());

async function first(count, messages) {
    const found = [];
    for await (const message of messages) if (found.push(message) === count) return found;
}

const read = (name, count) => first(count, client.subscribe(name));

function workOn(queue, count, handler) {
    const stop = new AbortController();
    const counting = (job) => {
        if (--count === 0) stop.abort();
        return handler(job);
    };
    return client.work(queue, counting, { signal: stop.signal });
}

async function atLeader(path) {
    return fetch(cluster.urls[await cluster.leader()] + path);
}

async function servedBody(seq) {
    const answer = await atLeader(`/messages/${seq}/body`);
    return { data: new Uint8Array(await answer.arrayBuffer()), content_type: answer.headers.get("Content-Type") };
}

test("every reader gets the headers", async () => {
    await client.send(1, "read", { headers });
    const seen = [...(await read("read", 1)), ...(await first(1, client.inbox("read")))];
    await workOn("read", 1, (job) => {
        seen.push(job);
        throw new Dead("no such order");
    });
    seen.push(...(await client.request("GET", "/queue/read/dead")).messages);
    assert.equal(seen.length, 4);
    for (const message of seen) assert.deepEqual(Object.entries(message.headers), Object.entries(headers));
});

test("pairs and Maps keep the order of integer-like names, and __proto__ is a name like any other", async () => {
    const pairs = [
        ["b", "1"],
        ["7", "2"],
        ["__proto__", "3"],
        ["b", "4"],
        ["no", undefined],
    ];
    const map = new Map([["b", ["1", "4"]], pairs[1], pairs[2]]);
    const forms = [pairs, pairs.values(), map];
    const receipts = await client.sendMany(forms.map((headers) => ({ payload: 1, recipient: "forms", headers })));
    for (const { msg_id } of receipts) {
        const page = await (await atLeader(`/messages?msg_id=${msg_id}`)).text();
        assert(page.includes('"headers":{"b":["1","4"],"7":"2","__proto__":"3"}'), page);
    }
    await workOn("forms", 1, (job) => ({ payload: 2, recipient: "passed on", headers: job.headers }));
    const [passed] = await read("passed on", 1);
    assert.deepEqual(passed.headers, { b: ["1", "4"], 7: "2", ["__proto__"]: "3" });
});

test("the Headers of fetch() are pairs, and empty headers are none", async () => {
    const forms = [new Headers({ Trace: "1" }), {}, [], new Map(), null, undefined, { a: undefined, b: null }];
    await client.sendMany(forms.map((headers) => ({ payload: 1, recipient: "empty", headers })));
    const [full, ...empty] = await read("empty", forms.length);
    assert.deepEqual(full.headers, { trace: "1" });
    assert(empty.every((message) => !("headers" in message)));
});

test("headers at their limits are stored, and beyond them refused", async () => {
    const named = (count) => Object.fromEntries(Array.from({ length: count }, (_, number) => [`h${number}`, ""]));
    const most = [named(256), { ["n".repeat(256)]: "é".repeat(32640) }];
    await client.sendMany(most.map((headers) => ({ payload: 1, recipient: "limits", headers })));
    assert.deepEqual(
        (await read("limits", 2)).map(({ headers }) => headers),
        most,
    );
    const valid = { payload: 1, recipient: "limits" }; // a batch without a valid message is a 400 as a whole
    const send = (headers) => client.sendMany([valid, { ...valid, headers }]);
    for (const headers of [named(257), { a: "é".repeat(32768) }])
        await assert.rejects(send(headers), { name: "Refused", status: 413, code: "too_large", message: /header/ });
    for (const headers of [{ "": "x" }, { a: { b: "c" } }, { a: "\ud800" }, ["ab", "cd"], "ab"])
        await assert.rejects(send(headers), { name: "Refused", status: 400, message: /header/ });
});

test("the drafts of an error keep headers that came from an iterator", async () => {
    const pairs = [["a", "1"]];
    const error = await client.send(1, "bob", { ttl: -1, headers: pairs.values() }).then(assert.fail, (error) => error);
    assert.deepEqual(error.drafts[0].headers, pairs);
});

test("headers count for the size of a request", async () => {
    const draft = { payload: 1, recipient: "large", headers: new Map([["a", "\0".repeat(65535)]]) };
    assert.equal((await client.sendMany(Array(30).fill(draft))).length, 30);
});

test("bytes come back with their type", async () => {
    const cases = [
        [picture, "image/png", picture],
        [picture.buffer, "image/png", picture],
        [new DataView(picture.buffer, 200, 2), "image/png", Uint8Array.of(200, 201)],
        [Buffer.from("pooled"), "text/plain", utf8("pooled")],
        [text, 'text/plain; charset="utf-8"', text],
        [Uint8Array.of(0xed, 0xa0, 0x80), "text/plain", Uint8Array.of(0xed, 0xa0, 0x80)], // a surrogate is not UTF-8
        ["", "text/plain", utf8("")],
        ['{ "é": 1.0 }', "application/json", utf8('{ "é": 1.0 }')],
    ];
    await client.sendMany(cases.map(([payload, content_type]) => ({ payload, recipient: "bytes", content_type })));
    for (const [index, message] of (await read("bytes", cases.length)).entries()) {
        const [, content_type, data] = cases[index];
        assert.deepEqual(bodyOf(message), { data, content_type });
        assert.deepEqual(await servedBody(message.seq), { data, content_type });
    }
});

test("the largest payloads fit, because the node stores the bytes and not their longer JSON form", async () => {
    const filled = (start) => Buffer.concat([start, Buffer.alloc(payloadBytesMax - start.length, "x")]);
    const largest = [filled(picture), filled(text), Buffer.alloc(payloadBytesMax)];
    const content_type = "application/octet-stream";
    const drafts = largest.map((payload) => ({ payload, recipient: "largest", content_type, headers }));
    await client.sendMany(drafts, { timeout: process.env.ASAN_OPTIONS ? 300 : 30 });
    await workOn("largest", 3, (job) => ({ payload: bodyOf(job).data, recipient: "copies", content_type }));
    const { messages } = await client.request("GET", "/messages?recipient=copies&consistency=linearizable");
    for (const [index, bytes] of largest.entries()) {
        assert(bytes.equals(bodyOf(messages[index]).data));
        const longer = Buffer.concat([bytes], payloadBytesMax + 1);
        await assert.rejects(client.send(longer, "largest", { content_type }), /Refused: .*larger than 1048576 bytes/);
    }
});

test("the body of a JSON payload is what the node serves", async () => {
    const payloads = [
        null,
        { é: [1] },
        { content_type: "application/cloudevents+json", json: null },
        { content_type: "a/b", base64: "/w" },
        { content_type: "a/b", base64: "?" },
        { content_type: "a/b", text: 1 },
        { content_type: "a/b", text: "x", more: 1 },
        { content_type: "note", text: "x" },
    ];
    await client.sendMany(payloads.map((payload) => ({ payload, recipient: "json" })));
    for (const message of await read("json", payloads.length))
        assert.deepEqual(bodyOf(message), await servedBody(message.seq));
});

test("without a content_type a payload is JSON, and with one it must be bytes", async () => {
    const { seq } = await client.send([Buffer.of(1), "\f"], "plain");
    assert.deepEqual((await servedBody(seq)).data, utf8('[{"type":"Buffer","data":[1]},"\\f"]'));
    await client.send(Buffer.of(1), "plain");
    assert.deepEqual((await read("plain", 2))[1].payload, { type: "Buffer", data: [1] });
    for (const content_type of ["", "png", "image/png\n", "image/é", `a/${"b".repeat(255)}`])
        await assert.rejects(client.send(picture, "plain", { content_type }), /write content_type as/);
    await assert.rejects(client.send({ a: 1 }, "plain", { content_type: "a/b" }), /must be an ArrayBuffer/);
});
