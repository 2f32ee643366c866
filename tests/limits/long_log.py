# SPDX-License-Identifier: GPL-3.0-or-later
"""A node with a long log, in which a few rare things lie between many common ones."""

import contextlib
import re
import time

from bounded import final_answer
from cluster import Cluster, await_that
from links import UPGRADE, Link, WebSocket
from mqtt_session import open_session

ADMIN, NARROW, PREFIXED = (name.ljust(32, "_") for name in ("admin", "narrow", "prefixed"))
BATCH = 40  # too many messages for a node to join their rows
WRONG_CLOCK = 1_000_000_000
IMPORTED = 600_000_000  #: the day over which the times of an import are scattered


class LongLog(Cluster):
    """Its log has seven parts of `size` messages each. `rare` has the seqs of the rare messages."""

    def __init__(self, size, **how):
        super().__init__("--replication-mode", "async", "--fault-injection",
                         "--ordering-window", "100", size=1, token=ADMIN, **how)
        self.size, self.last, self.rare = size, 0, []
        self.began = int(time.time()) - 86_400
        self.port = self.nodes[0].port
        self._link = Link(self.port, {})

    def stop(self):
        self._link.close()
        super().stop()

    def ask(self, method, path, body=None, token=ADMIN):
        shown = {"Authorization": f"Bearer {token}"}
        return final_answer(lambda: self._link.ask(method, path, body, shown))

    def ok(self, *request, **how):
        answer = self.ask(*request, **how)
        assert answer.status == 200, (request[:2], answer.text[:500])
        return answer.body if "json" in answer.headers.get("Content-Type", "") else answer.text

    def time_of(self, seq):
        return self.began + seq / 100

    def send(self, *messages):
        drafts = [{"ts": self.time_of(seq), "msg_id": f"m{seq}", "payload": "x" * 100,
                   "recipient": "all", **message}
                  for seq, message in enumerate(messages, self.last + 1)]
        self.ok("POST", "/send/batch", {"messages": drafts})
        self.last += len(drafts)
        return self.last

    def send_part(self, message_of):
        """One message of each batch comes from a client with a wrong clock."""
        for first in range(0, self.size, BATCH):
            batch = [message_of(n) for n in range(first, first + BATCH)]
            self.send({"ts": WRONG_CLOCK + first / 100, **batch[0]}, *batch[1:])

    def send_rare(self):
        self.rare.append(self.send({"recipient": "rare/a/b", "sender": "rare"}))
        self.send({"recipient": "site/1/rare"})

    def work(self, queue, count, do):
        while count > 0:
            jobs = self.ok("POST", f"/queue/{queue}/take", {"max": min(count, 1000), "wait": 5})
            results = [{"lease": job["lease"], "do": do} for job in jobs["messages"]]
            self.ok("POST", f"/queue/{queue}/settle", {"results": results})
            count -= len(results)

    def end_some(self, queue):
        """Gives the queue a job in each settled state, and a dead and a leased one."""
        for do in ("done", "fail", "cancel", "dead", None):
            self.send({"recipient": queue, "priority": 9, "job": {"name": "rare", "ref": "rare"}})
            if do:
                self.work(queue, 1, do)
            else:
                self.ok("POST", f"/queue/{queue}/take", {"lease": 3600, "worker": "w"})

    def fill(self):
        self.leader()
        rights = {ADMIN: "administer", NARROW: "read:rare/a/b", PREFIXED: "read:rare*"}
        for name, right in rights.items():
            self.ok("POST", "/tokens", {"name": name.strip("_"), "allow": [right], "token": name})
        endpoint = {"name": "e", "url": "https://receiver.example/", "filters": ["site/1/#"]}
        self.ok("POST", "/endpoints", endpoint)
        self.ok("POST", "/cluster/hooks", {"name": "h", "from": "meta", "secret": "s" * 32,
                                           "verify_token": "v"})
        self.ok("POST", "/retained", {"messages": [{"topic": "kept/a", "text": "a"}]})
        for queue in ("backlog", "worked", "buried", "later"):
            self.ok("PUT", f"/queue/{queue}", {"attempts": 3})
        for inbox in ("rare%2Fa%2Fb", "later"):
            self.ok("POST", f"/inbox/{inbox}/ack", {"seq": 1})
        open_session(self.port, "away", ADMIN, lasting_filter="rare/#").close()
        bridge = {"engine": "postgresql", "direction": "out", "needed": False, "seq": 1}
        self.ok("PUT", "/bridges/b", bridge)
        self.last = self.ok("GET", "/messages?before=1000&limit=1")["messages"][0]["seq"]

        self.send_rare()
        common = {"name": "common", "ref": "common"}
        self.send_part(lambda n: {"recipient": "backlog", "key": f"k{n % 10}", "job": common})
        self.end_some("backlog")
        self.send_part(lambda n: {"recipient": "worked", "job": common})
        self.work("worked", self.size, "done")
        self.end_some("worked")
        self.send_part(lambda n: {"recipient": "gone"})
        self.send_rare()
        self.send_part(lambda n: {"recipient": f"site/{n % 10}/heat"})
        self.send_part(lambda n: {"recipient": "buried"})
        self.work("buried", self.size, "dead")
        self.end_some("buried")
        self.send_part(lambda n: {"recipient": "later", "delay": 86_400})
        self.end_some("later")
        self.send_part(lambda n: {"recipient": "import", "ts": IMPORTED + n * 7919 % 86_400})
        self.send_rare()

        self.ok("POST", "/cluster/retention", {"recipient": "gone", "max_age": 0.001})
        await_that(lambda: not self.whole("/messages?recipient=gone&limit=1", most=1))
        self.ok("DELETE", "/cluster/retention?recipient=gone")
        self._link.close()
        self.nodes[0].terminate()  # so no answer is cheap only because memory has it
        self.nodes[0].start()
        self.nodes[0].await_ready("/readyz/leader")

    def rows_read(self):
        metrics = self.ok("GET", "/metrics")
        counts = re.findall(r"^dsmsg_state_rows_read_total\S+ (\d+)$", metrics, re.M)
        assert counts
        return sum(map(int, counts))

    def whole(self, path, most=5, **how):
        """Follows the pages of a list until it has `most` items, or ends."""
        items, way = [], "before" if "before=" in path else "after"
        while True:
            page = self.ok("GET", path, **how)
            items += page.get("messages", page.get("jobs"))
            position = f"{way}={page.get('next_' + way)}"
            has_ended = position.endswith("=None") or position in re.split("[?&]", path)
            if len(items) >= most or has_ended:
                return items
            path = re.sub(rf"\b{way}=\w+&?", "", path) + "&" + position

    def stream(self, path, events):
        shown = {"Authorization": f"Bearer {ADMIN}"}
        with contextlib.closing(Link(self.port, shown)) as link:
            assert link.ask("GET", path).status == 200
            while events > 0:
                events -= link.event()[0] in ("message", "sample")

    def subscribe(self, **frame):
        shown = {"Authorization": f"Bearer {ADMIN}"}
        with contextlib.closing(WebSocket(self.port, shown)) as socket:
            socket.send(type="sub", sub=1, credit=50, **frame)
            seen = ""
            while f"'m{self.rare[-1]}'" not in seen:
                seen = str(socket.frame())

    def open_mqtt(self):
        upgrade = {**UPGRADE, "Sec-WebSocket-Protocol": "mqtt"}
        with contextlib.closing(Link(self.port, upgrade)) as link:
            assert link.ask("GET", "/mqtt").status == 101
