# SPDX-License-Identifier: GPL-3.0-or-later
#
# Programs that measure; none of them is a test.
add_executable(push_latency push_latency.cpp)
target_link_libraries(push_latency PRIVATE dsmsg_compile)

add_subdirectory(shared)
add_subdirectory(queues)
add_subdirectory(sending)
add_subdirectory(mqtt)
add_subdirectory(day)
