// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds the package with npm, and runs copies of the examples against it.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { cp, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { Client } from "../../../core/client/javascript/index.js";
import { Page } from "./browser.mjs";
import { Cluster, dsmsg, until } from "../../support/javascript/cluster.mjs";

const run = promisify(execFile);
const sources = fileURLToPath(new URL("../../../", import.meta.url));
const programOf = (name) =>
    run("which", [name]).then(
        ({ stdout }) => stdout.trim(),
        () => undefined,
    );
const npm = await programOf("npm"),
    chromium = await programOf("chromium");
const withoutNpm = !npm && "npm is not installed";

let cluster, folder, environment;
before(async () => {
    folder = await mkdtemp(join(tmpdir(), "dsmsg-js-"));
    cluster = await Cluster.start();
    environment = { ...process.env, DSMSG_NODES: cluster.urls.join() };
    if (npm) await run(npm, ["pack", "--pack-destination", folder], { cwd: join(sources, "core/client/javascript") });
});
after(async () => {
    await cluster.stop();
    await rm(folder, { recursive: true });
});

/** A copy of the example with the package; gives its folder. */
async function install(example) {
    const copy = join(folder, example);
    await cp(join(sources, "examples", example), copy, { recursive: true });
    const [archive] = (await readdir(folder)).filter((name) => name.endsWith(".tgz"));
    await run(npm, ["install", "--offline", "--no-audit", "--no-fund", "--no-save", join(folder, archive)], {
        cwd: copy,
    });
    return copy;
}

test("the package has what it needs and nothing else", { skip: withoutNpm }, async () => {
    const { version } = JSON.parse(await readFile(join(sources, "core/client/javascript/package.json"), "utf8"));
    assert((await dsmsg("--version")).includes(version), "the package has another version than the programs");
    const made = await readdir(join(await install("audit-trail"), "node_modules/dsmsg"));
    const programs = (await readdir(join(sources, "core/client/javascript"))).filter((name) => name.endsWith(".js"));
    const others = ["LICENSE.txt", "README.md", "index.cjs", "index.d.cts", "index.d.ts", "package.json"];
    others.push("loader.cjs", "testing.cjs", "testing.d.cts", "testing.d.ts");
    assert.deepEqual(made.sort(), [...programs, ...others].sort());
});

test("the programs of the manual run as they stand", { skip: withoutNpm }, async () => {
    const copy = await install("audit-trail");
    const manual = await readFile(join(sources, "core/client/javascript/README.md"), "utf8");
    const programs = [...manual.matchAll(/```js\n(.*?)```/gs)].map(([, program]) => program);
    assert.equal(programs.length, 7);
    const client = new Client(cluster.urls.join());
    await client.send({ order: 7 }, "orders", { sender: "shop" });
    const outputs = [
        /^\d+\n/,
        /^shop \{ order: 7 \}\n/,
        /^packed 7\n/,
        /^\[ 2, 3 \]\n/,
        /^3\n/,
        /^1 cancelled\n/,
        /^\[ 'a', 'b' \] 4 image\/png\n/,
    ];
    for (const [index, expected] of outputs.entries()) {
        const file = join(copy, `manual-${index}.mjs`);
        await writeFile(file, programs[index].replace(/"http:.*"/, ""));
        const program = spawn("setpriv", ["--pdeathsig", "KILL", process.execPath, file], { env: environment });
        let said = "";
        program.stdout.on("data", (text) => {
            said += text;
        });
        await until(() => expected.test(said), `what the program says: ${expected}`);
        program.kill();
    }
});

