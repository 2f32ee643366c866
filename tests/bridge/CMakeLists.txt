# SPDX-License-Identifier: GPL-3.0-or-later
#
# Bridges between real nodes and real servers of others.
dsmsg_python_suites(bridge NEEDS dsmsg-bridge TIMEOUT 200)
