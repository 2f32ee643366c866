# SPDX-License-Identifier: GPL-3.0-or-later
#
# Warnings, sanitizers, ccache and precompiled headers, in one place for every target.

include(DsmsgMerge)

find_program(DSMSG_CCACHE ccache)
if(DSMSG_CCACHE)
  # With a base directory every clone has the same commands, and so the same objects. Precompiled headers need the first two
  # kinds of sloppiness; without the third, each value of LANG or LC_ALL has its own objects. In depend mode a miss costs no run of the
  # preprocessor.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1
    CCACHE_SLOPPINESS=pch_defines,time_macros,locale ${DSMSG_CCACHE})
endif()

add_library(dsmsg_compile INTERFACE)
target_include_directories(dsmsg_compile INTERFACE ${CMAKE_SOURCE_DIR})
target_compile_definitions(dsmsg_compile INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING QT_NO_FOREACH QT_NO_KEYWORDS
  DSMSG_VERSION="${PROJECT_VERSION}")
target_compile_options(dsmsg_compile INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wnon-virtual-dtor -Wold-style-cast
  -Woverloaded-virtual -Wformat=2 -Wimplicit-fallthrough -Werror=return-type
  $<$<CXX_COMPILER_ID:GNU>:-Wshadow=local -Wduplicated-cond -Wlogical-op -fpch-preprocess>
  "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
# Clang warns of a deprecated function inside std::stable_sort of GCC 12.
target_compile_options(dsmsg_compile INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)

# Qt asks for -fPIC, with which a call of an exported function could not be inlined, even within one source.
target_compile_options(dsmsg_compile INTERFACE -fno-semantic-interposition)

# Replicas and seeds must give the same results on every processor. On ARM64 a char is unsigned, and the compiler fuses a multiplication
# with an addition, which rounds once instead of twice. The notes about a change of the ABI in GCC 10 concern nothing here.
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  target_compile_options(dsmsg_compile INTERFACE -fsigned-char -ffp-contract=off -Wno-psabi)
endif()

# Nothing throws across a layer, and the code that would clean up after it takes a sixth of the compiler's time. A target that catches
# has the property DSMSG_EXCEPTIONS, a single source dsmsg_with_exceptions(). Neither can use precompiled headers.
target_compile_options(dsmsg_compile INTERFACE $<$<NOT:$<BOOL:$<TARGET_PROPERTY:DSMSG_EXCEPTIONS>>>:-fno-exceptions>)
function(dsmsg_with_exceptions)
  set_source_files_properties(${ARGN} PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

option(DSMSG_QUICK_BUILD "Optimise only what a message passes through, and only as far as it gains" OFF)
if(DSMSG_QUICK_BUILD)
  # The parts of -O2 that this code gains from. The others take a fifth of the compiler's time (tests/budget counts the result).
  add_compile_options(-O1 "$<$<CXX_COMPILER_ID:GNU>:-finline-small-functions;-findirect-inlining;-fstrict-aliasing;-foptimize-strlen>")
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>) # below -O2 it suspects every std::optional
  add_compile_options("$<$<CXX_COMPILER_ID:GNU>:-fno-tree-pta;-fno-ipa-modref>") # analyses of -O1 that cost more than they bring
  # Without them it takes a long std::string for a short one. The preset package has these warnings.
  add_compile_options("$<$<CXX_COMPILER_ID:GNU>:-Wno-array-bounds;-Wno-stringop-overread;-Wno-stringop-overflow>")
  # GCC 16 makes a fifth more code than GCC 12, by inlining. With this limit it inlines only the calls that gain most. The limit is for
  # all targets, because a unit takes it from its precompiled headers.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 16)
    add_compile_options(--param=inline-unit-growth=10)
  endif()
  # The returns of a function share the code that destroys its locals. That saves 2 % of a layer's code, and takes no measurable time.
  set(dsmsg_layer_options $<$<CXX_COMPILER_ID:GNU>:-fcrossjumping>)
  set(dsmsg_cold_options -Og $<$<CXX_COMPILER_ID:GNU>:--param=early-inlining-insns=0>)
endif()

# dsmsg_cold(<target> ...): no message passes through their code, so DSMSG_QUICK_BUILD hardly optimises it.
function(dsmsg_cold)
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE ${dsmsg_cold_options})
  endforeach()
