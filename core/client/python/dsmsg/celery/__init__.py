# SPDX-License-Identifier: MIT
"""Importing this module makes dsmsg:// and dsmsgs:// a broker and a result backend of Celery."""

from celery import signals
from celery.app.backends import BACKEND_ALIASES
from kombu.transport import TRANSPORT_ALIASES

from ._backend import Backend
from ._transport import Transport

__all__ = ["Backend", "Transport"]


def _let_workers_mingle(**_: object) -> None:
    """A worker that starts then asks the others which tasks are revoked."""
    from celery.worker.consumer import Mingle  # a program that only sends does not load the worker

    Mingle.compatible_transports.add(Transport.driver_type)


for _scheme in ("dsmsg", "dsmsgs"):
    TRANSPORT_ALIASES[_scheme] = "dsmsg.celery:Transport"
    BACKEND_ALIASES[_scheme] = "dsmsg.celery:Backend"
signals.worker_init.connect(_let_workers_mingle)
