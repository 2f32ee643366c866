# SPDX-License-Identifier: GPL-3.0-or-later
"""The kills of test_nats in the mode async. A separate suite, so that both can run at once."""

from bridged import ASYNC
from test_nats import Kills, ThreeServersTest


class TestNatsInAsync(Kills, ThreeServersTest):
    options = ASYNC
