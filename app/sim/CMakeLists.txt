# SPDX-License-Identifier: GPL-3.0-or-later
#
# The simulator. Tests use its parts, too.

# dsmsg_sim_part(<target> SOURCES ... DEPENDS ...): optimised, because it runs thousands of simulated seconds.
function(dsmsg_sim_part target)
  dsmsg_test_support(${target} OPTIMISED ${ARGN})
  set_target_properties(${target} PROPERTIES AUTOMOC OFF)
endfunction()

# The state of a node in memory, without SQLite.
dsmsg_sim_part(dsmsg_memory_store
  SOURCES memory/MemoryReader.cpp memory/MemoryTombstones.cpp memory/MemoryStore.cpp memory/MemoryStore.h
  DEPENDS dsmsg_base dsmsg_messaging dsmsg_state)

# A machine's disk in memory, below core/storage.
dsmsg_sim_part(dsmsg_disk
  SOURCES disk/Disk.cpp disk/Disk.h disk/DiskCalls.cpp disk/DiskCalls.h disk/DiskFile.cpp disk/DiskFile.h disk/DiskLocks.cpp
          disk/DiskLocks.h disk/DiskMount.cpp disk/DiskMount.h disk/DiskVfs.cpp disk/DiskVfs.h disk/NodeStorage.cpp disk/NodeStorage.h
  DEPENDS dsmsg_storage)

dsmsg_sim_part(dsmsg_sim
  SOURCES world/Administrator.cpp world/Administrator.h world/Client.cpp world/Client.h world/Consumer.cpp world/Consumer.h
          world/Coverage.cpp world/Coverage.h world/Describe.cpp world/Describe.h world/Devices.cpp world/Devices.h world/EdgeTimes.cpp
          world/EdgeTimes.h world/EventQueue.cpp world/EventQueue.h world/FaultPlan.cpp world/FaultPlan.h world/Faults.cpp
          world/FaultsOfClocks.cpp world/FaultsOfLinks.cpp
          world/FaultsOfData.cpp world/Judge.cpp world/Judge.h world/Lab.h world/PeerLinks.cpp world/PeerLinks.h world/QueueCaller.cpp
          world/QueueCaller.h world/QueueManager.cpp world/QueueManager.h world/QueueViews.cpp world/QueueViews.h
          world/ReadingClient.cpp world/ReadingClient.h world/RetentionClient.cpp world/RetentionClient.h world/SetBack.cpp
          world/GraphDrafts.cpp world/GraphDrafts.h world/GraphSender.cpp world/GraphSender.h world/GroupManager.cpp world/GroupManager.h
          world/FlowOperator.cpp world/FlowOperator.h world/RoomOperator.cpp world/RoomOperator.h
          world/SimClock.cpp world/SimClock.h world/SimDisk.cpp world/SimDisk.h world/SimNetwork.cpp world/SimNetwork.h world/SimNode.cpp
          world/SimNode.h world/SimClients.cpp world/SimPorts.cpp world/SimProcess.cpp world/SimProcess.h world/SimTime.cpp
          world/SimWatch.cpp world/SimState.cpp world/SimState.h world/StoredLog.cpp world/StoredLog.h world/Stranger.cpp world/Stranger.h
          world/Text.h world/TokenKeeper.cpp world/TokenKeeper.h world/Trace.cpp world/Trace.h world/TwinStore.cpp world/TwinStore.h
          world/View.cpp world/View.h world/JobWorker.cpp world/JobWorker.h world/World.cpp world/World.h world/WorldTransport.cpp
          checkers/Applicable.h checkers/Bounds.cpp checkers/Bounds.h checkers/Checker.h checkers/Clocks.cpp checkers/Clocks.h
          checkers/Configurations.cpp checkers/Configurations.h checkers/CommittedLog.cpp checkers/CommittedLog.h checkers/Delivery.cpp
          checkers/Delivery.h checkers/Durability.cpp checkers/Durability.h checkers/Elections.cpp checkers/Elections.h
          checkers/IdConflicts.cpp checkers/IdConflicts.h checkers/Inboxes.cpp checkers/Inboxes.h checkers/JobAttempts.cpp checkers/JobAttempts.h
          checkers/JobChecker.cpp
          checkers/JobChecker.h checkers/JobCounts.cpp checkers/JobCounts.h checkers/JobLimits.cpp checkers/JobLimits.h
          checkers/JobModel.cpp checkers/JobModel.h checkers/JobOrder.cpp checkers/JobOrder.h checkers/Jobs.cpp checkers/Jobs.h
          checkers/Foresight.cpp checkers/Foresight.h checkers/KnownTokens.cpp checkers/KnownTokens.h checkers/Linearizability.cpp
          checkers/Linearizability.h checkers/Logs.cpp checkers/Logs.h checkers/Removals.cpp checkers/Removals.h checkers/Rights.cpp
          checkers/Rights.h checkers/SessionModel.cpp checkers/SessionModel.h checkers/Snapshots.cpp checkers/Snapshots.h
          checkers/GraphModel.cpp checkers/GraphModel.h checkers/GroupModel.cpp checkers/GroupModel.h checkers/JobGraphs.cpp
          checkers/JobGraphs.h checkers/JobGroups.cpp checkers/JobGroups.h checkers/JobModelGraphs.cpp
          checkers/FlowModel.cpp checkers/FlowModel.h checkers/JobFlows.cpp checkers/JobFlows.h checkers/JobModelFlows.cpp
          checkers/RoomModel.cpp checkers/RoomModel.h checkers/RoomUse.h
          checkers/Ticks.cpp checkers/Ticks.h checkers/TokenHistory.cpp checkers/TokenHistory.h
  DEPENDS dsmsg_disk dsmsg_memory_store dsmsg_replica dsmsg_messaging dsmsg_state dsmsg_raft dsmsg_base)

add_executable(dsmsg-sim main.cpp Arguments.cpp Arguments.h Campaign.cpp Campaign.h)
target_link_libraries(dsmsg-sim PRIVATE dsmsg_sim)
dsmsg_reuse_headers(dsmsg-sim dsmsg_precompiled)
dsmsg_merge(dsmsg-sim)
set_target_properties(dsmsg-sim PROPERTIES AUTOMOC OFF)
