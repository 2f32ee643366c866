# SPDX-License-Identifier: GPL-3.0-or-later
#
# Suites of Qt Test and their programs: one for all suites of a folder (tests/support/Suite.h).

# Test programs are compiled once and run once: time spent on optimising them is lost. What they test is optimised.
set(dsmsg_test_options $<$<CONFIG:RelWithDebInfo>:-O0$<SEMICOLON>-g1>)
# For support that does most of a test's work.
set(dsmsg_optimised -O2)
if(DSMSG_SANITIZE)
  set(dsmsg_test_options -O0)
  set(dsmsg_optimised -O1) # as the precompiled headers; GCC 12 crashes on a higher level
endif()

# Without Qt6::Test, which defines a macro of each test's folder that would void the headers.
dsmsg_precompiled(dsmsg_precompiled_program HEADERS ${dsmsg_headers} <QtCore> DEPENDS Qt6::Core)
target_compile_options(dsmsg_precompiled_program PRIVATE ${dsmsg_test_options})

# dsmsg_test_support(<target> SOURCES ... DEPENDS ...): a library of what several suites or programs of tests use.
function(dsmsg_test_support target)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS" ${ARGN})
  add_library(${target} STATIC ${ARG_SOURCES})
  target_precompile_headers(${target} REUSE_FROM dsmsg_precompiled)
  dsmsg_merge(${target})
  target_link_libraries(${target} PUBLIC dsmsg_compile ${ARG_DEPENDS})
endfunction()

function(dsmsg_test_program target)
  add_executable(${target} ${ARGN})
  target_compile_options(${target} PRIVATE ${dsmsg_test_options})
  target_precompile_headers(${target} REUSE_FROM dsmsg_precompiled_program)
  target_link_libraries(${target} PRIVATE dsmsg_compile Qt6::Test)
endfunction()

# dsmsg_test(<name> SOURCES file ... DEPENDS ... [TIMEOUT seconds] [LABELS ...] [APART] [ALONE]): a suite, in the first of the files,
# and its ctest entry. The program is suites_<folder>; definitions and the like are set there. APART: it uses a name that another suite
# has for something else (dsmsg_merge). ALONE: it has a main() of its own, and is the program tst_<name>.
function(dsmsg_test name)
  cmake_parse_arguments(ARG "APART;ALONE" "TIMEOUT" "SOURCES;DEPENDS;LABELS" ${ARGN})
  list(GET ARG_SOURCES 0 file)
  if(ARG_ALONE)
    set(program tst_${name})
    set(suite)
    dsmsg_test_program(${program})
  else()
    file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR})
    string(REPLACE "/" "_" program suites_${folder})
    cmake_path(GET file STEM suite)
    string(REGEX REPLACE "^tst_" "" suite ${suite})
    if(NOT TARGET ${program})
      dsmsg_test_program(${program} ${CMAKE_SOURCE_DIR}/tests/support/Suites.cpp)
      dsmsg_merge(${program})
      # More of them use the same names, for helpers of their own.
      set_target_properties(${program} PROPERTIES UNITY_BUILD_BATCH_SIZE 8)
    endif()
    if(ARG_APART)
      set_source_files_properties(${file} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endif()
  target_sources(${program} PRIVATE ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_DEPENDS})
  add_test(NAME ${name} COMMAND ${program} ${suite})

  # In seconds, for a machine that is idle. A busy one gets five times as much.
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 120)
  endif()
  math(EXPR timeout "5 * ${ARG_TIMEOUT}")
  if(DSMSG_SANITIZE) # what only computes takes ten times as long
    math(EXPR timeout "10 * ${timeout}")
  endif()
  # The longest begin first, or the last of them would run alone.
  set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout} COST ${ARG_TIMEOUT} LABELS "${ARG_LABELS}"
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;QTEST_FUNCTION_TIMEOUT=3600000;http_proxy=;https_proxy=;TSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/support/tsan.supp")
endfunction()

# dsmsg_skipped_test(<name> <reason>): stands for tests that this machine cannot run, so that ctest and test.sh list them as skipped.
function(dsmsg_skipped_test name reason)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "Left out: ${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "Left out")
endfunction()

# dsmsg_busy_tests(<name> ...): they compute or compile all the time. One after another, from the start, they use the processor time
# that the others leave while they wait.
function(dsmsg_busy_tests)
  set_tests_properties(${ARGN} PROPERTIES RESOURCE_LOCK processors COST 1000)
endfunction()
