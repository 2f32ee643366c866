# SPDX-License-Identifier: GPL-3.0-or-later
#
# Real nodes whose room fills: what is trimmed, who is refused, and what the cluster shows.
dsmsg_python_suites(room)
set_tests_properties(room_greedy PROPERTIES RUN_SERIAL TRUE) # a write must not time out for want of a processor
