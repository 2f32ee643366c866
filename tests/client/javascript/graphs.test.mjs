// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs that wait for others, and the limits of groups.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { Client, Dead, parallel, Postpone, Refused, Result } from "../../../core/client/javascript/index.js";
import { Cluster, until } from "../../support/javascript/cluster.mjs";

const cluster = await Cluster.start();
after(() => cluster.stop());
const quiet = { onProblem() {} };
const client = new Client(cluster.urls, quiet);
const drain = { drain: true };

const range = (count, step = 1) => Array.from({ length: count }, (_, index) => index * step);

function fan(name, count, job) {
    const parts = range(count).map((payload) => ({ payload, recipient: `${name}.parts` }));
    return parallel(parts).andThen({ payload: "join", recipient: `${name}.joins`, job });
}

/** Runs the parts, and gives the results that each join gets. */
async function joined(name) {
    const seen = [];
    const double = (jobs) => jobs.map(({ payload }) => new Result(2 * payload));
    await client.workBatches(`${name}.parts`, double, { size: 1000, drain: true });
    await client.work(`${name}.joins`, async (job) => void seen.push(await job.results()), drain);
    return seen;
}

async function all(items) {
    const found = [];
    for await (const item of items) found.push(item);
    return found;
}

/** A client whose requests go to the leader, unless `intercept` gives a status for their path. `edit` changes answers. */
async function relayed(t, intercept, edit = (text) => text) {
    const leader = cluster.urls[await cluster.leader()];
    const server = createServer(async (request, response) => {
        const body = Buffer.concat(await all(request));
        const status = intercept(request.url);
        const answer = status ? new Response("{}", { status })
            : await fetch(leader + request.url, { method: request.method, body: body.length > 0 ? body : undefined });
        response.writeHead(answer.status).end(edit(await answer.text()));
    });
    await new Promise((listens) => server.listen(0, "127.0.0.1", listens));
    const own = new Client(`127.0.0.1:${server.address().port}`, quiet);
    t.after(() => own.close().then(() => server.close()));
    return own;
}

test("a job shows what it waits for, and what waits for it", async () => {
    const receipts = await client.sendGraph(fan("shown", 150));
    const join = receipts.pop();
    const joins = client.queue("shown.joins");
    await joins.configure({ attempts: 1 });
    assert.deepEqual((await joins.job(join)).awaits, { total: 150, open: 150, unsuccessful: 0, held: false });
    assert.equal((await joins.numbers()).awaiting, 1);
    assert.deepEqual((await all(joins.predecessors(join))).map(({ id }) => id), receipts.map(({ msg_id }) => msg_id));
    assert.deepEqual((await all(client.queue("shown.parts").successors(receipts[0].msg_id))).map(({ seq }) => seq), [join.seq]);
    assert.deepEqual(await joined("shown"), [range(150, 2)]);
});

test("graphs nest, and a receipt names a predecessor", async () => {
    const draft = (payload, job) => ({ payload, recipient: "nested", job });
    const first = draft("a", { after: [await client.send("0", "nested")] });
    const chains = ["b", "c"].map((one) => parallel(draft(one)).andThen(draft(one.toUpperCase())));
    await client.sendGraph(parallel(first).andThen([...chains, parallel([]), draft("d")]).andThen(draft("e")));
    assert.throws(() => parallel(first, first), /into a list/);
    const seen = {};
    await client.work("nested", async (job) => {
        seen[job.payload] = (await job.results()).join("");
        return new Result(job.payload);
    }, drain);
    assert.deepEqual(seen, { 0: "", a: "0", b: "a", B: "b", c: "a", C: "c", d: "a", e: "BCd" });
});

