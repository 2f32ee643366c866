// SPDX-License-Identifier: MIT
//
// The parts that need Node. Browsers never load this file. Node's own fetch() is several times slower than node:http,
// cannot close its connections, and trusts only the authorities that Node was started with.
import { AsyncLocalStorage } from "node:async_hooks";
import { Buffer } from "node:buffer";
import { readFile } from "node:fs/promises";
import { Agent, request } from "node:http";
import { Agent as SecureAgent } from "node:https";

export { AsyncLocalStorage };

const redirectsMax = 5;

/** @param {string} [ca] a file @returns {Promise<import("./transport.js").Transport>} */
export async function openConnections(ca) {
    // With allowPartialTrustChain, `ca` may be an intermediate authority.
    const trust = ca && { ca: await readFile(ca), allowPartialTrustChain: true };
    const plain = new Agent({ keepAlive: true });
    const secure = new SecureAgent({ ...trust, keepAlive: true });

    async function ask(url, init, onRedirect, redirects = 0) {
        const isSecure = url.startsWith("https:");
        const answer = await exchange(url, init, isSecure ? secure : plain);
        if (![307, 308].includes(answer.status) || !answer.location || redirects === redirectsMax) return answer;
        const next = new URL(answer.location, url);
        // The token follows only to the same origin, or to a node that the cluster's own authority has certified.
        const headers = { ...init.headers };
        if (next.origin !== new URL(url).origin && !(ca && next.protocol === "https:")) delete headers.Authorization;
        onRedirect?.(next.origin);
        return ask(next.href, { ...init, headers }, onRedirect, redirects + 1);
    }

    function close() {
        for (const agent of [plain, secure]) {
            agent.keepAlive = false; // a connection that is in use closes after its answer
            for (const socket of Object.values(agent.freeSockets).flat()) socket.destroy();
        }
    }

    return { ask, close };
}

function exchange(url, { method, headers, body, signal }, agent) {
    return new Promise((resolve, reject) => {
        const bytes = body === undefined ? undefined : Buffer.from(body);
        const all = bytes ? { ...headers, "Content-Length": bytes.length } : headers;
        const asked = request(url, { method, headers: all, signal, agent }, (answer) => {
            const { location, "retry-after": retryAfter, "x-dsmsg-cluster-id": clusterId } = answer.headers;
            let text = "";
            answer.setEncoding("utf8");
            answer.on("data", (part) => (text += part));
            answer.on("error", reject);
            answer.on("end", () => resolve({ status: answer.statusCode, location, retryAfter, clusterId, text }));
        });
        asked.on("error", reject);
        asked.end(bytes);
    });
}
