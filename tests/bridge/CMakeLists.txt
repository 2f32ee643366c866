# SPDX-License-Identifier: GPL-3.0-or-later
#
# Bridges between real nodes and real servers of others; a suite for each test_*.py. By hand, in this folder:
# PYTHONPATH=../client/python:../../core/client/python DSMSG_PROGRAMS=<folder of dsmsg-node> python3 -m unittest test_postgresql
file(GLOB suites CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.py)
foreach(file IN LISTS suites)
  string(REGEX REPLACE "^test_(.*)\\.py$" "\\1" suite ${file})
  add_test(NAME bridge_${suite} COMMAND python3 -m unittest -v test_${suite} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(bridge_${suite} PROPERTIES TIMEOUT 600 COST 300 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/client/python:${CMAKE_SOURCE_DIR}/core/client/python;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg-bridge>;DSMSG_NODES=;DSMSG_CA=;DSMSG_TOKEN=;PYTHONDONTWRITEBYTECODE=1;http_proxy=;https_proxy=")
endforeach()
