# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(state WITHOUT_MOC
  SOURCES BackupPart.h InboxWalk.cpp InboxWalk.h StateHash.cpp StateHash.h
  Cursors.cpp Cursors.h
          StateMachine.cpp StateMachine.h StateMachineCommits.cpp StateMachineRemovals.cpp StateMachineTopics.cpp
          Tail.cpp Tail.h
          owners/OwnerReport.cpp owners/OwnerReport.h owners/Ownership.cpp owners/Ownership.h owners/PurgeScan.cpp owners/PurgeScan.h
          retention/AgeScan.cpp retention/AgeScan.h retention/DoneScan.cpp retention/DoneScan.h retention/ForgettingScan.cpp
          retention/ForgettingScan.h retention/LastValues.h retention/RemovalDraft.cpp retention/RemovalDraft.h
          retention/RetentionPreview.cpp retention/RetentionPreview.h retention/RetentionScan.cpp retention/RetentionScan.h
          retention/Holders.cpp retention/Holders.h retention/KeepingHooks.h retention/RuleMatch.cpp retention/RuleMatch.h
          room/Account.cpp room/Account.h room/AccountTrim.cpp room/AccountTrim.h room/RoomAccountRows.cpp room/RoomAccounts.cpp
          room/RoomAccounts.h room/RoomPolicy.cpp room/RoomPolicy.h room/RoomPart.h room/RoomScan.cpp room/RoomScan.h room/RoomSurvey.cpp room/RoomSurvey.h
          sessions/Retained.cpp sessions/Retained.h sessions/SessionRows.cpp sessions/SessionRows.h sessions/SessionState.cpp
          room/QueueShares.cpp room/QueueShares.h
          sessions/SessionHolds.cpp sessions/SessionHolds.h sessions/SessionOwners.cpp
          sessions/SessionState.h sessions/RemovedTopics.cpp sessions/RemovedTopics.h
          sessions/compat/CoveredQueues.cpp sessions/compat/CoveredQueues.h
          snapshots/RecentRemovals.cpp snapshots/RecentRemovals.h snapshots/Snapshot.cpp snapshots/Snapshot.h snapshots/SnapshotBuilder.cpp
          snapshots/SnapshotPieces.h snapshots/SnapshotSource.cpp snapshots/SnapshotSource.h snapshots/SnapshotTally.cpp
          snapshots/SnapshotTally.h
  DEPENDS dsmsg_base dsmsg_raft dsmsg_signing dsmsg_messaging dsmsg_queues)
