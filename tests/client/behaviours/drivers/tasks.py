# SPDX-License-Identifier: GPL-3.0-or-later
"""The driver of dsmsg.AsyncClient for the table of behaviours. ../scene.py describes it."""

import asyncio
import contextlib
import signal
import sys
from datetime import timedelta
from typing import Any

import dsmsg
import words


async def handle(job: dsmsg.Message) -> Any:
    words.begin(job)
    while words.holds(job):
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.sleep(0.05)
    return words.result_of(job)


async def work(queue: str, jobs: str, lease: str, _stop: str) -> None:
    await client.work(queue, handle, jobs=int(jobs), lease=float(lease) or None)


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


async def call_flow(flow: dsmsg.AsyncFlow, what: str) -> str:
    if what == "flow-retry":
        return str((await flow.retry()).retried)
    calls = {"flow": flow.status, "flow-wait": flow.wait, "flow-cancel": flow.cancel}
    try:
        return words.flow_text(await calls[what]())
    except dsmsg.FlowFailed as error:
        return words.flow_text(error.flow)


async def call(name: str, what: str, seq: str) -> None:
    queue = client.queue(name)
    if what in words.JOBS:
        receipt = await client.send("done", name, job=words.JOBS[what])
        return words.say(words.receipt_text(receipt))
    if what == "done":
        return words.say(" ".join([str(job.seq) async for job in queue.jobs("done")]))
    if what == "flows":
        return words.say(" ".join([str(flow.seq) async for flow in client.flows(ref=name)]))
    if what.startswith("flow"):
        return words.say(await call_flow(client.flow(await queue.job(seq=int(seq))), what))
    if what == "every":
        await queue.schedule("tick", timedelta(hours=1), overlap="skip")
    elif what == "stop":
        await queue.cancel(await queue.job(seq=int(seq)), running=True)
    elif what == "run":
        await queue.run_now(await queue.job(seq=int(seq)))
    elif what == "rerun":
        await queue.rerun(await queue.job(seq=int(seq)))
    else:
        try:
            words.say(words.end_text(await queue.wait(await queue.job(seq=int(seq)))))
        except dsmsg.JobFailed:
            words.say("failed")


async def read(name: str) -> None:
    async for message in client.inbox(name):
        words.say(f"read {message.seq}")


async def terminate() -> None:
    asyncio.get_running_loop().call_soon(words.log, "waiting for the end")
    await client.close(timeout=words.stop_timeout())
    words.log("the client is closed")


async def main() -> None:
    async with client:
        loop = asyncio.get_running_loop()
        loop.add_signal_handler(signal.SIGTERM, lambda: loop.create_task(terminate()))
        mode = {"work": work, "send": send, "read": read, "call": call}[sys.argv[1]]
        await mode(*sys.argv[2:])


client = dsmsg.AsyncClient(**words.client_options())
asyncio.run(main())
