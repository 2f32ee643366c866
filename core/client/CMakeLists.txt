# SPDX-License-Identifier: MIT
include(Library.cmake)
dsmsg_layer(client WITH_EXCEPTIONS SOURCES ${dsmsg_client_sources} DEPENDS dsmsg_client_base Qt6::Network)
