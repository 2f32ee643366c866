// SPDX-License-Identifier: MIT
//
// For the tests of an application: import { startNode } from "dsmsg/testing".
import type { Client } from "./index.js";

export interface TestNode {
    url: string;
    client: Client;
    /**
     * Makes the delayed jobs of a queue ready, also those that wait for a retry, and returns their number. Fake timers
     * do not move the clock of the node.
     */
    makeDue(queue: string): Promise<number>;
    /** Closes the client, ends the node and deletes its data. */
    close(): Promise<void>;
}

/**
 * Starts an empty node on a free port. The program is `dsmsg-node`, from the folder DSMSG_PROGRAMS, else from .venv/bin or venv/bin in
 * the working directory, else from the PATH. `options` are for its command line.
 */
export function startNode(...options: string[]): Promise<TestNode>;
