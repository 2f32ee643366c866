// SPDX-License-Identifier: GPL-3.0-or-later
//
// An AbortSignal ends a reader. ../behaviours/test_reading.py has the other tests of readers.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Client } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

const cluster = await Cluster.start();
after(() => cluster.stop());
const client = new Client(cluster.urls.join());

const numbers = (count) => Array.from({ length: count }, (_, number) => number);

test("a subscription begins where it is told, ends with its signal, and goes on from a stored position", async () => {
    const stop = new AbortController();
    await client.send("before", "rooms");
    const { last_seq: after } = await client.request("GET", "/inbox/rooms");
    const first = client.subscribe("rooms", { after, signal: stop.signal });
    const sending = (async () => {
        for (let number = 0; !stop.signal.aborted; ++number) await client.send(number, "rooms");
        await client.send("last", "rooms");
    })();
    let next, position;
    for await (const { payload, seq, cluster_id } of first) {
        assert.notEqual(payload, "before");
        next = payload + 1;
        position = { after: seq, cluster_id };
        stop.abort();
    }
    await sending;
    assert(position.cluster_id);
    for await (const { payload } of client.subscribe("rooms", position)) {
        if (payload === "last") break;
        assert.equal(payload, next++);
    }
});

test("a signal ends an inbox, and the message at hand is acknowledged", async () => {
    await client.sendMany(numbers(3).map((payload) => ({ payload, recipient: "nobody" })));
    const stop = new AbortController();
    for await (const { payload } of client.inbox("nobody", { signal: stop.signal })) {
        assert.equal(payload, 0);
        stop.abort();
    }
    assert.equal((await client.request("GET", "/inbox/nobody")).messages[0].payload, 1);

    const later = new AbortController();
    setTimeout(() => later.abort(), 300);
    for await (const message of client.inbox("silence", { signal: later.signal })) assert.fail(message);
});

test("only a local subscription reads from a node without a leader", async () => {
    await client.send("kept", "survivor", { ack: "all" });
    const reasons = [];
    const stop = new AbortController();
    const alone = new Client(cluster.urls[0], { onProblem: (reason) => (reasons.push(reason), stop.abort()) });
    await alone.request("GET", "/messages?limit=1");
    await cluster.kill(1);
    await cluster.kill(2);
    for await (const message of alone.subscribe("survivor", { signal: stop.signal })) assert.fail(message);
    assert.match(reasons[0], /consistency=local/);
    assert.equal((await alone.subscribe("survivor", { local: true }).next()).value.payload, "kept");
    await alone.close();
});
