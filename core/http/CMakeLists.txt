# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(http
  SOURCES access/Audit.cpp access/Audit.h access/Doorkeeper.cpp access/Doorkeeper.h access/GuardedReader.h access/Lobby.h access/Tickets.cpp access/Tickets.h access/Visitor.cpp access/Visitor.h
          BridgeJson.cpp BridgeJson.h ChunkedBody.cpp ChunkedBody.h CorruptionRecovery.cpp CorruptionRecovery.h Departures.h DraftReader.cpp DraftReader.h EventStreams.cpp EventStreams.h EventStream.cpp EventStream.h Refusal.h Feed.cpp Feed.h FeedRing.cpp FeedRing.h FrontFigures.h
          HttpConnection.cpp HttpConnection.h HttpConnectionAnswers.cpp HttpConnectionEnd.cpp HttpFront.cpp HttpFront.h HttpLimits.h
          InboxLags.cpp InboxLags.h InputBuffer.h Joiner.cpp Joiner.h NodeCalls.h LeaderRelay.cpp LeaderRelay.h LongAnswers.cpp LongAnswers.h LongPolls.cpp LongPolls.h MemberChanges.cpp MemberChanges.h MessageJson.cpp
          MessageJson.h MessagesQuery.cpp MessagesQuery.h MetricsText.cpp MetricsText.h NodeQueries.h NodeServer.cpp NodeServer.h ObserveJson.cpp ObserveJson.h Observers.cpp Observers.h ObserveStream.cpp ObserveStream.h OriginPolicy.cpp OriginPolicy.h OpenApi.cpp OpenApi.h OrderingJson.cpp OrderingJson.h OrderReader.cpp OrderReader.h PageReader.cpp PageReader.h
          ProcessFigures.cpp ProcessFigures.h QtRequestParser.cpp QtRequestParser.h Query.cpp Query.h RaftHeaders.h RaftNames.h
          Redirect.cpp Redirect.h ReportingReader.h Request.h RequestFramer.cpp RequestFramer.h AnswerSink.h Caller.h
          Response.cpp Response.h ResponseStream.h Router.cpp Router.h Routes.cpp Routes.h Seconds.cpp Seconds.h SteeringGuard.cpp SteeringGuard.h StatusJson.cpp StatusJson.h
          SubmissionQueue.cpp SubmissionQueue.h
          TimeJson.cpp TimeJson.h Pipe.h Turns.cpp Turns.h
          AckLevels.cpp AckLevels.h BatchReader.cpp BatchReader.h BatchWrites.cpp BatchWrites.h BodyCoding.cpp BodyCoding.h
          OutcomeJson.cpp OutcomeJson.h SlotTable.h SingleWrites.cpp SingleWrites.h
          FeedNotices.cpp FeedNotices.h FeedPosition.cpp FeedPosition.h
          routes/Bridges.cpp routes/Clock.cpp routes/Cluster.cpp routes/FaultOrder.h routes/Faults.cpp routes/Fresh.h routes/Handlers.h routes/Health.cpp routes/History.cpp routes/Inboxes.cpp routes/InboxList.cpp routes/InboxOrders.cpp routes/Intake.cpp
          routes/LeaderOrder.h routes/Messages.cpp routes/Ordering.cpp routes/Queue.h routes/Queues.cpp routes/QueueWork.cpp routes/RaftJson.cpp routes/Recipient.h routes/Removal.cpp routes/Retention.cpp routes/Sending.cpp routes/State.cpp routes/Steering.h routes/Streams.cpp routes/Sync.cpp
          routes/Time.cpp routes/Tokens.cpp routes/Trace.cpp
          ws/CborFrame.cpp ws/ClientFrame.cpp ws/ClientFrame.h ws/JsonFrame.cpp ws/ServerFrames.cpp ws/ServerFrames.h ws/Subscription.cpp ws/Subscription.h
          ws/Upgrade.cpp ws/Upgrade.h ws/WebSocketConnection.cpp ws/WebSocketConnection.h ws/WebSocketFront.cpp ws/WebSocketFront.h ws/WireReader.cpp ws/WireReader.h
          PrometheusText.cpp PrometheusText.h RemovalWatch.cpp RemovalWatch.h
  APART DraftReader.cpp MemberChanges.cpp Observers.cpp ws/JsonFrame.cpp
  DEPENDS dsmsg_base dsmsg_messaging dsmsg_timesync dsmsg_node dsmsg_net Qt6::Network Qt6::HttpServer)
target_link_libraries(dsmsg_http PRIVATE ZLIB::ZLIB OpenSSL::Crypto)
