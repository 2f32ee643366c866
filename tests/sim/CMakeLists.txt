# SPDX-License-Identifier: GPL-3.0-or-later
#
# The proof by simulation (docs/PROOF.md): scripted scenarios, the checkers' own tests, and 500 seeds.
if(NOT TARGET dsmsg_sim)
  add_subdirectory(${CMAKE_SOURCE_DIR}/tests/support/sim ${CMAKE_BINARY_DIR}/tests/support/sim)
endif()

dsmsg_test_support(dsmsg_trio SOURCES Trio.cpp Trio.h DEPENDS dsmsg_sim)
set_target_properties(dsmsg_trio PROPERTIES AUTOMOC OFF)

foreach(subject Election Replication Formation Membership Transfer Reads Snapshot DiskSpace SetBack)
  string(TOLOWER ${subject} name)
  dsmsg_test(scenarios_${name} SOURCES Scenarios${subject}.cpp DEPENDS dsmsg_trio LABELS sim)
endforeach()

foreach(subject checkers state_checkers clock_checkers inbox_checkers admission_checkers job_checkers)
  dsmsg_test(${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_sim LABELS sim)
endforeach()
dsmsg_test(simulator SOURCES tst_simulator.cpp DEPENDS dsmsg_sim LABELS sim)

# A mutation whose text is gone from the sources proves nothing.
add_test(NAME mutations_apply
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/mutations.py ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/mutations --check)

if(TARGET dsmsg-sim)
  set(seeds 500)
  if(DSMSG_SANITIZE) # they slow it down several times
    set(seeds 50)
  endif()
  add_test(NAME simulation_${seeds} COMMAND nice $<TARGET_FILE:dsmsg-sim> --seeds 1..${seeds} --jobs 2)
  # The simulation gets only idle processor time, so it may last as long as all other tests. Among dsmsg_busy_tests, those would wait.
  # With a larger cache of free blocks, malloc costs it much less.
  file(STRINGS malloc-tunables.txt tunables)
  set_tests_properties(simulation_${seeds} PROPERTIES TIMEOUT 7200 COST 2000 LABELS sim ENVIRONMENT GLIBC_TUNABLES=${tunables})
  # In this seed the log refuses a turn of the queues while a removal is on its way, which the first seeds do not show.
  add_test(NAME simulation_refused_turn COMMAND dsmsg-sim --seeds 4512..4512)
  set_tests_properties(simulation_refused_turn PROPERTIES TIMEOUT 600 LABELS sim)
endif()
