# SPDX-License-Identifier: GPL-3.0-or-later

if(NOT DSMSG_MONITOR)
  foreach(folder support base raft signing messaging timesync storage net replica node http client sim mqtt)
    add_subdirectory(${folder})
  endforeach()
  return()
endif()

foreach(folder support base program raft signing messaging timesync storage net replica node http client drafts load sim cluster bridge monitor torture requests api limits room teams init webhooks mqtt upgrade remedies kubernetes flood fuzz bench docs ui packaging)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

# Sources that only other projects and presets compile. clang-tidy gets their commands from this.
file(GLOB examples CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/examples/*/*.cpp)
add_library(dsmsg_elsewhere OBJECT EXCLUDE_FROM_ALL ${examples} fuzz/FuzzerEntry.cpp fuzz/write_seeds.cpp)
set_target_properties(dsmsg_elsewhere PROPERTIES AUTOMOC OFF)
target_compile_definitions(dsmsg_elsewhere PRIVATE DSMSG_FUZZ_TARGET=command)
target_include_directories(dsmsg_elsewhere PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(dsmsg_elsewhere PRIVATE dsmsg::Client)
