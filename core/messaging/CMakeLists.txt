# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(messaging WITHOUT_MOC
  SOURCES Access.cpp Access.h Bridges.cpp Bridges.h Command.cpp Command.h DeliveryOrder.cpp DeliveryOrder.h InboxWalk.cpp InboxWalk.h Jobs.cpp Jobs.h Lineage.cpp Lineage.h Message.cpp Message.h MessageCodec.cpp MessageCodec.h
          Orders.cpp Orders.h Payload.cpp Payload.h Properties.cpp Properties.h QueueState.cpp QueueState.h RecentRemovals.h RetentionPreview.cpp RetentionPreview.h RetentionScan.cpp RetentionScan.h Snapshot.cpp Snapshot.h SnapshotBuilder.cpp SnapshotPieces.h StateMachine.cpp StateMachine.h StatePart.h Store.h
  DEPENDS dsmsg_base dsmsg_raft)
