# SPDX-License-Identifier: GPL-3.0-or-later
#
# All but main() is a library, for the torture's node that lies (tests/torture).
add_library(dsmsg_node_program STATIC
  ConfigFile.cpp ConfigFile.h DirectoryOwner.cpp DirectoryOwner.h
  NodeCommandLine.cpp NodeCommandLine.h OptionTable.cpp OptionTable.h OptionValues.cpp OptionValues.h
  ServiceManager.cpp ServiceManager.h StartObstacles.cpp StartObstacles.h TlsChecks.cpp TlsChecks.h)
dsmsg_reuse_headers(dsmsg_node_program dsmsg_precompiled_gateway)
dsmsg_merge(dsmsg_node_program)
dsmsg_cold(dsmsg_node_program)
dsmsg_with_exceptions(ConfigFile.cpp)
target_link_libraries(dsmsg_node_program PUBLIC
  dsmsg_compile dsmsg_server dsmsg_program PkgConfig::tomlplusplus PkgConfig::libsystemd)

add_executable(dsmsg-node main.cpp)
dsmsg_reuse_headers(dsmsg-node dsmsg_precompiled_gateway)
dsmsg_link_first(dsmsg-node dsmsg_raft dsmsg_messaging dsmsg_queues dsmsg_state dsmsg_replica dsmsg_storage dsmsg_net dsmsg_node dsmsg_front dsmsg_http dsmsg_mqtt
  dsmsg_api)
target_link_libraries(dsmsg-node PRIVATE dsmsg_node_program)
