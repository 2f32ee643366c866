// SPDX-License-Identifier: GPL-3.0-or-later
//
// A program as a user would write it on the generated types: no cast, no any, no "!".
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

type Schemas = components["schemas"];

export async function run(baseUrl: string) {
    const client = createClient<paths>({ baseUrl });
    const queue = { path: { name: "jobs" } };

    const drafts: Schemas["Draft"][] = [1, 2, 3].map((n) => ({
        recipient: "jobs",
        payload: { n },
        headers: { via: ["a", "b"] },
    }));
    const batch = await client.POST("/send/batch", {
        params: { query: { ack: "quorum" } },
        body: { messages: [...drafts, { recipient: "all", ttl: -1 }] },
    });
    if (batch.error) throw new Error(batch.error.reason);
    const sent: (number | string)[] = batch.data.results.map((one) => (one.status === "ok" ? one.seq : one.status));

    const pages: number[][] = [];
    for (let after = 0; ; ) {
        const page = await client.GET("/messages", { params: { query: { after, limit: 2, recipient: "jobs" } } });
        if (page.error) throw new Error(page.error.reason);
        if (page.data.messages.length === 0) break;
        pages.push(page.data.messages.map((message) => message.seq));
        after = page.data.next_after ?? after;
    }

    const taken = await client.POST("/queue/{name}/take", { params: queue, body: { max: 3, wait: 10 } });
    if (taken.error) throw new Error(taken.error.reason);
    const via: (string | string[] | undefined)[] = taken.data.messages.map((job) => job.headers?.via);

    const settled = await client.POST("/queue/{name}/settle", {
        params: queue,
        body: {
            results: taken.data.messages.map((job): Schemas["Verdict"] => ({ lease: job.lease, do: "done" })),
            send: [{ recipient: "results" }],
        },
    });
    if (settled.error) throw new Error(settled.error.reason);
    const states = settled.data.results?.map((one) => (one.status === "lost" ? one.reason : one.state));

    // @ts-expect-error: the types know the verdicts.
    const wrong: Schemas["Verdict"] = { lease: "1.1", do: "forget" };
    const refused = await client.POST("/queue/{name}/settle", { params: queue, body: { results: [wrong] } });

    const later = { recipient: "jobs", msg_id: "later", delay: 3600, priority: 2, group: "shop" };
    await client.POST("/send", { body: later });
    const delayed = await client.GET("/queue/{name}/jobs", { params: { ...queue, query: { state: "delayed" } } });
    if (delayed.error) throw new Error(delayed.error.reason);
    const priorities: (number | undefined)[] = delayed.data.jobs.map((job) => ("msg_id" in job ? job.priority : 0));
    const changed = await client.POST("/queue/{name}/job", { params: queue, body: { id: "later", do: "cancel" } });

    const scheduled = await client.PUT("/queue/{name}/schedules", {
        params: queue,
        body: { name: "leap day", cron: "0 0 29 2 *", missed: "skip", message: { payload: { n: 4 } } },
    });

    return {
        sent,
        pages,
        via,
        states,
        followed: settled.data.sent?.length,
        refused: refused.error?.status,
        priorities,
        changed: changed.data?.job.state,
        timezone: scheduled.data?.schedule.timezone,
    };
}
