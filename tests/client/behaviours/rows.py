# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows for the calls that the Python and the JavaScript client have in common.

Unlike those of test_table.py, these rows make the calls themselves, and each cell has a cluster of
its own, whose nodes it may kill.
"""

import contextlib
import os
import shutil

from dsmsg import Client, Message, Refused
from own_cluster import ClusterTest
from remote import NodeProcess


class Rows(ClusterTest):
    """A method row_NAME gives the tests test_NAME_python and test_NAME_javascript.
    A method test_NAME is about the Python client alone."""

    pid = os.getpid()  #: the process of the client that was made last

    def __init_subclass__(cls):
        super().__init_subclass__()
        for name in [name for name in vars(cls) if name.startswith("row_")]:
            for language in ("python", "javascript"):
                setattr(cls, f"test_{name.removeprefix('row_')}_{language}", getattr(cls, name))

    def either(self, python, javascript):
        """Chooses a value where the clients differ on purpose."""
        return javascript if self.is_javascript else python

    @property
    def is_javascript(self):
        return self.id().endswith("_javascript")

    def connect(self, *nodes, **options):
        if not self.is_javascript:
            return Client(*nodes, **options)
        if not shutil.which("node"):
            self.skipTest("Node.js is not installed")
        process = self.enterContext(contextlib.closing(NodeProcess()))
        self.pid = process.pid
        return process.driver.connect(*nodes, **options)

    def messages(self, *request, **options):
        """The messages in the answer to a request, as the client's readers would give them."""
        found = self.client.request(*request, **options)["messages"]
        return found if self.is_javascript else [Message(**fields) for fields in found]

    def work_on(self, count, handler, **options):
        """Works on the queue "jobs". The worker is told to stop when its last job begins."""

        def handle(job):
            begun.append(job)
            if len(begun) == count:
                worker.stop()
            return handler(job)

        begun, worker = [], self.connect(self.cluster.addresses)
        worker.work("jobs", handle, **options)
        self.assertEqual(len(begun), count)
        return begun

    def assert_refused(self, status, call, *arguments, **more):
        with self.assertRaises(Refused) as caught:
            call(*arguments, **more)
        self.assertEqual(caught.exception.status, status)
        return caught.exception
