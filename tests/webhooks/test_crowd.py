# SPDX-License-Identifier: GPL-3.0-or-later
"""The small form of tests/bench/endpoints.py."""

import crowd


class SmallCrowdTest(crowd.CrowdTest):
    def test_every_event_arrives_in_the_order_of_its_key_through_kills(self) -> None:
        self.gather(60)
        self.send_to_all("all")
        self.send_under_kills(rounds=1, seconds=2, rate=300)
        self.heal_and_judge()
