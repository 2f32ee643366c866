# SPDX-License-Identifier: GPL-3.0-or-later
"""Endpoints of a closed cluster, with the test in the place of their deliverer."""

from typing import Any

from cluster import await_that
from links import Json
from teams import Principal, TeamsTest

POOL = "$endpoints"
URL = "http://127.0.0.1:9/never-called"


class PoolTest(TeamsTest):
    """Each test has an endpoint `name`, which takes `name`/#. All requests go to a follower."""

    deliverer: Principal

    @classmethod
    def setUpClass(cls) -> None:
        super().setUpClass()
        cls.deliverer = cls.cluster.token("deliverer", "deliver")

    def setUp(self) -> None:
        self.name = self.id().rpartition(".")[2][5:45]

    def tearDown(self) -> None:
        for one in self.root.ok("GET", "/endpoints")["endpoints"]:
            self.root.ok("DELETE", "/endpoints/" + one["name"])

    def settings(self, **more: Any) -> Json:
        return {"name": self.name, "url": URL, "filters": [self.name + "/#"]} | more

    def create(self, **more: Any) -> Json:
        return self.root.at_follower.ok("POST", "/endpoints", self.settings(**more))

    def ask(self, method: str, path: str = "", body: Json | None = None) -> Json:
        return self.root.at_follower.ok(method, f"/endpoints/{self.name}{path}", body)

    def send(self, word: str, topic: str = "a", **more: Any) -> Json:
        return self.root.send(f"{self.name}/{topic}", f"{self.name}.{word}", payload=word, **more)

    def take(self, **more: Any) -> list[Json]:
        return self.deliverer.at_follower.take(POOL, **{"max": 1000} | more)

    def assert_nothing_is_due(self) -> None:
        self.assertEqual(self.deliverer.ok("POST", f"/queue/{POOL}/take", {})["messages"], [])

    def answer(self, jobs: list[Json], status: int = 200, **more: Any) -> list[Any]:
        """Returns the payloads."""
        do, answer = "done" if status == 200 else "retry", {"status": status, "duration": 0.25}
        settled = self.deliverer.at_follower.settle(POOL, jobs, do, answer=answer | more)
        self.assertEqual(settled["status"], "ok", settled)
        return [job["payload"] for job in jobs]

    def deliver(self, count: int) -> list[Any]:
        payloads: list[Any] = []
        while len(payloads) < count:
            payloads += self.answer(self.take())
        self.assert_nothing_is_due()
        return payloads

    def await_disabled(self) -> str:
        """Returns why the endpoint is disabled. Exactly one notice must give the same reason."""
        self.assert_nothing_is_due()
        reason = await_that(lambda: self.ask("GET")["disabled"])
        notices = [one["payload"] for one in self.root.messages(recipient="dsmsg.endpoints")]
        self.assertEqual([one for one in notices if one["endpoint"] == self.name],
                         [{"type": "endpoint.disabled", "endpoint": self.name, "reason": reason}])
        return reason