test("a result that is gone is an error", async () => {
    await client.queue("gone.parts").configure({ keep_done: 0 });
    const [, join] = await client.sendGraph(fan("gone", 1));
    assert.deepEqual(await joined("gone"), [[0]]);
    const joins = client.queue("gone.joins");
    await until(async () => (await joins.job(join)).predecessors[0].removed, "the part is kept");
    await joins.rerun(join);
    await client.work("gone.joins", (job) => assert.rejects(job.results(), /were removed/), drain);
    assert.equal((await joins.job(join)).state, "done");
});

test("stages run in their order, keep their own predecessors, and an empty one is skipped", async () => {
    const draft = (payload, more) => ({ payload, recipient: "stages", priority: "abcd".indexOf(payload), ...more });
    const first = parallel([]).andThen(draft("a", { msg_id: 770 }));
    await client.sendGraph(first.andThen([draft("b"), draft("c")]).andThen([]).andThen(draft("d", { job: { after: [770] } })));
    const seen = [];
    await client.work("stages", async (job) => {
        seen.push(`${job.payload}:${(await job.results()).join("")}`);
        return new Result(job.payload);
    }, drain);
    assert.deepEqual(seen, ["a:", "c:a", "b:a", "d:bca"]);
});

test("a dead predecessor holds, cancels or runs its successors", async () => {
    const { msg_id } = await client.send(4, "dead.parts");
    const [held, cancelled] = await Promise.all(["hold", "cancel", "run"].map((after_failure) => (
        client.send(after_failure, "dead.joins", { job: { after: [msg_id], after_failure } })
    )));
    await client.work("dead.parts", () => new Dead("no paper"), drain);
    const seen = [];
    await client.work("dead.joins", async (job) => void seen.push(...await all(job.allPredecessors())), drain);
    assert.deepEqual(seen.map(({ state, reason }) => [state, reason]), [["dead", "no paper"]]);
    const joins = client.queue("dead.joins");
    assert.equal((await joins.job(cancelled)).state, "cancelled");
    assert.deepEqual([(await joins.job(held)).awaits.held, (await joins.numbers()).held], [true, 1]);
    await client.queue("dead.parts").revive();
    assert.deepEqual(await joined("dead"), [[8]]);
});

test("a refused graph stores nothing, and spares other calls", async () => {
    const before = client.send(1, "spared");
    const refused = client.sendGraph(fan("spared", 2, { after: ["missing"] })).catch((error) => error);
    const [first, error, second] = await Promise.all([before, refused, client.send(2, "spared")]);
    assert(error instanceof Refused);
    assert.deepEqual([error.status, error.drafts.length, second.seq - first.seq], [400, 3, 1]);
    assert.match(error.message, /missing/);
    await assert.rejects(client.send(1, "spared", { job: { after: "one" } }), /list of ids/);
    assert.throws(() => parallel(["a payload"]), /must be a message/);
});

test("a graph waits for earlier calls with another ack", async (t) => {
    let refusals = 1;
    const own = await relayed(t, (path) => path.includes("ack=quorum") && refusals-- > 0 && 503);
    await Promise.all([
        own.send(3, "order.parts", { msg_id: "slow", ack: "quorum" }),
        own.send(0, "order.joins", { job: { after: ["slow"] } }),
    ]);
    assert.deepEqual(await joined("order"), [[6]]);
});

test("a node without graphs never gets a job that it would run at once", async (t) => {
    const own = await relayed(t, (path) => path.includes("/send/graph") && 404);
    const { msg_id } = await own.send(1, "old.parts");
    await assert.rejects(own.send(0, "old.joins", { job: { after: [msg_id] } }), /release 1\.2 on every node/);
    assert.deepEqual(await joined("old"), []);
});

test("a worker reports nothing that release 1.1 would misread", async (t) => {
    const own = await relayed(t, () => false, (text) => text.replace('"release":"2.0"', '"release":"1.1"'));
    const queue = client.queue("older");
    await queue.configure({ attempts: 1 });
    const [, graph] = await client.sendMany(["group", "graph"].map((payload) => ({ payload, recipient: "older", group: "a" })));
    await own.work("older", ({ payload }) => (payload === "graph" ? fan("older", 1) : new Postpone("later", 60, { group: true })), drain);
    assert.match((await queue.job(graph)).reason, /release 1\.2 on every node/);
    assert.deepEqual(await joined("older"), []);
});

