# SPDX-License-Identifier: GPL-3.0-or-later
"""The driver of dsmsg.AsyncClient for the table of behaviours. ../scene.py describes it."""

import asyncio
import signal
import sys
from typing import Any

import dsmsg
import words


async def handle(job: dsmsg.Message) -> Any:
    words.say(f"begun {job.seq}")
    while words.holds(job):
        await asyncio.sleep(0.05)
    return words.result_of(job)


async def work(queue: str, jobs: str, lease: str) -> None:
    await client.work(queue, handle, jobs=int(jobs), lease=float(lease))


async def send_together(recipient: str, timeout: str, texts: list[str]) -> None:
    async def send_one(index: int, word: str) -> None:
        with words.outcome_into(events, index):
            payload = [word] if word == "changed" else words.PAYLOADS.get(word, word)
            receipt = client.send(payload, recipient, **words.send_options(word, timeout))
            if word == "changed":
                payload.clear()
            await receipt

    events = [""] * len(texts)
    await asyncio.gather(*(send_one(*call) for call in enumerate(texts)))
    words.say("\n".join(events))


async def send(recipient: str, timeout: str, *rounds: str) -> None:
    for each in rounds:
        await send_together(recipient, timeout, each.split())


async def read(name: str) -> None:
    async for message in client.inbox(name):
        words.say(f"read {message.seq}")


async def terminate() -> None:
    asyncio.get_running_loop().call_soon(words.log, "waiting for the end")
    await client.close()
    words.log("the client is closed")


async def main() -> None:
    async with client:
        loop = asyncio.get_running_loop()
        loop.add_signal_handler(signal.SIGTERM, lambda: loop.create_task(terminate()))
        mode = {"work": work, "send": send, "read": read}[sys.argv[1]]
        await mode(*sys.argv[2:])


client = dsmsg.AsyncClient(**words.client_options())
asyncio.run(main())
