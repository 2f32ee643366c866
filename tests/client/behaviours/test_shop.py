# SPDX-License-Identifier: GPL-3.0-or-later
"""An asyncio service and a strict TypeScript worker, outside the checkout and on installed clients.
Each order is packed once and booked once, although the leader dies and both get SIGTERM."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from cluster import await_that
from own_cluster import ClusterTest
from processes import run, spawn

CLIENTS = Path(__file__).parents[3] / "core/client"
ORDERS = range(300)
STRICT = ("--strict", "--exactOptionalPropertyTypes", "--noUncheckedIndexedAccess")


def can_install() -> bool:
    probe = run(sys.executable, "-I", "-c", "import setuptools, wheel, pip", code=None)
    return probe.returncode == 0


@unittest.skipUnless(can_install(), "python3-pip, -setuptools or -wheel is not installed")
@unittest.skipUnless(shutil.which("npm") and shutil.which("tsc"), "npm or tsc is not installed")
class TestShop(ClusterTest):
    options = ()

    def setUp(self) -> None:
        super().setUp()
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())) / "shop"
        shutil.copytree(Path(__file__).with_name("shop"), self.folder)
        self.environment = {
            **os.environ,
            "DSMSG_NODES": self.cluster.addresses,
            "PYTHONPATH": str(self.folder / "installed"),
            "npm_config_cache": str(self.folder / "cache"),
        }
        with ThreadPoolExecutor() as threads:
            for step in [threads.submit(self.install_python), threads.submit(self.build_worker)]:
                step.result()

    def execute(self, *command: str | Path) -> None:
        run(*command, cwd=self.folder, env=self.environment, timeout=None)

    def install_python(self) -> None:
        source = shutil.copytree(CLIENTS / "python", self.folder / "source")  # pip builds in place
        offline = ("--no-index", "--no-build-isolation", "--no-cache-dir")
        pip = (sys.executable, "-I", "-m", "pip")
        self.execute(*pip, "install", *offline, "--target", "installed", source)

    def build_worker(self) -> None:
        (self.folder / "package.json").write_text("{}")
        self.execute("npm", "pack", "--offline", CLIENTS / "javascript")
        self.execute("npm", "install", "--offline", "--no-audit", *self.folder.glob("dsmsg-*.tgz"))
        self.execute("tsc", *STRICT, "--target", "es2022", "--module", "nodenext", "worker.mts")

    def start(self, output: str, *command: str) -> subprocess.Popen[bytes]:
        with open(self.folder / output, "ab") as file:
            return spawn(self, *command, cwd=self.folder, env=self.environment, stdout=file)

    def start_service(self) -> tuple[subprocess.Popen[bytes], int]:
        (self.folder / "port").write_text("")
        service = self.start("booked", sys.executable, "service.py")
        return service, await_that(lambda: self.numbers("port"))[0]

    def numbers(self, output: str) -> list[int]:
        return [int(line) for line in (self.folder / output).read_text().split("\n")[:-1]]

    def post(self, port: int, orders: range) -> None:
        def status_of(order: int) -> int:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/orders/{order}", b"") as answer:
                return answer.status

        with ThreadPoolExecutor(16) as threads:
            self.assertEqual(set(threads.map(status_of, orders)), {202})

    def terminate(self, *processes: subprocess.Popen[bytes]) -> None:
        for process in processes:
            process.terminate()
        self.assertEqual([process.wait(10) for process in processes], [0] * len(processes))

    def test_each_effect_happens_once(self) -> None:
        orders, parcels = self.client.queue("orders"), self.client.queue("parcels")
        service, port = self.start_service()
        self.post(port, ORDERS[:100])
        leader = self.cluster.leader()
        worker = self.start("packed", "node", "worker.mjs")
        await_that(lambda: self.numbers("booked"))
        with ThreadPoolExecutor() as threads:
            posting = threads.submit(self.post, port, ORDERS[100:200])
            self.cluster.kill(leader)
            posting.result()
        await_that(lambda: len(self.numbers("packed")) >= 200)

        orders.pause()  # a backlog builds up, so that the signal finds running handlers
        self.post(port, ORDERS[200:])
        orders.resume()
        await_that(lambda: len(self.numbers("packed")) > 210)
        self.terminate(worker, service)
        self.assertEqual((orders.numbers().leased, parcels.numbers().leased), (0, 0))

        service, port = self.start_service()
        self.start("packed", "node", "worker.mjs")
        self.post(port, ORDERS[::10])  # customers repeat their requests
        await_that(lambda: parcels.numbers().totals["done"] >= len(ORDERS))
        self.terminate(service)
        self.assertEqual(sorted(self.numbers("packed")), list(ORDERS))
        self.assertEqual(sorted(self.numbers("booked")), list(ORDERS))
        self.assertEqual(len(self.stored("parcels")), len(ORDERS))
