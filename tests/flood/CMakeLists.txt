# SPDX-License-Identifier: GPL-3.0-or-later
#
# Crowds at the door: seconds here, a minute of each by hand (dsmsg-flood --help).
dsmsg_test_support(dsmsg_flood OPTIMISED
  SOURCES Crowd.cpp Crowd.h Regulars.cpp Regulars.h Siege.cpp Siege.h SiegedCluster.cpp SiegedCluster.h
  DEPENDS dsmsg_process_cluster dsmsg_bench)
add_executable(dsmsg-flood main.cpp)
dsmsg_reuse_headers(dsmsg-flood dsmsg_precompiled)
target_link_libraries(dsmsg-flood PRIVATE dsmsg_flood)
dsmsg_test(flood SOURCES tst_flood.cpp DEPENDS dsmsg_flood LABELS cluster)
set_tests_properties(flood PROPERTIES RUN_SERIAL TRUE) # it compares rates
