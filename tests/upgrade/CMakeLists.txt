# SPDX-License-Identifier: GPL-3.0-or-later
#
# Data directories that earlier versions left. The scripts here build a release, and are run by hand.
dsmsg_python_suites(upgrade)
