# SPDX-License-Identifier: GPL-3.0-or-later
"""The driver of dsmsg.Client for the table of behaviours. ../scene.py describes it."""

import signal
import sys
import threading
import time
from datetime import timedelta
from typing import Any

import dsmsg
import words


def handle(job: dsmsg.Message) -> Any:
    words.begin(job)
    while words.holds(job):
        time.sleep(0.05)
    return words.result_of(job)


def work(queue: str, jobs: str, lease: str, _stop: str) -> None:
    client.work(queue, handle, jobs=int(jobs), lease=float(lease) or None)


def send_together(recipient: str, timeout: str, texts: list[str]) -> None:
    def send_one(index: int, word: str) -> None:
        start.wait()
        with words.outcome_into(events, index):
            payload = words.PAYLOADS.get(word, word)
            client.send(payload, recipient, **words.send_options(word, timeout))

    events, start = [""] * len(texts), threading.Barrier(len(texts))
    threads = [threading.Thread(target=send_one, args=call) for call in enumerate(texts)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    words.say("\n".join(events))


def send(recipient: str, timeout: str, *rounds: str) -> None:
    for each in rounds:
        send_together(recipient, timeout, each.split())


def call_flow(flow: dsmsg.Flow, what: str) -> str:
    if what == "flow-retry":
        return str(flow.retry().retried)
    calls = {"flow": flow.status, "flow-wait": flow.wait, "flow-cancel": flow.cancel}
    try:
        return words.flow_text(calls[what]())
    except dsmsg.FlowFailed as error:
        return words.flow_text(error.flow)


def call(name: str, what: str, seq: str) -> None:
    queue = client.queue(name)
    if what in words.JOBS:
        return words.say(words.receipt_text(client.send("done", name, job=words.JOBS[what])))
    if what == "done":
        return words.say(" ".join([str(job.seq) for job in queue.jobs("done")]))
    if what == "flows":
        return words.say(" ".join([str(flow.seq) for flow in client.flows(ref=name)]))
    if what.startswith("flow"):
        return words.say(call_flow(client.flow(queue.job(seq=int(seq))), what))
    if what == "every":
        queue.schedule("tick", timedelta(hours=1), overlap="skip")
    elif what == "stop":
        queue.cancel(queue.job(seq=int(seq)), running=True)
    elif what == "run":
        queue.run_now(queue.job(seq=int(seq)))
    elif what == "rerun":
        queue.rerun(queue.job(seq=int(seq)))
    else:
        try:
            words.say(words.end_text(queue.wait(queue.job(seq=int(seq)))))
        except dsmsg.JobFailed:
            words.say("failed")


def read(name: str) -> None:
    for message in client.inbox(name):
        words.say(f"read {message.seq}")


def terminate(*_: object) -> None:
    client.stop(timeout=words.stop_timeout())
    words.log("waiting for the end")
    if sys.argv[1] == "send":
        client.close()
        words.log("the client is closed")


with dsmsg.Client(**words.client_options()) as client:
    signal.signal(signal.SIGTERM, terminate)
    {"work": work, "send": send, "read": read, "call": call}[sys.argv[1]](*sys.argv[2:])
