// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tokens that are rotated, have limits, or have ids of their own.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { Client, Unavailable } from "../../../core/client/javascript/index.js";
import { Cluster, token, until } from "../../support/javascript/cluster.mjs";

const onProblem = () => {};
const cluster = await Cluster.start({ tokens: true });
after(() => cluster.stop());
const root = new Client(cluster.urls.join(), { token });
await newToken({ name: "root", allow: ["administer"] });

async function newToken(body) {
    return (await root.request("POST", "/tokens", { body })).token;
}

test("a reader follows a rotation", async () => {
    let secret = await newToken({ name: "reader", allow: ["read:news"] });
    let isShown = false;
    async function current() {
        isShown = true;
        return `${secret}\n`;
    }
    const next = new Client(cluster.urls.join(), { token: current, onProblem }).subscribe("news").next();
    await until(() => isShown, "the first request");
    secret = (await root.request("POST", "/tokens/reader/rotate", { body: {} })).token;
    await root.request("PUT", "/tokens/reader", { body: { overlap: 0 } });
    await root.send("after", "news");
    assert.equal((await next).value.payload, "after");
});

test("a token function that never returns holds up neither a call nor close()", async () => {
    const client = new Client(cluster.urls, { token: () => new Promise(() => {}), onProblem });
    await assert.rejects(client.request("GET", "/whoami", { timeout: 0.05 }), /token function/);
    await assert.rejects(client.send(1, "orders", { timeout: 0.05 }), Unavailable);
    await client.close();
});

test("the last token stays while its function fails or gives none", async () => {
    await new Client(cluster.urls, { token: `${token}\n` }).send(1, "kept");
    const missing = () => Promise.reject(new Error("no such file"));
    const answers = [missing, () => token, () => "", missing, missing];
    const problems = [];
    const client = new Client(cluster.urls, { token: () => answers.shift()(), onProblem: (one) => problems.push(one) });
    await assert.rejects(client.send(1, "kept"), /no such file/);
    while (answers.length > 0) await client.send(1, "kept");
    assert.equal(problems.filter((one) => one.includes("no such file")).length, 1);
});

test("jobs of two id spaces with the same id stay apart", async () => {
    const team = await newToken({ name: "eu", allow: ["administer"], id_space: "eu/%" });
    const eu = new Client(cluster.urls.join(), { token: team });
    for (const client of [root, eu]) await client.send("same", "orders", { msg_id: "1" });
    assert.equal((await root.queue("orders", { id_space: "eu/%" }).runNow("1")).id_space, "eu/%");
    assert.equal((await eu.queue("orders", { id_space: "" }).job("1")).id_space, undefined);
    const stop = new AbortController();
    function pack(job) {
        if (job.id_space) stop.abort();
        return { payload: "a parcel", recipient: "parcels" };
    }
    await root.work("orders", pack, { signal: stop.signal });
    const { messages } = await root.request("GET", "/messages?recipient=parcels&consistency=linearizable");
    assert.equal(messages.length, 2);
});

test("the client waits as a 429 says, and names the limit when it gives up", async (context) => {
    const asked = [];
    const server = createServer((_, answer) => {
        asked.push(performance.now());
        answer.writeHead(429, { "Retry-After": asked.length > 1 ? "3600" : "2", Connection: "close" });
        answer.end(JSON.stringify({ status: "error", reason: "beyond the limit rate" }));
    });
    context.after(() => server.close());
    await once(server.listen(0, "127.0.0.1"), "listening");
    const client = new Client(String(server.address().port), { onProblem });
    await assert.rejects(
        client.send(1, "orders", { timeout: 2 }),
        (error) => error instanceof Unavailable && error.status === 429 && /limit rate/.test(error.message),
    );
    assert.equal(asked.length, 1);
    const signal = AbortSignal.timeout(200);
    assert.equal(await client.request("GET", "/messages", { timeout: Infinity, signal }), undefined);
});
