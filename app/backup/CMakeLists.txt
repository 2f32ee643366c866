# SPDX-License-Identifier: GPL-3.0-or-later
#
# Reading a backup from a running cluster into a file. Shared by `dsmsg backup` and the monitor.
add_library(dsmsg_backup STATIC Download.cpp Download.h Mounts.cpp Mounts.h)
set_target_properties(dsmsg_backup PROPERTIES AUTOMOC OFF)
dsmsg_reuse_headers(dsmsg_backup dsmsg_precompiled)
dsmsg_merge(dsmsg_backup)
dsmsg_cold(dsmsg_backup)
target_link_libraries(dsmsg_backup PUBLIC dsmsg_compile dsmsg_client dsmsg_storage)
