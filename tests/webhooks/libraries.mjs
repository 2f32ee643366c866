// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs or verifies with the sources' own libraries. Reads a request as JSON, and writes the result as JSON.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import process from "node:process";
import { pathToFileURL } from "node:url";

const prefix = process.env.DSMSG_SENDERS;
const load = createRequire(`${prefix}/`);
const { Webhook } = load("standardwebhooks");
const octokit = await import(pathToFileURL(`${prefix}/node_modules/@octokit/webhooks-methods/dist-node/index.js`).href);
const { task, secret, body, headers, url } = JSON.parse(readFileSync(0, "utf8"));
const now = new Date();

const tasks = {
    github: async () => ({ "X-Hub-Signature-256": await octokit.sign(secret, body) }),
    stripe: () => ({ "Stripe-Signature": load("stripe").webhooks.generateTestHeaderString({ payload: body, secret }) }),
    standard: () => ({
        "webhook-id": "msg_1",
        "webhook-timestamp": String(Math.floor(now.getTime() / 1000)),
        "webhook-signature": new Webhook(secret).sign("msg_1", now, body),
    }),
    twilio: () => ({
        "Content-Type": "application/x-www-form-urlencoded",
        "X-Twilio-Signature": load("twilio").getExpectedTwilioSignature(secret, url, load("node:querystring").parse(body)),
    }),
    verifyStripe: () => load("stripe").webhooks.constructEvent(body, headers["stripe-signature"], secret),
    verifyTwilio: () => load("twilio").validateRequest(secret, headers["x-twilio-signature"], url, load("node:querystring").parse(body)),
    verify: () => new Webhook(secret).verify(body, headers),
};
process.stdout.write(JSON.stringify(await tasks[task]()));
