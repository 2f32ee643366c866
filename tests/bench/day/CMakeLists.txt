# SPDX-License-Identifier: GPL-3.0-or-later
#
# The loads of tests/bench/table.sh, which builds them.
add_library(day_load STATIC EXCLUDE_FROM_ALL day.cpp day.h)
target_link_libraries(day_load PUBLIC bench_figures)
foreach(system IN ITEMS dsmsg nats rabbitmq)
  add_executable(day_${system} EXCLUDE_FROM_ALL ${system}.cpp)
  target_link_libraries(day_${system} PRIVATE day_load)
endforeach()
target_link_libraries(day_nats PRIVATE bench_nats)
target_link_libraries(day_rabbitmq PRIVATE bench_rabbitmq)
