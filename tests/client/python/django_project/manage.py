# SPDX-License-Identifier: GPL-3.0-or-later
"""The project of the tests of the Django backend."""

import os

from django.core.management import execute_from_command_line

os.environ["DJANGO_SETTINGS_MODULE"] = "settings"
execute_from_command_line()
