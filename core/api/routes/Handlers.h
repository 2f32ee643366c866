// SPDX-License-Identifier: GPL-3.0-or-later
//
// The request handlers, one file for each subject. Routes.cpp maps paths to them, and API.md what they do.
#pragma once

#include "core/api/Routes.h"

namespace dsmsg::api {

// Sending.cpp
void sendMessage(const Request& request, const Caller& caller);
void sendBatch(const Request& request, const Caller& caller);
void sendGraph(const Request& request, const Caller& caller);
void replicateMessage(const Request& request, const Caller& caller);

// Intake.cpp
void takeIn(const Request& request, const Caller& caller);
void readBody(const Request& request, const Caller& caller);

// Messages.cpp, Find.cpp, Sync.cpp
void readMessages(const Request& request, const Caller& caller);
void findMessages(const Request& request, const Caller& caller);
void syncMessages(const Request& request, const Caller& caller);

// Mqtt.cpp
void openMqtt(const Request& request, const Caller& caller);
void listRetained(const Request& request, const Caller& caller);
void listClients(const Request& request, const Caller& caller);

// MqttSessions.cpp
void listSessions(const Request& request, const Caller& caller);
void deleteSession(const Request& request, const Caller& caller);
void closeMqttClient(const Request& request, const Caller& caller);
void listClosedClients(const Request& request, const Caller& caller);

// MqttUsers.cpp
void listUsers(const Request& request, const Caller& caller);
void changeUsers(const Request& request, const Caller& caller);

// Retaining.cpp
void publishMqtt(const Request& request, const Caller& caller);
void setRetained(const Request& request, const Caller& caller);
void clearRetained(const Request& request, const Caller& caller);

// Removal.cpp
void removeMessage(const Request& request, const Caller& caller);

// Inboxes.cpp
void listInboxes(const Request& request, const Caller& caller);
void readInbox(const Request& request, const Caller& caller);
void acknowledgeInbox(const Request& request, const Caller& caller);
void setInboxCursor(const Request& request, const Caller& caller);
void removeInboxCursor(const Request& request, const Caller& caller);

// QueueWork.cpp, Queues.cpp
void takeJobs(const Request& request, const Caller& caller);
void settleJobs(const Request& request, const Caller& caller);
void showQueue(const Request& request, const Caller& caller);
void listQueues(const Request& request, const Caller& caller);
void changeQueue(const Request& request, const Caller& caller);

// QueueFigures.cpp
void listGroups(const Request& request, const Caller& caller);
void changeGroup(const Request& request, const Caller& caller);
void listJobNames(const Request& request, const Caller& caller);
void listWorkers(const Request& request, const Caller& caller);

// Jobs.cpp, JobSweeps.cpp
void changeJobs(const Request& request, const Caller& caller);
void listFlows(const Request& request, const Caller& caller);
void showFlow(const Request& request, const Caller& caller);
void changeFlow(const Request& request, const Caller& caller);
void listJobs(const Request& request, const Caller& caller);
void showJob(const Request& request, const Caller& caller);
void changeJob(const Request& request, const Caller& caller);
void purgeQueue(const Request& request, const Caller& caller);
void showDead(const Request& request, const Caller& caller);
void reviveJobs(const Request& request, const Caller& caller);

// Endpoints.cpp
void listEndpoints(const Request& request, const Caller& caller);
void createEndpoint(const Request& request, const Caller& caller);
void showEndpoint(const Request& request, const Caller& caller);
void changeEndpoint(const Request& request, const Caller& caller);
void removeEndpoint(const Request& request, const Caller& caller);
void showEndpointSecret(const Request& request, const Caller& caller);
void rotateEndpoint(const Request& request, const Caller& caller);

// EndpointEvents.cpp
void testEndpoint(const Request& request, const Caller& caller);
void listAttempts(const Request& request, const Caller& caller);
void replayEvents(const Request& request, const Caller& caller);

// Schedules.cpp
void listSchedules(const Request& request, const Caller& caller);
void setSchedule(const Request& request, const Caller& caller);
void removeSchedule(const Request& request, const Caller& caller);

// Bridges.cpp
void listBridges(const Request& request, const Caller& caller);
void noteBridge(const Request& request, const Caller& caller);
void acceptLoss(const Request& request, const Caller& caller);
void forgetBridge(const Request& request, const Caller& caller);

// Streams.cpp
void streamEvents(const Request& request, const Caller& caller);
void openWebSocket(const Request& request, const Caller& caller);
void observe(const Request& request, const Caller& caller);

// Concerns.cpp
void listConcerns(const Request& request, const Caller& caller);

// Past.cpp
void listEpisodes(const Request& request, const Caller& caller);
void showFigures(const Request& request, const Caller& caller);
void showQueueFigures(const Request& request, const Caller& caller);
void showEndpointFigures(const Request& request, const Caller& caller);
void showHookFigures(const Request& request, const Caller& caller);

// Health.cpp, State.cpp, History.cpp, Trace.cpp
void introduce(const Request& request, const Caller& caller);
void sayAlive(const Request& request, const Caller& caller);
void sayReady(const Request& request, const Caller& caller);
void sayLeading(const Request& request, const Caller& caller);
void describe(const Request& request, const Caller& caller);
void heartbeat(const Request& request, const Caller& caller);
void showStatus(const Request& request, const Caller& caller);
void showMetrics(const Request& request, const Caller& caller);
void showHistory(const Request& request, const Caller& caller);
void traceMessage(const Request& request, const Caller& caller);

// Time.cpp, Clock.cpp
void tellTime(const Request& request, const Caller& caller);
void syncTime(const Request& request, const Caller& caller);
void correctTime(const Request& request, const Caller& caller);
void resetTime(const Request& request, const Caller& caller);
void showClock(const Request& request, const Caller& caller);
void showTimeStatistics(const Request& request, const Caller& caller);

// Ordering.cpp
void showOrdering(const Request& request, const Caller& caller);
void forceDelivery(const Request& request, const Caller& caller);

// Cluster.cpp
void listMembers(const Request& request, const Caller& caller);
void changeMembers(const Request& request, const Caller& caller);
void removeMember(const Request& request, const Caller& caller);
void transferLeadership(const Request& request, const Caller& caller);
void compactLog(const Request& request, const Caller& caller);
void readState(const Request& request, const Caller& caller);

// HookIntake.cpp
void takeSigned(const Request& request, const Caller& caller);

// Hooks.cpp
void listHooks(const Request& request, const Caller& caller);
void createHook(const Request& request, const Caller& caller);
void changeHook(const Request& request, const Caller& caller);
void removeHook(const Request& request, const Caller& caller);

// Tokens.cpp
void tellWho(const Request& request, const Caller& caller);
void giveTicket(const Request& request, const Caller& caller);
void listTokens(const Request& request, const Caller& caller);
void createToken(const Request& request, const Caller& caller);
void changeToken(const Request& request, const Caller& caller);
void rotateToken(const Request& request, const Caller& caller);
void showToken(const Request& request, const Caller& caller);

// Owners.cpp
void revokeToken(const Request& request, const Caller& caller);
void listOrphans(const Request& request, const Caller& caller);
void showOrphans(const Request& request, const Caller& caller);
void removeOrphans(const Request& request, const Caller& caller);

// Retention.cpp
void showRetention(const Request& request, const Caller& caller);
void setRetention(const Request& request, const Caller& caller);
void previewRetention(const Request& request, const Caller& caller);
void clearRetention(const Request& request, const Caller& caller);

// Backups.cpp
void noteBackup(const Request& request, const Caller& caller);
void giveUpBackups(const Request& request, const Caller& caller);

// Room.cpp
void showRoom(const Request& request, const Caller& caller);
void setRoom(const Request& request, const Caller& caller);
void previewRoom(const Request& request, const Caller& caller);
void clearRoom(const Request& request, const Caller& caller);

// Settings.cpp, Rehearsal.cpp
void describeSettings(const Request& request, const Caller& caller);
void checkSettings(const Request& request, const Caller& caller);

// Faults.cpp
void listFaults(const Request& request, const Caller& caller);
void injectFault(const Request& request, const Caller& caller);
void healFaults(const Request& request, const Caller& caller);

// RaftJson.cpp
void requestVote(const Request& request, const Caller& caller);
void appendEntries(const Request& request, const Caller& caller);

} // namespace dsmsg::api
