// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is particular to JavaScript: its values, its signals and promises, batch handlers, and questions.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { after, test } from "node:test";
import { bodyOf, Client, Dead, Postpone, Retry } from "../../../core/client/javascript/index.js";
import { Cluster, dsmsg, token, until } from "../../support/javascript/cluster.mjs";

const problems = [];
const newClient = (options) =>
    new Client(cluster.urls, { token, onProblem: (sentence) => problems.push(sentence), ...options });
const cluster = await Cluster.start({ tokens: true });
after(() => cluster.stop());
const client = newClient();
await client.request("POST", "/tokens", { body: { name: "root", allow: ["administer"] } });

async function stored(name, reader = client) {
    return (await reader.request("GET", `/messages?recipient=${name}&consistency=linearizable`)).messages;
}

const payloads = async (name, reader) => (await stored(name, reader)).map(({ payload }) => payload);

/** Runs a worker until the jobs, which have one attempt, are done or dead. Returns the reasons of the dead ones. */
async function workOff(name, jobs, start) {
    const queue = client.queue(name);
    await queue.configure({ attempts: 1 });
    await client.sendMany(jobs.map((payload) => ({ payload, recipient: name })));
    const worker = newClient();
    const working = start(worker);
    await until(async () => {
        const { done, dead } = (await queue.numbers()).totals;
        return done + dead === jobs.length;
    }, "the end of the jobs");
    await Promise.all([worker.close(), working]);
    const reasons = {};
    for await (const { payload, reason } of queue.jobs("dead")) reasons[payload] = reason;
    return reasons;
}

test("a value that JSON cannot say is refused, or encoded by the hook", async () => {
    const cycle = {};
    cycle.self = cycle;
    const odd = [NaN, new Map([[1, 2]]), new Error("x"), Promise.resolve(), Symbol(), new Date(NaN), Uint8Array.of(1)];
    for (const value of [...odd, cycle]) await assert.rejects(client.send({ value }, "odd"), TypeError);
    await assert.rejects(client.send(1, "odd", { msgId: "1" }), /unknown option "msgId"; valid options: .*msg_id/);
    for (const name of ["messageId", "dealy", "prioritty", "tt1", "grup"])
        await assert.rejects(client.send(1, "odd", { [name]: 1 }), TypeError);
    await assert.rejects(client.send(1, "odd", { jobId: "a" }), /unknown option "jobId"; use msg_id/);
    await assert.rejects(client.work("odd", assert.fail, { job: 2 }), /unknown option "job"/);
    await client.send({ date: new Date(0), absent: undefined, method() {} }, "odd");
    await newClient({ encode: (value) => (value instanceof Set ? [...value] : +value) }).send(
        [new Set([new Date(7)])],
        "odd",
    );
    assert.deepEqual(await payloads("odd"), [{ date: "1970-01-01T00:00:00.000Z" }, [[7]]]);
});

test("a timeout that is no number is an error of the call", async () => {
    for (const timeout of [null, NaN, "30s"]) {
        await assert.rejects(client.send(1, "untimed", { timeout }), TypeError);
        await assert.rejects(client.ask(1, "untimed", { timeout }), TypeError);
        await assert.rejects(client.request("GET", "/status", { timeout }), TypeError);
    }
});

test("large integers are read as BigInts unless that is turned off, and are passed on exactly in any case", async () => {
    const payload = { id: 2n ** 64n + 1n, list: [-(2n ** 53n) - 1n, 2 ** 53 - 1, 0.12345678901234566] };
    payload.text = '\\": 12345678901234567890';
    await client.send(payload, "big");
    const [message] = await stored("big", newClient({ bigints: false }));
    assert.equal(message.payload.id, 2 ** 64);
    assert.match(new TextDecoder().decode(bodyOf(message).data), /18446744073709551617/);
    await client.send(message.payload, "big");
    assert.deepEqual(await payloads("big"), [payload, payload]);
});

test("the drafts of an error keep the spelling of their numbers", async () => {
    const payload = [JSON.rawJSON("1.50"), 2n ** 53n + 1n, 1e20, 0.5];
    const { drafts } = await client.send(payload, "spelt", { ttl: -1 }).then(assert.fail, (error) => error);
    const { seq } = await client.send(drafts[0].payload, "spelt");
    const headers = { Authorization: `Bearer ${token}` };
    const body = await fetch(`${cluster.urls[await cluster.leader()]}/messages/${seq}/body`, { headers });
    assert.equal(await body.text(), "[1.50,9007199254740993,100000000000000000000,0.5]");
});

test("an abort, a refusal or another ack affects neither the neighbours of a send nor their order", async () => {
    const abort = new AbortController();
    const options = [{}, { signal: abort.signal }, { ttl: -1 }, { ack: "all" }, { at: new Date(0) }];
    const sends = options.map((more, number) => client.send(number, "row", { key: "k", ...more }));
    abort.abort();
    const ends = (await Promise.allSettled(sends)).map(({ reason }) => reason?.name);
    assert.deepEqual(ends, [undefined, "AbortError", "Refused", undefined, undefined]);
    assert.deepEqual(await payloads("row"), [0, 3, 4]);
});

