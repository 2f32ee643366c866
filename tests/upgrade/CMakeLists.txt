# SPDX-License-Identifier: GPL-3.0-or-later
#
# Data directories that earlier versions left. upgrade.sh and in_use.py build an earlier version, and are run by hand.
add_test(NAME upgrade_stopped COMMAND python3 -m unittest -v test_stopped WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(upgrade_stopped PROPERTIES TIMEOUT 300 LABELS cluster ENVIRONMENT
  "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/client/python:${CMAKE_SOURCE_DIR}/core/client/python;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;PYTHONDONTWRITEBYTECODE=1;http_proxy=;https_proxy=")
