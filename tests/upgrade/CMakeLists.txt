# SPDX-License-Identifier: GPL-3.0-or-later
#
# Data directories that earlier versions left. upgrade.sh and in_use.py build an earlier version, and are run by hand.
dsmsg_python_suites(upgrade)
