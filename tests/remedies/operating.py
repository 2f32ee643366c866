# SPDX-License-Identifier: GPL-3.0-or-later
"""What the suites of this folder share."""

import subprocess

from cluster import PROGRAMS, environment_in
from dsmsg import Client


def dsmsg(folder, *words):
    return subprocess.run(
        [PROGRAMS / "dsmsg", *map(str, words)], env=environment_in(folder), cwd=folder,
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=90, check=False)


def send(node, count, payload=1, recipients=("orders",)):
    messages = [
        {"recipient": recipients[n % len(recipients)], "payload": payload} for n in range(count)]
    Client(node.url).request("POST", "/send/batch", {"messages": messages})


def status(node):
    return Client(node.url).request("GET", "/status")


def into(node):
    """The options with which restore and salvage make the directory of `node`."""
    return "--data-dir", node.data, "--id", node.name, "--url", node.url
