# SPDX-License-Identifier: GPL-3.0-or-later
#
# Clusters of dsmsg init: its folders, their nodes with and without systemd, and rotated backups.
dsmsg_python_suites(init)
