# SPDX-License-Identifier: MIT
"""The client for dsmsg, a replicated message broker. Fields have the names of the HTTP API."""

from ._async_client import AsyncClient, AsyncEndpoint, AsyncFlow, AsyncJobQueue
from ._client import BatchHandler, Client, Handler
from ._endpoints import Endpoint, EndpointAttempt, EndpointStatus
from ._errors import (Dead, Error, FlowFailed, JobFailed, Postpone, Refused, Retry, Unavailable,
                      logger)
from ._flows import Flow, FlowCounts, FlowStatus, Holdup
from ._graphs import Graph, parallel
from ._links import Link, Links
from ._messages import Draft, Headers, JobOptions, Message, Receipt, Result
from ._queues import GroupLimits, Job, JobQueue, NameNumbers, QueueNumbers, Schedule
from ._wire import Body

__all__ = [
    "AsyncClient", "AsyncEndpoint", "AsyncFlow", "AsyncJobQueue", "BatchHandler", "Body", "Client",
    "Dead", "Draft", "Endpoint", "EndpointAttempt", "EndpointStatus", "Error", "Flow", "FlowCounts",
    "FlowFailed", "FlowStatus", "Graph", "GroupLimits", "Handler", "Headers", "Holdup", "Job",
    "JobFailed", "JobOptions", "JobQueue", "Link", "Links", "Message", "NameNumbers", "Postpone",
    "QueueNumbers", "Receipt", "Refused", "Result", "Retry", "Schedule", "Unavailable", "logger",
    "parallel",
]
