# SPDX-License-Identifier: GPL-3.0-or-later
#
# Each limit is filled on real nodes and drained as its refusal advises. The big ones need DSMSG_TEST_FULL=1.
dsmsg_python_suites(limits TIMEOUT 720)
