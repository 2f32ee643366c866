# SPDX-License-Identifier: MIT
"""Importing this module makes dsmsg:// and dsmsgs:// a broker and a result backend of Celery."""

from typing import Any

from celery import signals
from celery.app import utils as reports
from celery.app.backends import BACKEND_ALIASES
from kombu.transport import TRANSPORT_ALIASES
from kombu.utils.url import maybe_sanitize_url

from .._origin import Process
from ._backend import Backend
from ._channel import Channel
from ._options import warn_of_worker_settings
from ._prefetch import Feed
from ._transport import Transport
from ._url import Url

__all__ = ["Backend", "Transport"]


def _let_workers_mingle(**_: object) -> None:
    """Enables Celery's mingle step, in which a new worker asks the others for revoked tasks."""
    from celery.worker.consumer import Mingle  # a program that only sends does not load the worker

    Mingle.compatible_transports.add(Transport.driver_type)


def _mark_as_worker(**_: object) -> None:
    Process.is_worker = True


def _name_the_feeds(sender: Any, **_: object) -> None:
    Feed.node_name = str(sender.hostname)


def _mark_as_sender(**_: object) -> None:
    """`worker --beat` forks its scheduler, whose tasks are new work."""
    Process.is_worker = False


def _check_settings(sender: Any, **_: object) -> None:
    if str(sender.app.conf.broker_url).startswith("dsmsg"):
        warn_of_worker_settings(sender.app.conf)


def _without_secret(url: Any, mask: str = "**") -> Any:
    """For `celery report` and `inspect conf`. Before 5.7 they cannot read a list of nodes."""
    is_ours = isinstance(url, str) and url.startswith(("dsmsg://", "dsmsgs://"))
    return Url.read(url).written(mask) if is_ours else maybe_sanitize_url(url, mask)


def _follow(request: Any, **_: object) -> None:
    if isinstance(channel := request.message.channel, Channel):
        channel.deliveries.follow(request)


for _scheme in ("dsmsg", "dsmsgs"):
    TRANSPORT_ALIASES[_scheme] = "dsmsg.celery:Transport"
    BACKEND_ALIASES[_scheme] = "dsmsg.celery:Backend"
if hasattr(reports, "maybe_sanitize_url"):
    reports.maybe_sanitize_url = _without_secret
signals.worker_init.connect(_check_settings)
signals.worker_init.connect(_let_workers_mingle)
signals.worker_init.connect(_mark_as_worker)
signals.worker_init.connect(_name_the_feeds)
signals.worker_process_init.connect(_mark_as_worker)  # a pool may spawn instead of forking
signals.beat_init.connect(_mark_as_sender)
signals.task_received.connect(_follow)
