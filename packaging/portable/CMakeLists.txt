# SPDX-License-Identifier: GPL-3.0-or-later
#
# What makes the programs run on any Linux, with the libraries that they were built with. pack.sh puts it together.

add_executable(dsmsg_launcher EXCLUDE_FROM_ALL Launcher.cpp)
target_link_options(dsmsg_launcher PRIVATE -static -no-pie -Wl,--gc-sections)
add_library(dsmsg_fence MODULE EXCLUDE_FROM_ALL Fence.cpp)
target_compile_options(dsmsg_fence PRIVATE -ffreestanding -fno-stack-protector)
target_link_options(dsmsg_fence PRIVATE -nostdlib -Wl,--no-undefined)
add_library(dsmsg_surroundings MODULE EXCLUDE_FROM_ALL Surroundings.cpp)
target_link_options(dsmsg_surroundings PRIVATE -Wl,--no-undefined)

foreach(part launcher fence surroundings)
  set_target_properties(dsmsg_${part} PROPERTIES AUTOMOC OFF PREFIX "" OUTPUT_NAME ${part} RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
  # Only its options: it may link Qt.
  target_compile_options(dsmsg_${part} PRIVATE $<TARGET_PROPERTY:dsmsg_compile,INTERFACE_COMPILE_OPTIONS>)
endforeach()
add_custom_target(dsmsg_portable DEPENDS dsmsg_launcher dsmsg_fence dsmsg_surroundings)
