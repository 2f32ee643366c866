// SPDX-License-Identifier: MIT
//
// The types for require("dsmsg/testing") are those for import.
// @ts-ignore: testing.cjs loads the ES module, which TypeScript does not expect of CommonJS.
export * from "./testing.js";
