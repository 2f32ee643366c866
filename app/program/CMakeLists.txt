# SPDX-License-Identifier: GPL-3.0-or-later
#
# What every program of dsmsg does with its own process, whatever it is for.
add_library(dsmsg_program STATIC Episodes.cpp Episodes.h Logging.cpp Logging.h LogWriter.cpp LogWriter.h Printable.cpp Printable.h Process.cpp Process.h Signals.cpp Signals.h Sizes.h StateHome.cpp StateHome.h TomlText.cpp TomlText.h WebhookSecrets.cpp WebhookSecrets.h)
dsmsg_reuse_headers(dsmsg_program dsmsg_precompiled)
dsmsg_merge(dsmsg_program)
dsmsg_cold(dsmsg_program)
target_link_libraries(dsmsg_program PUBLIC dsmsg_compile dsmsg_base)
