# SPDX-License-Identifier: GPL-3.0-or-later
"""The driver of dsmsg.Client for the table of behaviours. ../scene.py describes it."""

import signal
import sys
import threading
import time
from typing import Any

import dsmsg
import words


def handle(job: dsmsg.Message) -> Any:
    words.say(f"begun {job.seq}")
    while words.holds(job):
        time.sleep(0.05)
    return words.result_of(job)


def work(queue: str, jobs: str, lease: str) -> None:
    client.work(queue, handle, jobs=int(jobs), lease=float(lease))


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


def read(name: str) -> None:
    for message in client.inbox(name):
        words.say(f"read {message.seq}")


def terminate(*_: object) -> None:
    client.stop()
    words.log("waiting for the end")
    if sys.argv[1] == "send":
        client.close()
        words.log("the client is closed")


with dsmsg.Client(**words.client_options()) as client:
    signal.signal(signal.SIGTERM, terminate)
    {"work": work, "send": send, "read": read}[sys.argv[1]](*sys.argv[2:])
