# SPDX-License-Identifier: GPL-3.0-or-later
"""A test gives the OPTIONS of the backend, and any other settings, as JSON."""

import json
import os

INSTALLED_APPS = ["dsmsg.django", "shop"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "shop.sqlite3"}}
TASKS = {
    "default": {
        "BACKEND": "dsmsg.django.Backend",
        "QUEUES": ["default", "mail"],
        "OPTIONS": json.loads(os.environ["SHOP_OPTIONS"]),
    },
}
globals().update(json.loads(os.environ["SHOP_SETTINGS"]))
