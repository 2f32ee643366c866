# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(front HEADERS dsmsg_precompiled_gateway
  SOURCES AuditPassingReader.cpp AuditPassingReader.h Cancellations.cpp Cancellations.h Client.cpp Client.h ClientAudit.cpp ClientNode.cpp ClientRequests.cpp Connection.h Drafts.cpp Drafts.h Failure.cpp
          Failure.h Front.cpp Front.h InboxCensus.cpp InboxCensus.h InboxLags.cpp InboxLags.h Limits.h Logins.cpp
          PendingRequests.cpp PendingRequests.h Readiness.cpp Readiness.h ReadRounds.cpp ReadRounds.h ReportingReader.h SlotTable.h SubmissionQueue.cpp SubmissionQueue.h
          access/Audit.cpp access/Audit.h access/Authenticator.cpp access/Authenticator.h access/GuardedReader.h access/Lobby.cpp access/Lobby.h
          access/Intent.cpp access/Intent.h access/Operation.h access/PasswordHash.cpp access/PasswordHash.h access/Passwords.cpp access/Passwords.h
          access/Principal.cpp access/Principal.h access/RefusalPacer.cpp access/RefusalPacer.h access/Tickets.cpp access/Tickets.h
          access/Unreadable.h
          feed/Feed.cpp feed/Feed.h feed/FeedNotices.cpp feed/FeedNotices.h feed/FeedRing.cpp feed/FeedRing.h feed/LongPolls.cpp feed/LongPolls.h
          shares/Accounts.cpp shares/Accounts.h shares/FairAdmission.cpp shares/FairAdmission.h
          shares/BufferBudget.h shares/FairWindow.h shares/WindowEstimate.h
          shares/Tally.h
          sessions/BriefSession.cpp sessions/Relay.cpp sessions/Relay.h sessions/Session.cpp sessions/Session.h sessions/Sessions.cpp sessions/Sessions.h
  APART access/PasswordHash.cpp access/Tickets.cpp # dsmsg links them, and nothing else of this layer
  COLD GraphPublishing.cpp GraphPublishing.h LargeSettlement.cpp LargeSettlement.h
       work/QueueTrends.cpp work/QueueTrends.h work/WorkSurvey.cpp work/WorkSurvey.h
  DEPENDS dsmsg_base dsmsg_messaging dsmsg_state dsmsg_node Qt6::Core)
target_link_libraries(dsmsg_front PRIVATE OpenSSL::Crypto)
