# SPDX-License-Identifier: GPL-3.0-or-later
#
# The JavaScript client against real nodes.
find_program(DSMSG_NODEJS node)
if(NOT DSMSG_NODEJS)
  dsmsg_skipped_test(client_javascript "Node.js is not installed")
  return()
endif()
foreach(subject content examples manners package queues reading secured sending tokens working)
  add_test(NAME client_javascript_${subject} COMMAND ${DSMSG_NODEJS} --test ${CMAKE_CURRENT_SOURCE_DIR}/${subject}.test.mjs)
  set_tests_properties(client_javascript_${subject} PROPERTIES TIMEOUT 600 COST 200 LABELS cluster
    ENVIRONMENT "DSMSG_PROGRAMS=$<TARGET_FILE_DIR:dsmsg>;DSMSG_NODES=;DSMSG_CA=;DSMSG_TOKEN=;XDG_CONFIG_HOME=/nonexistent;http_proxy=;https_proxy=")
endforeach()
