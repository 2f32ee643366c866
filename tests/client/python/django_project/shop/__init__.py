# SPDX-License-Identifier: GPL-3.0-or-later
"""The application of the project."""
