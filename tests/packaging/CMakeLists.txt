# SPDX-License-Identifier: GPL-3.0-or-later
get_target_property(client_sources dsmsg_client SOURCES)
get_target_property(client_base_sources dsmsg_client_base SOURCES)
add_test(NAME packaging
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:dsmsg-node> ${dsmsg_made}
    ${client_sources} ${client_base_sources})
set_tests_properties(packaging PROPERTIES TIMEOUT 600 ENVIRONMENT "QT_QPA_PLATFORM=offscreen;http_proxy=;https_proxy=")

# The scripts of CI and of test.sh.
foreach(subject checks skips)
  add_test(NAME scripts_${subject} COMMAND python3 -B -m unittest -v test_${subject} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
  set_tests_properties(scripts_${subject} PROPERTIES TIMEOUT 600)
endforeach()