test("audit-trail: many writers agree on one order, and a missing entry is found", { skip: withoutNpm }, async () => {
    const copy = await install("audit-trail");
    const start = (program, ...words) => run(process.execPath, [join(copy, program), ...words], { env: environment });
    assert.match((await start("check.js")).stdout, /^0 entries, none is missing/);
    const people = ["alice", "ben", "carla", "\u001b[31mdora"];
    const leader = await cluster.leader();
    const writing = people.flatMap((who) => [1, 2].map((door) => start("record.js", who, `opened door ${door}`)));
    await cluster.kill(leader);
    const numbers = (await Promise.all(writing)).map(({ stdout }) => Number(/^entry (\d+)$/m.exec(stdout)[1]));
    await cluster.restart(leader);
    assert.deepEqual(
        numbers.sort((a, b) => a - b),
        [1, 2, 3, 4, 5, 6, 7, 8],
    );

    const { stdout } = await start("check.js");
    assert(!stdout.includes("\u001b"));
    const hash = /8 entries, none is missing\. (\w{64})$/m.exec(stdout)[1];
    await start("record.js", "alice", "closed all doors");
    assert.match((await start("check.js", hash)).stdout, /^9 entries, none is missing/m);
    await assert.rejects(
        start("check.js", "0".repeat(64)),
        ({ code, stderr }) => code === 1 && /no entry has the hash 000/.test(stderr),
    );

    const client = new Client(cluster.urls.join());
    const {
        messages: [third],
    } = await client.request("GET", "/messages?msg_id=audit-3");
    await client.request("POST", "/ordering/force_delivery");
    await client.request("DELETE", `/messages/${third.seq}`);
    await assert.rejects(start("check.js"), ({ code, stderr }) => code === 1 && stderr === "entry 3 is missing\n");

    await client.send(null, "audit", { msg_id: "audit-12" });
    await assert.rejects(start("check.js"), ({ stderr }) => stderr.endsWith("entries 10 to 11 are missing\n"));
});

test(
    "live-page: two open pages show the same votes, also when a node dies",
    { skip: withoutNpm || (!chromium && "chromium is not installed") },
    async (t) => {
        const copy = await install("live-page");
        const server = spawn("setpriv", ["--pdeathsig", "KILL", process.execPath, join(copy, "server.js"), "0"], {
            env: environment,
            stdio: ["ignore", "pipe", "inherit"],
        });
        t.after(() => server.kill());
        const url = await new Promise((resolve) => createInterface(server.stdout).once("line", resolve));
        const pages = [await Page.open(chromium, url), await Page.open(chromium, url)];
        t.after(() => Promise.all(pages.map((page) => page.close())));
        const vote = (page, dish) => page.run(`document.querySelector("button[value=${dish}]").click()`);
        const shown = (page) => page.run(`[...document.querySelectorAll("output")].map((count) => count.value).join()`);
        const bothShow = (votes) =>
            until(
                async () => (await Promise.all(pages.map(shown))).every((seen) => seen === votes),
                `the votes ${votes}`,
            );

        await until(() => pages[0].run("document.querySelector('button')?.onclick != null"), "the page's program");
        await vote(pages[0], "soup");
        await bothShow("1,0,0");
        await until(() => pages[1].run("document.querySelector('button')?.onclick != null"), "the page's program");
        for (const [index, votes] of ["1,0,1", "1,0,2", "1,0,3"].entries()) {
            await cluster.kill(index);
            await vote(pages[1], "salad");
            await bothShow(votes);
            await cluster.restart(index);
        }

        // The cluster is open and ignores the token, but the browser asks whether it may send one.
        const seen = await pages[0].run(`(async () => {
        const { Client, bodyOf } = await import("dsmsg");
        const client = new Client(${JSON.stringify(cluster.urls.join())}, { token: "any" }), seen = [], stop = new AbortController();
        await client.sendMany([{ payload: "hello", recipient: "page" }]);
        for await (const { payload } of client.inbox("page")) { seen.push(payload); break; }
        await client.work("page", ({ payload }) => { seen.push(payload); stop.abort(); }, { signal: stop.signal });
        seen.push((await client.queue("page").numbers()).totals.done);
        await client.send(Uint8Array.of(255, 0), "bytes", { content_type: "image/png", headers: new Headers({ a: "1" }) });
        for await (const message of client.inbox("bytes")) { seen.push([...bodyOf(message).data], message.headers); break; }
        return seen;
    })()`);
        assert.deepEqual(seen, ["hello", "hello", 1, [255, 0], { a: "1" }]);
    },
);
