# SPDX-License-Identifier: GPL-3.0-or-later
"""A lane of the older Python client. ../load.py says what a lane does."""

import itertools
import os
import sys
import threading
import time
import traceback

from dsmsg import Client, Draft

lane, stop_file = sys.argv[1:]
client = Client()


def say(line: str) -> None:
    os.write(1, f"{line}\n".encode())


def work() -> None:
    client.work(f"jobs.{lane}", lambda job: Draft(job.payload, f"done.{lane}"), lease=5)


def read() -> None:
    for message in client.inbox(f"done.{lane}"):
        say(f"read {message.payload}")


def fail(error: threading.ExceptHookArgs) -> None:
    traceback.print_exception(error.exc_value)
    os._exit(1)


threading.excepthook = fail
for loop in (work, read):
    threading.Thread(target=loop, daemon=True).start()
admin = Client(token=os.environ["ADMIN_TOKEN"])
for number in itertools.count(100):
    if os.path.exists(stop_file):
        break
    job = f"{lane}-{number}"
    client.send(job, f"jobs.{lane}", msg_id=job, key=f"k{number % 3}")
    say(f"sent {job}")
    if number % 2 == 0:
        admin.request("PUT", f"/queue/jobs.{lane}", {"attempts": number})
        say(f"set {number}")
    time.sleep(0.25)
say("stopped sending")
threading.Event().wait()
