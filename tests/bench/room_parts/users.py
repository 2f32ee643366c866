# SPDX-License-Identifier: GPL-3.0-or-later
"""The small users of a full cluster: telemetry, jobs with results, a hook and an endpoint."""

import collections
import threading
import time
import unittest
from typing import Any

from cluster import await_that
from links import Answer
from receiver import Bridge, Receiver
from sources import create_hook, deliver
from teams import Principal
from wire import Device

from .nodes import Demands, Nodes

RESULT_SECONDS = 540  #: a minute less than the room keeps a result
SETTING = "home/thermostat"  #: retained, in the first level of the camera


class SmallUsers:
    """The hook gets its first worker only in `judge`. `owner` ends what is started here."""

    def __init__(self, nodes: Nodes, owner: unittest.TestCase) -> None:
        self.nodes, self.root = nodes, nodes.root
        self.rounds = 0
        self.refusals: collections.Counter[str] = collections.Counter()
        self.results: list[tuple[float, int]] = []  #: when a job was done, and its seq
        self.receiver = Receiver(owner)
        endpoint = {"name": "shop", "url": self.receiver.url, "filters": ["orders/#"]}
        self.root.ok("POST", "/endpoints", endpoint)
        deliverer = nodes.token("deliverer", "deliver,consume:deliverer")
        Bridge(owner, deliverer, "deliverer", None, 'allow-networks = "127.0.0.1"').start()
        create_hook(self.root, "github", "github")
        self.sensor = Device(nodes.nodes[nodes.followers[0]].port, token=self.root.secret)
        owner.addCleanup(self.sensor.close)
        self.sensor.publish(SETTING, "21", retain=True)
        self.root.send("failed", "dead")
        self.root.settle("failed", self.root.take("failed"), "dead")
        self.root.ok("POST", "/inbox/away/ack", {"seq": self.root.send("away", "read")["seq"]})

    def run(self, stop: threading.Event) -> None:
        while not stop.wait(0.5):
            self.rounds += 1
            for sensor in range(5):
                if code := self.sensor.publish(f"home/sensor{sensor}", str(self.rounds)):
                    self.refusals[f"telemetry: {code}"] += 1
            self._is_taken("hook", deliver(Principal(self.nodes, ""), "github", "github",
                                           f"push-{self.rounds}"))
            self._send("orders/new")
            self._send("away")
            if self._send("sums"):
                jobs = self.root.take("sums")
                self.results.append((time.monotonic(), jobs[0]["seq"]))
                self.root.settle("sums", jobs, result=jobs[0]["seq"])

    def _send(self, recipient: str) -> bool:
        message = {"recipient": recipient, "msg_id": f"{recipient}-{self.rounds}", "payload": 1}
        return self._is_taken(recipient, self.root.once("POST", "/send", message))

    def _is_taken(self, user: str, answer: Answer) -> bool:
        if answer.status != 200:
            self.refusals[f"{user}: {answer.status} {answer.reason}"] += 1
        return answer.status == 200

    def _result_of(self, seq: int) -> Any:
        return self.root.ask("GET", f"/queue/sums/job?seq={seq}").body.get("job", {}).get("result")

    def judge(self) -> Demands:
        yield not self.refusals, f"no small user is refused {dict(self.refusals) or ''}"
        fresh = [seq for at, seq in self.results if at > time.monotonic() - RESULT_SECONDS]
        end = time.monotonic() + 30
        await_that(lambda: len(set(self.receiver.ids)) == self.rounds or time.monotonic() > end)
        unread = [one for one in self.root.messages(recipient="away") if one["msg_id"] != "read"]
        for what, found, sent in (
            ("fresh results", sum(self._result_of(seq) == seq for seq in fresh), len(fresh)),
            ("events of the hook", len(work_off(self.root, "github")), self.rounds),
            ("events of the endpoint", len(set(self.receiver.ids)), self.rounds),
            ("unread messages", len(unread), self.rounds),
            ("dead jobs", self.root.ok("GET", "/queue/failed")["dead"], 1),
            ("retained values", len(self.root.messages(recipient=SETTING)), 1),
        ):
            yield found == sent, f"no {what} are lost ({found} of {sent} are there)"


def work_off(worker: Principal, queue: str) -> set[int]:
    """Does all jobs of the queue, and returns their seqs."""
    done: set[int] = set()
    while jobs := worker.ok("POST", f"/queue/{queue}/take", {"max": 50, "wait": 3})["messages"]:
        worker.settle(queue, jobs)
        done |= {job["seq"] for job in jobs}
    return done
