# SPDX-License-Identifier: GPL-3.0-or-later
"""A lane of plain HTTP, for what the clients do not do. ../load.py says what a lane does.

Jobs are bodies of bytes, and a take waits for 30 s. The follow-up message has no id, so it is
stored twice if the nodes carry out a settle twice.
"""

import base64
import itertools
import os
import sys
import time
import uuid
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from typing import Any

from nodes import ADMIN, Answer, ask, ask_once

NO_TEXT = b"\xff\x00"
lane, stop_file = sys.argv[1:]
port = int(os.environ["DSMSG_NODES"].rpartition(":")[2])
token = os.environ["DSMSG_TOKEN"]


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


def do(request: str, body: Any = None, token: str = token, **more: Any) -> Answer:
    answer = ask(port, request, body, token, **more)
    assert answer.status == 200, str(answer)
    return answer


def send() -> None:
    for number in itertools.count(100):
        if os.path.exists(stop_file):
            return say("stopped sending")
        job = f"{lane}-{number}"
        headers = {"Content-Type": "image/png"}
        do(f"POST /in/jobs.{lane}?msg_id={job}", NO_TEXT + job.encode(), headers=headers)
        say(f"sent {job}")
        if number % 2 == 0:
            do(f"PUT /queue/jobs.{lane}", {"attempts": number}, ADMIN)
            say(f"set {number}")
        time.sleep(0.25)


def work() -> None:
    while True:
        options = {"wait": 30, "lease": 10, "take_id": str(uuid.uuid4())}
        for job in do(f"POST /queue/jobs.{lane}/take", options)["messages"]:
            body = base64.b64encode(NO_TEXT + job["msg_id"].encode()).decode()
            assert job["payload"] == {"content_type": "image/png", "base64": body}, job
            settle = {
                "results": [{"lease": job["lease"], "do": "done"}],
                "send": [{"recipient": f"done.{lane}", "payload": job["msg_id"]}],
            }
            answer = ask_once(port, f"POST /queue/jobs.{lane}/settle", settle, token)
            assert answer.status in (200, 0, 503), str(answer)  # if unsettled, the job comes again


def read() -> None:
    while True:
        page = do(f"GET /inbox/done.{lane}?wait=30")
        for message in page["messages"]:
            say(f"read {message['payload']}")
        do(f"POST /inbox/done.{lane}/ack", {"seq": page["next"]})


loops = ThreadPoolExecutor()
ended, _ = wait([loops.submit(loop) for loop in (send, work, read)], return_when=FIRST_EXCEPTION)
print([loop.exception() for loop in ended], file=sys.stderr, flush=True)
os._exit(1)
