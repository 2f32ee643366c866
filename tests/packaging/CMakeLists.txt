# SPDX-License-Identifier: GPL-3.0-or-later
get_target_property(client_sources dsmsg_client SOURCES)
get_target_property(client_base_sources dsmsg_client_base SOURCES)
list(FILTER client_sources EXCLUDE REGEX "_unit_")
list(FILTER client_base_sources EXCLUDE REGEX "_unit_")
dsmsg_suite(packaging
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh ${PROJECT_SOURCE_DIR} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} ${dsmsg_made}
    ${client_sources} ${client_base_sources}
  NEEDS dsmsg dsmsg-node dsmsg-bridge dsmsg-monitor dsmsg-sim dsmsg_completions)

# The scripts of CI and of test.sh.
foreach(subject budget checks deadline skips suites translations)
  dsmsg_suite(scripts_${subject} COMMAND ${DSMSG_PYTHON} -m unittest -v test_${subject} ENVIRONMENT DSMSG_BUILD=${CMAKE_BINARY_DIR})
endforeach()

dsmsg_suite(layout COMMAND ${DSMSG_PYTHON} -m unittest -v test_layout)
dsmsg_script_suite(rolling_restart COMMAND ${DSMSG_PYTHON} -m unittest test_rolling_restart TIMEOUT 400)
dsmsg_script_suite(behind_proxies COMMAND ${DSMSG_PYTHON} -m unittest -v test_behind_proxies TIMEOUT 300)
dsmsg_script_suite(prometheus COMMAND ${DSMSG_PYTHON} -m unittest -v test_prometheus TIMEOUT 300)
