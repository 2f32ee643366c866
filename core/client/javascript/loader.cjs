// SPDX-License-Identifier: MIT
//
// require("dsmsg") where ES modules cannot be required, as in Jest. The client
// exists once, as ES modules that browsers load, too. This file rewrites their imports and exports while it loads them.
// So these modules use only `import { a, b as c } from`, `import()`, `export { a }`, and `export` before a declaration.
"use strict";
const { readFileSync } = require("node:fs");
const { join } = require("node:path");
const { compileFunction } = require("node:vm");

const loaded = new Map();

/** @param {string} name such as "./index.js" or "node:http" */
function load(name) {
    if (name.startsWith("node:")) return require(name);
    if (!loaded.has(name)) {
        const filename = join(__dirname, name);
        const source = asFunctionBody(readFileSync(filename, "utf8"));
        loaded.set(name, compile(source, filename)(load));
    }
    return loaded.get(name);
}

/** Jest gives each test its own globals, with their own process.env and Date. compileFunction() would use Node's. */
function compile(source, filename) {
    if (compileFunction("return globalThis")() === globalThis) return compileFunction(source, ["load"], { filename });
    return (0, eval)(`(function (load) {${source}\n})\n//# sourceURL=${filename}`);
}

/** Every line keeps its number, so that stacks stay right. @param {string} source */
function asFunctionBody(source) {
    const exported = [];
    const body = source
        .replace(/^import (\{[^}]*\}) from (".*");/gm, (_, names, from) => {
            return `const ${names.replaceAll(" as ", ": ")} = load(${from});`;
        })
        .replaceAll("await import(", "load(")
        .replace(/^export \{(.*)\};/gm, (_, names) => {
            exported.push(names);
            return "";
        })
        .replace(/^export ((?:async )?(?:function\*?|class|const) (\w+))/gm, (_, declaration, name) => {
            exported.push(name);
            return declaration;
        });
    return `"use strict";${body}\nreturn { ${exported.join()} };`;
}

module.exports = load;
