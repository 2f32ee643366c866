# SPDX-License-Identifier: GPL-3.0-or-later
#
# What the loads beside other systems share. compare.sh and table.sh build them: they need packages that nothing else does.
add_library(bench_figures STATIC EXCLUDE_FROM_ALL figures.cpp figures.h)
target_link_libraries(bench_figures PUBLIC dsmsg_compile)
foreach(system IN ITEMS nats rabbitmq)
  add_library(bench_${system} STATIC EXCLUDE_FROM_ALL ${system}.cpp ${system}.h)
  target_link_libraries(bench_${system} PUBLIC bench_figures ${system})
endforeach()
