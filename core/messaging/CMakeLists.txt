# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(messaging WITHOUT_MOC
  SOURCES Access.cpp Access.h Allowance.cpp Allowance.h Bridges.cpp Bridges.h Command.cpp Command.h DeliveryOrder.cpp DeliveryOrder.h ForgettingScan.cpp ForgettingScan.h InboxWalk.cpp InboxWalk.h LastValues.h Leaf.h Lineage.cpp Lineage.h Message.cpp Message.h MessageCodec.cpp MessageCodec.h
          Hook.cpp Hook.h Orders.cpp Orders.h PagedMap.cpp PagedMap.h Payload.cpp Payload.h Properties.cpp Properties.h RecentRemovals.cpp RecentRemovals.h RemovalDraft.cpp RemovalDraft.h RetentionPreview.cpp RetentionPreview.h RetentionScan.cpp RetentionScan.h SeqSet.cpp SeqSet.h Snapshot.cpp Snapshot.h SnapshotBuilder.cpp SnapshotPieces.h SnapshotSource.cpp SnapshotSource.h SnapshotTally.cpp SnapshotTally.h StateMachine.cpp StateMachine.h StatePart.h Store.h Token.cpp Token.h Users.cpp Users.h
          queues/DoneScan.cpp queues/DoneScan.h queues/DoneTimes.cpp queues/DoneTimes.h queues/Endpoint.cpp queues/Endpoint.h
          queues/JobIndex.cpp queues/JobIndex.h queues/JobIndexLists.cpp queues/JobIndexQueues.cpp queues/JobLedger.cpp queues/JobLedger.h
          queues/JobOptions.h queues/JobOptionTable.cpp queues/JobOptionTable.h queues/JobStories.cpp queues/JobStories.h queues/JobStory.h
          queues/Jobs.cpp queues/Jobs.h queues/JobStatus.h compat/LegacyQueues.cpp compat/LegacyQueues.h queues/QueueLimits.h
          queues/QueueRows.cpp queues/QueueRows.h queues/QueueState.cpp queues/QueueState.h queues/QueueUpkeep.cpp
          queues/Schedule.h queues/ScheduleTable.cpp queues/ScheduleTable.h queues/UniqueJobs.cpp
          StateMachineCommits.cpp Tail.cpp Tail.h StateMachineRemovals.cpp StateMachineTopics.cpp topics/FilterTree.h topics/TopicFilter.cpp topics/TopicFilter.h topics/TopicsFormat.h
          sessions/AgeScan.cpp sessions/AgeScan.h sessions/Retained.cpp sessions/Retained.h sessions/SessionRows.cpp sessions/SessionRows.h
          sessions/SessionState.cpp sessions/SessionState.h sessions/Steps.cpp sessions/Steps.h sessions/Unstored.h
          compat/ArrayForms.h compat/ChunkVersions.h compat/CommandVersions.h
          records/Forms.h records/Record.cpp records/Record.h records/Tables.cpp
  DEPENDS dsmsg_base dsmsg_raft dsmsg_signing)
