# SPDX-License-Identifier: GPL-3.0-or-later
"""GET /find finds an id in every space, and the states of jobs, as far as the token may see."""

import json
from urllib.parse import quote

from cluster import await_that
from links import Json
from teams import Principal, TeamsTest


def find(asker: Principal, msg_id: str) -> list[Json]:
    messages: list[Json] = asker.ok("GET", "/find?id=" + quote(msg_id, safe=""))["messages"]
    return messages


class FindTest(TeamsTest):
    def test_an_id_is_found_in_every_space_that_the_token_may_read(self) -> None:
        msg_id = "a/b%2F #+\u00fc"
        red, blue = (self.cluster.team(name, id_space=name) for name in ("red", "blue"))
        for one in (msg_id, "only-theirs"):
            red.send("red.a", one)
            blue.send("blue.a", one)
        self.root.send("red.b", msg_id)
        self.root.send("blue.b", msg_id, id_space="unknown")
        self.cluster.await_everywhere()

        def places(asker: Principal, wanted: str = msg_id) -> list[tuple[str, str]]:
            return [(one.get("id_space", ""), one["recipient"]) for one in find(asker, wanted)]

        self.assertEqual(places(self.root.at_follower),
                         [("red", "red.a"), ("blue", "blue.a"), ("", "red.b")])
        self.assertEqual(places(red), [("red", "red.a"), ("", "red.b")])
        self.assertEqual(places(blue, "@unknown/" + msg_id), [("unknown", "blue.b")])
        self.assertEqual(places(red, "@unknown/" + msg_id), [])
        printed = self.dsmsg("messages", "--id", "only-theirs", "--json")
        self.assertEqual([json.loads(line)["id_space"] for line in printed.splitlines()],
                         ["red", "blue"])

    def test_every_node_tells_the_states_of_the_jobs(self) -> None:
        names = ("done", "dead", "purged", "retry", "leased", "cancelled", "ready")
        seqs = [self.root.send("mail", name)["seq"] for name in names]
        seqs.append(self.root.send("mail", "later", delay=3600)["seq"])
        seqs.append(self.root.send("nobody", "plain")["seq"])
        taken = self.root.take("mail", max=5, lease=3600)
        self.root.ok("POST", "/queue/mail/settle", {"results": [
            {"lease": job["lease"], "do": do, "reason": job["msg_id"], "after": 3600}
            for job, do in zip(taken, ("done", "dead", "dead", "retry"))]})
        self.root.ok("DELETE", "/queue/mail?only=dead&reason=purged")
        self.root.ok("POST", "/queue/mail/job", {"id": "cancelled", "do": "cancel"})
        reader = self.cluster.token("reader", "read")

        def states(asker: Principal) -> list[list[tuple[str, int, bool]]]:
            found = asker.ok("GET", "/find?seqs=" + ",".join(map(str, seqs)))["messages"]
            return [[(job["state"], job["attempts"], job["retrying"]) for job in one["jobs"]]
                    for one in found]

        expected = [[("done", 1, False)], [("dead", 1, False)], [("purged", 1, False)],
                    [("delayed", 1, True)], [("leased", 1, False)], [("cancelled", 0, False)],
                    [("ready", 0, False)], [("delayed", 0, False)], []]
        self.assertEqual(states(self.root), expected)
        await_that(lambda: states(self.root.at_follower) == expected)
        self.assertEqual(states(reader), [[]] * len(seqs))

        follower = self.root.at_follower
        retrying = follower.ok("GET", "/queue/mail/jobs?state=delayed&retrying=true")["jobs"]
        self.assertEqual([job["msg_id"] for job in retrying], ["retry"])
        ran = follower.ok("POST", "/queue/mail/revive", {"which": "retrying"})
        self.assertEqual(ran["revived"], 1)
        expected[3] = [("ready", 1, False)]
        await_that(lambda: states(follower) == expected)

    def test_an_answer_says_when_it_is_cut(self) -> None:
        seqs = [self.root.send("big", f"big-{number}", payload="x" * 1_000_000)["seq"]
                for number in range(10)]
        found = self.root.ok("GET", "/find?seqs=" + ",".join(map(str, seqs)))
        self.assertEqual([one["seq"] for one in found["messages"]], seqs[:9])
        self.assertTrue(found["more"])
