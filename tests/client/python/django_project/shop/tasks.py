# SPDX-License-Identifier: GPL-3.0-or-later
"""Tasks that note what they do in the file "notes"."""

import asyncio
import os
import time
from pathlib import Path

from asgiref.sync import sync_to_async
from django.db import connection

try:
    from django.tasks import signals, task
except ImportError:
    from django_tasks import signals, task


def note(text):
    """No task, although a payload may name it."""
    with open("notes", "a") as file:
        file.write(f"{text}\n")


def note_signal(signal, task_result, **_):
    if task_result.task.name == "observed":
        name = next(name for name, one in vars(signals).items() if one is signal)
        note(f"{name} {task_result.status} {task_result.attempts} {len(task_result.errors)}")
        if signal is not signals.task_enqueued:
            raise RuntimeError("a broken receiver")


for one in (signals.task_enqueued, signals.task_started, signals.task_finished):
    one.connect(note_signal)


@task
def mark(text, seconds=0):
    note(text)
    time.sleep(seconds)
    return text


@task
def relay(text):
    time.sleep(0.3)  # the other queue is drained meanwhile
    mark.using(queue_name="mail").enqueue(text)


@task
def observed(divisor):
    return 1 / divisor


@task
def evaluate(code):
    note("evaluate")
    return eval(code)


@task
async def evaluate_async(code):
    return eval(code)


@task(takes_context=True)
def flaky(context, failures):
    if context.attempt <= failures:
        raise KeyError(f"attempt {context.attempt}")
    return [context.task_result.id, context.attempt, len(context.task_result.errors)]


@task
def hold(gate):
    """Runs until the file `gate` exists."""
    note(f"hold {gate}")
    while not Path(gate).exists():
        time.sleep(0.02)
    return os.getpid()


@task(takes_context=True)
async def hold_async(context, gate):
    note(f"hold {gate}")
    try:
        while not Path(gate).exists():
            await asyncio.sleep(0.02)
    finally:
        note(f"end {gate}")
    return context.attempt


connections = []


@task
def connect():
    """Whether the connection of each earlier call is still open."""
    were_open = [one.connection is not None for one in connections]
    connections.append(connection.cursor().db)
    return were_open


@task
async def connect_async():
    return await sync_to_async(connect.call)()
