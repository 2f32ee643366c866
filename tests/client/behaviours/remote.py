# SPDX-License-Identifier: GPL-3.0-or-later
"""The JavaScript client, called from Python as if it were the Python client.

Each call is a line of JSON to drivers/remote.mjs, and the line with the same id has its value or
its error. `queue.run_now(a, b=1)` becomes `await queue.runNow(a, {b: 1})`. Data is copied; other
objects stay in Node.js and are named by a number. Handlers run in Python. What the client reports
to `onProblem` goes to the logger "dsmsg".
"""

import base64
import itertools
import json
import logging
import re
import subprocess
import threading
from concurrent.futures import Future
from datetime import datetime

from dsmsg import Dead, Draft, Refused, Unavailable
from scene import DRIVERS

ERRORS = {error.__name__: error for error in (Refused, Unavailable, TypeError)}


def new(kind, value):
    """Stands for `new kind(value)` among the arguments of a call."""
    return {"$new": kind, "from": value}


class Record(dict):
    """A copy of a plain object. An undefined member is None."""

    __getattr__ = dict.get

    def body(self):
        body = self.driver.body_of(self)
        return body.data, body.content_type

    @property
    def lost(self):
        return self.run.is_lost()


class Remote:
    """An object in Node.js. An async iterator is an iterator here."""

    def __init__(self, process, number):
        self._process, self.number = process, number

    def __getattr__(self, name):
        method = re.sub("_(.)", lambda found: found[1].upper(), name)
        return lambda *values, **options: self._process.call(
            self.number, method, [*values, options] if options else values)

    def __iter__(self):
        return self

    def __next__(self):
        if (step := self.next()).done:
            raise StopIteration
        return step.value

    def stop(self):
        """Returns at once, as in Python, so that a handler may call it."""
        self._process.call(0, "stop", [self])


class NodeProcess:
    """`driver.connect()` makes a client in it."""

    def __init__(self):
        self._process = subprocess.Popen(
            ["node", DRIVERS / "remote.mjs"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self._ids, self._calls, self._handlers = itertools.count(1), {}, {}
        self.driver, self.pid = Remote(self, 0), self._process.pid
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def close(self):
        with self._process:
            self._process.kill()
            self._reader.join()

    def call(self, number, method, values):
        call = {"id": next(self._ids), "object": number, "method": method, "values": values}
        pending = self._calls[call["id"]] = Future()
        self._process.stdin.write(json.dumps(call, default=self._encode).encode() + b"\n")
        self._process.stdin.flush()
        if (answer := pending.result()).error:
            error = ERRORS.get(answer.error.kind, RuntimeError)(answer.error.message)
            vars(error).update(answer.error)
            raise error
        return answer.value

    def _read(self):
        for text in self._process.stdout:
            line = json.loads(text, object_hook=self._decode)
            if line.problem:
                logging.getLogger("dsmsg").warning("%s", line.problem)
            elif line.handler:
                threading.Thread(target=self._handle, args=[line], daemon=True).start()
            else:
                self._calls.pop(line.id).set_result(line)
        for pending in list(self._calls.values()):
            pending.set_exception(RuntimeError("Node.js has ended"))

    def _handle(self, line):
        line.job.run = line.run
        try:
            line.run.resolve(self._handlers[line.handler](line.job))
        except Exception as error:
            line.run.reject(new("Dead", str(error)) if isinstance(error, Dead) else repr(error))

    def _encode(self, value):
        if isinstance(value, bytes):
            return {"$bytes": base64.b64encode(value).decode()}
        if isinstance(value, Draft):
            given = {name: field for name, field in vars(value).items() if field is not None}
            return {"payload": None, **given}
        if isinstance(value, datetime):
            return new("Date", value.timestamp() * 1000)
        if isinstance(value, Remote):
            return {"$object": value.number}
        if not callable(value):
            raise NotImplementedError(f"{value!r} has no form in JavaScript")
        self._handlers[number := next(self._ids)] = value
        return {"$handler": number}

    def _decode(self, members):
        if "$bytes" in members:
            return base64.b64decode(members["$bytes"])
        if "$object" in members:
            return Remote(self, members["$object"])
        record = Record(members)
        record.driver = self.driver
        return record
