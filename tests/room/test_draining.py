# SPDX-License-Identifier: GPL-3.0-or-later
"""Workers use a part of the reserve of full disks, and leave the rest for removals."""

from collections.abc import Iterable

from cluster import await_that
from links import Answer, Json
from teams import TeamsTest

RESERVE = 200 * 2**20
OTHER = {"recipient": "other"}
FROM_JOB = {"recipient": "next", "from_job": True}


class DrainingTest(TeamsTest):
    options: tuple[str, ...] = ("--fault-injection", "--disk-reserve-bytes", str(RESERVE))

    def leave_free(self, nodes: Iterable[int], free: int, refused: Json) -> None:
        for node in nodes:
            self.root.at(node).ok("POST", "/faults",
                                  {"kind": "disk_full", "value": free, "for_s": 600})
        await_that(lambda: self.root.ask("POST", "/send", refused).status == 507)

    def finish(self, job: Json, send: list[Json], **more: int) -> Answer:
        body = {"results": [{"lease": job["lease"], "do": "done", **more}]}
        return self.root.ask("POST", "/queue/jobs/settle", body | ({"send": send} if send else {}))

    def test_workers_go_on_until_their_part_of_the_reserve_is_used(self) -> None:
        self.root.send_many("jobs", 2)
        for nodes in (self.cluster.followers, [self.cluster.leading]):
            self.leave_free(nodes, RESERVE * 3 // 4, OTHER)
        await_that(lambda: not self.root.ok("GET", "/status")["disk"]["sufficient"])

        for client in (self.root, self.root.at_follower):
            results = client.ok("POST", "/send/batch", {"messages": [OTHER, FROM_JOB]})["results"]
            self.assertEqual([one.get("reason_code") for one in results], ["disk_full", None])
        self.assert_status(self.finish(self.root.take("jobs")[0], [OTHER], result=1), 200)
        self.cluster.token("newcomer", "observe")
        await_that(lambda: "newcomer" in str(self.cluster.audit()))

        self.leave_free(self.cluster.followers, RESERVE * 3 // 8, FROM_JOB)
        job = self.root.take("jobs")[0]
        self.assert_status(self.finish(job, [OTHER]), 507)
        self.assert_status(self.finish(job, [], result=1), 507)
        self.assert_status(self.finish(job, []), 200)


class AsyncDrainingTest(DrainingTest):
    options = (*DrainingTest.options, "--replication-mode", "async")
