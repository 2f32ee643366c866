# SPDX-License-Identifier: GPL-3.0-or-later
#
# The layers in the order of docs/ARCHITECTURE.md: each may use those above it that it names.
add_subdirectory(base)
add_subdirectory(raft)
add_subdirectory(signing)
add_subdirectory(messaging)
add_subdirectory(timesync)
add_subdirectory(replica)
add_subdirectory(storage)
add_subdirectory(net)
add_subdirectory(node)
add_subdirectory(front)
add_subdirectory(http)
add_subdirectory(mqtt)
add_subdirectory(api)
add_subdirectory(server)
add_subdirectory(client)
