// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker for ../test_work.py, which kills it: packs orders and sends parcels.
import { Client, Dead, Retry } from "../../../../core/client/javascript/index.js";

const stop = new AbortController();
process.once("SIGTERM", () => stop.abort());
console.log("started");
await new Client().work(
    "orders",
    async ({ payload, attempt, key }) => {
        if (payload === "poison") throw new Dead("nobody can pack this");
        if (payload === "paper" && attempt === 1) throw new Retry("no paper", 0.1);
        await new Promise((packed) => setTimeout(packed, payload === "long" ? 3000 : 30));
        return { payload: [payload, attempt], recipient: "parcels", key };
    },
    { jobs: 4, lease: 2, signal: stop.signal },
);
