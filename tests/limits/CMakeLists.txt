# SPDX-License-Identifier: GPL-3.0-or-later
#
# Each limit is filled on real nodes and drained as its refusal advises. The big ones need DSMSG_TEST_FULL=1.
# By hand, in this folder: PYTHONPATH=../client/python:../../core/client/python
# DSMSG_PROGRAMS=<folder of dsmsg-node> python3 -m unittest test_lists
foreach(subject lists queues waiting)
  add_test(NAME limits_${subject} COMMAND python3 -m unittest -v test_${subject}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(limits_${subject} PROPERTIES TIMEOUT 3600 COST 200 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${CMAKE_SOURCE_DIR}/core/client/python:${CMAKE_SOURCE_DIR}/tests/client/python;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;PYTHONDONTWRITEBYTECODE=1;http_proxy=;https_proxy=")
endforeach()
