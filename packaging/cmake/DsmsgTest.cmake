# SPDX-License-Identifier: GPL-3.0-or-later
#
# Suites, in any language, and the programs of those in C++: one for all suites of a folder (tests/support/Suite.h).

# Test programs are compiled once and run once: time spent on optimising them is lost. What they test is optimised.
set(dsmsg_test_options -O0)
# For support that does most of a test's work.
if(DSMSG_SANITIZE)
  set(dsmsg_optimised -O1) # as the precompiled headers; GCC 12 crashes on a higher level
elseif(NOT CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT DSMSG_QUICK_BUILD)
  set(dsmsg_optimised -O2)
endif()

# The Python of all suites: the system's own, for which the packages are installed. Suites find it first in their PATH.
find_program(DSMSG_PYTHON python3 HINTS /usr/bin)
if(DSMSG_PYTHON)
  file(MAKE_DIRECTORY ${CMAKE_BINARY_DIR}/python)
  file(CREATE_LINK ${DSMSG_PYTHON} ${CMAKE_BINARY_DIR}/python/python3 SYMBOLIC)
endif()

# Where suites start programs. For another processor, that folder has scripts that run them in the emulator.
set(dsmsg_programs ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
if(CMAKE_CROSSCOMPILING)
  set(dsmsg_programs ${CMAKE_BINARY_DIR}/emulated)
  list(JOIN CMAKE_CROSSCOMPILING_EMULATOR "' '" dsmsg_emulator)
  foreach(program dsmsg dsmsg-bridge dsmsg-node dsmsg-sim tst_data_directory)
    file(GENERATE OUTPUT ${dsmsg_programs}/${program} CONTENT "#!/bin/sh\nexec '${dsmsg_emulator}' '${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${program}' \"$@\"\n"
      FILE_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
  endforeach()
endif()

# Without the macros that name each test's folders: they would void the precompiled headers, and the cache of another clone.
set_property(TARGET Qt6::Test PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

# A folder of tests has one of two sets of precompiled headers, which it chooses by dsmsg_test_kind.
set(dsmsg_test_kind console)
set(dsmsg_console_libraries Qt6::Test Qt6::Network)
dsmsg_precompiled(dsmsg_precompiled_console HEADERS ${dsmsg_headers} <QtCore> <QTcpSocket> <QTest> DEPENDS ${dsmsg_console_libraries})
target_compile_options(dsmsg_precompiled_console PRIVATE ${dsmsg_test_options})
if(DSMSG_MONITOR)
  set(dsmsg_window_libraries Qt6::Test Qt6::Quick Qt6::Widgets)
  dsmsg_precompiled(dsmsg_precompiled_window DEPENDS ${dsmsg_window_libraries}
    HEADERS ${dsmsg_headers} <QtCore> <QtNetwork> <QQmlEngine> <QQuickItem> <QQuickWindow> <QTest>)
  target_compile_options(dsmsg_precompiled_window PRIVATE ${dsmsg_test_options})
endif()

function(dsmsg_unoptimised target)
  target_compile_options(${target} PRIVATE ${dsmsg_test_options})
  dsmsg_reuse_headers(${target} dsmsg_precompiled_${dsmsg_test_kind})
  target_link_libraries(${target} PRIVATE dsmsg_compile dsmsg_test_paths ${dsmsg_${dsmsg_test_kind}_libraries})
endfunction()

# dsmsg_test_support(<target> [OPTIMISED] SOURCES ... DEPENDS ...): a library of what several suites or programs of tests use.
function(dsmsg_test_support target)
  cmake_parse_arguments(ARG "OPTIMISED" "" "SOURCES;DEPENDS" ${ARGN})
  add_library(${target} STATIC ${ARG_SOURCES})
  if(ARG_OPTIMISED)
    target_compile_options(${target} PRIVATE ${dsmsg_optimised})
    dsmsg_reuse_headers(${target} dsmsg_precompiled)
  else()
    dsmsg_unoptimised(${target})
  endif()
  dsmsg_merge(${target})
  target_link_libraries(${target} PUBLIC dsmsg_compile ${ARG_DEPENDS})
endfunction()

# dsmsg_test_program(<target> SOURCES ... [DEPENDS ...])
function(dsmsg_test_program target)
  cmake_parse_arguments(ARG "" "" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${target} ${ARG_SOURCES})
  dsmsg_unoptimised(${target})
  target_link_libraries(${target} PRIVATE ${ARG_DEPENDS})
endfunction()

# dsmsg_suite(<name> COMMAND ... [NEEDS target ...] [TIMEOUT seconds] [LABELS ...] [ENVIRONMENT ...]): an entry of ctest, which runs in
# its folder of the sources. Its labels tell packaging/scripts/checking/suites.py that folder, and what must be built for it.
function(dsmsg_suite name)
  cmake_parse_arguments(ARG "" "TIMEOUT" "COMMAND;NEEDS;LABELS;ENVIRONMENT" ${ARGN})
  add_test(NAME ${name} COMMAND ${ARG_COMMAND} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})

  # In seconds, for a machine that is idle. A busy one gets five times as much.
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 120)
  endif()
  math(EXPR timeout "5 * ${ARG_TIMEOUT}")
  if(DSMSG_SANITIZE OR CMAKE_CROSSCOMPILING) # what only computes takes ten times as long
    math(EXPR timeout "10 * ${timeout}")
  endif()
  file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR})
  list(TRANSFORM ARG_NEEDS PREPEND needs:)
  set(labels ${ARG_LABELS} in:${folder} ${ARG_NEEDS})
  set(environment QT_QPA_PLATFORM=offscreen QTEST_FUNCTION_TIMEOUT=3600000 PYTHONDONTWRITEBYTECODE=1 http_proxy= https_proxy=
    TSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/support/tsan.supp ${ARG_ENVIRONMENT})
  if(CMAKE_CROSSCOMPILING)
    list(APPEND environment DSMSG_TEST_EMULATED=1)
  endif()
  set(programs ${CMAKE_SOURCE_DIR}/build/tools/node_modules/.bin ${CMAKE_BINARY_DIR}/python)
  list(TRANSFORM programs PREPEND PATH=path_list_prepend:)
  # The longest begin first, or the last of them would run alone.
  set_tests_properties(${name} PROPERTIES TIMEOUT ${timeout} COST ${ARG_TIMEOUT} LABELS "${labels}"
    ENVIRONMENT "${environment}" ENVIRONMENT_MODIFICATION "${programs}")
