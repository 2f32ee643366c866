// SPDX-License-Identifier: MIT
//
// The types for require("dsmsg") are those for import.
// @ts-ignore: index.cjs loads the ES module, which TypeScript does not expect of CommonJS.
export * from "./index.js";
