// SPDX-License-Identifier: GPL-3.0-or-later
//
// What eslint looks for in JavaScript; .ci/quick passes it. Types are tsc's.
const known = [
    "AbortController",
    "AbortSignal",
    "Response",
    "TextDecoder",
    "TextEncoder",
    "URL",
    "URLSearchParams",
    "clearInterval",
    "clearTimeout",
    "console",
    "crypto",
    "document",
    "fetch",
    "location",
    "performance",
    "process",
    "setInterval",
    "setTimeout",
];

export default [
    {
        files: ["**/*.js", "**/*.mjs", "**/*.cjs"],
        languageOptions: { globals: Object.fromEntries(known.map((name) => [name, "readonly"])) },
        linterOptions: { reportUnusedDisableDirectives: "error" },
        rules: {
            eqeqeq: "error",
            "no-empty": "error",
            "no-fallthrough": "error",
            "no-throw-literal": "error",
            "no-undef": "error",
            "no-unsafe-finally": "error",
            "no-unused-vars": ["error", { argsIgnorePattern: "^_" }],
            "no-useless-escape": "error",
            "no-var": "error",
            "prefer-const": ["error", { destructuring: "all" }],
            "require-yield": "error",
        },
    },
    { files: ["**/*.cjs"], languageOptions: { globals: { __dirname: "readonly" } } },
];
