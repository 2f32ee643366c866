# SPDX-License-Identifier: MIT
"""Keeps revocations in the cluster. Celery keeps them in its workers, for three hours. That misses
a task that waits longer, and one that is revoked while no worker runs."""

import math
import sys
from typing import Any

import kombu
from kombu.serialization import loads

from .._clock import monotonic
from .._errors import Unavailable
from .._messages import Draft, Message
from ._envelope import Envelope
from ._site import DAY, Site

KEPT = 400 * DAY
NEWS_AGE = 5  #: seconds; a later revocation is in the worker's memory


def revocations_in(site: Site, envelope: Envelope, exchange: str) -> list[Draft]:
    """What to store with a message, if it is a command that revokes tasks at all workers."""
    if not exchange.endswith(".pidbox") or exchange.startswith("reply."):
        return []
    # This process has just serialized the body, so any content type may be read.
    command = loads(envelope.body, envelope.content_type, envelope.content_encoding, force=True)
    if command.get("method") != "revoke" or command.get("destination") or command.get("pattern"):
        return []
    ids: Any = command["arguments"].get("task_id") or []
    ids = ids if isinstance(ids, (list, tuple, set)) else [ids]
    return [Draft(None, site.topic("revoked", str(id)), ttl=KEPT) for id in ids]


def is_revoked_here(job: Message) -> bool:
    """Whether this worker discards the task when it receives it, as revoked or expired."""
    worker, id = sys.modules.get("celery.worker.state"), (job.job or {}).get("ref")
    return bool(worker and id and id in worker.revoked)


class Revocations:
    def __init__(self, site: Site):
        self._site = site
        self._known_seq = 0  # of the latest revocation that this worker has met
        self._none_after = math.inf  # at `_read_at`, there was no revocation after this seq
        self._read_at = -math.inf

    def are_checked(self, job: Message, message: kombu.Message) -> bool:
        """Reminds the worker of a revoked task, which it then discards as usual: with its state,
        signal and chord. False if the cluster does not answer."""
        worker = sys.modules.get("celery.worker.state")  # only a worker has loaded it
        try:
            if worker and "id" in message.headers and self._has(job, message):
                worker.revoked.add(message.headers["id"])
        except Unavailable:
            return False
        return True

    def _has(self, job: Message, task: kombu.Message) -> bool:
        # An id may be used again after its revocation, but a retry continues the revoked task.
        sent = 0 if task.headers.get("retries") else job.seq
        if not self._has_any_after(sent):
            return False
        (last,) = self._site.newest([self._site.topic("revoked", str(task.headers["id"]))])
        return last is not None and last.seq > sent

    def _has_any_after(self, seq: int) -> bool:
        """Reads one revocation at most, however many the cluster keeps."""
        if seq < self._known_seq:
            return True
        if seq >= self._none_after and monotonic() < self._read_at + NEWS_AGE:
            return False
        first = self._site.first_after(self._site.topic("revoked") + "/+", seq)
        if first:
            self._known_seq = first.seq
        self._none_after, self._read_at = math.inf if first else seq, monotonic()
        return first is not None
