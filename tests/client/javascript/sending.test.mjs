// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is sent is stored once, whatever happens to the answer, and what cannot be stored is said clearly.
import assert from "node:assert/strict";
import { connect, createServer } from "node:net";
import { after, before, test } from "node:test";
import { Client, Refused, Unavailable } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

let cluster;
before(async () => {
    cluster = await Cluster.start();
});
after(() => cluster.stop());

/** Another address for a node. `joined` gets both ends of each connection. */
async function mapPort(url, joined) {
    const server = createServer((client) => {
        const node = connect(new URL(url).port, "127.0.0.1");
        for (const end of [client, node]) end.on("error", () => {});
        client.pipe(node);
        joined(client, node);
    });
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    return { url: `http://127.0.0.1:${server.address().port}`, close: () => server.close() };
}

test("a leader dies after it has stored a message, and its answer is lost", async () => {
    const leader = await cluster.leader();
    const others = cluster.urls.filter((_, index) => index !== leader);
    let lost = 0;
    const loser = await mapPort(cluster.urls[leader], (client, node) =>
        node.once("data", async () => {
            ++lost;
            await cluster.kill(leader);
            client.destroy();
        }),
    );
    const client = new Client([loser.url, ...others].join());
    const receipt = await client.send({ order: 12 }, "bob", { sender: "alice" });
    loser.close();
    await cluster.restart(leader);
    assert.equal(lost, 1);
    assert.equal(receipt.duplicate, true);
    const stored = (await cluster.messages()).filter(({ recipient }) => recipient === "bob");
    assert.deepEqual(
        stored.map(({ seq, sender, payload }) => ({ seq, sender, payload })),
        [{ seq: receipt.seq, sender: "alice", payload: { order: 12 } }],
    );
});

test("batches go on through the death of a leader, each message once and in its place", async () => {
    const client = new Client(cluster.urls.join());
    const messages = Array.from({ length: 5000 }, (_, number) => ({ payload: number, recipient: "batch" }));
    const sending = client.sendMany(messages);
    const leader = await cluster.leader();
    await cluster.kill(leader);
    const receipts = await sending;
    await cluster.restart(leader);
    const stored = new Map(
        (await cluster.messages())
            .filter(({ recipient }) => recipient === "batch")
            .map((message) => [message.seq, message]),
    );
    assert.equal(stored.size, messages.length);
    for (const [number, { seq, msg_id }] of receipts.entries()) {
        assert.equal(stored.get(seq).payload, number);
        assert.equal(stored.get(seq).msg_id, msg_id);
    }
});

test("a program that sends without waiting opens a bounded number of connections", async () => {
    let open = 0,
        most = 0;
    const counted = await mapPort(cluster.urls[0], (client, node) => {
        most = Math.max(most, ++open);
        client.once("close", () => --open);
        node.pipe(client);
    });
    const client = new Client(counted.url);
    const receipts = await Promise.all(Array.from({ length: 500 }, (_, number) => client.send(number, "many")));
    counted.close();
    assert.equal(new Set(receipts.map(({ seq }) => seq)).size, 500);
    assert.equal(most, 1);
});

test("a leader that hangs is passed over", async () => {
    const leader = await cluster.leader();
    const client = new Client([cluster.urls[leader], ...cluster.urls].join());
    await client.send("before", "hung");
    cluster.pause(leader);
    const { seq } = await client.send("meanwhile", "hung");
    cluster.resume(leader);
    const stored = (await cluster.messages()).filter(({ recipient }) => recipient === "hung");
    assert.deepEqual(
        stored.map(({ payload }) => payload),
        ["before", "meanwhile"],
    );
    assert.equal(stored[1].seq, seq);
});

test("after a redirect the client asks the leader, and leaves it if it hangs", async (context) => {
    const redirecting = await Cluster.start({ onFollower: "redirect" });
    context.after(() => redirecting.stop());
    const leader = await redirecting.leader();
    let requests = 0;
    const count = (client, node) => node.pipe(client.on("data", () => ++requests));
    const follower = await mapPort(redirecting.urls[(leader + 1) % 3], count);
    context.after(follower.close);
    const problems = [];
    const newClient = () => new Client([follower.url, ...redirecting.urls], { onProblem: (one) => problems.push(one) });
    const client = newClient();
    await client.send(1, "led");
    requests = 0;
    await client.send(2, "led");
    assert.equal(requests, 0);
    redirecting.pause(leader);
    await newClient().send(3, "led");
    assert.doesNotMatch(problems.join(), /no answer in time/);
});

test("a refusal says what is wrong, and names the message", async () => {
    const client = new Client(cluster.urls.join());
    await assert.rejects(client.send("x", "bob", { msg_id: "i".repeat(300) }), (error) => {
        assert(error instanceof Refused);
        assert.equal(error.status, 400);
        assert.match(error.message, /256/);
        return true;
    });
    const bad = { payload: 2, recipient: "bob", msg_id: "two", ttl: -1 };
    await assert.rejects(client.sendMany([{ payload: 1, recipient: "bob" }, bad]), (error) => {
        assert(error instanceof Refused);
        assert.deepEqual(error.drafts, [bad]);
        assert.match(error.message, /^message two: .*ttl/);
        return true;
    });
    await assert.rejects(client.sendMany([{ payload: "x", recepient: "bob" }]), /needs a payload and a recipient/);
    await assert.rejects(client.send(undefined, "bob"), /needs a payload and a recipient/);
    const [stored] = (await cluster.messages()).slice(-1);
    await assert.rejects(client.sendMany([{ ...stored, recipient: "eve" }]), /is stored already/);
    assert.throws(
        () => new Client("http://me:secret@127.0.0.1:8000"),
        /write nodes as .*, without a path or a password/,
    );
    assert.throws(() => new Client("ftp://a"), /write nodes as/);
});

test("without a majority the client names the id under which to send again", async () => {
    const client = new Client(cluster.urls.join());
    const leader = await cluster.leader();
    const dead = [leader, (leader + 1) % 3];
    for (const index of dead) await cluster.kill(index);
    const failure = await client.send("late", "bob", { timeout: 1 }).then(assert.fail, (error) => error);
    const failures = await client
        .sendMany([{ payload: "later", recipient: "bob" }], { timeout: 1 })
        .then(assert.fail, (error) => error);
    for (const index of dead) await cluster.restart(index);
    assert(failure instanceof Unavailable);
    const [{ msg_id }] = failure.drafts;
    assert(failure.message.startsWith(`message ${msg_id}: no certain answer, ask again: `), failure.message);
    assert.equal((await client.send("late", "bob", { msg_id })).msg_id, msg_id);
    assert(failures instanceof Unavailable);
    await client.sendMany(failures.drafts);
    const stored = (await cluster.messages()).map(({ payload }) => payload);
    assert.equal(stored.filter((payload) => payload === "late").length, 1);
    assert.equal(stored.filter((payload) => payload === "later").length, 1);
});
