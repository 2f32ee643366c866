# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 3.25...4.4)
project(dsmsg VERSION 1.2.0 LANGUAGES CXX
  DESCRIPTION "A fault-tolerant distributed messaging system")

if(NOT PROJECT_IS_TOP_LEVEL OR DSMSG_CLIENT_ONLY)
  include(core/client/Alone.cmake)
  return()
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and scanning reads every source once more
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # nothing that moc reads is generated, so no layer waits until those below it are built
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

option(DSMSG_MONITOR "Build the desktop application, too; without it only the suites of core" ON)
option(DSMSG_BRIDGE "Build dsmsg-bridge, too; DSMSG_MONITOR implies it. Without both, neither tests nor packages" ON)
option(DSMSG_CLIENT_ONLY "Build the C++ client library and nothing else, which needs only Qt" OFF)
option(DSMSG_FUZZ "Build the fuzzers of tests/fuzz, with clang, and nothing else" OFF)
set(DSMSG_SANITIZE "" CACHE STRING "Sanitizers, comma separated, as -fsanitize takes them")

if(DSMSG_FUZZ)
  set(CMAKE_AUTOMOC OFF)
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/packaging/cmake)
include(DsmsgCompile)
include(DsmsgDependencies)
include(DsmsgQml)
include(DsmsgTest)

if(DSMSG_FUZZ)
  add_subdirectory(tests/fuzz)
  return()
endif()

include(CTest)
add_subdirectory(core)
add_subdirectory(app)
if(DSMSG_MONITOR)
  add_subdirectory(qml)
elseif(NOT DSMSG_BRIDGE)
  return()
endif()
include(DsmsgInstall)
include(DsmsgPackages)
add_subdirectory(packaging/portable)
if(BUILD_TESTING)
  add_subdirectory(tests)
endif()
