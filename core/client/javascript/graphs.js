// SPDX-License-Identifier: MIT
//
// Jobs that wait for others: the short form of a graph, and the lists of a job's predecessors and successors.
import { isDraft } from "./drafts.js";

export const needsGraphs = "jobs that wait for others need release 1.2 on every node; upgrade the cluster";

/** A program that both imports and requires the package may have the class twice. */
const stagesKey = Symbol.for("dsmsg.Graph");

/** Stages of jobs, of which each waits for the stage before it. With a method then(), `await` would take it for a promise. */
class Graph {
    constructor(stages) {
        this[stagesKey] = stages;
    }

    andThen(drafts) {
        const stage = drafts?.[Symbol.iterator] ? [...drafts] : [drafts];
        if (!stage.every(isDraft))
            throw new TypeError("a stage of a graph must be a message with a payload and a recipient, or a list of them");
        return new Graph([...this[stagesKey], stage]);
    }
}

export function parallel(drafts) {
    return new Graph([]).andThen(drafts);
}

export function isGraph(value) {
    return value?.[stagesKey] !== undefined;
}

/** The drafts in their order, with ids and `after`. @param {(place: number) => string} idOf places count from 1 */
export function draftsIn(graph, idOf) {
    const drafts = [];
    let before = [];
    for (const stage of graph[stagesKey]) {
        const ids = [];
        for (const draft of stage) {
            const msg_id = (draft.msg_id ?? "") === "" ? idOf(drafts.length + 1) : draft.msg_id;
            const job = before.length > 0 ? { ...draft.job, after: before.concat(draft.job?.after ?? []) } : draft.job;
            drafts.push({ ...draft, msg_id, job });
            ids.push(msg_id);
        }
        if (ids.length > 0) before = ids;
    }
    return drafts;
}

/** The rest of a list, a page at a time. @param {string} path names the job and the list @param {number} [after] */
export async function* linksOf(cluster, path, after) {
    for (let more = true; more; ) {
        const page = await cluster.request("GET", after === undefined ? path : `${path}&after=${after}`);
        yield* page.jobs;
        ({ more, next_after: after } = page);
    }
}

/** Gives a taken job the methods that read its predecessors. They are not enumerable, so that it can be copied. */
export function addPredecessors(cluster, queuePath, message) {
    const { seq, predecessors = [], more_predecessors } = message;
    async function* allPredecessors() {
        yield* predecessors;
        if (more_predecessors) yield* linksOf(cluster, `${queuePath}/job?seq=${seq}&list=predecessors`, predecessors.length);
    }
    async function results() {
        const found = [];
        for await (const { result } of allPredecessors()) found.push(result);
        return found;
    }
    Object.defineProperties(message, {
        allPredecessors: { value: allPredecessors, writable: true },
        results: { value: results, writable: true },
    });
}
