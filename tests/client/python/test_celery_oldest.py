# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests of an application, with the oldest Celery that the manual names."""

import test_celery
import test_celery_outcomes


class TestOldestCelery(test_celery.TestCelery):
    version = "celery3"


class TestOldestOutcomes(test_celery_outcomes.TestOutcomes):
    version = "celery3"
