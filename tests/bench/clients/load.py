# SPDX-License-Identifier: GPL-3.0-or-later
"""The load of ../clients.py on the Python client. It prints the messages a second.

Usage: load.py threads|tasks send|work NAME AT_ONCE BYTES WARMUP_SECONDS SECONDS
"""

import asyncio
import itertools
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import dsmsg

style, task, name = sys.argv[1:4]
at_once, payload = int(sys.argv[4]), "x" * int(sys.argv[5])
warmup, seconds = map(float, sys.argv[6:8])
messages = itertools.count()  # next() is atomic
is_over = threading.Event()


def measure() -> None:
    time.sleep(warmup)
    before, begin = next(messages), time.monotonic()
    time.sleep(seconds)
    print((next(messages) - before - 1) / (time.monotonic() - begin))
    is_over.set()


def threads() -> None:
    def send() -> None:
        while not is_over.is_set():
            client.send(payload, name)
            next(messages)

    def handle(_: dsmsg.Message) -> None:
        next(messages)

    with ThreadPoolExecutor(at_once) as pool, dsmsg.Client() as client:
        if task == "send":
            loads = [pool.submit(send) for _ in range(at_once)]
        else:
            loads = [pool.submit(client.work, name, handle, jobs=at_once)]
        measure()
        client.stop()
        for load in loads:
            load.result()


async def tasks() -> None:
    async def send() -> None:
        while not is_over.is_set():
            await client.send(payload, name)
            next(messages)

    async def handle(_: dsmsg.Message) -> None:
        next(messages)

    async with dsmsg.AsyncClient() as client:
        if task == "send":
            load = asyncio.gather(*(send() for _ in range(at_once)))
        else:
            load = asyncio.gather(client.work(name, handle, jobs=at_once))
        await asyncio.to_thread(measure)
        if task == "send":
            await load
    await load


if style == "threads":
    threads()
else:
    asyncio.run(tasks())
