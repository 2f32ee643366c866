// SPDX-License-Identifier: GPL-3.0-or-later
//
// A worker in strict TypeScript: packs orders, prints each, and sends a parcel for it.
import { Client, type Draft, type Message } from "dsmsg";

declare const process: { once(signal: "SIGTERM", listener: () => void): void };

interface Order {
    order: number;
}

async function pack({ payload, signal }: Message<Order>): Promise<Draft> {
    // @ts-expect-error: the payload has the type Order, and not any
    payload.parcel;
    await new Promise((packed) => setTimeout(packed, 20));
    signal?.throwIfAborted();
    console.log(String(payload.order));
    return { payload: { parcel: payload.order }, recipient: "parcels" };
}

const client = new Client();
process.once("SIGTERM", () => void client.close());
await client.work("orders", pack, { jobs: 8 });
