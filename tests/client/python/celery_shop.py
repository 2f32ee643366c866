# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs celery_app.py from the installed wheel: its workers, and programs that send its tasks."""

import contextlib
import json
import os
import shutil
import signal
import subprocess
import tempfile
import textwrap
import unittest
from pathlib import Path
from uuid import uuid4

from cluster import await_that
from installed import Installed
from processes import run

IMPORTS = "from celery import chain, chord, group\nfrom celery_app import *\n"


class CeleryTest(unittest.TestCase):
    """Each test has a folder and a namespace. A subclass sets `url`."""

    url = ""
    version = "celery"  # a line of pypi.list

    @classmethod
    def setUpClass(cls):
        cls.installed = cls.enterClassContext(Installed(cls.version))

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        shutil.copy(Path(__file__).with_name("celery_app.py"), self.folder)
        self.namespace = "t" + uuid4().hex[:8]
        self.settings = {}
        self.started = 0

    def use(self, cluster):
        hosts = cluster.addresses.replace("http://", "")
        self.url = f"dsmsg://{hosts}/{self.namespace}"

    def environment(self):
        own = {"BROKER": self.url, "SETTINGS": json.dumps(self.settings), "C_FORCE_ROOT": "1"}
        return self.installed.environment | own

    def launch(self, program):
        return run(self.installed.python, "-c", program, cwd=self.folder, env=self.environment(),
                   code=None, timeout=300)

    def evaluate(self, program):
        """The value of its last line, which must be JSON."""
        *steps, last = textwrap.dedent(program).strip().splitlines()
        ran = self.launch(IMPORTS + "\n".join([*steps, f"print(json.dumps(({last})))"]))
        self.assertEqual(ran.returncode, 0, ran.stderr + self.logs())
        self.said = ran.stderr
        return json.loads(ran.stdout)

    def start(self, *command, app="celery_app", **environment):
        """A command of Celery, with the next of the logs w1.log, w2.log, ..."""
        self.started += 1
        with (self.folder / f"w{self.started}.log").open("w") as log:
            process = subprocess.Popen(
                [self.installed.python, "-m", "celery", "-A", app, *command], cwd=self.folder,
                env=self.environment() | environment, stdout=log, stderr=log, process_group=0)
        self.addCleanup(self.kill, process)
        return process

    def start_worker(self, *options, **more):
        name = f"w{self.started + 1}"
        usual = ["-l", "info", "-n", f"{name}@test", "-c", "2"]
        worker = self.start("worker", *usual, *options, **more)
        log = self.folder / f"{name}.log"
        await_that(lambda: " ready." in log.read_text() or worker.poll() is not None, self.logs)
        self.assertIsNone(worker.poll(), self.logs())
        return worker

    def kill(self, worker):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(worker.pid, signal.SIGKILL)
        worker.wait()

    def logs(self):
        return "".join(log.read_text()[-20_000:] for log in sorted(self.folder.glob("w*.log")))

    def runs(self):
        runs = self.folder / "runs"
        return runs.read_text().splitlines() if runs.exists() else []

    def await_runs(self, count):
        await_that(lambda: len(self.runs()) >= count, lambda: f"{self.runs()[-9:]}\n{self.logs()}")
        return self.runs()

    def release(self, name):
        (self.folder / name).touch()
