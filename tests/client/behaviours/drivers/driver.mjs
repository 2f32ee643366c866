// SPDX-License-Identifier: GPL-3.0-or-later
//
// The driver of the JavaScript client for the table of behaviours. ../scene.py describes what a driver does.
import {existsSync} from "node:fs";
import {setTimeout as pause} from "node:timers/promises";

import {bodyOf, Client, Refused, Retry, Unavailable} from "../../../../core/client/javascript/index.js";

const [mode, name, ...rest] = process.argv.slice(2);
const client = new Client(undefined, rest.includes("hooked") ? {encode : () => "encoded"} : {});

const payloads = new Map(Object.entries({
    large : "x".repeat(2_000_000),
    nan : NaN,
    map : new Map([ [ 1, 2 ] ]),
    date : new Date(0),
    hooked : [ new Set() ],
    changed : [ "changed" ],
    big : 12345678901234567891n,
}));

const failures = new Map(Object.entries({
    strange : Object.create(null),
    past : new Retry("too soon", -5),
    soon : new Retry("too soon", "soon"),
    cut : new Retry("cut \ud83d"),
}));

async function handle(job)
{
    const {payload : word, signal} = job;
    const recipient = `${name}.next`;
    console.log(`begun ${job.seq}`);
    while (word === "hold" && !signal.aborted && !existsSync("go"))
        await pause(50);
    if (signal.aborted)
        console.log("lost");
    if (job.sender === "echo") {
        const {data, content_type} = bodyOf(job);
        return content_type === "application/json" ? {payload : word, recipient}
                                                   : {payload : data, recipient, content_type};
    }
    if (failures.has(word))
        throw failures.get(word);
    if (payloads.has(word))
        return {payload : payloads.get(word), recipient};
    return word === "value" ? {rows : 1} : undefined;
}

async function outcomeOf(word, timeout)
{
    const payload = payloads.has(word) ? payloads.get(word) : word;
    try {
        const receipt = client.send(payload, name, {key : "one", timeout, ...(word === "misspelt" && {msgId : "1"})});
        if (word === "changed")
            payload.pop();
        await receipt;
        return "stored";
    } catch (error) {
        if (error instanceof Refused)
            return `refused-${error.status}`;
        if (error instanceof Unavailable)
            return "unavailable";
        if (error instanceof TypeError)
            return "invalid";
        throw error;
    }
}

async function send([ timeout, ...rounds ])
{
    for (const round of rounds) {
        const events = round.split(" ").map(async (word) => {
            const begin = performance.now();
            return `${await outcomeOf(word, Number(timeout))} ${(performance.now() - begin) / 1000}`;
        });
        console.log((await Promise.all(events)).join("\n"));
    }
}

async function read()
{
    for await (const {seq} of client.inbox(name))
        console.log(`read ${seq}`);
}

const work = ([ jobs, lease ]) => client.work(name, handle, {jobs : Number(jobs), lease : Number(lease)});

process.once("SIGTERM", () => {
    client.close().then(() => console.warn("the client is closed"));
    console.warn("waiting for the end");
});
await {work, send, read}[mode](rest);
