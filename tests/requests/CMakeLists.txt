# SPDX-License-Identifier: GPL-3.0-or-later
#
# Requests that are generated from /openapi.json, against real nodes. By hand: python3 main.py <folder of dsmsg-node> --help
if(NOT DSMSG_SCHEMA_PYTHON)
  dsmsg_skipped_test(generated_requests "no python3-jsonschema")
  return()
endif()
add_test(NAME generated_requests COMMAND ${DSMSG_SCHEMA_PYTHON} -B main.py $<TARGET_FILE_DIR:dsmsg> WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
set_tests_properties(generated_requests PROPERTIES TIMEOUT 1800 LABELS cluster)
dsmsg_busy_tests(generated_requests)
