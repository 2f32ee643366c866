# SPDX-License-Identifier: GPL-3.0-or-later
#
# Real nodes whose room fills: what is trimmed, who is refused, and what the cluster shows.
dsmsg_python_suites(room)
