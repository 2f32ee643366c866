# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster with a small room, and the ways to fill it."""

from cluster import await_that
from links import Answer, Json
from teams import TeamsTest

MIB = 2**20
PAYLOAD = "x" * 20_000


class RoomTest(TeamsTest):
    """The tests of a class share one cluster, and so its room."""

    options: tuple[str, ...] = ("--room", "2M")

    def report(self) -> Json:
        return self.root.ok("GET", "/cluster/room")

    def send_until_refused(self, recipient: str) -> Answer:
        """Fills the room with messages that nobody has taken, and returns the refusal."""
        message = {"recipient": recipient, "payload": PAYLOAD}

        def refusal() -> Answer | None:
            for _ in range(3):
                answer = self.root.ask("POST", "/send", message)
                if answer.status != 200:
                    return answer
            return None

        answer: Answer = await_that(refusal, lambda: str(self.report()))
        self.assertEqual((answer.status, answer.body["code"]), (507, "no_room"), answer.text)
        return answer