test("whatever a handler returns or throws affects only its job", async () => {
    const fail = (error) => Promise.reject(error);
    const acts = {
        itself: (job) => job,
        rows: () => [{ rows: 1 }],
        draft: () => ({ payload: "fine", recipient: "results" }),
        huge: () => ({ payload: "x".repeat(49 << 20), recipient: "results" }),
        refused: () => ({ payload: 1, recipient: "results", ttl: -1 }),
        bare: () => fail(Object.create(null)),
        nothing: () => fail(undefined),
        brief: () => fail(new Retry("soon", 0.01)),
        stack: () => null.member,
    };
    const reasons = await workOff("acts", Object.keys(acts), (worker) =>
        worker.work("acts", (job) => acts[job.payload](job), { jobs: 16 }),
    );
    assert.deepEqual(Object.keys(reasons).sort(), ["bare", "brief", "huge", "nothing", "refused", "stack"]);
    assert.match(reasons.huge, /HTTP 413/);
    assert.match(problems.join(), /failed in attempt 1: TypeError.*\n +at .*manners\.test\.mjs/);
    assert.deepEqual(await payloads("results"), ["fine"]);
});

test("a batch handler says one verdict for all jobs, or one for each", async () => {
    const sizes = [];
    function handle(jobs) {
        sizes.push(jobs.length);
        if (jobs[0].payload === 0) return [{ payload: "first", recipient: "sums" }, new Dead("odd"), undefined];
        if (jobs[0].payload === 3) throw new Dead("all");
        return jobs[0].payload === 6 ? [new Dead("which?")] : { rows: 1 };
    }
    const reasons = await workOff("batches", [...Array(10).keys()], (worker) =>
        worker.workBatches("batches", handle, { size: 3 }),
    );
    assert.deepEqual(sizes, [3, 3, 3, 1]);
    assert.deepEqual(Object.keys(reasons).join(""), "1345678");
    assert.deepEqual([reasons[1], reasons[4]], ["odd", "all"]);
    assert.match(reasons[7], /one result for each of the 3 jobs/);
    assert.deepEqual(await payloads("sums"), ["first"]);
});

test("a missing name, or a list of names, makes no queue", async () => {
    for (const name of [undefined, null, ["mail", "sms"]]) {
        await assert.rejects(client.work(name, () => {}), /must be one string/);
        await assert.rejects(client.queue(name).pause(), /must be one string/);
        await assert.rejects(client.inbox(name).next(), /must be one string/);
        assert.throws(() => client.endpoint(name), /must be one string/);
    }
});

test("no method drops a surplus argument", async () => {
    const queue = client.queue("surplus");
    await client.send(1, "surplus");
    assert.throws(() => queue.purge({ state: "dead" }), /purge\(\) takes no arguments/);
    assert.throws(() => queue.pauseGroup("a", "b"), /at most 1 argument/);
    assert.throws(() => client.send(2, "surplus", {}, { delay: 5 }), /at most 3 arguments/);
    for (const object of [client, queue, client.endpoint("surplus")]) {
        const names = new Set(Object.getOwnPropertyNames(Object.getPrototypeOf(object)));
        for (const name of names.difference(new Set(["constructor", "stop", "close"])))
            assert.throws(() => object[name](1, 2, 3, 4, 5), /nothing was done/, name);
    }
    assert.equal(await queue.purge(undefined), 1);
});

test("a job is done only when its work has run", async () => {
    for (const start of ["work", "workBatches", "answer"]) {
        for (const handler of [{ jobs: 2 }, function* () {}, async function* () {}])
            await assert.rejects(client[start]("never", handler), TypeError);
    }
    async function pack({ payload }) {
        await new Promise((resolve) => setTimeout(resolve));
        if (payload === 1) throw new Dead("no paper");
        return { payload, recipient: "packed" };
    }
    const each = (worker) => worker.workBatches("each", (jobs) => jobs.map(pack));
    assert.deepEqual(await workOff("each", [0, 1], each), { 1: "no paper" });
    const parts = (worker) => worker.work("parts", (job) => [job].map(pack));
    assert.deepEqual(await workOff("parts", [1, 2], parts), { 1: "no paper" });
    assert.deepEqual(await payloads("packed"), [0, 2]);
});

test("an onProblem that throws or rejects ends nothing", async (context) => {
    const warn = context.mock.method(console, "warn", () => {});
    for (const onProblem of [assert.fail, async (sentence) => assert.fail(sentence)]) {
        const worker = newClient({ onProblem });
        await worker.send(1, "problems");
        await worker.work("problems", () => {
            worker.stop();
            throw new Dead("no paper");
        });
    }
    assert.equal(warn.mock.calls.filter((call) => /no paper/.test(call.arguments[0])).length, 2);
});

