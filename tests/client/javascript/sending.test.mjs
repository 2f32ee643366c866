// SPDX-License-Identifier: GPL-3.0-or-later
//
// Connections, redirects and wrong arguments. ../behaviours/test_sending.py has the other tests of sending.
import assert from "node:assert/strict";
import { connect, createServer } from "node:net";
import { after, test } from "node:test";
import { Client } from "../../../core/client/javascript/index.js";
import { Cluster } from "../../support/javascript/cluster.mjs";

const cluster = await Cluster.start();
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
    assert.doesNotMatch(problems.join(), /no response in time/);
});

test("the client says what is wrong with a draft or an option", async () => {
    const client = new Client(cluster.urls.join());
    await client.send(1, "bob");
    await assert.rejects(client.sendMany([{ payload: "x", recepient: "bob" }]), /unknown option "recepient"/);
    await assert.rejects(client.send(undefined, "bob"), /needs a payload and a recipient/);
    const [stored] = (await client.request("GET", "/inbox/bob?wait=30")).messages;
    await assert.rejects(client.sendMany([{ ...stored, recipient: "eve" }]), /is already stored/);
    assert.throws(
        () => new Client("http://me:secret@127.0.0.1:8000"),
        /write nodes as .*, without a path or a password/,
    );
    assert.throws(() => new Client("ftp://a"), /write nodes as/);
    const send = (options) => new Client(cluster.urls[0].replace("http:", "https:"), options).send(1, "bob");
    await assert.rejects(send({ ca: "/nowhere/ca.pem" }), /no such file or directory.*\/nowhere\/ca.pem/);
    await assert.rejects(send({ token: "two words" }), /the token must be one word/);
});
