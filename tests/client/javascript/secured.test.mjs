// SPDX-License-Identifier: GPL-3.0-or-later
//
// A cluster that speaks TLS with certificates of its own, and asks for tokens.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { createServer } from "node:https";
import { after, before, test } from "node:test";
import { Client, Refused, Unavailable } from "../../../core/client/javascript/index.js";
import { Cluster, dsmsg, token } from "../../support/javascript/cluster.mjs";

let cluster, nodes;
before(async () => {
    cluster = await Cluster.start({ tls: true, tokens: true });
    nodes = cluster.urls.join();
});
after(() => cluster.stop());

test("everything works with the token and the authority's file", async () => {
    const client = new Client(nodes, { token, ca: cluster.file("ca.pem") });
    const leader = await cluster.leader();
    await cluster.kill(leader);
    const { seq } = await client.send("hello", "bob");
    await cluster.restart(leader);
    for await (const message of client.subscribe("bob")) {
        assert.equal(message.seq, seq);
        break;
    }
    for await (const message of client.inbox("bob")) {
        assert.equal(message.payload, "hello");
        break;
    }
    const stop = new AbortController();
    await client.work(
        "bob",
        (job) => {
            assert.equal(job.seq, seq);
            stop.abort();
        },
        { signal: stop.signal },
    );
    assert.equal((await client.request("GET", "/queue/bob")).ready, 0);
});

test("the environment names the cluster as it does for dsmsg", async () => {
    const variables = { DSMSG_NODES: nodes, DSMSG_TOKEN: token, DSMSG_CA: cluster.file("ca.pem") };
    Object.assign(process.env, variables);
    try {
        assert((await new Client().send("by the environment", "bob")).seq > 0);
    } finally {
        for (const name of Object.keys(variables)) delete process.env[name];
    }
});

const [major, minor] = process.versions.node.split(".").map(Number);
const takesIntermediate = major > 22 || (major === 22 && minor >= 9) || (major === 20 && minor >= 18);

test("the authority may be an intermediate one", { skip: !takesIntermediate && "Node is too old" }, async (t) => {
    const certify = (name, more = "") => {
        const key = `-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout ${name}-key.pem`;
        const words = `req -x509 ${key} -out ${name}.pem -subj /CN=${name} ${more}`.trim().split(" ");
        execFileSync("openssl", words, { cwd: cluster.file("."), stdio: "ignore" });
    };
    certify("company");
    certify("nodes", "-CA company.pem -CAkey company-key.pem");
    certify("node", "-CA nodes.pem -CAkey nodes-key.pem -addext subjectAltName=IP:127.0.0.1");
    const files = { cert: await readFile(cluster.file("node.pem")), key: await readFile(cluster.file("node-key.pem")) };
    const node = createServer(files, (_, answer) => answer.end('{"status":"ok"}'));
    await new Promise((listening) => node.listen(0, "127.0.0.1", listening));
    t.after(() => node.close());
    const client = new Client(`https://127.0.0.1:${node.address().port}`, { ca: cluster.file("nodes.pem") });
    assert.deepEqual(await client.request("GET", "/livez"), { status: "ok" });
});

test("a stranger is told what is missing", async () => {
    const ca = cluster.file("ca.pem");
    await assert.rejects(
        new Client(nodes, { ca }).send(1, "bob"),
        (error) => error instanceof Refused && error.status === 401,
    );
    await assert.rejects(
        new Client(nodes, { token }).send(1, "bob", { timeout: 0.5 }),
        (error) => error instanceof Unavailable && /certificate/.test(error.message),
    );
    await assert.rejects(
        new Client(nodes, { ca: "/nowhere/ca.pem" }).send(1, "bob"),
        /no such file or directory.*\/nowhere\/ca.pem/,
    );
    await assert.rejects(new Client(nodes, { ca, token: "two words" }).send(1, "bob"), /the token must be one word/);
});

test("a worker whose token may not send its results leaves the jobs to others", async () => {
    const access = ["--node", nodes, "--ca", cluster.file("ca.pem"), "--token-file", cluster.file("token")];
    await dsmsg("token", "create", "root", "--allow", "administer", "--out", cluster.file("root.token"), ...access);
    await dsmsg(
        "token",
        "create",
        "packer",
        "--allow",
        "consume:orders",
        "--out",
        cluster.file("packer.token"),
        ...access,
    );
    const all = new Client(nodes, { token, ca: cluster.file("ca.pem") });
    await all.send("an order", "orders");
    const packerToken = (await readFile(cluster.file("packer.token"), "utf8")).trim();
    const packer = new Client(nodes, { token: packerToken, ca: cluster.file("ca.pem") });
    await assert.rejects(
        packer.work("orders", () => ({ payload: "a parcel", recipient: "parcels" })),
        (error) => error instanceof Refused && error.status === 403,
    );
    const { messages } = await all.request("POST", "/queue/orders/take", { body: { wait: 5, take_id: "next" } });
    assert.equal(messages[0].attempt, 1);
});

test("a node that redirects is followed over TLS", async () => {
    const redirecting = await Cluster.start({ tls: true, onFollower: "redirect" });
    try {
        const follower = redirecting.urls[((await redirecting.leader()) + 1) % 3];
        const client = new Client(follower, { ca: redirecting.file("ca.pem") });
        assert((await client.send("hello", "bob")).seq > 0);
    } finally {
        await redirecting.stop();
    }
});
