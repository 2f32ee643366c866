// SPDX-License-Identifier: GPL-3.0-or-later
//
// The package installs from a git URL, and loads by import and by require(), with its types.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { cp, mkdir, mkdtemp, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import * as imported from "../../../core/client/javascript/index.js";

const run = promisify(execFile);
const sources = fileURLToPath(new URL("../../../", import.meta.url));
const place = "core/client/javascript";
const missing = (name) => run("which", [name]).then(() => false, () => `${name} is not installed`);
const withoutTools = (await missing("npm")) || (await missing("git"));
const withoutTsc = await missing("tsc");

test("require() gives what import gives, and their errors are alike", () => {
    const required = createRequire(import.meta.url)(join(sources, place, "index.cjs"));
    assert.deepEqual(Object.keys(required).sort(), Object.keys(imported));
    class Later extends imported.Retry {}
    assert(new required.Dead() instanceof imported.Dead);
    assert(new Later() instanceof required.Retry);
    assert(!(new required.Retry() instanceof Later || new required.Retry() instanceof imported.Dead));
});

test("the package.json at the top of the repository describes the same package", async () => {
    const own = JSON.parse(await readFile(join(sources, place, "package.json"), "utf8"));
    const top = JSON.parse((await readFile(join(sources, "package.json"), "utf8")).replaceAll(`${place}/`, ""));
    for (const name of ["name", "version", "license", "types", "exports", "engines"])
        assert.deepEqual(top[name], own[name]);
    assert.deepEqual(top.files, [...own.files, "package.json", "README.md", "LICENSE-MIT"]);
});

test("npm installs the client from a git URL", { skip: withoutTools }, async (t) => {
    const folder = await mkdtemp(join(tmpdir(), "dsmsg-js-"));
    t.after(() => rm(folder, { recursive: true }));
    const [repository, cwd] = [join(folder, "repository"), join(folder, "program")];
    const licences = (await readdir(sources)).filter((name) => /^(licen[cs]e|copying)/i.test(name));
    for (const part of [place, "package.json", "CMakeLists.txt", ...licences])
        await cp(join(sources, part), join(repository, part), { recursive: true });
    for (const words of ["init", "add .", "-c user.name=test -c user.email=test@example.com commit -m all"])
        await run("git", words.split(" "), { cwd: repository });
    await mkdir(cwd);
    await writeFile(join(cwd, "package.json"), "{}");
    const options = ["--offline", "--no-audit", "--no-fund", "--cache", join(folder, "cache")];
    await run("npm", ["install", ...options, `git+${pathToFileURL(repository)}`], { cwd });
    assert.deepEqual((await readdir(join(cwd, "node_modules/dsmsg"))).sort(), ["LICENSE-MIT", "core", "package.json"]);

    const program = `import("dsmsg").then(({ Client }) => console.log(Client.name, require("dsmsg").Client.name))`;
    for (const flags of [[], process.features.require_module ? ["--no-experimental-require-module"] : []])
        assert.equal((await run(process.execPath, [...flags, "-e", program], { cwd })).stdout, "Client Client\n");

    await t.test("with its types", { skip: withoutTsc }, async () => {
        const typed = `import { Client } from "dsmsg";
            new Client().work<{ order: number }>("orders", ({ payload, signal }) => {
                // @ts-expect-error
                payload.parcel;
                return payload.order > 0 && signal.aborted;
            });`;
        for (const name of ["a.cts", "b.mts"]) await writeFile(join(cwd, name), typed);
        await run("tsc", "--strict --noEmit --target es2022 --module node16 a.cts b.mts".split(" "), { cwd });
    });
});
