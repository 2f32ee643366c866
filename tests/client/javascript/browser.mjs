// SPDX-License-Identifier: GPL-3.0-or-later
//
// A page in a real browser, which tests ask by Chromium's debugging protocol, through pipes. It ends with the test.
import { spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

export class Page {
    #calls = new Map();
    #last = 0;

    static async open(program, url) {
        const page = new Page();
        page.profile = await mkdtemp(join(tmpdir(), "dsmsg-browser-"));
        const options = [
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--no-first-run",
            "--no-proxy-server",
            "--remote-debugging-pipe",
            `--user-data-dir=${page.profile}`,
        ];
        page.browser = spawn("setpriv", ["--pdeathsig", "KILL", program, ...options], {
            detached: true,
            stdio: ["ignore", "ignore", "ignore", "pipe", "pipe"],
        });
        page.#listen(page.browser.stdio[4]);
        const { targetId } = await page.#call("Target.createTarget", { url });
        page.session = (await page.#call("Target.attachToTarget", { targetId, flatten: true })).sessionId;
        return page;
    }

    /** Evaluates the expression in the page. */
    async run(expression) {
        const { result, exceptionDetails } = await this.#call("Runtime.evaluate", {
            expression,
            awaitPromise: true,
            returnByValue: true,
        });
        if (exceptionDetails) throw new Error(exceptionDetails.exception?.description ?? exceptionDetails.text);
        return result.value;
    }

    async close() {
        const ended = new Promise((resolve) => this.browser.once("exit", resolve));
        process.kill(-this.browser.pid, "SIGKILL");
        await ended;
        await rm(this.profile, { recursive: true, maxRetries: 10 });
    }

    /** Each message ends with a zero byte. */
    #listen(pipe) {
        let rest = "";
        pipe.setEncoding("utf8").on("data", (text) => {
            const messages = (rest + text).split("\0");
            rest = messages.pop();
            for (const { id, result, error } of messages.map(JSON.parse)) {
                this.#calls.get(id)?.(result ?? Promise.reject(new Error(error.message)));
                this.#calls.delete(id);
            }
        });
    }

    #call(method, params) {
        const id = ++this.#last;
        this.browser.stdio[3].write(`${JSON.stringify({ id, method, params, sessionId: this.session })}\0`);
        return new Promise((resolve) => this.#calls.set(id, resolve));
    }
}
