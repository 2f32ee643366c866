// SPDX-License-Identifier: GPL-3.0-or-later
//
// The load of ../graphs.py: parts that return a number, and a join that adds them up. It prints the seconds of each step.
// Usage: load.mjs dsmsg NODES PARTS AT_ONCE | load.mjs bullmq PORT PARTS AT_ONCE
import { createRequire } from "node:module";
import { Client, parallel, Result } from "../../../core/client/javascript/index.js";

const [system, address] = process.argv.slice(2);
const [count, atOnce] = process.argv.slice(4).map(Number);
const numbers = Array.from({ length: count }, (_, number) => number);
const sumOf = (values) => values.reduce((sum, value) => sum + value, 0);

/** Each system connects, and gives its steps. run() gives the sum when the join's result is stored. */
const systems = {
    async dsmsg() {
        const client = new Client(address);
        for (const queue of ["parts", "joins"]) await client.queue(queue).configure({ attempts: 2 });
        let join;
        return {
            async send() {
                const parts = numbers.map((payload) => ({ payload, recipient: "parts" }));
                join = (await client.sendGraph(parallel(parts).andThen({ payload: 0, recipient: "joins" }))).at(-1);
            },
            async run() {
                client.work("parts", ({ payload }) => new Result(payload), { jobs: atOnce });
                client.work("joins", async (job) => new Result(sumOf(await job.results())));
                return (await client.queue("joins").wait(join, { timeout: 600 })).result;
            },
            close: () => client.close(),
        };
    },

    async bullmq() {
        const { FlowProducer, Worker } = createRequire(new URL("../../../build/bullmq/", import.meta.url))("bullmq");
        const connection = { host: "127.0.0.1", port: Number(address) };
        const flows = new FlowProducer({ connection });
        const waiting = { connection, autorun: false };
        const parts = new Worker("parts", async ({ data }) => data.number, { ...waiting, concurrency: atOnce });
        const joins = new Worker("joins", async (job) => sumOf(Object.values(await job.getChildrenValues())), waiting);
        await Promise.all([flows, parts, joins].map((one) => one.waitUntilReady()));
        return {
            async send() {
                const children = numbers.map((number) => ({ name: "part", queueName: "parts", data: { number } }));
                await flows.add({ name: "join", queueName: "joins", children });
            },
            run() {
                parts.run();
                joins.run();
                return new Promise((resolve) => joins.once("completed", (_, sum) => resolve(sum)));
            },
            close: () => Promise.all([flows, parts, joins].map((one) => one.close())),
        };
    },
};

const steps = await systems[system]();
const began = performance.now();
await steps.send();
const sent = performance.now();
const sum = await steps.run();
const ended = performance.now();
await steps.close();
if (sum !== sumOf(numbers)) throw new Error(`the join of ${system} gives ${sum}, and not ${sumOf(numbers)}`);
console.log(JSON.stringify({ "send, s": (sent - began) / 1000, "run, s": (ended - sent) / 1000, "both, s": (ended - began) / 1000 }));
