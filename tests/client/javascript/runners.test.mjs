// SPDX-License-Identifier: GPL-3.0-or-later
//
// An application tests its handlers with dsmsg/testing, under Jest and Vitest and with their fake timers.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { cp, mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { until } from "../../support/javascript/cluster.mjs";

const sources = fileURLToPath(new URL("../../../", import.meta.url));

const testWith = (timers) => `
test("a job fails once, and then has its result", async () => {
    ${timers}.useFakeTimers({ now: new Date("2030-01-01") });
    const node = await startNode();
    try {
        const { client } = node;
        const receipt = await client.send(20, "sums", { job: { backoff: [600] }, at: new Date(0) });
        const add = ({ payload, attempt }) => (attempt === 1 ? new Retry("not yet") : new Result(payload + 1));
        await client.work("sums", add, { drain: true });
        expect(await node.makeDue("sums")).toBe(1);
        await client.work("sums", add, { drain: true });
        expect((await client.queue("sums").wait(receipt)).result).toBe(21);
        const waiting = client.queue("sums").wait(await client.send(1, "sums"), { timeout: 0.1 });
        await expect(waiting).rejects.toThrow("still ready");
    } finally {
        await node.close();
    }
}, 60000);`;

const runners = {
    jest: {
        file: "sums.test.js",
        head: 'const { Result, Retry } = require("dsmsg"), { startNode } = require("dsmsg/testing");',
        timers: "jest",
        words: [],
        fakingEarly: { "jest.config.json": '{ "fakeTimers": { "enableGlobally": true } }' },
    },
    vitest: {
        file: "sums.test.mjs",
        head: 'import { Result, Retry } from "dsmsg"; import { startNode } from "dsmsg/testing";',
        timers: "vi",
        words: ["run", "--globals"],
        fakingEarly: {
            "vitest.config.mjs": 'export default { test: { setupFiles: ["setup.mjs"] } };',
            "setup.mjs": "vi.useFakeTimers();",
        },
    },
};

for (const [name, { file, head, timers, words, fakingEarly }] of Object.entries(runners)) {
    const program = join(sources, "build/runners/node_modules/.bin", name);
    const skip = !existsSync(program) && `${name} is not installed`;

    async function run(t, body, files) {
        const cwd = await mkdtemp(join(tmpdir(), "dsmsg-js-"));
        t.after(() => rm(cwd, { recursive: true }));
        await cp(join(sources, "core/client/javascript"), join(cwd, "node_modules/dsmsg"), { recursive: true });
        for (const [path, text] of Object.entries({ "package.json": "{}", [file]: head + body, ...files }))
            await writeFile(join(cwd, path), text);
        const env = { ...process.env, NO_COLOR: "1", TMPDIR: cwd };
        const ended = await promisify(execFile)(program, words, { cwd, env, timeout: 60_000 }).catch((error) => error);
        assert(!ended.killed, `${name} hangs`);
        return { cwd, output: ended.stdout + ended.stderr };
    }

    for (const [when, files] of Object.entries({ after: {}, before: fakingEarly })) {
        test(`${name} fakes the timers ${when} the import`, { skip }, async (t) => {
            assert.match((await run(t, testWith(timers), files)).output, /Tests:? +1 passed/);
        });
    }

    test(`${name} ends, and leaves no node, if a test fails before close()`, { skip }, async (t) => {
        const { cwd, output } = await run(t, `test("fails", async () => {
            const { client, url } = await startNode();
            await client.send(1, "sums");
            throw new Error(url);
        }, 60000);`);
        await until(async () => !(await readdir(cwd)).join().includes("dsmsg-test-"), "the removal of the node");
        await assert.rejects(fetch(/http:\S+/.exec(output)[0]));
    });
}
