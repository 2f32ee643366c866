# SPDX-License-Identifier: GPL-3.0-or-later

dsmsg_test_support(dsmsg_memory_store SOURCES MemoryReader.cpp MemoryRemnants.cpp MemoryStore.cpp MemoryStore.h DEPENDS dsmsg_base dsmsg_messaging)

dsmsg_test_support(dsmsg_test_ws SOURCES WsClient.cpp WsClient.h DEPENDS Qt6::Core Qt6::Network Qt6::Test Qt6::WebSockets)
dsmsg_test_support(dsmsg_metrics_check SOURCES MetricsCheck.cpp MetricsCheck.h DEPENDS Qt6::Core)
add_subdirectory(disk)
