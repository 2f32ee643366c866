// SPDX-License-Identifier: MIT
//
// The parts that need Node: files, and connections that trust a private certificate authority. Browsers never load this.
import { readFile } from "node:fs/promises";
import { Agent, request } from "node:https";
import { text } from "node:stream/consumers";

export { webcrypto } from "node:crypto";

/** A fetch() that trusts the file `ca`. Node's own fetch() trusts only the authorities that Node was started with. */
export async function fetchTrusting(ca) {
    const agent = new Agent({ ca: await readFile(ca), keepAlive: true });
    return function ask(url, init) {
        return new Promise((resolve, reject) => {
            const asked = request(url, { ...init, agent }, (answer) => {
                const { location } = answer.headers;
                if (location) resolve(ask(location, init));
                else resolve({ status: answer.statusCode, text: () => text(answer) });
            });
            asked.on("error", reject);
            asked.end(init.body);
        });
    };
}
