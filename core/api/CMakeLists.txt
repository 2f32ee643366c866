# SPDX-License-Identifier: GPL-3.0-or-later
dsmsg_layer(api HEADERS dsmsg_precompiled_gateway
  SOURCES AckLevels.cpp AckLevels.h Api.cpp Api.h BatchWrites.cpp BatchWrites.h Caller.h Consistency.cpp Consistency.h Failures.cpp Failures.h FeedPosition.cpp
          FeedPosition.h LongAnswers.cpp LongAnswers.h MessagesQuery.cpp MessagesQuery.h Names.h PageReader.cpp PageReader.h QueryFlag.h
          Parameters.cpp Parameters.h RaftHeaders.h Routes.cpp Routes.h SingleWrites.cpp SingleWrites.h SteeringGuard.cpp SteeringGuard.h
          hooks/Delivery.cpp hooks/Delivery.h hooks/HookCounts.h
          json/BatchReader.cpp json/BatchReader.h json/DraftReader.cpp json/DraftReader.h json/FilterReader.cpp json/FilterReader.h
          json/MessageJson.cpp json/MessageJson.h json/NoticeJson.cpp json/NoticeJson.h json/ArgumentReader.cpp json/ArgumentReader.h
          json/OutcomeJson.cpp json/OutcomeJson.h json/RaftNames.h json/Seconds.cpp json/Seconds.h
          routes/Handlers.h routes/HookIntake.cpp routes/InboxCursors.cpp routes/Inboxes.cpp routes/Intake.cpp routes/Messages.cpp
          routes/Queue.h routes/QueueWork.cpp routes/Sending.cpp routes/Steering.h routes/Streams.cpp
          streams/EventStream.cpp streams/EventStream.h streams/EventStreams.cpp streams/EventStreams.h
          ws/CborFrame.cpp ws/ClientFrame.cpp ws/ClientFrame.h ws/JsonFrame.cpp ws/ServerFrames.cpp ws/ServerFrames.h ws/Subscription.cpp
          ws/Subscription.h ws/WebSocketConnection.cpp ws/WebSocketConnection.h ws/WebSocketFront.cpp ws/WebSocketFront.h
  COLD Expiries.cpp Expiries.h RoomNames.h
       concerns/Bounds.cpp concerns/Bounds.h concerns/ClusterJudgement.cpp concerns/ClusterJudgement.h concerns/ConcernOutput.cpp concerns/ConcernOutput.h
       concerns/Concern.cpp concerns/Concern.h concerns/Judgement.cpp concerns/Judgement.h routes/Concerns.cpp
       concerns/RoomJudgement.cpp concerns/RoomJudgement.h
       history/ConcernHistory.cpp history/ConcernHistory.h history/FigureHistory.cpp history/FigureHistory.h history/History.cpp history/History.h
       routes/Backups.cpp routes/Past.cpp
       json/BridgeJson.cpp json/BridgeJson.h json/MemberChanges.cpp json/MemberChanges.h json/ObserveJson.cpp json/ObserveJson.h
       json/OkJson.h json/OrderingJson.cpp json/OrderingJson.h json/StatusJson.cpp json/StatusJson.h json/TimeJson.cpp json/TimeJson.h
       json/OwnerJson.cpp json/OwnerJson.h routes/Owners.cpp routes/Owners.h
       json/QueueJson.cpp json/QueueJson.h json/RecordJson.cpp json/RecordJson.h json/RequestTables.cpp json/RequestTables.h
       metrics/FrontFigures.h metrics/MetricsText.cpp metrics/MetricsText.h metrics/ProcessFigures.cpp metrics/ProcessFigures.h
       metrics/PrometheusText.cpp metrics/PrometheusText.h metrics/WorkMetrics.cpp metrics/WorkMetrics.h
       openapi/Notation.cpp openapi/Notation.h openapi/OpenApi.cpp openapi/OpenApi.h openapi/Responses.cpp openapi/Responses.h
       openapi/SchemaChoices.cpp openapi/SchemaWriter.cpp openapi/SchemaWriter.h openapi/Schemas.cpp openapi/Schemas.h
       openapi/rules/Cluster.h openapi/rules/Consuming.h openapi/rules/Messages.h
       openapi/schemas/Cluster.h openapi/schemas/Common.h openapi/schemas/Consuming.h openapi/schemas/Messages.h
       openapi/schemas/Endpoints.h openapi/schemas/Observing.h openapi/schemas/Time.h
       routes/Bridges.cpp routes/Clock.cpp routes/Cluster.cpp routes/FaultOrder.cpp routes/FaultOrder.h routes/Faults.cpp
       hooks/HookCounts.cpp routes/Health.cpp routes/History.cpp routes/Hooks.cpp routes/InboxList.cpp routes/Jobs.cpp routes/Mqtt.cpp routes/Ordering.cpp
       routes/EndpointEvents.cpp routes/Endpoints.cpp routes/MqttSessions.cpp routes/MqttUsers.cpp routes/Paging.h routes/Retaining.cpp
       routes/Queues.cpp routes/RaftJson.cpp routes/Removal.cpp routes/Retention.cpp routes/Room.cpp routes/Schedules.cpp routes/State.cpp
       metrics/QueueMetrics.cpp metrics/QueueMetrics.h routes/Flows.cpp routes/JobSweeps.cpp routes/QueueFigures.cpp
       routes/Groups.cpp routes/Find.cpp routes/Rehearsal.cpp routes/Settings.cpp routes/Sync.cpp routes/Time.cpp routes/Tokens.cpp routes/Trace.cpp
       streams/ObserveStream.cpp streams/ObserveStream.h streams/Observers.cpp streams/Observers.h
  DEPENDS dsmsg_mqtt dsmsg_front dsmsg_http dsmsg_signing)
