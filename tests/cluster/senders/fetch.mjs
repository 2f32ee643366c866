// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sends COUNT messages to any of URL..., each until it is acknowledged: node fetch.mjs PREFIX COUNT URL...
// DSMSG_TOKEN and NODE_EXTRA_CA_CERTS, where the cluster asks for them.
// Node's fetch is undici; here it follows redirects as little as undici's own request().

// Nothing else keeps Node running while the first fetch compiles its parser.
const awake = setInterval(() => {}, 1000);
const [prefix, count, ...nodes] = process.argv.slice(2);
for (let number = 0; number < Number(count); ++number) {
    for (let attempt = number; ; ++attempt) {
        const answer = await fetch(`${nodes[attempt % nodes.length]}/send`, {
            method: "POST",
            redirect: "manual",
            headers: { "Content-Type": "application/json", Authorization: `Bearer ${process.env.DSMSG_TOKEN}` },
            body: JSON.stringify({ recipient: "all", msg_id: `${prefix}-${number}` }),
            signal: AbortSignal.timeout(10000),
        }).catch(() => undefined);
        if (answer?.status === 200) break;
        if (answer && answer.status !== 503) {
            console.error(answer.status, await answer.text());
            process.exit(3);
        }
        await new Promise((resolve) => setTimeout(resolve, 100));
    }
}
clearInterval(awake);
