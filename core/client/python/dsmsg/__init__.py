# SPDX-License-Identifier: MIT
"""A client of dsmsg, a messaging system that loses no message, with the names of its HTTP API."""

from ._async_client import AsyncClient, AsyncEndpoint, AsyncJobQueue
from ._client import BatchHandler, Client, Handler
from ._endpoints import Endpoint, EndpointAttempt, EndpointStatus
from ._errors import Dead, Error, JobFailed, Postpone, Refused, Retry, Unavailable, logger
from ._messages import Draft, Headers, JobOptions, Message, Receipt, Result
from ._queues import Job, JobQueue, NameNumbers, QueueNumbers, Schedule
from ._wire import Body

__all__ = [
    "AsyncClient", "AsyncEndpoint", "AsyncJobQueue", "BatchHandler", "Body", "Client", "Dead",
    "Draft", "Endpoint", "EndpointAttempt", "EndpointStatus", "Error", "Handler", "Headers", "Job",
    "JobFailed", "JobOptions", "JobQueue", "Message", "NameNumbers", "Postpone", "QueueNumbers",
    "Receipt", "Refused", "Result", "Retry", "Schedule", "Unavailable", "logger",
]
