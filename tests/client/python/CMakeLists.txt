# SPDX-License-Identifier: GPL-3.0-or-later
#
# The Python client against real nodes.
dsmsg_python_suites(client_python TIMEOUT 300)
