# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_test_support(dsmsg_clock_lab OPTIMISED SOURCES ClockLab.cpp ClockLab.h DEPENDS dsmsg_timesync)
foreach(subject interval drift local_clock sample_window peer_clock cluster_clock cluster_bounds correction proven_time)
  dsmsg_test(time_${subject} SOURCES tst_${subject}.cpp DEPENDS dsmsg_clock_lab)
endforeach()