test("a graph of many bytes goes in parts, and an error has the rest", async (t) => {
    let parts = 0;
    const own = await relayed(t, (path) => path.includes("/send/graph") && ++parts > 1 && 403);
    const large = range(10).map(() => ({ payload: "é".repeat(450_000), recipient: "bytes.parts" }));
    const { drafts } = await own.sendGraph(parallel(large).andThen({ payload: 0, recipient: "bytes.joins" })).catch((error) => error);
    assert.equal(drafts.length, 2);
    const [, join] = await client.sendGraph(drafts);
    assert.equal((await client.queue("bytes.joins").job(join)).awaits.open, 10);
});

test("a handler returns a graph beside its result", async () => {
    const job = await client.send(0, "plans");
    await client.work("plans", async () => [new Result("planned"), fan("plans", 2)], drain);
    assert.equal((await client.queue("plans").job(job)).result, "planned");
    assert.equal((await client.flow(job).status()).jobs.total, 4);
    assert.deepEqual(await joined("plans"), [[0, 2]]);
});

test("the large graph of a handler is stored once, although an attempt fails", async () => {
    const queue = client.queue("large");
    await queue.configure({ backoff: [0] });
    const job = await client.send(0, "large");
    await client.work("large", async ({ attempt }) => fan("large", 1500, { after: attempt === 1 ? ["missing"] : [] }), drain);
    assert.equal((await queue.wait(job)).attempts, 2);
    assert.deepEqual(await joined("large"), [range(1500, 2)]);
    assert.equal((await client.queue("large.parts").numbers()).totals.done, 1500);
});

test("groups have the limits of their queue, exceptions and pauses", async () => {
    const queue = client.queue("tenants");
    await queue.configure({ group_concurrency: 1, group_rate: 100, group_rate_period: 60 });
    await queue.configureGroup("b", { concurrency: 2 });
    await queue.pauseGroup("c");
    const receipts = await client.sendMany([..."aabbbc"].map((group) => ({ payload: 0, recipient: "tenants", group })));
    async function taken() {
        const { messages } = await client.request("POST", "/queue/tenants/take", { body: { max: 9 } });
        return messages.map(({ group }) => group).sort().join("");
    }
    assert.equal(await taken(), "abb");
    assert.equal((await queue.job(receipts.at(-1))).group_limit, "paused");
    await queue.configureGroup("b", { concurrency: null });
    assert.deepEqual(await all(queue.groups()), [{ group: "c", concurrency: null, rate: null, rate_period: null, paused: true }]);
    await queue.resumeGroup("c");
    assert.equal(await taken(), "c");
});

test("a handler that puts off its group also gives back the jobs that were taken in advance", async () => {
    const receipts = await client.sendMany(range(400).map((payload) => ({ payload, recipient: "calls", group: "a" })));
    let runs = 0;
    await client.work("calls", () => (++runs === 200 ? new Postpone("too many requests", 3600, { group: true }) : undefined), {
        jobs: 2,
        drain: true,
    });
    assert(runs <= 202, `${runs} jobs have run`);
    assert.equal((await client.queue("calls").job(receipts.at(-1))).group_limit, "put_off");
});

test("a graph of many messages is stored once through the death of the leader, and its results come in pages", async () => {
    const parts = client.queue("many.parts");
    await parts.configure({ attempts: 2 });
    const leader = await cluster.leader();
    const sending = client.sendGraph(fan("many", 21_000), { timeout: 120 });
    await until(async () => (await parts.numbers()).ready > 0, "the first part");
    await cluster.kill(leader);
    assert.equal((await sending).length, 21_001);
    assert.deepEqual(await joined("many"), [range(21_000, 2)]);
    assert.equal((await parts.numbers()).totals.done, 21_000);
});
