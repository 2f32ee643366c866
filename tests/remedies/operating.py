# SPDX-License-Identifier: GPL-3.0-or-later
"""What the suites of this folder share."""

from dsmsg import Client
from processes import run_cli


def dsmsg(folder, *words, code=None):
    return run_cli(folder, *words, code=code, timeout=90)


def send(node, count, payload=1, recipients=("orders",)):
    messages = [
        {"recipient": recipients[n % len(recipients)], "payload": payload} for n in range(count)]
    Client(node.url).request("POST", "/send/batch", {"messages": messages})


def status(node):
    return Client(node.url).request("GET", "/status")
