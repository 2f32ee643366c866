# SPDX-License-Identifier: GPL-3.0-or-later
"""A real Prometheus scrapes three nodes. Its sums count each event once, whichever node leads."""

import contextlib
import json
import re
import shutil
import subprocess
import time
import unittest
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from cluster import await_that
from links import Link
from ports import free_port, listens
from processes import spawn
from teams import TeamsTest

ROOT = Path(__file__).resolve().parents[2]
SECRET = "a-long-shared-secret"
JOBS = 20  # of each round
WAITING = 7


def dashboard(title: str) -> str:
    """The query of a panel. Its rates are those of the last hour."""
    panels = json.loads((ROOT / "packaging/grafana/dsmsg.json").read_text())["panels"]
    (target,) = next(panel["targets"] for panel in panels if panel["title"] == title)
    return target["expr"].replace("$job", "dsmsg").replace("$__rate_interval", "1h")


@unittest.skipUnless(shutil.which("prometheus"), "no prometheus: apt-get install prometheus")
class Scraped(TeamsTest):
    def start_prometheus(self) -> None:
        folder, self.port = self.cluster.folder, free_port()
        (folder / "prometheus.yml").write_text(json.dumps({"scrape_configs": [{
            "job_name": "dsmsg", "scrape_interval": "500ms",
            "authorization": {"credentials": self.cluster.token("prometheus", "observe").secret},
            "static_configs": [{"targets": [f"127.0.0.1:{n.port}" for n in self.cluster.nodes]}],
        }]}))
        spawn(self, "prometheus", "--config.file=prometheus.yml", "--storage.tsdb.path=series",
              f"--web.listen-address=127.0.0.1:{self.port}", cwd=folder, env={"PATH": "/usr/bin"},
              stderr=subprocess.DEVNULL)
        await_that(lambda: listens(self.port))

    def query(self, expression: str) -> list[float]:
        """Nothing while Prometheus starts."""
        with contextlib.closing(Link(self.port, {})) as link:
            answer = link.ask("GET", "/api/v1/query?" + urlencode({"query": expression}))
        if answer.status == 503:
            return []
        self.assert_status(answer, 200)
        return [float(one["value"][1]) for one in answer.body["data"]["result"]]

    def await_scrapes(self) -> None:
        scraped = f"count(timestamp(dsmsg_messages_late_total) > {time.time()})"
        await_that(lambda: self.query(scraped) == [3])

    def work(self) -> None:
        self.rounds += 1
        job = {"recipient": "mail", "job": {"name": "bill"}}
        self.root.ok("POST", "/send/batch", {"messages": [job] * JOBS})
        for _ in range(2):
            self.root.settle("mail", self.root.take("mail", max=JOBS // 2))
        self.report(JOBS)
        for _ in range(JOBS // 10):
            self.root.at(0).ok("POST", "/hooks/pushes", {}, {"X-Gitlab-Token": SECRET})

    def report(self, moved: int) -> None:
        self.root.ok("PUT", "/bridges/b", {"engine": "test", "direction": "out", "moved": moved})

    def restart(self, *nodes: int) -> None:
        """Prometheus cannot know what a process counted after its last scrape."""
        self.await_scrapes()
        self.cluster.restart(*nodes)
        self.cluster.find_leader()
        self.await_scrapes()

    def assert_sum(self, expression: str, expected: int) -> None:
        # Prometheus extrapolates by up to one step at each end. A step as long as the interval of
        # scrapes would add nearly a round. The offset includes the newest scrape.
        (found,) = self.query(expression.replace("[1h]", "[1h:50ms] offset -50ms"))
        self.assertAlmostEqual(found, expected, delta=expected / self.rounds / 2, msg=expression)

    def test_each_event_counts_once(self) -> None:
        self.rounds = 0
        for queue in "mail", "idle":
            self.root.ok("PUT", f"/queue/{queue}", {})
        self.root.ok("POST", "/cluster/hooks",
                     {"name": "pushes", "from": "gitlab", "secret": SECRET})
        self.root.send("mail", "first", job={"name": "bill"})
        self.root.settle("mail", self.root.take("mail"))
        self.root.send_many("idle", WAITING)
        self.report(1)
        self.start_prometheus()
        self.await_scrapes()

        for _ in range(3):  # no scrape is awaited between the work and an election
            self.work()
            self.cluster.hand_over((self.cluster.leading + 1) % 3)
            self.work()
            self.await_scrapes()
        largest = "max_over_time(sum({})[10m:100ms])"
        self.assertEqual(self.query(largest.format(dashboard("Serving leaders"))), [1])
        waiting = dashboard("Jobs by state").replace('job="dsmsg"', 'job="dsmsg",queue="idle"')
        self.assertEqual(self.query(largest.format(waiting)), [WAITING])

        self.restart(self.cluster.leading)
        self.work()
        self.await_scrapes()
        self.cluster.refill(next(node for node in self.cluster.followers if node != 0))
        self.await_scrapes()
        self.work()
        self.restart(0, 1, 2)
        self.work()
        self.await_scrapes()

        jobs = JOBS * self.rounds
        for event in "sent", "done":
            one = f'label_replace(vector(1), "event", "{event}", "", "")'
            self.assert_sum(f'3600 * {dashboard("Jobs per second")} and {one}', jobs)
        self.assert_sum(f'3600 * sum({dashboard("Requests to hooks")})', jobs // 10)
        manual = (ROOT / "docs/reference/names.md").read_text()
        (buckets,) = re.findall(r"histogram_quantile\(0.95, (.*)\)", manual)
        self.assert_sum(f"3600 * max({buckets})", jobs)
        for counter in ("named_jobs_total", "named_job_wait_seconds_count", "bridge_messages_total",
                        "queue_run_seconds_count", "queue_wait_seconds_count"):
            self.assert_sum(f"sum(increase(dsmsg_{counter}[1h]))", jobs)


class Limits(TeamsTest):
    def counts(self, series: str) -> list[Any]:
        return re.findall(rf"(?m)^{series} (\d+)$", self.root.ask("GET", "/metrics").text)

    def test_a_name_that_comes_into_the_list_brings_no_old_jobs(self) -> None:
        names = [f"{number:03}" for number in range(600)]
        self.root.ok("POST", "/send/batch",
                     {"messages": [{"recipient": "many", "job": {"name": name}} for name in names]})
        self.root.settle("many", self.root.take("many", max=len(names)))
        self.root.ok("PUT", "/queue/other", {})
        self.root.send("other", "one", job={"name": "one"})
        done = r'dsmsg_named_jobs_total{queue="many",name="\d+",event="done"}'
        await_that(lambda: len(self.counts(done)) == 500)  # two queues share 1000 names
        self.assertEqual(self.counts(done), ["1"] * 500)
        self.root.ok("DELETE", "/queue/other")
        await_that(lambda: len(self.counts(done)) == 600)
        self.assertEqual(self.counts(done), ["1"] * 500 + ["0"] * 100)
