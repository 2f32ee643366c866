# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(replica WITHOUT_MOC HEADERS dsmsg_precompiled_gateway
  SOURCES Admission.cpp Admission.h ApplyPacer.h ReseedPolicy.cpp ReseedPolicy.h Bridges.cpp Bridges.h CatchUp.cpp CatchUp.h CatchUpStatus.h Clocks.cpp Clocks.h Compaction.cpp Compaction.h Deliveries.cpp Deliveries.h
          DeliveryPacer.h Divergence.cpp Divergence.h DivergenceWatch.cpp DivergenceWatch.h Engine.cpp Engine.h EntryWaits.cpp EntryWaits.h
          Inboxes.cpp Inboxes.h InboxAcks.cpp InboxAcks.h Levels.cpp Levels.h Leadership.cpp Leadership.h LogGauge.cpp LogGauge.h Members.cpp Members.h
          MemberGuard.cpp MemberGuard.h Redundancy.cpp Redundancy.h
          Orders.cpp Orders.h Part.h Ports.h Proposals.cpp Proposals.h Requests.h
          Reads.cpp Reads.h ReadWaits.cpp ReadWaits.h RecoveryWatch.h
           Replica.cpp Replica.h Retention.cpp Retention.h RetentionPacer.cpp RetentionPacer.h Screening.cpp Screening.h Settings.h SpaceGauge.cpp SpaceGauge.h Stamping.cpp Stamping.h
          ChangeHook.cpp ChangeUsers.cpp State.cpp State.h Submission.cpp Submission.h Timekeeper.cpp Timekeeper.h TimeStatus.h Tokens.cpp Tokens.h TokenKnowledge.h TokenWatch.cpp TokenWatch.h Writes.cpp Writes.h
          forwarding/Codec.h forwarding/Forwarding.cpp forwarding/Forwarding.h forwarding/LeaderRequest.h forwarding/PeerMessage.cpp forwarding/PeerMessage.h
          forwarding/RequestCodec.h forwarding/RequestForwarding.cpp forwarding/RequestForwarding.h forwarding/RequestServing.cpp forwarding/RequestServing.h
          forwarding/ValueCodec.h compat/RecordPlaces.h
  queues/Attendance.h queues/BatchLinger.h queues/JobPicker.cpp queues/JobPicker.h queues/JobTerms.h
          queues/JobWaits.cpp queues/JobWaits.h
          queues/LeaseClock.cpp queues/LeaseClock.h compat/LegacyLines.cpp
          queues/QueueChanges.cpp queues/QueueDispatcher.cpp queues/QueueDispatcher.h queues/QueueInspector.cpp queues/QueueInspector.h
          queues/EndpointChanges.cpp queues/EndpointLine.h queues/EndpointReplays.cpp queues/EndpointTakes.cpp queues/JobLookup.cpp queues/QueueFollowUps.cpp
          queues/Offering.h queues/QueueOffers.cpp queues/QueueQueries.h queues/QueueRequests.h queues/QueueRetiming.cpp queues/QueueSchedules.cpp queues/QueueTakes.cpp queues/QueueSettlements.cpp
          queues/Queues.cpp queues/Queues.h queues/RemovalGuard.cpp queues/RemovalGuard.h queues/RunningLeases.cpp queues/RunningLeases.h
          queues/MessageSearch.cpp queues/MessageSearch.h queues/ScheduleTicks.h
          sessions/SessionRequests.h sessions/Sessions.cpp sessions/Sessions.h sessions/Uplink.cpp sessions/Uplink.h
  APART Writes.cpp # tests/torture replaces its object
  DEPENDS dsmsg_base dsmsg_raft dsmsg_messaging dsmsg_timesync)
