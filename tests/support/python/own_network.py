# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives a suite a network with only a loopback interface, which no other process can reach."""

import ctypes
import os
import shutil
import unittest
from pathlib import Path

from processes import run

_NEW_USER_AND_NETWORK = 0x10000000 | 0x40000000


def enter_own_network(*addresses: str) -> None:
    """For the rest of this process, which must have no threads yet.

    A connection to one of `addresses` also comes from it, so it looks like one of another machine.
    """
    if not shutil.which("busybox"):
        raise unittest.SkipTest("busybox is missing; ./test.sh --all installs it")
    if run("unshare", "-rnmpf", "--mount-proc", "true", code=None).returncode != 0:
        raise unittest.SkipTest("this user may not mount in a namespace")
    maps = {"setgroups": "deny", "uid_map": f"0 {os.getuid()} 1", "gid_map": f"0 {os.getgid()} 1"}
    assert ctypes.CDLL(None).unshare(_NEW_USER_AND_NETWORK) == 0
    for name, text in maps.items():
        Path("/proc/self", name).write_text(text)
    run("busybox", "ip", "link", "set", "lo", "up")
    for address in addresses:
        run("busybox", "ip", "address", "add", f"{address}/32", "dev", "lo")
