// SPDX-License-Identifier: GPL-3.0-or-later
//
// JavaScript's own types for headers and bytes. ../behaviours/test_content.py has the other tests of content.
/* global Headers */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { after, test } from "node:test";
import { Client, bodyOf } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

const utf8 = (text) => new TextEncoder().encode(text);
const picture = Uint8Array.from({ length: 256 }, (_, byte) => byte);

const cluster = await Cluster.start();
after(() => cluster.stop());
const client = new Client(cluster.urls.join());

async function read(name, count) {
    const found = [];
    for await (const message of client.subscribe(name)) if (found.push(message) === count) return found;
}

async function atLeader(path) {
    return fetch(cluster.urls[await cluster.leader()] + path);
}

async function servedBody(seq) {
    const answer = await atLeader(`/messages/${seq}/body`);
    return { data: new Uint8Array(await answer.arrayBuffer()), content_type: answer.headers.get("Content-Type") };
}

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
    await client.work("forms", (job) => ({ payload: 2, recipient: "passed on", headers: job.headers }), { drain: true });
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

test("the drafts of an error keep headers that came from an iterator", async () => {
    const pairs = [["a", "1"]];
    const error = await client.send(1, "bob", { ttl: -1, headers: pairs.values() }).then(assert.fail, (error) => error);
    assert.deepEqual(error.drafts[0].headers, pairs);
});

test("bytes come back with their type", async () => {
    const cases = [
        [picture.buffer, "image/png", picture],
        [new DataView(picture.buffer, 200, 2), "image/png", Uint8Array.of(200, 201)],
        [Buffer.from("pooled"), "text/plain", utf8("pooled")],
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

test("without a content_type a payload is JSON", async () => {
    const { seq } = await client.send([Buffer.of(1), "\f"], "plain");
    assert.deepEqual((await servedBody(seq)).data, utf8('[{"type":"Buffer","data":[1]},"\\f"]'));
    await client.send(Buffer.of(1), "plain");
    assert.deepEqual((await read("plain", 2))[1].payload, { type: "Buffer", data: [1] });
});
