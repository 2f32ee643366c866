# SPDX-License-Identifier: GPL-3.0-or-later
#
# What an operator does to be safe, or to get out of trouble, with real nodes.
dsmsg_python_suites(remedies NEEDS dsmsg-bridge dsmsg-monitor TIMEOUT 400)
