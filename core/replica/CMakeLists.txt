# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(replica WITHOUT_MOC
  SOURCES Admission.cpp Admission.h ApplyPacer.h ReseedPolicy.cpp ReseedPolicy.h Bridges.cpp Bridges.h Clocks.cpp Clocks.h Compaction.cpp Compaction.h Deliveries.cpp Deliveries.h
          DeliveryPacer.h Divergence.cpp Divergence.h DivergenceWatch.cpp DivergenceWatch.h Engine.cpp Engine.h EntryWaits.cpp EntryWaits.h
          Inboxes.cpp Inboxes.h InboxAcks.cpp InboxAcks.h Levels.cpp Levels.h Leadership.cpp Leadership.h LogGauge.cpp LogGauge.h Members.cpp Members.h
          Orders.cpp Orders.h Part.h Ports.h Proposals.cpp Proposals.h Requests.h
          LeaseClock.cpp LeaseClock.h QueueDispatcher.cpp QueueDispatcher.h QueueFill.cpp QueueFill.h QueueLimits.h PendingQueue.h QueueReports.cpp QueueRoom.cpp QueueVerdicts.cpp QueueView.cpp QueueView.h QueueRequests.h Queues.cpp Queues.h Reads.h ReadWaits.cpp ReadWaits.h RecoveryWatch.h
          RemovalGuard.cpp RemovalGuard.h Replica.cpp Replica.h Retention.cpp Retention.h RetentionPacer.cpp RetentionPacer.h Screening.cpp Screening.h Settings.h SpaceGauge.cpp SpaceGauge.h Stamping.cpp Stamping.h
          State.cpp State.h Submission.cpp Submission.h Timekeeper.cpp Timekeeper.h TimeStatus.h Tokens.cpp Tokens.h TokenWatch.cpp TokenWatch.h Writes.cpp Writes.h
          forwarding/Codec.h forwarding/Forwarding.cpp forwarding/Forwarding.h forwarding/LeaderRequest.h forwarding/PeerMessage.cpp forwarding/PeerMessage.h
          forwarding/RequestCodec.h forwarding/RequestForwarding.cpp forwarding/RequestForwarding.h forwarding/RequestServing.cpp forwarding/RequestServing.h
  APART Writes.cpp
  DEPENDS dsmsg_base dsmsg_raft dsmsg_messaging dsmsg_timesync)
