# SPDX-License-Identifier: GPL-3.0-or-later
#
# A load, and what a cluster made of it: shared by `dsmsg soak` and the monitor's fault lab, and a library of its own so that its
# tests can show that the verdict is able to fail.
add_library(dsmsg_soak STATIC Load.cpp Load.h Verifier.cpp Verifier.h)
dsmsg_reuse_headers(dsmsg_soak dsmsg_precompiled)
dsmsg_merge(dsmsg_soak)
dsmsg_cold(dsmsg_soak)
target_link_libraries(dsmsg_soak PUBLIC dsmsg_compile dsmsg_load)
