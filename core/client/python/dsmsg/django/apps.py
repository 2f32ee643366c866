# SPDX-License-Identifier: MIT
"""The application, which would otherwise have the label "django"."""

from django.apps import AppConfig


class Config(AppConfig):
    name = "dsmsg.django"
    label = "dsmsg"
