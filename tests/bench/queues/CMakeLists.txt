# SPDX-License-Identifier: GPL-3.0-or-later
#
# The loads of tests/bench/table.sh, which builds them.
add_library(queue_shift STATIC EXCLUDE_FROM_ALL shift.cpp shift.h)
target_link_libraries(queue_shift PUBLIC bench_figures)
foreach(system IN ITEMS dsmsg nats rabbitmq)
  add_executable(queue_${system} EXCLUDE_FROM_ALL ${system}.cpp)
  target_link_libraries(queue_${system} PRIVATE queue_shift)
endforeach()
target_link_libraries(queue_nats PRIVATE bench_nats)
target_link_libraries(queue_rabbitmq PRIVATE bench_rabbitmq)
