# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of an application, with the oldest Celery that the manual names."""

import test_celery


class TestOldestCelery(test_celery.TestCelery):
    version = "celery3"
