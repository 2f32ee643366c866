# SPDX-License-Identifier: GPL-3.0-or-later
#
# The proof by simulation (docs/PROOF.md): scripted scenarios, the checkers' own tests, and 500 seeds.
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
dsmsg_suite(mutations_apply COMMAND ${DSMSG_PYTHON} mutations.py ${CMAKE_SOURCE_DIR} ${CMAKE_CURRENT_BINARY_DIR}/mutations --check)
dsmsg_suite(mutations_runner COMMAND ${DSMSG_PYTHON} -m unittest -v test_mutations)

# With a larger cache of free blocks, malloc costs the simulation much less. It gets only idle processor time, so it may last as long as
# all other tests. Among dsmsg_busy_tests, those would wait.
file(STRINGS malloc-tunables.txt tunables)
function(dsmsg_simulation name seeds)
  dsmsg_suite(simulation_${name} COMMAND nice ${dsmsg_programs}/dsmsg-sim --seeds ${seeds} --jobs 2 NEEDS dsmsg-sim TIMEOUT 1440 LABELS sim
    ENVIRONMENT GLIBC_TUNABLES=${tunables})
endfunction()
dsmsg_simulation(50 1..50)
if(NOT DSMSG_SANITIZE) # they slow it down several times
  dsmsg_simulation(500 1..500) # only so many must meet every kind of fault
endif()
