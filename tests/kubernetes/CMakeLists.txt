# SPDX-License-Identifier: GPL-3.0-or-later
#
# Nodes that all have one configuration, and the Helm chart that relies on that.
dsmsg_python_suites(kubernetes NEEDS dsmsg-bridge TIMEOUT 200)
