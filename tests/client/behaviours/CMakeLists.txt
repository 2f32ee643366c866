# SPDX-License-Identifier: GPL-3.0-or-later
#
# What all clients must do alike. By hand, in this folder: PYTHONPATH=../python:../../../core/client/python
# DSMSG_PROGRAMS=<folder of dsmsg-node> python3 -m unittest test_table -k javascript
add_executable(behaviour_driver drivers/Driver.cpp)
target_link_libraries(behaviour_driver PRIVATE dsmsg_client)

set(python_path ${CMAKE_SOURCE_DIR}/tests/client/python:${CMAKE_SOURCE_DIR}/core/client/python)
foreach(subject shop table)
  add_test(NAME client_behaviours_${subject} COMMAND python3 -m unittest -v test_${subject}
    WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(client_behaviours_${subject} PROPERTIES TIMEOUT 600 COST 200 LABELS cluster ENVIRONMENT
    "PYTHONPATH=${python_path};DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;PYTHONDONTWRITEBYTECODE=1;DSMSG_CA=;DSMSG_TOKEN=;XDG_CONFIG_HOME=/nonexistent;http_proxy=;https_proxy=")
endforeach()
