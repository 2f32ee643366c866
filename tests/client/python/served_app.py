# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses the client, Celery and Django for one request. test_processes.py runs it in many ways."""

import asyncio
import json
import os
from uuid import uuid4

import django
from celery import Celery
from django.conf import settings

import dsmsg.celery
from dsmsg import AsyncClient, Client

NODES = os.environ["DSMSG_NODES"]
# eventlet touches every object when it patches, and so Django's lazy admin site.
USUAL_APPS = [f"django.contrib.{name}" for name in ("admin", "auth", "contenttypes")]
settings.configure(INSTALLED_APPS=[*USUAL_APPS, "dsmsg.django"],
                   TASKS={"default": {"BACKEND": "dsmsg.django.Backend"}})
django.setup()

from django.tasks import task  # noqa: E402

client = Client()
app = Celery(broker="dsmsg://", backend="dsmsg://")


@task
def nothing():
    pass


def use_all():
    queue, seen = uuid4().hex, []

    def handle(job):
        seen.append(job.payload)
        if len(seen) == 2:
            raise SystemExit

    for word in "ab":
        client.send(word, queue)
    try:
        client.work(queue, handle, jobs=2)
    except SystemExit:
        pass
    sent = app.send_task("nobody")
    app.backend.mark_as_done(sent.id, "celery")
    enqueued = nothing.get_result(nothing.enqueue().id)
    return json.dumps([sorted(seen), sent.get(timeout=20), enqueued.status]).encode()


def wsgi(_, start_response):
    body = use_all()
    start_response("200 OK", [("Content-Length", str(len(body)))])
    return [body]


async def asgi(_scope, _receive, send):
    async with AsyncClient() as own:
        await own.send("async", uuid4().hex)
    body = await asyncio.to_thread(use_all)
    await send({"type": "http.response.start", "status": 200})
    await send({"type": "http.response.body", "body": body})


if os.getenv("USE_AT_IMPORT"):
    use_all()
assert dsmsg.celery
