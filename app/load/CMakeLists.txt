# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sending many messages: when each is due, and how many are in flight. Shared by `dsmsg bench`, `dsmsg soak`, `dsmsg send` and the monitor.
add_library(dsmsg_load STATIC Generator.cpp Generator.h Pacer.cpp Pacer.h Sender.cpp Sender.h Transport.cpp Transport.h)
set_target_properties(dsmsg_load PROPERTIES AUTOMOC OFF)
dsmsg_reuse_headers(dsmsg_load dsmsg_precompiled)
dsmsg_merge(dsmsg_load)
target_link_libraries(dsmsg_load PUBLIC dsmsg_compile dsmsg_client dsmsg_base)
