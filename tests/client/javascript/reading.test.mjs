// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who reads gets each message once and in order, whichever nodes die meanwhile.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Client } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

let cluster, client;
before(async () => {
    cluster = await Cluster.start();
    client = new Client(cluster.urls.join());
});
after(() => cluster.stop());

const numbers = (count) => Array.from({ length: count }, (_, number) => number);

test("a subscription goes on at another node, without a gap or a repeat", async () => {
    const seen = [],
        problems = [];
    const reader = new Client(cluster.urls.join(), { onProblem: (sentence) => problems.push(sentence) });
    let isKilling = true,
        count = 0;
    let noteReading;
    const isReading = new Promise((resolve) => (noteReading = resolve));
    const killing = (async () => {
        await isReading; // or the first node may be back before the reader asks it
        for (const index of [0, 1, 2]) {
            await cluster.kill(index);
            await cluster.restart(index);
        }
        isKilling = false;
    })();
    const sending = (async () => {
        while (isKilling) await client.send(count++, "live");
        await client.send("end", "live");
    })();
    for await (const { payload } of reader.subscribe("live")) {
        if (payload === "end") break;
        seen.push(payload);
        noteReading();
    }
    await Promise.all([killing, sending]);
    assert.deepEqual(seen, numbers(count));
    // Each node died once, so the one that was read from did, too.
    assert.notEqual(problems.length, 0);
});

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

test("a message has what was sent, under the same names", async () => {
    const draft = { payload: { ä: [1.5, null] }, recipient: "names", sender: "alice", msg_id: "names-1", key: "k" };
    const [{ msg_id, seq, duplicate }] = await client.sendMany([draft]);
    assert.deepEqual({ msg_id, duplicate }, { msg_id: "names-1", duplicate: false });
    for await (const message of client.subscribe("names")) {
        assert(Math.abs(message.ts - Date.now() / 1000) < 60);
        assert.deepEqual({ ...message, ...draft, seq }, message);
        break;
    }
});

test("a subscriber hears that messages were removed", async () => {
    const { seq } = await client.send("secret", "gone");
    await client.send("kept", "gone");
    await client.request("POST", "/ordering/force_delivery");
    await client.request("DELETE", `/messages/${seq}`);
    const notices = [];
    const reader = new Client(cluster.urls.join(), { onProblem: (sentence) => notices.push(sentence) });
    // Its node knows of the removal then.
    await reader.request("GET", "/messages?limit=1&consistency=linearizable");
    for await (const { payload } of reader.subscribe("gone", { after: seq - 1 })) {
        assert.equal(payload, "kept");
        break;
    }
    assert.equal(notices.length, 1);
    assert.match(notices[0], /^1 message was removed here/);
});

test("an inbox gives each message again until the next one is asked for", async () => {
    await client.sendMany(numbers(120).map((payload) => ({ payload, recipient: "team/a?" })));
    const read = async (count) => {
        const seen = [];
        for await (const { payload } of client.inbox("team/a?")) {
            seen.push(payload);
            if (seen.length === count) return seen;
        }
    };
    assert.deepEqual(await read(3), [0, 1, 2]);
    await cluster.kill(await cluster.leader());
    assert.deepEqual(await read(118), numbers(120).slice(2));
    assert.deepEqual(await read(1), [119]);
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
