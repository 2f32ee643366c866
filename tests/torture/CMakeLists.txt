# SPDX-License-Identifier: GPL-3.0-or-later
#
# Torture (docs/PROOF.md): real processes broken on purpose. A minute here; ten minutes and more by hand.
dsmsg_test_support(dsmsg_torture
  SOURCES Applications.cpp Applications.h Day.cpp Day.h Judge.cpp Judge.h Ledger.cpp Ledger.h Mischief.cpp Mischief.h MischiefActions.cpp
          MischiefSteps.cpp Options.cpp Options.h Readers.cpp Readers.h TightDisk.cpp TightDisk.h Usage.cpp Usage.h
  DEPENDS dsmsg_process_cluster)
dsmsg_test_program(dsmsg-torture SOURCES main.cpp DEPENDS dsmsg_torture)

dsmsg_test(torture_judge SOURCES tst_judge.cpp DEPENDS dsmsg_torture LABELS torture)

# The checker is checked: a node that acknowledges before a quorum is durable. Its object comes before the library, whose
# own is then never asked for.
set(lying ${CMAKE_CURRENT_BINARY_DIR}/LyingWrites.cpp)
set(honest ${CMAKE_SOURCE_DIR}/core/replica/Writes.cpp)
add_custom_command(OUTPUT ${lying}
  COMMAND ${CMAKE_COMMAND} -DFROM=${honest} -DTO=${lying} -P ${CMAKE_CURRENT_SOURCE_DIR}/WrongNode.cmake
  DEPENDS ${honest} WrongNode.cmake)
add_executable(dsmsg-node-wrong ${CMAKE_SOURCE_DIR}/app/node/main.cpp ${lying})
dsmsg_reuse_headers(dsmsg-node-wrong dsmsg_precompiled_gateway)
dsmsg_cold(dsmsg-node-wrong)
target_link_libraries(dsmsg-node-wrong PRIVATE dsmsg_node_program)

dsmsg_suite(torture_minute COMMAND dsmsg-torture --minutes 1 --nodes 3 --seed 1 NEEDS dsmsg-torture TIMEOUT 240 LABELS torture)
# The short form of the day. Its nodes are restarted instead of upgraded, because building release 1.1 takes minutes.
dsmsg_suite(torture_day COMMAND dsmsg-torture --day --minutes 1.5 --clients 3 --seed 1
  NEEDS dsmsg-torture dsmsg-bridge TIMEOUT 240 LABELS torture)
# One round of troubles, which lasts until each has been a concern.
dsmsg_suite(torture_alone COMMAND dsmsg-torture --day --alone --minutes 2.5 --clients 3 --seed 1
  NEEDS dsmsg-torture dsmsg-bridge TIMEOUT 600 LABELS torture)
dsmsg_suite(torture_finds_loss
  COMMAND dsmsg-torture --minutes 0.5 --nodes 3 --seed 2 --expect-loss --node $<TARGET_FILE:dsmsg-node-wrong>
  NEEDS dsmsg-torture dsmsg-node-wrong TIMEOUT 240 LABELS torture)
