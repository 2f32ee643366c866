# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(node HEADERS dsmsg_precompiled_gateway
  SOURCES ApplyWorker.cpp ApplyWorker.h BackupReadings.cpp BackupReadings.h PieceSizes.cpp PieceSizes.h DiskOutlook.cpp DiskOutlook.h DiskWork.h EntryTrace.cpp EntryTrace.h EventRing.cpp EventRing.h EventWords.cpp EventWords.h FaultController.cpp FaultController.h Faults.cpp Faults.h Gateway.h History.cpp History.h JsonRaft.cpp JsonRaft.h KeptSeqs.h
          LogWorker.cpp LogWorker.h Milestones.h Node.cpp Node.h NodeGateway.cpp NodeGateway.h NodeOptions.h NodeStatus.h
          Observation.h Observer.cpp Observer.h OrderingStatus.h Requests.h DriverPorts.cpp RaftDriver.cpp RaftDriver.h Reporter.cpp Reporter.h ClusterHealth.h ReporterHealth.cpp ReporterObserve.cpp ReporterStatus.cpp RemovalBrake.h RetentionStatus.h RoundTrips.h RunIn.h SharedAccess.h StateLook.h TimeNote.cpp TimeNote.h MembershipStatus.cpp MembershipStatus.h
          DriverLinks.cpp ScrubPace.h UnstoredInbox.h
          Commands.cpp Commands.h Figures.cpp Figures.h QueueSampler.cpp QueueSampler.h
  COLD WorkCounter.cpp WorkCounter.h WorkCounts.h WorkTotals.cpp WorkTotals.h
  DEPENDS dsmsg_replica dsmsg_base dsmsg_raft dsmsg_messaging dsmsg_state dsmsg_storage dsmsg_timesync dsmsg_net Qt6::Core)
