# SPDX-License-Identifier: MIT
"""Django looks for the commands of manage.py here."""
