# SPDX-License-Identifier: GPL-3.0-or-later
"""Administers and reads Kafka through its own Java client (Tool.java)."""

import collections
import json
import subprocess
from base64 import b64decode

from cluster import await_that

Record = collections.namedtuple("Record", "partition timestamp key value headers pairs")
# Transient errors: a broker has not yet heard of a change from the controller.
PASSING = ("UnknownTopicOrPartition", "UnknownTopicId", "NotLeaderOrFollower", "TimeoutException")


class Tool:
    def __init__(self, command, folder):
        self._marks = 100_000
        with open(folder / "tool.log", "ab") as log:
            self._process = subprocess.Popen(command, cwd=folder, stdin=subprocess.PIPE,
                                             stdout=subprocess.PIPE, stderr=log)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        with self._process:
            self._process.kill()

    def ask(self, verb, topic="", **fields):
        answer = {}

        def is_answered():
            request = json.dumps({"verb": verb, "topic": topic, **fields})
            self._process.stdin.write(request.encode() + b"\n")
            self._process.stdin.flush()
            answer.update({"error": ""}, **json.loads(self._process.stdout.readline()))
            return not any(name in answer["error"] for name in PASSING)

        await_that(is_answered, lambda: f"{verb} {topic}: {answer['error']}")
        assert not answer["error"], f"{verb} {topic}: {answer['error']}"
        return answer["result"]

    def create(self, topic, settings=None, *, partitions=1, on=(0, 1, 2)):
        """`on` lists the brokers with the topic's replicas. Leaders are assigned round robin."""
        replicas = [[on[(first + step) % len(on)] for step in range(len(on))]
                    for first in range(partitions)]
        self.ask("create", topic, replicas=replicas, settings=settings or {})
        self.await_known_to_all()

    def configure(self, topic, settings):
        self.ask("configure", topic, settings=settings)
        self.await_known_to_all()

    def await_known_to_all(self):
        """Brokers learn of changes a moment after the controller has answered, and in order."""
        self._marks += 1
        await_that(lambda: self.ask("mark", mark=str(self._marks)))

    def await_in_sync(self, *topics):
        await_that(lambda: all(each["in_sync"] == each["replicas"] and each["leader"] >= 0
                               for topic in topics for each in self.ask("partitions", topic)))

    def write(self, topic, values, *, commits=True):
        self.ask("write", topic, values=values, commits=commits)

    def read(self, topic, isolation="read_committed"):
        """All records of the topic, one partition after the other."""
        records = []
        for partition, time, key, value, headers in self.ask("read", topic, isolation=isolation):
            pairs = [(name, b64decode(text)) for name, text in headers]
            key, value = b64decode(key), b64decode(value)
            records.append(Record(partition, time, key, value, dict(pairs), pairs))
        return sorted(records, key=lambda record: record.partition)
