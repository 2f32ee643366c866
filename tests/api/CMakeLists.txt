# SPDX-License-Identifier: GPL-3.0-or-later
#
# Real nodes against /openapi.json.
dsmsg_python_suites(api TIMEOUT 180)
dsmsg_busy_tests(api_generators)
# It compiles in three languages: three minutes alone, and several times as long beside other suites.
set_tests_properties(api_generators PROPERTIES TIMEOUT 1800)