test("jobs that were taken in advance are given back when the handlers turn slow", async () => {
    await client.sendMany(Array.from({ length: 300 }, (_, payload) => ({ payload, recipient: "quick" })));
    const worker = newClient();
    let release;
    const released = new Promise((resolve) => (release = resolve));
    let begun = 0;
    const working = worker.work("quick", () => ++begun > 150 && released, { jobs: 2 });
    await until(async () => {
        const { leased, totals } = await client.queue("quick").numbers();
        return totals.done === 150 && leased === 2;
    }, "two slow jobs");
    release();
    await Promise.all([worker.stop(), working]);
    const { messages } = await client.request("POST", "/queue/quick/take", { body: { max: 300 } });
    assert.deepEqual(messages.map(({ attempt }) => attempt), Array(148).fill(1));
});

test("close() awaits handlers and sends, ends readers, and refuses later sends", async () => {
    const { Client } = createRequire(import.meta.url)("../../../core/client/javascript/index.cjs");
    const closing = new Client(cluster.urls, { token });
    await closing.sendMany([1, 2].map((payload) => ({ payload, recipient: "closing" })));
    const reading = closing.inbox("silence").next();
    await new Promise((closed) =>
        closing.work("closing", async ({ payload }) => {
            closed(closing.close());
            await closing.send(payload, "last");
            closing.send("not awaited", "last");
        }),
    );
    assert.deepEqual(await payloads("last"), [1, "not awaited"]);
    assert.equal((await reading).done, true);
    const { ready, leased } = await client.queue("closing").numbers();
    assert.deepEqual({ ready, leased }, { ready: 1, leased: 0 });
    await assert.rejects(closing.send(1, "last"), /closed/);
});

test("questions are answered at the private address, also those of dsmsg request", async () => {
    const body = { name: "shop", allow: ["send:prices", "as:reply.*", "read:reply.*"], id_space: "shop" };
    const shop = newClient({ token: (await client.request("POST", "/tokens", { body })).token });
    const early = shop.ask("figs", "prices", { msg_id: "q:1", timeout: 0.2 });
    await assert.rejects(early, { name: "Unavailable", message: /q:1/ });

    const rights = { name: "prices", allow: ["consume:prices", "send:reply.*"] };
    const prices = newClient({ token: (await client.request("POST", "/tokens", { body: rights })).token });
    const answering = prices.answer("prices", ({ payload, cluster_id }) => cluster_id && `${payload}: 3`);
    const answer = await shop.ask("figs", "prices", { msg_id: "q:1" });
    assert.deepEqual([answer.payload, answer.sender, answer.msg_id], ["figs: 3", "prices", "re:q:1"]);
    assert.match(answer.recipient, /^reply\.@shop:\w{32}$/);
    await assert.rejects(shop.ask("plums", "prices", { msg_id: "q:1" }), { name: "Refused", status: 409 });
    const access = ["--node", cluster.urls.join(), "--token-file", cluster.file("token")];
    assert.match(await dsmsg("request", "--to", "prices", "apples", ...access), /apples: 3/);
    await Promise.all([prices.stop(), answering]);
});

test("a string is a pause only if it names seconds", async () => {
    const pauses = ["600", "600s", "5m", "2027-01-01T00:00:00Z", ""];
    const queue = client.queue("pauses");
    await queue.configure({ attempts: 1 });
    const receipts = await client.sendMany(pauses.map((payload) => ({ payload, recipient: "pauses" })));
    await client.work("pauses", ({ payload }) => new Postpone("busy", payload), { drain: true });
    const jobs = await Promise.all(receipts.map((receipt) => queue.job(receipt)));
    assert.deepEqual(jobs.map(({ state }) => state), ["delayed", "delayed", "dead", "dead", "dead"]);
    assert.match(jobs[2].reason, /seconds or a Date/);
});

test("what has no effect gets a warning", async () => {
    const followUp = { payload: 1, recipient: "open", job: { unique: "anna" } };
    await client.sendMany([followUp]);
    await client.queue("idle").configure({ attempts: 1 });
    const cases = [
        [followUp, /not stored: its unique name/], ["text", /type string/], [12, /type number/], [true, /^$/],
        [new Retry(60), /Retry expects/], [new Retry(new Date()), /Retry expects/], [new Retry("busy", "5m"), /Retry expects/],
        [new Retry("busy"), /^job \w+ failed in attempt 1: busy$/],
    ];
    for (const [returned, warning] of cases) {
        await client.send(1, "idle");
        problems.length = 0;
        await newClient().work("idle", () => returned, { drain: true });
        assert.match(problems.join(), warning);
    }
    for (const end of ["stop", "close"]) {
        await newClient()[end]("SIGTERM");
        await assert.rejects(newClient()[end]({ force: true }), /unknown option "force"; valid options: timeout/);
    }
});
