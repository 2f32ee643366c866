# SPDX-License-Identifier: GPL-3.0-or-later

add_library(dsmsg_test_paths STATIC Paths.cpp Paths.h)
set_target_properties(dsmsg_test_paths PROPERTIES AUTOMOC OFF)
target_compile_definitions(dsmsg_test_paths PRIVATE DSMSG_SOURCE_DIR="${CMAKE_SOURCE_DIR}" DSMSG_BUILD_DIR="${CMAKE_BINARY_DIR}"
  DSMSG_PROGRAMS_DIR="${dsmsg_programs}")
target_link_libraries(dsmsg_test_paths PUBLIC dsmsg_compile Qt6::Core)

dsmsg_test_support(dsmsg_test_ws SOURCES WsClient.cpp WsClient.h DEPENDS Qt6::Core Qt6::Network Qt6::Test Qt6::WebSockets)
dsmsg_test_support(dsmsg_metrics_check SOURCES MetricsCheck.cpp MetricsCheck.h DEPENDS Qt6::Core)
