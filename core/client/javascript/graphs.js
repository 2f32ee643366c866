// SPDX-License-Identifier: MIT
//
// Jobs that wait for others: the short form of a graph, and the lists of a job's predecessors and successors.
import { checkDraft, hasId } from "./drafts.js";
import { newId } from "./ids.js";

export const needsGraphs = "jobs that wait for others need release 1.2 on every node; upgrade the cluster";

/** A program that both imports and requires the package may have the class twice. */
const stagesKey = Symbol.for("dsmsg.Graph");

/** Stages of jobs, of which each waits for the stage before it. With a method then(), `await` would take it for a promise. */
class Graph {
    constructor(stages) {
        this[stagesKey] = stages;
    }

    andThen(drafts, ...more) {
        if (more.length > 0) throw new TypeError("a stage is one argument; put its messages into a list");
        const stage = drafts?.[Symbol.iterator] ? [...drafts] : [drafts];
        if (!stage.every((one) => typeof one === "object" && one !== null && !Array.isArray(one)))
            throw new TypeError("a stage must be a message with a payload and a recipient, a graph, or a list of them");
        for (const one of stage) if (!isGraph(one)) checkDraft(one);
        return new Graph([...this[stagesKey], stage]);
    }
}

export function parallel(drafts, ...more) {
    return new Graph([]).andThen(drafts, ...more);
}

export function isGraph(value) {
    return value?.[stagesKey] !== undefined;
}

/** The drafts in their order, with ids and `after`. */
export function draftsIn(graph) {
    const drafts = [];
    const stem = newId().slice(0, 24); // short, so that 200 000 ids fit into `after`
    /** Gives the ids of the part's last jobs. */
    function add(part, before) {
        if (isGraph(part)) {
            let last = [];
            for (const stage of part[stagesKey]) {
                const ids = stage.flatMap((one) => add(one, last.length > 0 ? last : before));
                if (ids.length > 0) last = ids;
            }
            return last;
        }
        const msg_id = hasId(part) ? part.msg_id : `${stem}.${drafts.length + 1}`;
        const job = before.length > 0 ? { ...part.job, after: before.concat(part.job?.after ?? []) } : part.job;
        drafts.push({ ...part, msg_id, job });
        return [msg_id];
    }
    add(graph, []);
    return drafts;
}

/** The rest of a list, a page at a time. @param {string} path names the job and the list @param {number} [after] */
export async function* linksOf(cluster, path, after) {
    for (let more = true; more;) {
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
        for await (const { id, result, removed } of allPredecessors()) {
            if (removed)
                throw new Error(
                    `the predecessor "${id}" and its result were removed; send the graph again, or use allPredecessors()`,
                );
            found.push(result);
        }
        return found;
    }
    Object.defineProperty(message, "allPredecessors", { value: allPredecessors, writable: true });
    Object.defineProperty(message, "results", { value: results, writable: true });
}
