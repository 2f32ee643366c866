# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(queues WITHOUT_MOC
  SOURCES DecidedBatch.h JobTypes.h QueueQueries.h QueueRequests.h
          dispatch/Attendance.h dispatch/JobLookup.cpp dispatch/JobPicker.cpp dispatch/JobPicker.h dispatch/JobTerms.h
          dispatch/LeaseClock.cpp dispatch/LeaseClock.h dispatch/QueueChanges.cpp dispatch/QueueDispatcher.cpp dispatch/QueueDispatcher.h
          dispatch/QueueFollowUps.cpp dispatch/QueueInspector.cpp dispatch/QueueInspector.h dispatch/QueueRetiming.cpp
          dispatch/QueueSchedules.cpp dispatch/QueueSettlements.cpp dispatch/QueueTakes.cpp dispatch/RemovalGuard.cpp
          dispatch/RemovalGuard.h dispatch/RunningLeases.cpp dispatch/RunningLeases.h dispatch/ScheduleTicks.h dispatch/StateView.h
          dispatch/compat/LegacyLines.cpp
          dispatch/kinds/EndpointChanges.cpp dispatch/kinds/EndpointLine.h dispatch/kinds/EndpointReplays.cpp
          dispatch/kinds/EndpointTakes.cpp
          state/DoneTimes.cpp state/DoneTimes.h state/JobHistories.cpp state/JobHistories.h state/JobIndex.cpp state/JobIndex.h
          state/JobIndexLists.cpp state/JobIndexQueues.cpp state/JobLedger.cpp state/JobLedger.h state/JobOptionTable.cpp
          state/JobOptionTable.h state/QueueLimits.h state/QueueRows.cpp state/QueueRows.h state/QueueState.cpp state/QueueState.h
          state/QueueUpkeep.cpp state/ScheduleTable.cpp state/ScheduleTable.h state/UniqueJobs.cpp
          state/compat/LegacyQueues.cpp state/compat/LegacyQueues.h
  DEPENDS dsmsg_base dsmsg_messaging)
