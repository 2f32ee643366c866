// SPDX-License-Identifier: MIT
//
// For the tests of an application: a node that lives as long as a test. testing.d.ts describes it.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client } from "./index.js";
import { startTimer, stopTimer } from "./time.js";

const startMs = 30_000;

/** @param {string[]} options */
export async function startNode(...options) {
    const { env } = globalThis["process"];
    const folder = mkdtempSync(join(tmpdir(), "dsmsg-test-"));
    // A node reads its options from such variables, and these are meant for another cluster.
    const others = Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith("DSMSG_")));
    const own = ["--id", "test", "--port", "0", "--data-dir", join(folder, "data")];
    const program = join(env.DSMSG_PROGRAMS ?? "", "dsmsg-node");
    const child = spawn(program, [...own, ...options], { env: others, stdio: ["ignore", "ignore", "pipe"] });
    const ended = new Promise((resolve) => child.once("close", resolve));
    const kill = () => child.kill("SIGKILL");
    globalThis["process"].once("exit", kill);

    async function remove() {
        globalThis["process"].off("exit", kill);
        kill();
        await ended;
        rmSync(folder, { recursive: true, force: true });
    }

    const url = await urlOf(child).catch(async (error) => {
        await remove();
        throw error;
    });
    const client = new Client(url);
    return {
        url,
        client,
        async makeDue(name) {
            const queue = client.queue(name);
            const delayed = [];
            for await (const job of queue.jobs("delayed")) delayed.push(job);
            for (const job of delayed) await queue.runNow(job);
            return delayed.length;
        },
        close: () => client.close({ timeout: 0 }).finally(remove),
    };
}

/** Resolves when the node has named its port, and takes messages. @returns {Promise<string>} */
function urlOf(child) {
    let log = "";
    let timer;
    return new Promise((resolve, reject) => {
        const fail = () => reject(new Error(`dsmsg-node has not started:\n${log}`));
        timer = startTimer(fail, startMs);
        child.once("close", fail);
        child.once("error", () => reject(new Error("dsmsg-node is not found; install it, or set DSMSG_PROGRAMS")));
        child.stderr.setEncoding("utf8").on("data", (text) => {
            log = (log + text).slice(-65_536);
            const url = /serves (http:\/\/127\.0\.0\.1:\d+),/.exec(log)?.[1];
            if (url) resolve(url);
        });
    }).finally(() => stopTimer(timer));
}
