// SPDX-License-Identifier: GPL-3.0-or-later
//
// A program administers webhook endpoints, through a cluster of three. The tests take the deliverer's place.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Client } from "../../../core/client/javascript/index.js";
import { Cluster, until } from "../../support/javascript/cluster.mjs";

const url = "https://shop.example/hooks";
const odd = "a+b &c=d#é/?";

let cluster, client;
before(async () => {
    cluster = await Cluster.start();
    client = new Client(cluster.urls.join());
});
after(() => cluster.stop());

async function deliver(status = 200) {
    const post = (route, body) => client.request("POST", `/queue/$endpoints/${route}`, { body });
    let job;
    await until(async () => (job = (await post("take", { max: 1, wait: 1 })).messages[0]));
    const answer = { status, duration: 0.25, body: "text" };
    await post("settle", { results: [{ lease: job.lease, do: status === 200 ? "done" : "dead", answer }] });
    return job;
}

async function all(elements, member) {
    const found = [];
    for await (const element of elements) found.push(element[member]);
    return found;
}

test("an endpoint is set up, tested and removed", async () => {
    const shop = client.endpoint("shop");
    const first = await shop.create(new URL(url), "a", { headers: new Map([["x-a", "1"]]) });
    assert.equal(await shop.secret(), first);
    await assert.rejects(shop.create(url, "b"), { status: 409 });
    const second = await shop.rotate({ overlap: 600 });
    assert.match(second, /^whsec_[A-Za-z0-9+/]{43}=$/);
    assert.deepEqual((await shop.configure({ filters: ["b", "c"] })).filters, ["b", "c"]);
    await shop.pause();
    assert.equal((await shop.status()).state, "paused");
    await shop.resume();
    const event = await shop.test({ n: 1 });
    const { payload, endpoint } = await deliver();
    assert.deepEqual([payload, endpoint.secrets, endpoint.headers], [{ n: 1 }, [second, first], { "x-a": "1" }]);
    assert.deepEqual(await all(shop.attempts(event), "answer"), [{ status: 200, duration: 0.25, body: "text" }]);
    await shop.test();
    await shop.remove();
    await assert.rejects(shop.status(), { status: 404 });
});

test("attempts are listed, and events sent again", async () => {
    const shop = client.endpoint("again");
    await shop.create(url, ["orders/#"]);
    await client.send(1, "orders/1", { msg_id: "17" });
    await deliver();
    await client.send(2, "orders/2", { msg_id: odd });
    await deliver(500);
    assert.deepEqual(await all(shop.attempts(), "msg_id"), [odd, "17"]);
    assert.deepEqual(await all(shop.attempts({ failed: true }), "msg_id"), [odd]);
    assert.deepEqual(await all(shop.attempts(odd), "topic"), ["orders/2"]);
    await assert.rejects(shop.replay({ since: 0, faild: true }), TypeError);
    assert.equal(await shop.replay({ failed: true }), 1);
    assert.equal((await deliver()).payload, 2);
    assert.equal(await shop.replay(17), 1);
    assert.equal((await deliver()).payload, 1);
    assert.equal(await shop.replay({ since: new Date(Date.now() - 3_600_000) }), 2);
    await shop.remove();
});

test("the list goes through all pages", async () => {
    const names = Array.from({ length: 201 }, (_, number) => `acme.${100 + number}`);
    for (const name of [...names, "other"]) await client.endpoint(name).create(url, "none");
    assert.deepEqual(await all(client.endpoints({ prefix: "acme." }), "name"), names);
});
