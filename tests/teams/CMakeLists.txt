# SPDX-License-Identifier: GPL-3.0-or-later
#
# Several teams on one cluster of real nodes: tokens, id spaces, limits and the audit.
# By hand, in this folder: PYTHONPATH=../client/python:../../core/client/python
# DSMSG_PROGRAMS=<folder of dsmsg-node> python3 -m unittest test_isolation
foreach(subject isolation rates rotation id_spaces limits audit retention secrets space)
  add_test(NAME teams_${subject} COMMAND python3 -m unittest -v test_${subject}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(teams_${subject} PROPERTIES TIMEOUT 600 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${CMAKE_SOURCE_DIR}/core/client/python:${CMAKE_SOURCE_DIR}/tests/client/python;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;PYTHONDONTWRITEBYTECODE=1;http_proxy=;https_proxy=")
endforeach()
dsmsg_busy_tests(teams_rates)
