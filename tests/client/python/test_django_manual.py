# SPDX-License-Identifier: GPL-3.0-or-later
"""The first example of DJANGO.md runs as it stands, in a new project. Then its schedule."""

import re
import tempfile
from pathlib import Path

from cluster import PROGRAMS, await_that
from django_site import SiteTest
from installed import SOURCE
from processes import run


class TestManual(SiteTest):
    def manual(self):
        return (SOURCE / "DJANGO.md").read_text()

    def test_first_example(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        environment = dict(self.installed.environment)
        environment["PATH"] = f"{self.installed.python.parent}:{environment['PATH']}"

        def shell(script):
            return run("bash", "-ec", script, cwd=folder, env=environment).stdout

        shell("django-admin startproject mysite . && mkdir shop")
        manual = self.manual().replace("http://127.0.0.1:8000,8001,8002", self.cluster.addresses)
        self.assertIn(self.cluster.addresses, manual)
        for path, code in re.findall(r"```python\n# (\S+)\n(.*?)```", manual, re.DOTALL):
            with (folder / path).open("a") as file:
                file.write(code)
        *commands, output = re.search(r"```console\n(.*?)\n```", manual, re.DOTALL)[1].split("\n")
        self.assertEqual(shell("\n".join(line[2:] for line in commands)), f"{output}\n")
        schedule = re.search("dsmsg schedule .*", manual)[0]
        environment["DSMSG_NODES"] = self.cluster.addresses
        shell(f"{PROGRAMS}/" + re.sub("--cron '.*?'", "--every 1", schedule))
        queue = self.client.queue("django.default")
        tick = await_that(lambda: list(queue.jobs("ready")))[0]
        queue.unschedule("nightly")
        shell("python manage.py dsmsg_worker --drain")
        self.assertEqual(queue.job(tick).result, {"return_value": 7})


class TestBackport(TestManual):
    """Django 5.2 with the package django-tasks."""

    environment = "django5"

    def manual(self):
        return super().manual().replace("from django.tasks", "from django_tasks")