endfunction()

# dsmsg_test(<name> SOURCES file ... DEPENDS ... [APART] [ALONE] [as dsmsg_suite]): a suite of Qt Test, in the first of the files. The
# program is suites_<folder>. APART: it uses a name that another suite has for something else (dsmsg_merge). ALONE: it has a main() of
# its own, and is the program tst_<name>.
function(dsmsg_test name)
  cmake_parse_arguments(ARG "APART;ALONE" "TIMEOUT" "SOURCES;DEPENDS;LABELS;NEEDS" ${ARGN})
  list(GET ARG_SOURCES 0 file)
  if(ARG_ALONE)
    set(program tst_${name})
    set(suite)
    dsmsg_test_program(${program})
    dsmsg_merge(${program} BATCH 1)
  else()
    file(RELATIVE_PATH folder ${CMAKE_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR})
    string(REPLACE "/" "_" program suites_${folder})
    cmake_path(GET file STEM suite)
    string(REGEX REPLACE "^tst_" "" suite ${suite})
    if(NOT TARGET ${program})
      dsmsg_test_program(${program} SOURCES ${CMAKE_SOURCE_DIR}/tests/support/Suites.cpp)
      dsmsg_merge(${program} BATCH 8) # more of them use the same names, for helpers of their own
    endif()
    if(ARG_APART)
      set_source_files_properties(${file} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endif()
  target_sources(${program} PRIVATE ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_DEPENDS})
  dsmsg_suite(${name} COMMAND ${program} ${suite} NEEDS ${program} ${ARG_NEEDS} TIMEOUT ${ARG_TIMEOUT} LABELS ${ARG_LABELS})
endfunction()

# dsmsg_script_suite(<name> COMMAND ... [as dsmsg_suite]): a suite in Python or JavaScript on real nodes (tests/support).
function(dsmsg_script_suite name)
  set(modules tests/support/python core/client/python tests/client/python tests/teams tests/requests tests/webhooks tests)
  list(TRANSFORM modules PREPEND ${CMAKE_SOURCE_DIR}/)
  list(JOIN modules : modules)
  dsmsg_suite(${name} ${ARGN} NEEDS dsmsg dsmsg-node LABELS cluster
    ENVIRONMENT PYTHONPATH=${modules} DSMSG_PROGRAMS=${dsmsg_programs} DSMSG_PYTHON=${DSMSG_PYTHON}
      DSMSG_GENERATOR=${CMAKE_SOURCE_DIR}/build/generator DSMSG_SENDERS=${CMAKE_SOURCE_DIR}/build/senders
      DSMSG_NODES= DSMSG_CA= DSMSG_TOKEN= XDG_CONFIG_HOME=/nonexistent)
endfunction()

# dsmsg_python_suites(<prefix> [as dsmsg_suite]): a suite <prefix>_<subject> for each test_<subject>.py of the folder.
function(dsmsg_python_suites prefix)
  file(GLOB files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} test_*.py)
  foreach(file IN LISTS files)
    string(REGEX REPLACE "^test_(.*)\\.py$" "\\1" subject ${file})
    dsmsg_script_suite(${prefix}_${subject} COMMAND ${DSMSG_PYTHON} -m unittest -v test_${subject} ${ARGN})
  endforeach()
endfunction()

# dsmsg_skipped_test(<name> <reason>): stands for tests that this machine cannot run, so that ctest and test.sh list them as skipped.
function(dsmsg_skipped_test name reason)
  dsmsg_suite(${name} COMMAND ${CMAKE_COMMAND} -E echo "Left out: ${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "Left out")
endfunction()

# dsmsg_busy_tests(<name> ...): they compute or compile all the time. One after another, from the start, they use the processor time
# that the others leave while they wait.
function(dsmsg_busy_tests)
  set_tests_properties(${ARGN} PROPERTIES RESOURCE_LOCK processors COST 1000)
endfunction()
