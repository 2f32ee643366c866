// SPDX-License-Identifier: GPL-3.0-or-later
//
// A lane of the older JavaScript client. ../load.py says what a lane does.
import { existsSync } from "node:fs";
import process from "node:process";
import { setTimeout as pause } from "node:timers/promises";

const { Client } = await import(`${process.env.CLIENTS}/javascript/index.js`);
const [lane, stopFile] = process.argv.slice(2);
const client = new Client();

async function send() {
    const admin = new Client(undefined, { token: process.env.ADMIN_TOKEN });
    for (let number = 100; !existsSync(stopFile); ++number) {
        const job = `${lane}-${number}`;
        await client.send(job, `jobs.${lane}`, { msg_id: job, key: `k${number % 3}` });
        console.log(`sent ${job}`);
        if (number % 2 === 0) {
            await admin.request("PUT", `/queue/jobs.${lane}`, { body: { attempts: number } });
            console.log(`set ${number}`);
        }
        await pause(250);
    }
    console.log("stopped sending");
}

async function read() {
    for await (const { payload } of client.inbox(`done.${lane}`)) console.log(`read ${payload}`);
}

const followUp = ({ payload }) => ({ payload, recipient: `done.${lane}` });
await Promise.all([send(), read(), client.work(`jobs.${lane}`, followUp, { lease: 5 })]);
