# SPDX-License-Identifier: GPL-3.0-or-later
#
# Real nodes against /openapi.json. By hand, in this folder: PYTHONPATH=../requests DSMSG_PROGRAMS=<folder of dsmsg-node>
# DSMSG_GENERATOR=<prefix of npm install> python3 -m unittest test_followers test_generated_client
foreach(subject followers generated_client)
  if(NOT DSMSG_SCHEMA_PYTHON)
    dsmsg_skipped_test(api_${subject} "no python3-jsonschema")
    continue()
  endif()
  add_test(NAME api_${subject} COMMAND ${DSMSG_SCHEMA_PYTHON} -B -m unittest -v test_${subject} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(api_${subject} PROPERTIES TIMEOUT 900 COST 30 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/requests;DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;DSMSG_GENERATOR=${CMAKE_SOURCE_DIR}/build/generator;http_proxy=;https_proxy=")
endforeach()
