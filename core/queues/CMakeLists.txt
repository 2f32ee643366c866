# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(queues WITHOUT_MOC
  SOURCES DecidedBatch.h JobTypes.h QueueQueries.h QueueRequests.h QueueRights.cpp QueueRights.h QueueTraits.h
          dispatch/Attendance.cpp dispatch/Attendance.h
          dispatch/Changes.cpp dispatch/Changes.h dispatch/Decision.cpp dispatch/Decision.h dispatch/FollowUps.cpp
          dispatch/FollowUps.h dispatch/JobLookup.cpp dispatch/JobPicker.cpp dispatch/JobPicker.h dispatch/JobTerms.h
          dispatch/JobPages.cpp dispatch/LeaseClock.cpp dispatch/LeaseClock.h dispatch/OpenBatch.cpp dispatch/OpenBatch.h dispatch/QueueDispatcher.cpp
          dispatch/Leavers.cpp dispatch/Leavers.h
          dispatch/QueueDispatcher.h dispatch/QueueInspector.cpp dispatch/QueueInspector.h dispatch/QueueKind.h dispatch/RemovalGuard.cpp
          dispatch/RemovalGuard.h dispatch/Replays.cpp dispatch/Replays.h dispatch/Retiming.cpp dispatch/Retiming.h
          dispatch/RunningLeases.cpp dispatch/RunningLeases.h dispatch/ScheduleTicks.h dispatch/Scheduler.cpp dispatch/Scheduler.h
          dispatch/Settlements.cpp dispatch/Settlements.h dispatch/StateView.h dispatch/Sweeps.cpp dispatch/Sweeps.h dispatch/Takes.cpp
          dispatch/Takes.h dispatch/Transitions.h dispatch/UnusedQueues.cpp dispatch/UnusedQueues.h dispatch/Wakeups.cpp dispatch/Wakeups.h
          dispatch/TickGate.cpp dispatch/TickGate.h
          dispatch/compat/LegacyLines.cpp dispatch/compat/LegacyLines.h
          dispatch/kinds/EndpointChanges.cpp dispatch/kinds/EndpointChanges.h dispatch/kinds/EndpointKind.cpp dispatch/kinds/EndpointKind.h
          dispatch/kinds/EndpointCeilings.cpp dispatch/kinds/EndpointCeilings.h
          dispatch/kinds/DelivererShares.cpp dispatch/kinds/DelivererShares.h
          dispatch/kinds/EndpointLine.h dispatch/kinds/EndpointPool.cpp dispatch/kinds/EndpointPool.h dispatch/kinds/Listing.cpp
          dispatch/kinds/EndpointNews.cpp dispatch/kinds/EndpointNews.h
          dispatch/kinds/Listing.h dispatch/kinds/PlainKind.cpp dispatch/kinds/PlainKind.h dispatch/kinds/QueueKinds.h
          dispatch/kinds/ShareKind.h
          state/DoneTimes.cpp state/DoneTimes.h state/JobHistories.cpp state/JobHistories.h state/JobIndex.cpp state/JobIndex.h
          state/JobIndexLists.cpp state/JobIndexQueues.cpp state/JobLedger.cpp state/JobLedger.h state/JobOptionTable.cpp
          state/JobOptionTable.h state/QueueHead.cpp state/QueueHead.h state/QueueLimits.h state/QueueRows.cpp state/QueueRows.h
          state/JobOutcomes.cpp state/JobTallies.cpp state/JobTallies.h state/OwnerLedger.cpp state/OwnerLedger.h
          state/QueueState.cpp state/QueueState.h state/QueueUpkeep.cpp state/ScheduleTable.cpp state/ScheduleTable.h state/UniqueJobs.cpp
          dispatch/GroupLimits.cpp dispatch/GroupLimits.h dispatch/Linker.cpp dispatch/Linker.h dispatch/Relatives.cpp dispatch/Relatives.h
          state/AwaitingJobs.cpp state/GroupGates.cpp state/GroupGates.h state/GroupTable.cpp state/GroupTable.h state/JobGraph.cpp
          state/JobGraph.h state/Starts.cpp state/Starts.h Linking.h
          state/compat/LegacyQueues.cpp state/compat/LegacyQueues.h
          dispatch/JobSearch.cpp dispatch/JobSearch.h dispatch/QueueFigures.cpp
          dispatch/QueueRemoval.cpp dispatch/QueueRemoval.h state/JobEnds.cpp state/PurgeTable.cpp state/PurgeTable.h
          DecidedBatch.cpp OutputParts.cpp OutputParts.h
          Flow.h state/FlowJobs.cpp state/FlowJobs.h state/FlowTable.cpp state/FlowTable.h state/StagedOutputs.cpp state/StagedOutputs.h
          dispatch/Enrolment.cpp dispatch/Enrolment.h dispatch/FlowChanges.cpp dispatch/FlowChanges.h dispatch/FlowReports.cpp
          dispatch/FlowReports.h
          dispatch/LargeOutputs.cpp dispatch/LargeOutputs.h dispatch/Revivals.cpp dispatch/Revivals.h
          state/FormerConsumers.cpp state/FormerConsumers.h
  DEPENDS dsmsg_base dsmsg_messaging)
