// SPDX-License-Identifier: MIT
//
// Tells whether a message is sent for a job. A full cluster takes those, so that it can drain.
const isCommandOfJob = globalThis.process?.env?.DSMSG_FROM_JOB === "1"; // set by `dsmsg work`
let context;

/** Wraps a handler, so that isInJob() holds in it and in all that it starts. Browsers cannot track that. */
export async function asJob(handle) {
    const node = globalThis.process?.versions?.node ? await import("./node.js") : undefined;
    if (!node?.AsyncLocalStorage) return handle;
    context ??= new node.AsyncLocalStorage();
    return (...given) => context.run(true, handle, ...given);
}

export function isInJob() {
    return isCommandOfJob || context?.getStore() === true;
}
