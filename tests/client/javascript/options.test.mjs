// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every public call refuses a misspelt, unknown or wrongly typed option by its name. The cases follow from index.d.ts, so a
// new option is covered by itself. DSMSG_SEED chooses other slips.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { Client, parallel, Postpone } from "../../../core/client/javascript/index.js";
import { startNode } from "../../../core/client/javascript/testing.js";
import { callsOf, fieldsOf, kindsOf } from "./declarations.mjs";

const node = await startNode();
after(() => node.close());
const { client } = node;
const url = "https://shop.example/hook";
await client.endpoint("shop").create(url, "orders/#");

let state = Number(process.env.DSMSG_SEED ?? 20);
const below = (count) => (state = (state * 48_271) % 2_147_483_647) % count;
const samples = { string: "9", number: 9, boolean: true, array: [], object: {}, function: () => {} };

function misspelt(name, known) {
    for (;;) {
        const at = below(name.length);
        const typo = name.slice(0, at) + ["", name[at].repeat(2), name[at].toUpperCase()][below(3)] + name.slice(at + 1);
        if (!(typo in known)) return typo;
    }
}

/** Yields objects with one slip each, and the name that the error must have. */
function* slipsIn(type) {
    const fields = fieldsOf(type);
    if (Object.keys(fields).length > 0) yield ["jobId", { jobId: "9" }];
    for (const [name, own] of Object.entries(fields)) {
        const kinds = kindsOf(own);
        const typo = misspelt(name, fields);
        yield [typo, { [typo]: samples[kinds[0]] ?? 9 }];
        if (kinds.includes("any")) continue;
        for (const kind of Object.keys(samples)) {
            const isHeaders = name === "headers" && kind === "array"; // pairs are accepted wherever headers are
            if (!kinds.includes(kind) && !isHeaders && !(name === "filters" && kind === "string"))
                yield [name, { [name]: samples[kind] }];
        }
        yield [name, { [name]: NaN }];
        if (own === "JobOptions") for (const [inner, job] of slipsIn(own)) yield [inner, { job }];
    }
}

/** Collects all calls that went wrong, so that one run shows them. */
async function failuresOf(label, type, call) {
    const failures = [];
    for (const [name, options] of slipsIn(type)) {
        const run = async () => (await call(options))?.next?.();
        const error = await run().then(() => undefined, (error) => error);
        if (!["TypeError", "Refused"].includes(error?.name) || !new RegExp(`\\b${name}\\b`).test(error.message.split("valid")[0]))
            failures.push(`${label} ${JSON.stringify(options)} (${name}): ${error ?? "accepted"}`);
    }
    return failures;
}

test("the declarations are understood", () => {
    const [, [, , options]] = callsOf("Client").find(([name]) => name === "send");
    assert.deepEqual(kindsOf(fieldsOf(options).priority), ["number"]);
    assert.ok([...slipsIn(options)].length > 100);
    const declared = new Set(callsOf("Client").map(([name]) => name));
    assert.deepEqual(declared, new Set(Object.getOwnPropertyNames(Client.prototype)));
});

for (const [owner, object] of Object.entries({ Client: client, JobQueue: client.queue("q"), Endpoint: client.endpoint("shop"), Postpone })) {
    test(`the calls of ${owner}`, async () => {
        const failures = [];
        for (const [name, types] of callsOf(owner)) {
            const before = types.slice(0, -1).map((type) => samples[kindsOf(type).find((kind) => kind in samples)] ?? 9);
            if (name === "create") before[0] = url;
            const call = (options) => (
                name === "constructor" ? new { Client, Postpone }[owner](...before, options) : object[name](...before, options)
            );
            failures.push(...(await failuresOf(name, types.at(-1) ?? "", call)));
        }
        assert.deepEqual(failures, []);
    });
}

test("the fields of a draft, wherever it is given", async () => {
    const draft = (fields) => ({ payload: 1, recipient: "q", ...fields });
    assert.deepEqual(await failuresOf("sendMany", "Draft", (fields) => client.sendMany([draft(fields)])), []);
    assert.deepEqual(await failuresOf("parallel", "Draft", (fields) => parallel(draft()).andThen(draft(fields))), []);
    for (const fields of [{ priority: 10 }, { priority: 1.5 }, { msg_id: 2 ** 53 }, { recipient: "" }, { recipient: null }])
        await assert.rejects(client.sendMany([draft(fields)]), new RegExp(`TypeError: .*${Object.keys(fields)}`));
    assert.deepEqual((await client.request("GET", "/messages")).messages, []);
});
