# SPDX-License-Identifier: GPL-3.0-or-later
#
# Requests that are generated from /openapi.json, against real nodes. By hand: python3 main.py <folder of dsmsg-node> --help
dsmsg_script_suite(generated_requests COMMAND ${DSMSG_PYTHON} main.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} TIMEOUT 360)
dsmsg_busy_tests(generated_requests)
