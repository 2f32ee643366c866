# SPDX-License-Identifier: GPL-3.0-or-later
"""Stands for the web server: evaluates each line of the input, and answers with a line of JSON."""

import json
import sys
import traceback

from . import tasks

IMPORTS = """
import asyncio
from datetime import datetime, timedelta
from functools import partial
from django.db import transaction
from django.utils import timezone
"""


def shown(result):
    times = ("enqueued_at", "started_at", "last_attempted_at", "finished_at")
    return {
        "id": result.id, "status": result.status, "value": result._return_value,
        "args": result.args, "kwargs": result.kwargs, "workers": result.worker_ids,
        "errors": [[error.exception_class.__name__, error.traceback] for error in result.errors],
        "times": [time and time.timestamp() for time in map(result.__getattribute__, times)],
    }


def serve():
    names = vars(tasks) | {"backend": tasks.mark.get_backend()}
    exec(IMPORTS, names)
    for line in sys.stdin:
        *statements, expression = json.loads(line).split("\n")
        try:
            exec("\n".join(statements), names)
            answer = json.dumps({"value": eval(expression, names)}, default=shown)
        except Exception:
            answer = json.dumps({"error": traceback.format_exc()})
        print(answer, flush=True)
