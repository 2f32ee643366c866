// SPDX-License-Identifier: GPL-3.0-or-later
//
// The driver of the JavaScript client for the table of behaviours. ../scene.py describes what a driver does.
import {existsSync, readFileSync} from "node:fs";
import {setTimeout as pause} from "node:timers/promises";

import {
    bodyOf,
    Client,
    FlowFailed,
    JobFailed,
    parallel,
    Postpone,
    Refused,
    Result,
    Retry,
    Unavailable
} from "../../../../core/client/javascript/index.js";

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
    later : new Postpone("not now", new Date(Date.now() + 3_600_000)),
    whenever : new Postpone(60),
}));

const results = new Map(Object.entries({report : {rows : 2}, huge : "x".repeat(70_000)}));

const jobOptions = new Map(Object.entries({
    unique : {unique : "anna"},
    replace : {unique : "anna", replace : true},
    own : {attempts : 1, backoff : [ 2 ], max_time : 3},
}));

const rows = () => JSON.parse(readFileSync("rows", "utf8"));

async function handle(job)
{
    const {payload : word, signal} = job;
    const recipient = `${name}.next`;
    console.log(`begun ${job.seq}`);
    if (word === "report")
        job.reportProgress({part : 1});
    const holds = () => [ "hang", "fan", "defy" ].includes(word) || ((word === "hold" || word === "report") && !signal.aborted);
    while (holds() && !existsSync("go"))
        await pause(50, undefined, {ref : false});
    if (word === "defy")
        return {payload : word, recipient};
    if (signal.aborted)
        console.log("lost");
    signal.throwIfAborted();
    if (word === "sends")
        await pause(1).then(() => client.send("sent", recipient));
    if (word === "fan")
        return parallel(Array.from({length : rows()}, (_, payload) => ({payload, recipient})))
            .andThen({payload : 0, recipient : `${name}.join`});
    if (word === "count" || word === "sum")
        return new Result(word === "count" ? rows() : (await job.results()).reduce((sum, one) => sum + one));
    if (results.has(word))
        return new Result(results.get(word));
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

async function callFlow(flow, what)
{
    if (what === "flow-retry")
        return (await flow.retry()).retried;
    const {state, jobs, holdups} = await flow[what.slice("flow-".length) || "status"]().catch(
        (error) => (error instanceof FlowFailed ? error.flow : Promise.reject(error)));
    return `${state} ${jobs.total} ${state === "failed" ? holdups[0].id : ""}`;
}

async function call([ what, number ])
{
    const queue = client.queue(name);
    const job = {seq : Number(number)};
    if (jobOptions.has(what)) {
        const {seq, already_open} = await client.send("done", name, {job : jobOptions.get(what)});
        console.log(seq, already_open ? "open" : "stored");
    } else if (what === "done") {
        for await (const {seq} of queue.jobs("done"))
            console.log(seq);
    } else if (what === "flows") {
        for await (const {seq} of client.flows({ref : name}))
            console.log(seq);
    } else if (what.startsWith("flow")) {
        console.log(await callFlow(client.flow(job), what));
    } else if (what === "run") {
        await queue.runNow(job);
    } else if (what === "every") {
        await queue.schedule("tick", 3600, "", {overlap : "skip"});
    } else if (what === "wait") {
        await queue.wait(job).then(
            ({state, result, history}) => console.log(state, JSON.stringify(result), ...history.map((one) => one.outcome)),
            (error) => console.log(error instanceof JobFailed ? "failed" : error));
    } else {
        await (what === "stop" ? queue.cancel(job, {running : true}) : queue.rerun(job));
    }
}

const work = ([ jobs, lease ]) => client.work(name, handle, {jobs : Number(jobs), lease : Number(lease) || undefined});

process.once("SIGTERM", () => {
    client.close({timeout : (mode === "work" && Number(rest[2])) || undefined}).then(() => console.warn("the client is closed"));
    console.warn("waiting for the end");
});
await {work, send, read, call}[mode](rest);
