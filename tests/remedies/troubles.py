# SPDX-License-Identifier: GPL-3.0-or-later
"""The three places that must name a trouble: dsmsg status, the overview and an alert."""

import json
import re
import shutil
import unittest
from pathlib import Path
from typing import NamedTuple

import overview
from cluster import await_that
from processes import run
from teams import TeamsTest

RULES = Path(__file__).resolve().parents[2] / "packaging/prometheus/dsmsg.rules.yml"
OTHER = "DsmsgWorkNeedsAttention"
WITH_KIND = OTHER, "DsmsgRedundancyLost", "DsmsgMemberCutOff", "DsmsgSettingsDiffer"
# The other metrics depend on the load of the machine.
METRICS = (
    "dsmsg_concern", "dsmsg_queue", "dsmsg_hook", "dsmsg_bridge", "dsmsg_inbox", "dsmsg_cluster",
    "dsmsg_storage_failed", "dsmsg_disk_free", "dsmsg_disk_reserve",
)

needs_overview_and_promtool = unittest.skipUnless(
    overview.INSTALLED and shutil.which("promtool"),
    "python3-pyatspi, Xvfb or promtool is not installed",
)


class Trouble(NamedTuple):
    kind: str
    alert: str
    status: str
    overview: str

    @property
    def labels(self):
        kind = f',kind="{self.kind}"' if self.alert in WITH_KIND else ""
        return f'{{alertname="{self.alert}"{kind}}}'


class TroubleChecks(TeamsTest):
    """`watcher` is a Principal that may observe."""

    def listening(self):
        return [n for n, node in enumerate(self.cluster.nodes) if node.affirms("/livez")]

    def concerns(self, principal=None):
        """The concerns of all nodes that answer, by kind."""
        answers = [(principal or self.root).at(n).ok("GET", "/concerns") for n in self.listening()]
        return {one["kind"]: one for answer in answers for one in answer["concerns"]}

    def check_alerts(self, troubles):
        """If the present metrics lasted half an hour, only the alerts of `troubles` would fire."""
        series = []
        for node in self.listening():
            for line in self.watcher.at(node).ask("GET", "/metrics").text.splitlines():
                if line.startswith(METRICS) and not re.match("dsmsg_bridge_set_aside.* 0$", line):
                    name, value = line.rsplit(" ", 1)
                    name, _, labels = name.rstrip("}").partition("{")
                    series.append(
                        {
                            "series": f'{name}{{job="dsmsg",instance="n{node}",{labels}}}',
                            "values": f"{value}x30",
                        }
                    )
        expected = [{"value": 1, "labels": labels} for labels in {t.labels for t in troubles}]
        asked = {
            "eval_time": "30m",
            "exp_samples": expected,
            "expr": 'group by (alertname, kind) (ALERTS{alertstate="firing"})',
        }
        file = self.cluster.folder / "alerts.json"
        file.write_text(
            json.dumps(
                {
                    "rule_files": [str(RULES)],
                    "tests": [
                        {"interval": "1m", "input_series": series, "promql_expr_test": [asked]}
                    ],
                }
            )
        )
        run("promtool", "test", "rules", file)

    def check_calm(self, window):
        await_that(lambda: not self.concerns(), lambda: str(self.concerns()))
        self.assertIn("no problems with queues", self.watcher.dsmsg("status").stdout)
        self.check_alerts([])
        calm = "The work is being done", "Nothing is wrong with"
        await_that(lambda: any(one in window.text() for one in calm), window.text)