endfunction()

# dsmsg_link_first(<program> <library> ...): of an inline function that several objects have, the linker takes the first. So the
# optimised objects of these libraries come before all cold ones. The program's own sources must be optimised, too.
function(dsmsg_link_first program)
  foreach(library IN LISTS ARGN)
    target_link_libraries(${program} PRIVATE $<FILTER:$<TARGET_OBJECTS:${library}>,EXCLUDE,_cold_>)
  endforeach()
endfunction()

# Lines are what a profile and a stack trace need of debug information; the rest of it is a quarter of the time that the
# compiler takes.
target_compile_options(dsmsg_compile INTERFACE $<$<CONFIG:RelWithDebInfo>:-g1>)

# GCC looks for memory to give back from 128 MB on, which takes a twentieth of its time and saves a fifth of the memory.
target_compile_options(dsmsg_compile INTERFACE $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=2000000>)

# It links in half the time that ld.bfd takes. Debian 13 has no gold by default. Cross compilers may lack it, too.
find_program(DSMSG_GOLD ld.gold)
if(DSMSG_GOLD AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND NOT DSMSG_SANITIZE AND NOT DSMSG_FUZZ)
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

# dsmsg_precompiled(<target> HEADERS ... DEPENDS ...): headers compiled once for all targets that reuse them. These must have the same
# options, but for the level of optimisation above 0.
function(dsmsg_precompiled target)
  cmake_parse_arguments(ARG "" "" "HEADERS;DEPENDS" ${ARGN})
  set(source ${CMAKE_BINARY_DIR}/${target}.cpp)
  file(CONFIGURE OUTPUT ${source} CONTENT "")
  add_library(${target} STATIC EXCLUDE_FROM_ALL ${source})
  set_target_properties(${target} PROPERTIES AUTOMOC OFF)
  target_link_libraries(${target} PRIVATE dsmsg_compile ${ARG_DEPENDS})
  target_precompile_headers(${target} PRIVATE ${ARG_HEADERS})
endfunction()

# dsmsg_reuse_headers(<target> <precompiled>): where a preset disables precompiled headers, CMake would warn about each such target.
function(dsmsg_reuse_headers target precompiled)
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM ${precompiled})
  endif()
endfunction()

set(dsmsg_headers
  <algorithm> <array> <atomic> <chrono> <cstdint> <deque> <functional> <map> <memory> <optional> <ranges> <set> <span>
  <string> <string_view> <unordered_map> <utility> <variant> <vector> <QByteArray> <QObject> <QString>)

# dsmsg_layer(<name> [WITHOUT_MOC] [WITH_EXCEPTIONS] [HEADERS precompiled] SOURCES ... [COLD ...] [APART ...] DEPENDS ...): one layer of
# docs/ARCHITECTURE.md as a static library `dsmsg_<name>`. Layers are linked only to what the design lets them include, so that a
# forbidden include does not link. WITHOUT_MOC: it has no Q_OBJECT. COLD: further sources, which no message passes through.
function(dsmsg_layer name)
  cmake_parse_arguments(ARG "WITHOUT_MOC;WITH_EXCEPTIONS" "HEADERS" "SOURCES;COLD;APART;DEPENDS" ${ARGN})
  add_library(dsmsg_${name} STATIC ${ARG_SOURCES})
  if(ARG_WITHOUT_MOC)
    set_target_properties(dsmsg_${name} PROPERTIES AUTOMOC OFF)
  endif()
  target_compile_options(dsmsg_${name} PRIVATE ${dsmsg_layer_options})
  dsmsg_merge(dsmsg_${name} COLD ${ARG_COLD} APART ${ARG_APART})
  if(ARG_WITH_EXCEPTIONS)
    set_target_properties(dsmsg_${name} PROPERTIES DSMSG_EXCEPTIONS ON)
  elseif(ARG_HEADERS)
    dsmsg_reuse_headers(dsmsg_${name} ${ARG_HEADERS})
  else()
    dsmsg_reuse_headers(dsmsg_${name} dsmsg_precompiled)
  endif()
  target_link_libraries(dsmsg_${name} PUBLIC dsmsg_compile ${ARG_DEPENDS})
endfunction()
