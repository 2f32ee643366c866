# SPDX-License-Identifier: GPL-3.0-or-later
"""No request of one token keeps another token, or the administrator, from being served."""

from greedy import FILTERED, TOPIC, Greedy, time_sends
from teams import TeamsTest

SEED = 116


class GreedyTest(TeamsTest):
    options = ("--room", "2G")

    def test_the_neighbour_is_never_refused_and_revoking_works(self) -> None:
        shop = self.cluster.team("shop").at_follower
        greedy = Greedy(self.cluster, SEED)
        kinds = greedy.kinds()

        def has_tried_all() -> bool:
            answers = greedy.answers.copy()
            return answers.total() >= 4 * len(kinds) and {kind for kind, _ in answers} == {*kinds}

        with greedy.sending(kinds):
            seconds, refusals = time_sends(shop, lambda: not has_tried_all())
            self.assert_status(self.root.once("DELETE", "/tokens/team"), 200)
        self.assertEqual(refusals, [])
        self.assertGreater(len(seconds), 10)
        self.assertIn(("costly_batch_with_copies", 200), greedy.answers)
        self.assertIn(("costly_misspelt_keys", 400), greedy.answers)
        refused = {found for found in greedy.answers if found[1] in (400, 403, 500)}
        self.assertLessEqual(refused, {("costly_misspelt_keys", 400),
                                       ("costly_graph_with_copies", 400),
                                       ("costly_graph_with_new_queues", 403)})
        self.assert_status(greedy.client.ask("POST", "/send", {"recipient": TOPIC}), 401)
        ready = {self.root.ok("GET", f"/queue/team.{n}")["ready"] > 0 for n in range(FILTERED)}
        self.assertIn(True, ready)

    def test_a_graph_beyond_the_limit_of_queues_leaves_none(self) -> None:
        small = self.cluster.team("small", limits={"queues": 2})
        chain = [{"recipient": "small.0", "msg_id": "0"}] + [
            {"recipient": f"small.{n}", "msg_id": str(n), "job": {"after": [str(n - 1)]}}
            for n in (1, 2)
        ]
        self.assert_status(small.at_follower.ask("POST", "/send/graph", {"messages": chain}), 403)
        self.assertEqual(small.ok("GET", "/queues")["queues"], [])
        small.ok("POST", "/send/graph", {"messages": chain[:2]})
