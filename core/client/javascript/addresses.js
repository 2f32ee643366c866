// SPDX-License-Identifier: MIT
//
// Reads the addresses of the nodes, and decides whether they are contacted over TLS.

/**
 * The URLs in "https://a:8000,b:8000,8001": either all have https, or none. A port alone belongs to the host before it. If
 * the first has no scheme, they have https if there is a CA, or if a token would leave this machine.
 * @param {string} text @param {{hasCa: boolean, hasToken: boolean}} access
 */
export function readNodes(text, { hasCa, hasToken }) {
    const written = text.includes("https://") ? "https://" : text.trim().startsWith("http://") ? "http://" : "";
    let host = "127.0.0.1";
    const hosts = text.split(",").map((node) => {
        const named = node.trim().replace(written || "http://", "").replace(/\/$/, "");
        host = /^\d+$/.test(named) ? `${host.replace(/:\d+$/, "")}:${named}` : named;
        if (!/^[\w.:[\]-]+$/.test(host))
            throw new TypeError("write nodes as http://127.0.0.1:8000, with one scheme, without a path or a password");
        return host;
    });
    const scheme = written || (hasCa || (hasToken && !hosts.every(isLoopback)) ? "https://" : "http://");
    return hosts.map((one) => scheme + one);
}

/** @param {string} host with or without a port */
function isLoopback(host) {
    return /^(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d+)?$/i.test(host);
}
