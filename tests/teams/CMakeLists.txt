# SPDX-License-Identifier: GPL-3.0-or-later
#
# Several teams on one cluster of real nodes: tokens, id spaces, limits and the audit.
dsmsg_python_suites(teams)
dsmsg_busy_tests(teams_rates)
