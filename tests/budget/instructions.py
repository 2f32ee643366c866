# SPDX-License-Identifier: GPL-3.0-or-later
"""The instructions that three nodes execute for a message, counted by Valgrind.

One request is in flight at a time, so the nodes group the messages alike in every run. Their timers
are slow, and the work that only the clock causes is not counted, so that little depends on how long
a run takes.
"""

import http.client
import json
import re
import subprocess
import tempfile
from pathlib import Path

from cluster import Cluster, await_that
from paho.mqtt import client as mqtt

PAYLOAD = "x" * 128
ROUNDS = 40
BATCH = 100
OPTIONS = ("--election-timeout-min", "6000", "--election-timeout-max", "9000",
           "--heartbeat-interval", "2000", "--peer-check-interval", "5000",
           "--ordering-window", "0")
WRAPPER = """#!/bin/sh
exec valgrind --quiet --tool=callgrind --instr-atstart=no --dump-line=no \\
    --toggle-collect='dsmsg::node::*Worker::scrub()' \\
    --toggle-collect='dsmsg::node::LogWorker::watch()' \\
    --toggle-collect='dsmsg::node::ApplyWorker::look()' \\
    --toggle-collect='dsmsg::node::Reporter::second()' \\
    --toggle-collect='dsmsg::node::Reporter::handle(dsmsg::node::GetStatus const&,*) const' \\
    --toggle-collect='dsmsg::server::HistoryRecorder::looked(dsmsg::node::NodeStatus const&)' \\
    --toggle-collect='dsmsg::node::ApplyWorker::tellRecent()' --collect-atstart=yes \\
    --callgrind-out-file='{folder}/counts.%p' --vgdb-prefix='{folder}/vgdb' '{node}' "$@"
"""


class Loads:
    """Each function puts one round through the leader, and returns how many messages it had."""

    def __init__(self, port: int) -> None:
        self._http = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
        self._mqtt = mqtt.Client("budget")
        self._commits = 0

    def close(self) -> None:
        self._mqtt.disconnect()
        self._mqtt.loop_stop()
        self._http.close()

    def _post(self, path: str, body: object) -> dict:
        self._http.request("POST", path, json.dumps(body).encode())
        answer = self._http.getresponse()
        text = answer.read()
        if answer.status != 200:
            raise RuntimeError(f"POST {path} got {answer.status}: {text[:300]!r}")
        return json.loads(text)

    def commit(self) -> None:
        """An inbox's cursor cannot wait in memory, so the nodes commit all that has waited."""
        self._commits += 1
        self._post("/inbox/bob/ack", {"seq": self._commits})

    def lone_message(self) -> int:
        self._post("/send", {"recipient": "bob", "payload": PAYLOAD})
        return 1

    def message_in_a_batch(self) -> int:
        self._post("/send/batch", {"messages": [{"recipient": "bob", "payload": PAYLOAD}] * BATCH})
        return BATCH

    def job(self) -> int:
        self._post("/send", {"recipient": "work", "payload": PAYLOAD})
        (job,) = self._post("/queue/work/take", {"wait": 30})["messages"]
        self._post("/queue/work/settle", {"results": [{"lease": job["lease"], "do": "done"}]})
        return 1

    def mqtt_publish(self) -> int:
        if not self._mqtt.is_connected():  # not earlier: an MQTT client adds work to every message
            self._mqtt.connect("127.0.0.1", self._http.port, keepalive=0)
            self._mqtt.loop_start()
            await_that(self._mqtt.is_connected, "the leader takes no MQTT client")
        sent = self._mqtt.publish("sensors/1", PAYLOAD, qos=1)
        sent.wait_for_publish(60)
        if not sent.is_published():
            raise RuntimeError("an MQTT message was not acknowledged")
        return 1


def instructions(programs: Path) -> dict[str, float]:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        wrapper = folder / "dsmsg-node"
        wrapper.write_text(WRAPPER.format(folder=folder, node=programs.resolve() / "dsmsg-node"))
        wrapper.chmod(0o700)
        subprocess.run(["valgrind", "--version"], check=True, capture_output=True)
        with Cluster(*OPTIONS, programs=folder) as cluster:
            return count(cluster, folder)


def count(cluster: Cluster, folder: Path) -> dict[str, float]:
    def tell(*words: str) -> None:
        for node in cluster.nodes:
            subprocess.run(["vgdb", f"--vgdb-prefix={folder}/vgdb", f"--pid={node.process.pid}",
                            "--max-invoke-ms=0", *words], check=True, capture_output=True,
                           timeout=60)

    def dumped() -> int:
        """The instructions that all nodes have executed since the last call."""
        tell("dump")
        total = 0
        for dump in folder.glob("counts.*.*"):
            total += int(re.findall(r"^totals: (\d+)", dump.read_text(), re.MULTILINE)[0])
            dump.unlink()
        return total

    leader = cluster.nodes[cluster.leader()]
    for node in cluster.nodes:
        node.await_ready()
    loads = Loads(leader.port)
    counts = {}
    try:
        tell("instrumentation", "on")
        for load in (loads.lone_message, loads.job, loads.message_in_a_batch, loads.mqtt_publish):
            for _ in range(5):  # the first ones prepare statements and fill caches
                load()
            loads.commit()  # each load pays for its own commits, whenever the timer would fire
            dumped()
            messages = sum(load() for _ in range(ROUNDS))
            loads.commit()
            counts[load.__name__] = dumped() / messages
    finally:
        loads.close()
    return counts
