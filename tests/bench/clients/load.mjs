// SPDX-License-Identifier: GPL-3.0-or-later
//
// The load of ../clients.py on the JavaScript client. It prints the messages a second.
// Usage: load.mjs send|work NAME AT_ONCE BYTES WARMUP_SECONDS SECONDS
import {setTimeout as pause} from "node:timers/promises";

import {Client} from "../../../core/client/javascript/index.js";

const [task, name] = process.argv.slice(2);
const [atOnce, bytes, warmup, seconds] = process.argv.slice(4).map(Number);
const payload = "x".repeat(bytes);
const client = new Client();
const stop = new AbortController();
let messages = 0;

async function send()
{
    while (!stop.signal.aborted) {
        await client.send(payload, name);
        messages++;
    }
}

const load = task === "send" ? Promise.all(Array.from({length : atOnce}, send))
                             : client.work(name, () => void messages++, {jobs : atOnce, signal : stop.signal});
await pause(warmup * 1000);
const [before, begin] = [ messages, performance.now() ];
await pause(seconds * 1000);
console.log(String((messages - before) / (performance.now() - begin) * 1000));
stop.abort();
await load;
