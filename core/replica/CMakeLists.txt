# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(replica WITHOUT_MOC HEADERS dsmsg_precompiled_gateway
  SOURCES Admission.cpp Admission.h ApplyPacer.h Bridges.cpp Bridges.h CatchUp.cpp CatchUp.h CatchUpStatus.h ChangeHook.cpp ChangeUsers.cpp
          Clocks.cpp Clocks.h Compaction.cpp Compaction.h Deliveries.cpp Deliveries.h DeliveryPacer.h Divergence.cpp Divergence.h
          DivergenceWatch.cpp DivergenceWatch.h Engine.cpp Engine.h EntryWaits.cpp EntryWaits.h InboxAcks.cpp InboxAcks.h Inboxes.cpp
          Inboxes.h Leadership.cpp Leadership.h Levels.cpp Levels.h LogGauge.cpp LogGauge.h MemberGuard.cpp MemberGuard.h Members.cpp
          Members.h MessageSearch.cpp MessageSearch.h Orders.cpp Orders.h Part.h Ports.h Proposals.cpp Proposals.h ReadWaits.cpp ReadWaits.h
          Reads.cpp Reads.h RecoveryWatch.h Redundancy.cpp Redundancy.h Replica.cpp Replica.h Requests.h ReseedPolicy.cpp ReseedPolicy.h
          Retention.cpp Retention.h RetentionPacer.cpp RetentionPacer.h Screening.cpp Screening.h Settings.h SpaceGauge.cpp SpaceGauge.h
          QuotaGate.cpp QuotaGate.h RoomWatch.cpp RoomWatch.h
          Stamping.cpp Stamping.h State.cpp State.h Submission.h TimeStatus.h Timekeeper.cpp Timekeeper.h TokenKnowledge.h TokenWatch.cpp
          TokenOwners.cpp
          TokenWatch.h Tokens.cpp Tokens.h Writes.cpp Writes.h
          Backups.cpp Backups.h FirstRoom.cpp FirstRoom.h Workload.h
          compat/RecordPlaces.h
          forwarding/Codec.h forwarding/Forwarding.cpp forwarding/Forwarding.h forwarding/LeaderRequest.cpp forwarding/LeaderRequest.h
          forwarding/PeerMessage.cpp forwarding/PeerMessage.h forwarding/RequestCodec.h forwarding/RequestForwarding.cpp forwarding/RequestForwarding.h
          forwarding/RequestServing.cpp forwarding/RequestServing.h forwarding/ValueCodec.h
          queues/Graphs.cpp queues/Graphs.h
          queues/BatchLinger.h queues/JobWaits.cpp queues/JobWaits.h queues/Offering.h queues/QueueBatcher.cpp queues/QueueBatcher.h
          queues/QueueOffers.cpp queues/QueueOffers.h queues/QueueReads.cpp queues/QueueReads.h queues/UnansweredRequests.cpp
          queues/UnansweredRequests.h
          sessions/SessionRequests.h sessions/Sessions.cpp sessions/Sessions.h sessions/Uplink.cpp sessions/Uplink.h
  APART Writes.cpp # tests/torture replaces its object
  DEPENDS dsmsg_base dsmsg_raft dsmsg_messaging dsmsg_queues dsmsg_state dsmsg_timesync)
