// SPDX-License-Identifier: GPL-3.0-or-later
//
// A program sees and changes queues, their jobs and their schedules.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Client, bodyOf } from "../../../core/client/javascript/index.js";
import { Cluster, until } from "../../support/javascript/cluster.mjs";

const odd = "a+b &c=d#é/?";
const hour = 3600;

let cluster, client;
before(async () => {
    cluster = await Cluster.start();
    client = new Client(cluster.urls.join());
});
after(() => cluster.stop());

const post = (queue, route, body) =>
    client.request("POST", `/queue/${encodeURIComponent(queue.name)}/${route}`, { body });
const take = async (queue, asked) => (await post(queue, "take", { lease: hour, ...asked })).messages;
const fill = (queue, payloads, more) =>
    client.sendMany(payloads.map((payload) => ({ payload, recipient: queue.name, ...more })));

async function bury(queue, reasons) {
    await fill(queue, reasons);
    const jobs = await take(queue, { max: reasons.length });
    await post(queue, "settle", { results: jobs.map(({ lease, payload }) => ({ lease, do: "dead", reason: payload })) });
}

async function all(elements, member) {
    const found = [];
    for await (const element of elements) found.push(element[member]);
    return found;
}

test("priorities come first, and groups take turns", async () => {
    const queue = client.queue("turns");
    await fill(queue, [1, 2, 3], { group: "a" });
    await fill(queue, [1, 2], { group: "b" });
    await client.send("urgent", "turns", { priority: 5 });
    let order = "";
    while (order.length < 6) {
        const [{ priority, group }] = await take(queue);
        order += priority ?? group;
    }
    assert.match(order, /^5(ababa|babaa)$/);
});

test("each state is counted and listed", async () => {
    const queue = client.queue("states/ä ?");
    await bury(queue, ["dead"]);
    await fill(queue, ["leased", "blocked"], { key: "k" });
    await take(queue);
    await fill(queue, ["delayed"], { delay: hour });
    const [{ seq }] = await fill(queue, ["ready"]);
    const numbers = await queue.numbers();
    for (const state of ["ready", "delayed", "blocked", "leased", "dead"])
        assert.deepEqual([numbers[state], await all(queue.jobs(state), "payload")], [1, [state]]);
    assert.deepEqual(numbers.totals, { sent: 5, done: 0, retried: 0, dead: 1, dropped: 0, expired: 0 });
    assert.equal((await queue.job({ seq })).state, "ready");
});

test("jobs are read page by page", async () => {
    const queue = client.queue("pages");
    const numbers = [...Array(450).keys()];
    await fill(queue, numbers, { delay: hour });
    assert.deepEqual((await all(queue.jobs("delayed"), "payload")).sort(), numbers.sort());
    assert.equal(await queue.purge(), 450);
});

test("queues are searched, sorted, and read page by page", async () => {
    const names = Array.from({ length: 1010 }, (_, number) => `${odd} ${1000 + number}`);
    for (let at = 0; at < names.length; at += 50)
        await Promise.all(names.slice(at, at + 50).map((name) => client.queue(name).configure({ attempts: 1 })));
    await bury(client.queue(names[500]), ["dead"]);
    assert.deepEqual(await all(client.queues({ search: odd }), "queue"), names);
    const byDead = await all(client.queues({ search: odd, sort: "dead" }), "queue");
    assert.deepEqual([byDead[0], byDead.sort()], [names[500], names]);
});

test("a queue has limits, and is paused", async () => {
    const queue = client.queue("limited");
    const settings = await queue.configure({ concurrency: 2, rate: 10, rate_period: 60 });
    assert.deepEqual([settings.concurrency, settings.attempts], [2, 5]);
    await assert.rejects(queue.configure({ concurency: 2 }), { name: "Refused", status: 400 });
    await queue.pause();
    await fill(queue, [1, 2, 3]);
    assert.deepEqual([await take(queue), (await queue.numbers()).paused], [[], true]);
    await queue.resume();
    assert.equal((await take(queue, { max: 3 })).length, 2);
    assert.deepEqual((await queue.numbers()).settings, settings);
});

test("a job is rescheduled, run and cancelled", async () => {
    const queue = client.queue("changes");
    for (const msg_id of [odd, "next"]) await fill(queue, [1], { msg_id, key: "k" });
    assert.equal((await queue.reschedule(odd, { at: 4e9 })).due, 4e9);
    const { due } = await queue.reschedule(odd, { delay: hour });
    assert(Math.abs(due - hour - Date.now() / 1000) < 60);
    assert.equal((await queue.runNow(odd)).state, "ready");
    assert.equal((await queue.cancel(odd)).state, "cancelled");
    assert.equal((await queue.job(odd)).state, "cancelled");
    assert.equal((await take(queue))[0].msg_id, "next");
    await assert.rejects(queue.cancel("next"), { name: "Refused", status: 409, code: "conflict" });
    await assert.rejects(client.queue("other").job("next"), { name: "Refused", status: 404 });
});

test("the dead are revived and purged by reason", async () => {
    const queue = client.queue("failures");
    await bury(queue, [`1 ${odd}`, `2 ${odd}`, "timeout", "no paper", "no ink"]);
    assert.deepEqual(await all(queue.jobs("dead", { reason: odd }), "reason"), [`1 ${odd}`, `2 ${odd}`]);
    await assert.rejects(queue.purgeDead(""), TypeError);
    await assert.rejects(queue.revive({ reason: odd }), TypeError);
    assert.deepEqual([await queue.purgeDead(odd), await queue.revive("timeout")], [2, 1]);
    assert.deepEqual([await queue.revive(), await queue.purgeDead()], [2, 0]);
    assert.equal((await queue.numbers()).ready, 3);
});

test("a schedule sends its message", async () => {
    const queue = client.queue("ticks");
    const made = await queue.schedule(odd, "* * * * * *", Uint8Array.of(255), {
        timezone: "Asia/Tokyo",
        missed: "skip",
        priority: 3,
        content_type: "image/png",
        headers: new Map([["via", ["a", "b"]]]),
    });
    assert.deepEqual([made.name, made.timezone, made.missed], [odd, "Asia/Tokyo", "skip"]);
    const job = await until(async () => (await take(queue))[0], "a tick");
    assert.deepEqual([[...bodyOf(job).data], job.priority, job.headers], [[255], 3, { via: ["a", "b"] }]);
    assert((await queue.schedules())[0].last >= made.next);
    assert.deepEqual([await queue.unschedule(odd), await queue.unschedule(odd)], [true, false]);
    assert.deepEqual(await queue.schedules(), []);
});

test("a schedule needs little, and is refused with too much", async () => {
    const queue = client.queue("days");
    assert.equal((await queue.schedule("a", "@daily")).timezone, "UTC");
    const { message } = await queue.schedule("a", "@daily", "x", { content_type: "text/plain" });
    assert.equal(message.payload.text, "x");
    await assert.rejects(queue.schedule("a", "daily"), { name: "Refused", status: 400 });
    await assert.rejects(queue.schedule("a", "@daily", 1, { msg_id: "one for all ticks" }), { status: 400 });
});

test("closing ends a wait", async () => {
    const own = new Client(cluster.urls.join());
    const waiting = own.queue("awaited").wait(await own.send(1, "awaited"), { timeout: 3600 });
    await Promise.all([assert.rejects(waiting, /closed/), own.close()]);
});
