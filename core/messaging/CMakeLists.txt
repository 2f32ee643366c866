# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(messaging WITHOUT_MOC
  SOURCES Access.cpp Access.h Allowance.cpp Allowance.h AppliedEntry.h BackupNote.h Bridges.cpp Bridges.h
          Command.cpp Command.h DeliveryOrder.cpp
          DeliveryOrder.h Draft.cpp Draft.h FromLeader.h Hook.cpp Hook.h KeyNumbers.h Leaf.h LeafSizes.h Lineage.cpp Lineage.h Message.cpp Message.h
          MessageCodec.cpp MessageCodec.h Orders.cpp Orders.h PagedMap.cpp PagedMap.h Payload.cpp Payload.h Properties.cpp Properties.h
          Repeats.cpp Repeats.h ReservedNames.cpp ReservedNames.h RowsRead.h
          SeqSet.cpp SeqSet.h StatePart.h Store.h Token.cpp Token.h Users.cpp Users.h
          compat/ArrayForms.h compat/ChunkVersions.h compat/CommandVersions.h
          jobs/Endpoint.cpp jobs/Endpoint.h jobs/Flows.cpp jobs/Flows.h jobs/Group.h jobs/JobHistory.h jobs/JobLinks.h
          jobs/JobOptions.h jobs/JobStatus.h jobs/Jobs.cpp jobs/Jobs.h jobs/Schedule.h
          owners/Owner.cpp owners/Owner.h owners/OwnerNames.cpp owners/OwnerNames.h
          records/Forms.h records/Record.cpp records/Record.h records/Tables.cpp
          room/Holder.h room/Room.h room/RoomGate.cpp room/RoomGate.h room/RoomReport.h
          sessions/Steps.cpp sessions/Steps.h sessions/Unstored.h
          topics/FanOut.h topics/FilterTree.h topics/TopicFilter.cpp topics/TopicFilter.h topics/TopicsFormat.h
  DEPENDS dsmsg_base dsmsg_raft dsmsg_signing dsmsg_timesync)
