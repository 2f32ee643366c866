# SPDX-License-Identifier: GPL-3.0-or-later
#
# The shipped simulator. Its parts live in tests/support/sim, which is added here because app/ comes before tests/
# and is built without them too.
if(NOT TARGET dsmsg_sim)
  add_subdirectory(${CMAKE_SOURCE_DIR}/tests/support/sim ${CMAKE_BINARY_DIR}/tests/support/sim)
endif()
add_executable(dsmsg-sim main.cpp Arguments.cpp Arguments.h Campaign.cpp Campaign.h)
target_link_libraries(dsmsg-sim PRIVATE dsmsg_sim)
target_precompile_headers(dsmsg-sim REUSE_FROM dsmsg_precompiled)
dsmsg_merge(dsmsg-sim)
set_target_properties(dsmsg-sim PROPERTIES AUTOMOC OFF)
