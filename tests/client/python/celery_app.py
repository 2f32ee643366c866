# SPDX-License-Identifier: GPL-3.0-or-later
"""The application of the tests of Celery. Each task notes its runs in a file."""

import json
import os
import time
from pathlib import Path

import dsmsg.celery  # noqa: F401
from celery import Celery
from celery.exceptions import Ignore, Reject
from kombu import Exchange, Queue
from kombu.common import Broadcast

app = Celery("shop")
app.conf.broker_url = app.conf.result_backend = os.environ["BROKER"]
app.conf.task_queues = [Queue("celery"), Queue("mail"), Broadcast("everybody")]
if os.getenv("FEED"):  # only the worker knows this queue
    app.conf.task_queues += [Queue("feed", Exchange("news", "topic"), "sport.#")]
app.conf.update(json.loads(os.getenv("SETTINGS", "{}")))


def note(name):
    with open("runs", "a") as runs:
        runs.write(f"{name}\n")


@app.task
def echo(value):
    note(repr(value)[:100])
    return value


@app.task
def add(a, b):
    return a + b


@app.task
def total(numbers):
    note("total")
    return sum(numbers)


@app.task
def fail():
    raise KeyError("no such order")


@app.task(bind=True, acks_late=True)
def hold(self, name):
    """Runs until a file of that name exists."""
    note(name)
    self.update_state(state="HOLDING")
    while not Path(name).exists():
        time.sleep(0.02)
    return name


@app.task(acks_late=True)
def work(number):
    time.sleep(0.01)
    note(number)
    return number


@app.task(bind=True)
def flaky(self):
    if self.request.retries < 2:
        raise self.retry(countdown=0.1)
    return self.request.retries


@app.task(bind=True, acks_late=True)
def reject_once(self):
    if not self.request.delivery_info["redelivered"]:
        raise Reject(requeue=True)
    return "again"


@app.task
def needs(name):
    """Fails until a file of that name exists."""
    note(name)
    return Path(name).read_text()


@app.task(acks_late=True)
def needs_late(name):
    return Path(name).read_text()


@app.task
def hold_early(name):
    note(name)
    while not Path(name).exists():
        time.sleep(0.02)


@app.task(bind=True, max_retries=1)
def hopeless(self):
    raise self.retry(exc=OSError("no route"), countdown=0.1)


@app.task
def ignored():
    raise Ignore()


@app.task
def crash():
    os._exit(9)


@app.task(time_limit=3)
def overrun():
    note("overrun")
    time.sleep(600)


@app.task
def large(size):
    return "x" * size
