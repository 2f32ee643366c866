# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages of different id spaces have the same id, and no tool takes them for one."""

import json
from typing import Any

from closed import ClosedTest

SPACES = [None, "eu/%", "us"]


class TestIdSpaces(ClosedTest):
    def setUp(self) -> None:
        super().setUp()
        self.root.send("same", "orders", msg_id="1")
        for name, space in {"eu": "eu/%", "us": "us"}.items():
            self.token(name, "send:orders", "--id-space", space).send("same", "orders", msg_id="1")

    def test_lookups_take_a_space(self) -> None:
        self.assertNotIn("id_space", self.json("messages --id 1"))
        self.assertIn("same  (id space us)", self.dsmsg("messages --id 1 --id-space us").stdout)
        self.token("admin", "administer", "--id-space", "us")
        self.assertEqual(self.json("messages --id 1", by="admin")["id_space"], "us")
        self.assertNotIn("id_space", self.json("messages --id 1 --id-space", "", by="admin"))
        self.assertIn("id space  us", self.dsmsg("job orders 1 --id-space us --cancel").stdout)
        self.root.queue("orders", "eu/%").reschedule("1", delay=60)
        jobs = [self.root.queue("orders", space).job("1") for space in SPACES]
        self.assertEqual([job.id_space for job in jobs], SPACES)
        self.assertEqual([job.state for job in jobs], ["ready", "delayed", "cancelled"])
        self.assertEqual(self.json("job orders 1 --id-space", "eu/%")["state"], "delayed")

    def test_each_job_has_its_own_output(self) -> None:
        work = "work orders --send-output parcels --drain --exec"
        self.dsmsg(work, 'echo "in $DSMSG_ID_SPACE"')
        parcels = self.stored("parcels")
        self.assertEqual([one["payload"] for one in parcels], ["in ", "in eu/%", "in us"])

    def test_a_copy_keeps_the_spaces(self) -> None:
        def copied(id: str) -> str:
            lines: list[Any] = self.stored("orders")
            return "\n".join(json.dumps(one | {"msg_id": id, "recipient": id}) for one in lines)

        self.dsmsg("send --ndjson", given=copied("piped"))
        (self.folder / "export.jsonl").write_text(copied("imported"))
        self.dsmsg("send --import export.jsonl")
        for name in ("piped", "imported"):
            self.assertEqual([one.get("id_space") for one in self.stored(name)], SPACES)
