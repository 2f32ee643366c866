# SPDX-License-Identifier: GPL-3.0-or-later
#
# Webhooks into real nodes, and out through the real bridge.
dsmsg_python_suites(webhooks NEEDS dsmsg-bridge TIMEOUT 180)
