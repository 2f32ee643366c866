# SPDX-License-Identifier: MIT
"""The clock of all timeouts. Tests of applications freeze time.monotonic(), and a client that used
it would never extend a lease or repeat a request."""

import time
from collections.abc import Callable
from functools import partial

monotonic: Callable[[], float] = (
    partial(time.clock_gettime, time.CLOCK_MONOTONIC) if hasattr(time, "clock_gettime")
    else partial(time.monotonic)
)
