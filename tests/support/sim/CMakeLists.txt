# SPDX-License-Identifier: GPL-3.0-or-later
#
# The simulated world as a library: app/sim links it, tests/sim too.
if(NOT TARGET dsmsg_memory_store)
  add_subdirectory(${CMAKE_SOURCE_DIR}/tests/support ${CMAKE_BINARY_DIR}/tests/support)
endif()

dsmsg_test_support(dsmsg_sim OPTIMISED # thousands of simulated seconds
  SOURCES Administrator.cpp Administrator.h
          Client.cpp Client.h
          Consumer.cpp Consumer.h
          Coverage.cpp Coverage.h
          Describe.cpp Describe.h
          Devices.cpp Devices.h
          EdgeTimes.cpp EdgeTimes.h
          EventQueue.cpp EventQueue.h
          FaultPlan.cpp FaultPlan.h Faults.cpp FaultsOfData.cpp
          Judge.cpp Judge.h
          Lab.h
          PeerLinks.cpp PeerLinks.h
          QueueCaller.cpp QueueCaller.h
          QueueManager.cpp QueueManager.h
          QueueSights.cpp QueueSights.h
          ReadingClient.cpp ReadingClient.h
          RetentionClient.cpp RetentionClient.h
          SetBack.cpp
          SimClock.cpp SimClock.h
          SimDisk.cpp SimDisk.h
          SimNetwork.cpp SimNetwork.h
          SimNode.cpp SimNode.h
          SimClients.cpp SimPorts.cpp SimProcess.cpp SimProcess.h SimTime.cpp SimWatch.cpp
          SimState.cpp SimState.h
          StoredLog.cpp StoredLog.h
          Stranger.cpp Stranger.h
          Text.h
          TokenKeeper.cpp TokenKeeper.h
          Trace.cpp Trace.h
          TwinStore.cpp TwinStore.h
          View.cpp View.h
          JobWorker.cpp JobWorker.h
          World.cpp World.h WorldTransport.cpp
          checkers/Applicable.h
          checkers/Bounds.cpp checkers/Bounds.h
          checkers/Checker.h
          checkers/Clocks.cpp checkers/Clocks.h
          checkers/Configurations.cpp checkers/Configurations.h
          checkers/CommittedLog.cpp checkers/CommittedLog.h
          checkers/Delivery.cpp checkers/Delivery.h
          checkers/Durability.cpp checkers/Durability.h
          checkers/Elections.cpp checkers/Elections.h
          checkers/IdConflicts.cpp checkers/IdConflicts.h
          checkers/Inboxes.cpp checkers/Inboxes.h
          checkers/JobChecker.cpp checkers/JobChecker.h
          checkers/JobCounts.cpp checkers/JobCounts.h
          checkers/JobLimits.cpp checkers/JobLimits.h
          checkers/JobModel.cpp checkers/JobModel.h
          checkers/JobOrder.cpp checkers/JobOrder.h
          checkers/Jobs.cpp checkers/Jobs.h
          checkers/Foresight.cpp checkers/Foresight.h
          checkers/KnownTokens.cpp checkers/KnownTokens.h
          checkers/Linearizability.cpp checkers/Linearizability.h
          checkers/Logs.cpp checkers/Logs.h
          checkers/Removals.cpp checkers/Removals.h
          checkers/Rights.cpp checkers/Rights.h
          checkers/SessionModel.cpp checkers/SessionModel.h
          checkers/Snapshots.cpp checkers/Snapshots.h
          checkers/Ticks.cpp checkers/Ticks.h
          checkers/TokenHistory.cpp checkers/TokenHistory.h
  DEPENDS dsmsg_disk dsmsg_memory_store dsmsg_replica dsmsg_messaging dsmsg_raft dsmsg_base)
set_target_properties(dsmsg_sim PROPERTIES AUTOMOC OFF)
