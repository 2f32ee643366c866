// SPDX-License-Identifier: MIT
//
// Declares Node's built-ins, so that tsc needs no other package. This file is not published.
declare var process: any;
declare module "node:*";
