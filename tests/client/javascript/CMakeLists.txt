# SPDX-License-Identifier: GPL-3.0-or-later
#
# The JavaScript client against real nodes.
find_program(DSMSG_NODEJS node)
if(NOT DSMSG_NODEJS)
  dsmsg_skipped_test(client_javascript "Node.js is not installed")
  return()
endif()
foreach(subject content examples graphs manners manual options package reading runners sending tokens working)
  dsmsg_script_suite(client_javascript_${subject} COMMAND ${DSMSG_NODEJS} --test ${subject}.test.mjs TIMEOUT 150)
endforeach()
