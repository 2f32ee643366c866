# SPDX-License-Identifier: GPL-3.0-or-later
"""The real monitor on a display of its own, read as a screen reader reads it."""

import contextlib
import importlib.util
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from cluster import PROGRAMS, environment_in
from processes import run

INSTALLED = bool(importlib.util.find_spec("pyatspi") and shutil.which("Xvfb"))
# The library binds itself to the first bus that it sees, so it runs in a process of its own.
_READ_ALL = """
import pyatspi
unread = list(pyatspi.Registry.getDesktop(0))
while unread:
    if (thing := unread.pop()) is not None:
        print(thing.name)
        unread.extend(thing)
"""


class Overview(contextlib.ExitStack):
    def __init__(self, cluster, token):
        super().__init__()
        home = Path(tempfile.mkdtemp(dir=cluster.folder))
        places = "HOME", "XDG_RUNTIME_DIR", "XDG_STATE_HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME"
        self._environment = environment_in(home) | dict.fromkeys(places, str(home)) | {
            "QT_QPA_PLATFORM": "xcb", "QT_QUICK_BACKEND": "software", "GSETTINGS_BACKEND": "memory",
            "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1", "DSMSG_TOKEN": token}
        display = self._start("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-noreset",
                              "-screen", "0", "1400x1600x24")
        self._environment["DISPLAY"] = ":" + display.stdout.readline().strip()
        bus = self._start("dbus-daemon", "--session", "--nofork", "--print-address")
        self._environment["DBUS_SESSION_BUS_ADDRESS"] = bus.stdout.readline().strip()
        self.text()  # starts the bus of accessibility
        self._start(PROGRAMS / "dsmsg-monitor", "--connect", cluster.addresses, "--language", "en",
                    "--size", "1400x1600")

    def _start(self, *command):
        process = self.enter_context(subprocess.Popen(
            command, env=self._environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
            text=True, start_new_session=True))
        self.callback(os.killpg, process.pid, signal.SIGTERM)
        return process

    def text(self):
        """Without the marks that isolate the direction of names."""
        read = run(sys.executable, "-c", _READ_ALL, env=self._environment, code=None)
        return read.stdout.replace("\u2068", "").replace("\u2069", "")
