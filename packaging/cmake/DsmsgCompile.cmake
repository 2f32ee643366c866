# SPDX-License-Identifier: GPL-3.0-or-later
#
# Warnings, sanitizers, ccache and clang-tidy, in one place for every target.

find_program(DSMSG_CCACHE ccache)
if(DSMSG_CCACHE)
  # Precompiled headers need the sloppiness, or ccache never hits.
  set(CMAKE_CXX_COMPILER_LAUNCHER
    ${CMAKE_COMMAND} -E env CCACHE_SLOPPINESS=pch_defines,time_macros ${DSMSG_CCACHE})
endif()

add_library(dsmsg_compile INTERFACE)
target_include_directories(dsmsg_compile INTERFACE ${CMAKE_SOURCE_DIR})
target_compile_definitions(dsmsg_compile INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING QT_NO_FOREACH QT_NO_KEYWORDS
  DSMSG_VERSION="${PROJECT_VERSION}")
target_compile_options(dsmsg_compile INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Wold-style-cast
  -Woverloaded-virtual -Wformat=2 -Wimplicit-fallthrough -Werror=return-type
  $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local -Wduplicated-cond -Wlogical-op -fpch-preprocess>)

# Lines are what a profile and a stack trace need of debug information; the rest of it is a quarter of the time that the
# compiler takes.
target_compile_options(dsmsg_compile INTERFACE $<$<CONFIG:RelWithDebInfo>:-g1>)

# GCC looks for memory to give back from 128 MB on, which takes a twentieth of its time and saves a fifth of the memory.
target_compile_options(dsmsg_compile INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=2000000>)

# It links in half the time that ld.bfd takes. Debian 13 has no gold by default.
find_program(DSMSG_GOLD ld.gold)
if(DSMSG_GOLD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT DSMSG_SANITIZE)
  add_link_options(-fuse-ld=gold)
endif()

if(DSMSG_SANITIZE)
  # GCC's flow analysis takes the sanitizers' own checks for uses of uninitialised members of a std::variant.
  target_compile_options(dsmsg_compile INTERFACE
    -fsanitize=${DSMSG_SANITIZE} -fno-omit-frame-pointer -Wno-maybe-uninitialized)
  # A finding ends the program. Checks that cannot return also save the compiler two fifths of its time.
  target_compile_options(dsmsg_compile INTERFACE -fno-sanitize-recover=all)
  # With their checks, full debug information doubles the time of the compiler. These come before a target's own options.
  add_compile_options(-O1 -g1)
  target_link_options(dsmsg_compile INTERFACE -fsanitize=${DSMSG_SANITIZE})
endif()

if(DSMSG_TIDY)
  # From 16 on: earlier ones cannot compile the ranges of GCC 12's library.
  find_program(DSMSG_CLANG_TIDY NAMES clang-tidy-19 clang-tidy-18 clang-tidy-17 clang-tidy-16 clang-tidy REQUIRED)
  set(CMAKE_CXX_CLANG_TIDY ${DSMSG_CLANG_TIDY} --quiet)
  # Clang cannot read what GCC precompiled; and one build without finds the header that somebody forgot to include.
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# dsmsg_precompiled(<target> HEADERS ... DEPENDS ...): headers compiled once for all targets that reuse them. There is one set for
# libraries and one for programs, because GCC refuses a header that was precompiled with -fPIC where -fPIE is asked for.
function(dsmsg_precompiled target)
  cmake_parse_arguments(ARG "" "" "HEADERS;DEPENDS" ${ARGN})
  set(source ${CMAKE_BINARY_DIR}/${target}.cpp)
  file(CONFIGURE OUTPUT ${source} CONTENT "int main() { return 0; }\n")
  if(target MATCHES "program")
    add_executable(${target} ${source})
  else()
    add_library(${target} STATIC ${source})
  endif()
  set_target_properties(${target} PROPERTIES AUTOMOC OFF)
  target_link_libraries(${target} PRIVATE dsmsg_compile ${ARG_DEPENDS})
  target_precompile_headers(${target} PRIVATE ${ARG_HEADERS})
endfunction()

set(dsmsg_headers
  <algorithm> <array> <atomic> <chrono> <cstdint> <deque> <functional> <map> <memory> <optional> <ranges> <set> <span>
  <string> <string_view> <unordered_map> <utility> <variant> <vector> <QByteArray> <QObject> <QString>)

# dsmsg_merge(<target> [APART file ...]): compiles many sources as one. Most of the time that a file takes goes to what its headers
# instantiate, and that is done once for all. APART are sources that use a name which another one has for something else in its
# unnamed namespace.
set(DSMSG_BATCH 32 CACHE STRING
  "How many sources are compiled as one: 32 for the quickest full build, 8 for daily work, 1 finds an include that a neighbour had")
function(dsmsg_merge target)
  cmake_parse_arguments(ARG "" "" "APART" ${ARGN})
  # All but empty, because a source includes what moc makes of its header; to read the headers for it takes a second.
  set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp
    PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  if(DSMSG_BATCH GREATER 1 AND NOT DSMSG_TIDY)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${DSMSG_BATCH})
    set_source_files_properties(${ARG_APART} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    # It takes an unnamed namespace in an included source for one in a header.
    target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
  endif()
endfunction()

# dsmsg_layer(<name> [WITHOUT_MOC] SOURCES ... [APART ...] DEPENDS ...): one layer of docs/ARCHITECTURE.md as a static library `dsmsg_<name>`. Layers are
# linked only to what the design lets them include, so that a forbidden include does not link. WITHOUT_MOC: it has no Q_OBJECT.
function(dsmsg_layer name)
  cmake_parse_arguments(ARG "WITHOUT_MOC" "" "SOURCES;APART;DEPENDS" ${ARGN})
  add_library(dsmsg_${name} STATIC ${ARG_SOURCES})
  if(ARG_WITHOUT_MOC)
    set_target_properties(dsmsg_${name} PROPERTIES AUTOMOC OFF)
  endif()
  dsmsg_merge(dsmsg_${name} APART ${ARG_APART})
  target_precompile_headers(dsmsg_${name} REUSE_FROM dsmsg_precompiled)
  target_link_libraries(dsmsg_${name} PUBLIC dsmsg_compile ${ARG_DEPENDS})
endfunction()
