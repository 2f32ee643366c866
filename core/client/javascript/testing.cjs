// SPDX-License-Identifier: MIT
"use strict";
module.exports = require("./loader.cjs")("./testing.js");
