# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that openapi-typescript generates compiles under `strict`, and works with a node."""

import json
import os
import shutil
import unittest
from pathlib import Path

from nodes import Setup, SteeredCluster
from processes import run

MODULES = Path(os.environ["DSMSG_GENERATOR"]) / "node_modules"
INSTALL = f"npm install --prefix {MODULES.parent} openapi-typescript@7 openapi-fetch typescript@5"
START = (
    "import {run} from './client.mjs'; console.log(JSON.stringify(await run(process.argv[1])))")


@unittest.skipUnless((MODULES / "openapi-fetch").is_dir(), f"generator not installed: {INSTALL}")
class GeneratedClient(unittest.TestCase):
    def output_of(self, folder: Path, *command: str | Path) -> str:
        return run(*command, cwd=folder, timeout=None).stdout

    def test_pages_sends_a_batch_takes_and_settles(self) -> None:
        setup = Setup(False, "forward", "sync_quorum", size=1)
        with SteeredCluster(setup) as cluster:
            cluster.await_health()  # sends the message with seq 1
            folder = cluster.folder
            (folder / "api.json").write_text(json.dumps(cluster.must("GET", "/openapi.json")))
            (folder / "node_modules").symlink_to(MODULES.resolve())
            shutil.copy(Path(__file__).with_name("client.mts"), folder)
            self.output_of(folder, MODULES / ".bin/openapi-typescript", "api.json", "-o", "api.ts")
            self.output_of(
                folder, MODULES / ".bin/tsc", "--strict", "--skipLibCheck", "--module", "nodenext",
                "--target", "es2022", "client.mts")
            seen = self.output_of(
                folder, "node", "--input-type=module", "--eval", START, cluster.leading.url)
        self.assertEqual(json.loads(seen), {
            "sent": [2, 3, 4, "bad_request"], "pages": [[2, 3], [4]], "via": [["a", "b"]] * 3,
            "states": ["done"] * 3, "followed": 1, "refused": "bad_request",
            "priorities": [2], "changed": "cancelled", "timezone": "UTC",
        })
