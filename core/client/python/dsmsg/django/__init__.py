# SPDX-License-Identifier: MIT
"""A backend for Django's Tasks, and the application that has its worker. See DJANGO.md."""

from ._backend import Backend

__all__ = ["Backend"]
