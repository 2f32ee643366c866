// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers are killed in the middle of their jobs: what follows from each job is there once.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { Client, Dead, Refused } from "../../../core/client/javascript/index.js";
import { Cluster, until } from "../../support/javascript/cluster.mjs";

let cluster, client;
before(async () => {
    cluster = await Cluster.start();
    client = new Client(cluster.urls.join());
});
after(() => cluster.stop());

/** A worker's process, which counts the jobs that it began. */
function startPacker() {
    const program = fileURLToPath(new URL("packer.mjs", import.meta.url));
    const worker = spawn("setpriv", ["--pdeathsig", "KILL", process.execPath, program, cluster.urls.join()], {
        stdio: ["ignore", "pipe", "inherit"],
    });
    worker.begun = [];
    worker.stdout.on("data", (text) => worker.begun.push(...String(text).trim().split("\n")));
    worker.ended = new Promise((resolve) => worker.once("exit", resolve));
    return worker;
}

const parcels = async () =>
    (await cluster.messages()).filter(({ recipient }) => recipient === "parcels").map(({ payload }) => payload);

test("workers and a leader are killed, and each order is packed once", async () => {
    const orders = [...Array.from({ length: 300 }, (_, number) => `order ${number}`), "poison", "paper", "long"];
    await client.sendMany(orders.map((payload) => ({ payload, recipient: "orders" })));
    const begun = [];
    for (let kills = 0; kills < 4; ++kills) {
        const worker = startPacker();
        await until(() => worker.begun.length >= 30, "a worker that works");
        worker.kill("SIGKILL");
        await worker.ended;
        begun.push(...worker.begun);
    }
    const worker = startPacker();
    await until(() => worker.begun.length > 0, "a worker that works");
    const leader = await cluster.leader();
    await cluster.kill(leader);
    await cluster.restart(leader);
    const queue = await until(async () => {
        const state = await client.request("GET", "/queue/orders");
        return state.ready + state.leased + state.delayed + state.blocked === 0 && state;
    }, "the end of the work");
    worker.kill("SIGTERM");
    assert.equal(await worker.ended, 0);
    begun.push(...worker.begun);

    assert(begun.length > new Set(begun).size, "no job was done twice, so nothing was shown");
    const packed = await parcels();
    assert.deepEqual(
        packed.sort(),
        orders
            .filter((order) => order !== "poison")
            .map((order) => `${order} in a box`)
            .sort(),
    );
    assert.equal(queue.dead, 1);
    const { messages } = await client.request("GET", "/queue/orders/dead");
    assert.equal(messages[0].dead_reason, "nobody can pack this");
});

test("a worker that is told to stop leaves what comes next to others", async () => {
    const direct = new Client(cluster.urls[await cluster.leader()]);
    const stop = new AbortController();
    const heard = [];
    const working = direct.work(
        "calls",
        ({ payload }) => {
            heard.push(payload);
        },
        { signal: stop.signal, lease: 60 },
    );
    await direct.send("first", "calls");
    await until(
        async () => heard.length > 0 && (await direct.request("GET", "/queue/calls")).leased === 0,
        "the first call",
    );
    stop.abort();
    await working;
    await direct.send("second", "calls");
    const {
        messages: [{ payload, attempt }],
    } = await direct.request("POST", "/queue/calls/take", { body: { wait: 5, take_id: "t" } });
    assert.deepEqual({ payload, attempt, heard }, { payload: "second", attempt: 1, heard: ["first"] });
});

test("a lease lasts as long as its job", async () => {
    await client.send("a wall", "painting");
    const stop = new AbortController();
    let calls = 0;
    await client.work(
        "painting",
        async () => {
            ++calls;
            const asked = { wait: 3, take_id: "other" };
            const { messages } = await client.request("POST", "/queue/painting/take", { body: asked, wait: 3 });
            assert.deepEqual(messages, []);
            stop.abort();
        },
        { lease: 1, signal: stop.signal },
    );
    assert.equal(calls, 1);
    const { ready, leased } = await client.request("GET", "/queue/painting");
    assert.deepEqual({ ready, leased }, { ready: 0, leased: 0 }); // the result counts, although the work was to end
});

test("what cannot be sent is the job's failure, and its reason is kept", async () => {
    await client.request("PUT", "/queue/letters", { body: { attempts: 1 } });
    await client.send("a letter", "letters");
    const stop = new AbortController();
    const working = client.work("letters", () => ({ payload: 1, recipient: "x".repeat(300) }), { signal: stop.signal });
    const {
        messages: [dead],
    } = await until(async () => {
        const found = await client.request("GET", "/queue/letters/dead");
        return found.messages.length > 0 && found;
    }, "a dead letter");
    stop.abort();
    await working;
    assert.match(dead.dead_reason, /recipient is longer than 256/);
    await assert.rejects(client.work("q".repeat(300), assert.fail), Refused);
});

test("the reason of a failure has the stack, the cause, and both ends of a long text", async () => {
    const quiet = new Client(cluster.urls.join(), { onProblem() {} });
    const queue = quiet.queue("forms");
    await queue.configure({ attempts: 1 });
    await quiet.sendMany(["short", "long"].map((id) => ({ payload: id, recipient: "forms", msg_id: id })));
    const stop = new AbortController();
    function fillIn({ payload }) {
        if (payload === "short") throw new TypeError("no pen", { cause: new RangeError("no ink") });
        stop.abort();
        throw new Dead(`the start \ud800${"😀".repeat(1_000_000)} the end.`);
    }
    await quiet.work("forms", fillIn, { signal: stop.signal });
    assert.match((await queue.job("short")).reason, /^TypeError: no pen\n +at fillIn .*\ncaused by RangeError: no ink/s);
    assert.match((await queue.job("long")).reason, /^the start .*😀 the end\.$/s);
});

test("a handler learns that max_time is over, and its late result does not count", async () => {
    const problems = [];
    const snail = new Client(cluster.urls.join(), { onProblem: (sentence) => problems.push(sentence) });
    const queue = client.queue("races");
    await queue.configure({ max_time: 1, backoff: [0.1] });
    await client.send("a race", "races", { msg_id: "race" });
    const stop = new AbortController();
    const workers = [];
    async function crawl(message) {
        stop.abort();
        workers.push((await queue.job("race")).worker);
        await until(() => message.signal.aborted, "the end of the lease");
        const other = new AbortController();
        const run = async () => {
            other.abort();
            workers.push((await queue.job("race")).worker);
        };
        await client.work("races", run, { signal: other.signal });
        return { payload: "late", recipient: "medals" };
    }
    await snail.work("races", crawl, { lease: 3600, worker: "snail", signal: stop.signal });
    assert.match(workers.join(), new RegExp(`^snail,.+-${process.pid}-\\w{6}$`));
    assert.match(problems.join("\n"), /race is stopped: its lease has ended.*the result of message race does not count/s);
    assert.equal((await queue.job("race")).state, "done");
    assert.equal((await client.queue("medals").numbers()).totals.sent, 0);
});

test("a handler that reaches no node learns that its lease has run out", async () => {
    await client.send(1, "cut off");
    const problems = [];
    const worker = new Client(cluster.urls, { onProblem: (sentence) => problems.push(sentence) });
    async function handle({ signal }) {
        for (const index of cluster.urls.keys()) cluster.pause(index);
        try {
            await until(() => signal.aborted, "the signal");
        } finally {
            for (const index of cluster.urls.keys()) cluster.resume(index);
            worker.stop();
        }
    }
    await worker.work("cut off", handle, { lease: 0.3 });
    assert.match(problems.join(), /has ended: no node has extended it/);
});
