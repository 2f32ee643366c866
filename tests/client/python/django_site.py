# SPDX-License-Identifier: GPL-3.0-or-later
"""A copy of django_project that runs with the built wheel: its web server's side and workers."""

import json
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from cluster import SMALL_MESSAGES, TIMEOUT_SECONDS, Cluster, await_that
from dsmsg import Client
from installed import Installed
from processes import spawn


class Raised(Exception):
    """An exception in the application. Its text is the traceback."""


class Site:
    """`options` are those of the backend. All processes end with the test."""

    def __init__(self, test, installed, **options):
        self.folder = Path(test.enterContext(tempfile.TemporaryDirectory(prefix="dsmsg-")))
        shutil.copytree(Path(__file__).with_name("django_project"), self.folder, dirs_exist_ok=True)
        self.options, self.settings, self.variables = options, {}, {}
        self._test, self._installed, self._console = test, installed, None

    def start(self, *arguments, options={}, **streams):
        environment = self._installed.environment | self.variables | {
            "SHOP_OPTIONS": json.dumps(self.options | options),
            "SHOP_SETTINGS": json.dumps(self.settings),
        }
        with (self.folder / "log").open("a") as log:
            return spawn(
                self._test, self._installed.python, "manage.py", *arguments, cwd=self.folder,
                env=environment, text=True, **{"stdout": log, "stderr": log} | streams)

    def manage(self, *arguments, **options):
        """The exit code and the output of a command."""
        process = self.start(
            *arguments, options=options, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        output = process.communicate(timeout=TIMEOUT_SECONDS)[0]
        return process.returncode, output

    def worker(self, *arguments, **options):
        return self.start("dsmsg_worker", *arguments, options=options)

    def drain(self, *arguments, **options):
        code, output = self.manage("dsmsg_worker", "--drain", *arguments, **options)
        self._test.assertEqual(code, 0, output)
        return output

    def __call__(self, code):
        """The value of the last line of the code. A TaskResult becomes a dict."""
        self._console = self._console or self.start(
            "shell", "-v", "0", "-c", "from shop.console import serve; serve()",
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        print(json.dumps(code), file=self._console.stdin, flush=True)
        answer = json.loads(self._console.stdout.readline() or json.dumps({"error": self.read()}))
        if "error" in answer:
            raise Raised(answer["error"])
        return answer["value"]

    def result(self, enqueued):
        return self(f"backend.get_result({enqueued['id']!r})")

    def finished(self, enqueued):
        await_that(lambda: self.result(enqueued)["status"] in ("SUCCESSFUL", "FAILED"), self.read)
        return self.result(enqueued)

    def read(self, name="log"):
        return (self.folder / name).read_text() if (self.folder / name).exists() else ""

    def notes(self):
        return self.read("notes").splitlines()

    def await_note(self, text, count=1):
        await_that(lambda: self.notes().count(text) >= count, self.read)


class SiteTest(unittest.TestCase):
    """One node for the class. Each test has a site with queues of its own."""

    environment = "django"

    @classmethod
    def setUpClass(cls):
        cls.installed = cls.enterClassContext(Installed(cls.environment))
        cls.cluster = cls.enterClassContext(Cluster(*SMALL_MESSAGES, size=1))
        cls.client = cls.enterClassContext(Client(cls.cluster.addresses))

    def setUp(self):
        prefix = f"{self._testMethodName}."
        self.site = Site(self, self.installed, nodes=self.cluster.urls, prefix=prefix)
        self.queue = self.client.queue(f"{prefix}default")
