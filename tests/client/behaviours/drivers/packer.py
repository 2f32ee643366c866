# SPDX-License-Identifier: GPL-3.0-or-later
"""A worker for ../test_work.py, which kills it: packs orders and sends parcels."""

import signal
import time

from dsmsg import Client, Dead, Draft, Message, Retry


def pack(job: Message) -> Draft:
    if job.payload == "poison":
        raise Dead("nobody can pack this")
    if job.payload == "paper" and job.attempt == 1:
        raise Retry("no paper", 0.1)
    time.sleep(3 if job.payload == "long" else 0.03)
    return Draft([job.payload, job.attempt], "parcels", key=job.key)


client = Client()
signal.signal(signal.SIGTERM, lambda *_: client.stop())
print("started", flush=True)
client.work("orders", pack, jobs=4, lease=2)
