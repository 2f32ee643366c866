// SPDX-License-Identifier: GPL-3.0-or-later
//
// Makes the calls that ../remote.py asks for, on one client. That file describes the protocol.
import { Buffer } from "node:buffer";
import { createInterface } from "node:readline";
import { bodyOf, Client, Dead, Refused, Unavailable } from "../../../../core/client/javascript/index.js";

const say = (line) => console.log(JSON.stringify(line, encode));
const connect = (nodes, options) => new Client(nodes, { ...options, onProblem: (problem) => say({ problem }) });
const objects = [{ connect, bodyOf, stop: (client) => void client.stop() }];

function encode(_, value) {
    if (value instanceof Uint8Array) return { $bytes: Buffer.from(value).toString("base64") };
    const isData = Object(value) !== value || [Object, Array].includes(value.constructor);
    return isData ? value : { $object: objects.push(value) - 1 };
}

function decode(_, value) {
    if (value?.$bytes !== undefined) return new Uint8Array(Buffer.from(value.$bytes, "base64"));
    if (value?.$new) return new { Date, Dead, Map, URL }[value.$new](value.from);
    if (value?.$object) return objects[value.$object];
    if (!value?.$handler) return value;
    return (job) =>
        new Promise((resolve, reject) => {
            const run = { resolve, reject, isLost: () => job.signal.aborted };
            say({ handler: value.$handler, job, run: { $object: objects.push(run) - 1 } });
        });
}

createInterface({ input: process.stdin }).on("line", async (line) => {
    const { id, object, method, values } = JSON.parse(line, decode);
    try {
        say({ id, value: await objects[object][method](...values) });
    } catch (error) {
        const kind = [Refused, Unavailable, TypeError].find((one) => error instanceof one && error.name === one.name);
        say({ id, error: { ...error, kind: kind?.name, message: error.message } });
    }
});
