# SPDX-License-Identifier: GPL-3.0-or-later
#
# The loads of tests/bench/compare.sh, which builds them. That of dsmsg is `dsmsg bench`.
add_library(send_flight STATIC EXCLUDE_FROM_ALL flight.cpp flight.h)
target_link_libraries(send_flight PUBLIC bench_figures)
foreach(system IN ITEMS nats rabbitmq)
  add_executable(send_${system} EXCLUDE_FROM_ALL ${system}.cpp)
  target_link_libraries(send_${system} PRIVATE send_flight)
endforeach()
target_link_libraries(send_nats PRIVATE bench_nats)
target_link_libraries(send_rabbitmq PRIVATE bench_rabbitmq)

add_executable(send_parts EXCLUDE_FROM_ALL parts.cpp)
target_link_libraries(send_parts PRIVATE bench_figures)
