// SPDX-License-Identifier: GPL-3.0-or-later
//
// Three real nodes on free ports of this machine, which tests kill and start again. They end with the test, however it ends.
import { execFile, spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";

export const token = "a-token-for-tests-0123456789";
const programs = process.env.DSMSG_PROGRAMS;

/** Polls until `condition` gives a truthy value, and returns that. */
export async function until(condition, what) {
    for (const end = Date.now() + 60_000; Date.now() < end; await new Promise((again) => setTimeout(again, 20))) {
        const found = await condition();
        if (found) return found;
    }
    throw new Error(`waited in vain for ${what}`);
}

/** True: no other test has the port, and none gets it while this process lives (tests/support/python/ports.py). */
function reserve(port) {
    const reservation = createSocket("udp4").unref();
    return new Promise((tell) => {
        reservation.once("error", () => reservation.close(() => tell(false)));
        reservation.bind(port + 32_768, "127.0.0.1", () => tell(true));
    });
}

/** Below the ports that the kernel gives to outgoing connections. */
async function freePort() {
    for (;;) {
        const port = 15_000 + Math.floor(Math.random() * 17_000);
        if (!(await reserve(port))) continue;
        const server = createServer();
        const isFree = await new Promise((tell) =>
            server.once("error", () => tell(false)).listen(port, "127.0.0.1", () => tell(true)),
        );
        if (isFree) return new Promise((tell) => server.close(() => tell(port)));
    }
}

/** Runs `dsmsg`, and gives what it prints. */
export async function dsmsg(...words) {
    return (await promisify(execFile)(join(programs, "dsmsg"), words)).stdout;
}

export class Cluster {
    #folder;
    #options = ["--ordering-window", "200"];
    #nodes = [];
    #crashes = [];

    static async start({ tokens = false, onFollower = "forward" } = {}) {
        const cluster = new Cluster();
        cluster.#folder = await mkdtemp(join(tmpdir(), "dsmsg-js-"));
        cluster.#options.push("--on-follower", onFollower);
        if (tokens) {
            await writeFile(cluster.file("token"), token, { mode: 0o600 });
            cluster.#options.push("--admin-token-file", cluster.file("token"));
        }
        for (let i = 0; i < 3; ++i) cluster.#nodes.push({ port: await freePort() });
        for (const index of cluster.#nodes.keys()) cluster.#launch(index);
        await cluster.leader();
        return cluster;
    }

    #launch(index) {
        const others = this.#nodes.filter((_, other) => other !== index).map(({ port }) => port);
        const place = [
            "--id",
            `n${index}`,
            "--port",
            this.#nodes[index].port,
            "--peers",
            others.join(),
            "--data-dir",
            this.file(`n${index}`),
        ];
        const command = ["--pdeathsig", "KILL", join(programs, "dsmsg-node"), ...place, ...this.#options];
        this.#nodes[index].process = spawn("setpriv", command, { stdio: "ignore" });
        this.#nodes[index].process.once("exit", (code, signal) => {
            if (signal !== "SIGKILL") this.#crashes.push(`n${index} ended by itself with ${signal ?? code}`);
        });
        this.#nodes[index].process.unref(); // the nodes must not keep a failed test's process alive
    }

    file(name) {
        return join(this.#folder, name);
    }

    get urls() {
        return this.#nodes.map(({ port }) => `http://127.0.0.1:${port}`);
    }

    async ask(index, path) {
        const options = { headers: { Authorization: `Bearer ${token}` }, signal: AbortSignal.timeout(3000) };
        return (await fetch(`http://127.0.0.1:${this.#nodes[index].port}${path}`, options)).json();
    }

    /** The index of the leader, once all running nodes agree on it. */
    async leader() {
        return (
            await until(async () => {
                const running = [...this.#nodes.keys()].filter((index) => this.#nodes[index].process);
                const states = await Promise.all(
                    running.map((index) => this.ask(index, "/status").catch(() => undefined)),
                );
                const leaders = new Set(states.map((state) => state?.consensus?.leader_id));
                const [id] = leaders;
                return (
                    leaders.size === 1 && id && running.includes(Number(id.slice(1))) && { index: Number(id.slice(1)) }
                );
            }, "a leader")
        ).index;
    }

    async kill(index) {
        const { process: node } = this.#nodes[index];
        this.#nodes[index].process = undefined;
        if (node.exitCode !== null || node.signalCode !== null) return;
        const gone = new Promise((resolve) => node.once("exit", resolve));
        node.ref();
        node.kill("SIGKILL");
        await gone;
    }

    /** Freezes the node's process until resume(). */
    pause(index) {
        this.#nodes[index].process.kill("SIGSTOP");
    }

    resume(index) {
        this.#nodes[index].process.kill("SIGCONT");
    }

    async restart(index) {
        this.#launch(index);
        await until(
            () =>
                this.ask(index, "/readyz").then(
                    ({ status }) => status === "ok",
                    () => false,
                ),
            `n${index}`,
        );
    }

    /** Fails if a node has crashed: the others hide that from a test. */
    async stop() {
        await Promise.all(
            [...this.#nodes.keys()].filter((index) => this.#nodes[index].process).map((index) => this.kill(index)),
        );
        await rm(this.#folder, { recursive: true });
        if (this.#crashes.length > 0) throw new Error(this.#crashes.join("; "));
    }
}
