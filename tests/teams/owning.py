# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes one thing of each kind for a token, and reads what the cluster counts."""

import contextlib
import re
from typing import Any

from cluster import await_that
from links import Json
from mqtt.wire import Device
from teams import AUDIT, DAY, Principal, TeamsTest

URL = "http://127.0.0.1:9/never-called"
ONE_OF_EACH = {"sessions": 1, "schedules": 1, "endpoints": 1, "queues": 1, "cursors": 1,
               "bridges": 1, "retained": 1, "subscriptions": 1, "inbox_filters": 1}


class OwningTest(TeamsTest):
    def customer(self, name: str, also: str = "", **more: Any) -> Principal:
        """May do everything under `name` and a dot, and with the topics under `name`."""
        rights = f"endpoint:{name}.*,publish:{name}/#,subscribe:{name}/#,{also}"
        return self.cluster.team(name, rights.rstrip(","), **more)

    def device(self, principal: Principal, name: str, **more: Any) -> Device:
        """Connected to a follower."""
        port = self.cluster.nodes[self.cluster.followers[0]].port

        def attempt() -> Device | None:
            with contextlib.suppress(OSError):
                return Device(port, name, token=principal.secret, **more)
            return None

        device = await_that(attempt)
        self.addCleanup(device.close)
        return device

    def furnish(self, principal: Principal, name: str) -> None:
        """Gives the principal ONE_OF_EACH, through a follower."""
        ok = principal.at_follower.ok
        ok("POST", "/endpoints", {"name": f"{name}.main", "url": URL, "filters": [f"{name}/#"]})
        ok("PUT", f"/queue/{name}.jobs/schedules", {"name": "leap day", "cron": "0 0 29 2 *"})
        ok("POST", f"/inbox/{name}.box/cursor", {"seq": 0, "filter": f"{name}/box/#"})
        ok("PUT", f"/bridges/{name}.copy", {"engine": "test", "direction": "out", "needed": True})
        principal.send(f"{name}.jobs", f"{name}-job")
        device = self.device(principal, f"{name}-1", lasts=DAY)
        self.assertEqual(device.subscribe(f"{name}/set"), [1])
        self.assertEqual(device.publish(f"{name}/state", "on", retain=True), 0)
        device.leave()

    def owned(self, token: str, node: int | None = None) -> dict[str, int]:
        asker = self.root if node is None else self.root.at(node)
        owns = asker.ok("GET", f"/tokens/{token}")["owns"]
        return {kind: count for kind, count in owns.items() if count}

    def orphans(self, token: str) -> Json | None:
        listed = self.root.ok("GET", "/orphans")["orphans"]
        return next((one for one in listed if one["name"] == token), None)

    def revoke(self, token: str, query: str = "") -> None:
        """With a query, waits for the end of the work."""
        self.root.at_follower.ok("DELETE", f"/tokens/{token}{query}")
        if query:
            await_that(lambda: not self.orphans(token), lambda: str(self.orphans(token)))
        self.cluster.await_everywhere()

    def await_counts(self, wanted: Json) -> None:
        """A node renews the figures of its metrics only now and then."""
        await_that(lambda: self.counts() == wanted, lambda: f"{self.counts()} is not {wanted}")

    def counts(self) -> Json:
        """All that the cluster keeps, apart from the audit and the ids of removed messages."""
        ok = self.root.ok
        sessions = ok("GET", "/mqtt/sessions?limit=1000")["sessions"]
        metrics = self.root.ask("GET", "/metrics").text
        return {
            "usage": re.findall(r'^dsmsg_usage\{.*"(?:queues|schedules|tokens)".*', metrics, re.M),
            "queues": [one["queue"] for one in ok("GET", "/queues")["queues"]],
            "inboxes": [one["recipient"] for one in ok("GET", "/inboxes")["inboxes"]],
            "bridges": [one["name"] for one in ok("GET", "/bridges")["bridges"]],
            "sessions": [(one["id"], one["filters"]) for one in sessions],
            "retained": [one["recipient"] for one in ok("GET", "/retained?limit=1000")["messages"]],
            "messages": [one["seq"] for one in self.root.messages() if one["recipient"] != AUDIT],
            "orphans": ok("GET", "/orphans")["orphans"],
        }
