// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Routes.h"

#include <algorithm>

#include "core/api/openapi/rules/Cluster.h"
#include "core/api/openapi/rules/Consuming.h"
#include "core/api/openapi/rules/Messages.h"
#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

namespace op = front::operations;
namespace rules = openapi::rules;

// The most frequent requests come first. Within one path: GET, POST, DELETE.
// clang-format off
constexpr Route routes[] = {
    {Method::Post, "/send", op::publish, sendMessage, "Send a message",
     "query: Ack, header: Prefer, body: Draft, 200: Sent", rules::send},
    {Method::Post, "/send/batch", op::publish, sendBatch, "Send many messages",
     "query: Ack, header: Prefer, body: Batch|text @application/x-ndjson, 200: SentBatch, 400 401 403 409: Refusal|FailedBatch, 503 507: Unavailable|FailedBatch", rules::batch},
    {Method::Get, "/messages", op::read, readMessages, "Read messages in their order",
     "query: MessagesQuery, 200: Messages", rules::read},
    {Method::Delete, "/messages/{seq}", op::administerCluster, removeMessage, "Remove a message",
     "200: Removed, 404 409: Refusal", rules::removal},
    {Method::Get, "/messages/{seq}/body", op::read, readBody, "Read the payload of a message byte for byte",
     "200: any @*/*, 404: Refusal"},
    {Method::Post, "/in/{recipient}", op::publish, takeIn, "Send a body of any type, as webhooks do",
     "query: IntakeQuery, header: IntakeHeaders, body?: any @*/*, 200: Sent|Challenge", rules::intake, true},
    {Method::Post, "/hooks/{name}", op::publishSigned, takeSigned, "Deliver an event with the signature of its source",
     "body?: any @*/*, 200: any @*/*, 401 403 404 409: Refusal, 507: Unavailable", {}, true},
    {Method::Get, "/inbox/{recipient}", op::readInbox, readInbox, "Read the unacknowledged messages of an inbox",
     "query: {...Limit, ...Freshness}, 200: Inbox", rules::inbox},
    {Method::Delete, "/inbox/{recipient}", op::manage, removeInboxCursor, "Remove the cursor of an inbox",
     "200: Cursor, 409: Refusal", rules::cursorRemoval},
    {Method::Post, "/inbox/{recipient}/ack", op::consume, acknowledgeInbox, "Acknowledge all messages up to a seq",
     "body: InboxAck, 200: Cursor, 409: Refusal", rules::inboxAck},
    {Method::Post, "/inbox/{recipient}/cursor", op::manage, setInboxCursor, "Set the cursor of an inbox",
     "body: exactly{seq: int|'last', filter?: text|null}, 200: Cursor, 409: Refusal", rules::cursor},
    {Method::Get, "/inboxes", op::listInboxes, listInboxes, "List the inboxes that have a cursor",
     "query: InboxesQuery, 200: Inboxes"},
    {Method::Get, "/queue/{name}", op::inspectQueue, showQueue, "Show the counts, settings and workers of a queue",
     "200: Queue, 409: Refusal"},
    {Method::Put, "/queue/{name}", op::manage, changeQueue, "Change the settings of a queue",
     "body: exactly{...GivenQueueSettings, ...QueueOptions}, 200: {...Ok, queue: text, settings: QueueSettings}, 409: Refusal", rules::queueChange},
    {Method::Delete, "/queue/{name}", op::manage, purgeQueue, "Purge all jobs of a queue, or the dead ones",
     "query: PurgeQuery, 200: {...Ok, settled: int}, 409: Refusal", rules::purge},
    {Method::Post, "/queue/{name}/take", op::consume, takeJobs, "Lease the next jobs of a queue",
     "header: Prefer, body?: Take, 200: Jobs, 409: Refusal", rules::take},
    {Method::Post, "/queue/{name}/settle", op::consume, settleJobs, "Report the results of jobs, and lease the next ones",
     "header: Prefer, body: Settle, 200: Settled, 409: LeaseLost|Refusal", rules::settle},
    {Method::Get, "/queue/{name}/dead", op::inspectQueue, showDead, "The dead messages of a queue",
     "query: {...Limit, after?: int, reason?: text}, 200: DeadMessages, 409: Refusal"},
    {Method::Post, "/queue/{name}/revive", op::manage, reviveJobs, "Give dead messages all their attempts again",
     "body: Revival, 200: {...Ok, revived: int}, 409: Refusal"},
    {Method::Get, "/queue/{name}/jobs", op::inspectQueue, listJobs, "The jobs of a queue that are in one state",
        "query: JobsQuery, 200: JobPage, 409: Refusal", rules::jobs},
    {Method::Get, "/queue/{name}/job", op::followJob, showJob, "Show one job",
        "query: JobQuery, 200: FoundJob, 404 409: Refusal"},
    {Method::Post, "/queue/{name}/job", op::manage, changeJob, "Cancel a job, run it now, or give it another time",
        "body: JobChange, 200: FoundJob, 404 409: Refusal", rules::jobChange},
    {Method::Get, "/queue/{name}/schedules", op::inspectQueue, listSchedules, "The schedules of a queue",
        "200: {...Ok, schedules: Schedule[]}, 409: Refusal"},
    {Method::Put, "/queue/{name}/schedules", op::manage, setSchedule, "Create or replace a schedule",
        "body: ScheduleWish, 200: {...Ok, schedule: Schedule}, 409: Refusal", rules::schedule},
    {Method::Delete, "/queue/{name}/schedules", op::manage, removeSchedule, "Remove a schedule",
        "query: {name: text}, 200: {...Ok, removed: int}, 409: Refusal"},
    {Method::Get, "/queues", op::listQueues, listQueues, "List the queues with their counts",
     "query: QueuesQuery, 200: Queues, 409: Refusal", rules::queues},
    {Method::Get, "/bridges", op::observeCluster, listBridges, "Bridges to other engines, and how far they are",
     "200: {...Ok, bridges: Bridge[]}"},
    {Method::Put, "/bridges/{name}", op::consume, noteBridge, "Report the status of a bridge",
     "body: BridgeReport, 200: Ok", rules::bridgeReport},
    {Method::Delete, "/bridges/{name}", op::manage, forgetBridge, "Forget a bridge",
     "200: Ok"},
    {Method::Get, "/events", op::read, streamEvents, "Messages as server-sent events",
     "query: Subscription, header: Resume, 200: text @text/event-stream, x-events: {message: Message, ...Notices}", rules::events},
    {Method::Get, "/ws", op::identify, openWebSocket, "Send and subscribe over a WebSocket",
     "header: Prefer, 101: null, 400 426: Refusal, x-frames: ClientFrames, x-node-frames: NodeFrames", rules::webSocket},
    {Method::Get, "/mqtt", op::probe, openMqtt, "MQTT over a WebSocket; the token is the password of CONNECT",
     "101: null, 400 426: Refusal"},
    {Method::Get, "/retained", op::read, listRetained, "The retained messages of MQTT, by topic",
     "query: RetainedQuery, 200: {...Ok, messages: Message[], next: text|null}"},
    {Method::Get, "/clients", op::listClients, listClients, "The clients that are connected to this node",
     "query: {...Limit, search?: text}, 200: Clients"},
    {Method::Post, "/replicate", op::publish, replicateMessage, "Send a stored message again",
     "body: Replica, 200: Replicated"},
    {Method::Post, "/sync", op::read, syncMessages, "Messages after a seq",
     "body?: {since?: int}, 200: Synced"},
    {Method::Get, "/status", op::observeNode, showStatus, "The status of this node, and its view of the cluster",
     "200: Status"},
    {Method::Get, "/heartbeat", op::ping, heartbeat, "Whether the node answers, and its clock",
     "200: {...Ok, node_id: text, time: num}"},
    {Method::Get, "/openapi.json", op::probe, describe, "This description",
     "200: map<any>"},
    {Method::Get, "/livez", op::probe, sayAlive, "Whether the program answers",
     "200: Ok", rules::live},
    {Method::Get, "/readyz", op::probe, sayReady, "Whether the node can serve",
     "200: Ok", rules::ready},
    {Method::Get, "/readyz/leader", op::probe, sayLeading, "Whether the node can serve and leads",
     "200: Ok"},
    {Method::Get, "/metrics", op::observeNode, showMetrics, "Figures for Prometheus",
     "200: text @text/plain"},
    {Method::Get, "/observe", op::observeNode, observe, "State and events as server-sent events",
     "query: ObserveQuery, header: Resume, 200: text @text/event-stream, x-events: {sample: Sample, raft: RaftEvent, gap: EventGap}", rules::observe},
    {Method::Get, "/observe/history", op::observeNode, showHistory, "Figures of the last day",
     "query: HistoryQuery, 200: History", rules::history},
    {Method::Get, "/trace", op::observeCluster, traceMessage, "The life of one message",
     "query: {msg_id?: text, ...IdSpace, seq?: int}, 200: Trace, 404 500: Refusal", rules::trace},
    {Method::Get, "/time", op::ping, tellTime, "Four timestamps, to compare clocks",
     "200: TimeExchange"},
    {Method::Get, "/clock", op::observeNode, showClock, "All figures of clocks and delivery",
     "200: Clock"},
    {Method::Get, "/time/stats", op::observeNode, showTimeStatistics, "Figures of time and delivery",
     "200: {...Ok, statistics: TimeStatistics}"},
    {Method::Post, "/time/sync", op::observeNode, syncTime, "Compare clocks with the peers now",
     "body?: {}, 200 206: TimeRound"},
    {Method::Post, "/time/correct", op::observeNode, correctTime, "A timestamp as cluster time",
     "body: {timestamp: num, sender?: text}, 200: CorrectedTime"},
    {Method::Post, "/time/reset", op::administerNode, resetTime, "Reset the statistics of time",
     "body?: {}, 200: {...Ok, message: text, timestamp: num}"},
    {Method::Get, "/ordering/status", op::observeNode, showOrdering, "What waits for its delivery",
     "200: {...Ok, ordering_status: Ordering}"},
    {Method::Post, "/ordering/force_delivery", op::administerCluster, forceDelivery, "Deliver everything that waits",
     "body?: {}, 200: ForcedDelivery, 500: Refusal"},
    {Method::Get, "/cluster/members", op::listMembers, listMembers, "The members",
     "200: Members"},
    {Method::Post, "/cluster/members", op::addMember, changeMembers, "Add or change members",
     "body: MemberChanges, 200: Members, 404: Refusal", rules::members},
    {Method::Delete, "/cluster/members", op::administerCluster, removeMember, "Remove a member",
     "query: {id: text}, 200: Members"},
    {Method::Post, "/cluster/transfer", op::administerCluster, transferLeadership, "Hand over leadership",
     "body: exactly{to?: text}, 200: Members, 404: Refusal"},
    {Method::Post, "/cluster/snapshot", op::administerNode, compactLog, "Shorten the log of this node",
     "body: exactly{}, 200: {...Ok, first_log_index: int}, 507: Unavailable"},
    {Method::Get, "/cluster/state", op::backUp, readState, "A piece of the state, for a backup",
     "query: {after?: int, reading?: int \"random, and the same for all pieces of a backup\"}, 200: {...Ok, chunk: text}, 404 409: Refusal"},
    {Method::Get, "/whoami", op::identify, tellWho, "Show the name and the rights of the token",
     "200: Identity"},
    {Method::Post, "/ticket", op::identify, giveTicket, "A ticket for a browser's streams",
     "body?: {}, 200: {ticket: text, expires: num}, 409: Refusal", rules::ticket},
    {Method::Get, "/tokens", op::listTokens, listTokens, "The tokens, without their secrets",
     "200: Tokens"},
    {Method::Post, "/tokens", op::createToken, createToken, "Create a token",
     "body: TokenWish, 200: NewToken, 409: Refusal", rules::tokenCreation},
    {Method::Put, "/tokens/{name}", op::administerCluster, changeToken, "Change a token, and keep its secret",
     "body: TokenChange, 200: {...Ok, ...Token}, 404 409: Refusal", rules::tokenChange},
    {Method::Delete, "/tokens/{name}", op::administerCluster, revokeToken, "Revoke a token",
     "query: RevokeQuery, 200: Ok, 404 409: Refusal", rules::revocation},
    {Method::Post, "/tokens/{name}/rotate", op::administerCluster, rotateToken, "Give a token a new secret",
     "body?: Rotation, 200: NewToken, 404 409: Refusal", rules::rotation},
    {Method::Get, "/cluster/hooks", op::observeCluster, listHooks, "List the hooks, with this node's counts",
     "200: {...Ok, node_id: text, hooks: {...Hook, ...HookCounts}[]}"},
    {Method::Post, "/cluster/hooks", op::administerCluster, createHook, "Set up an address for a source of webhooks",
     "body: HookWish, 200: {...Ok, ...Hook}, 409: Refusal", rules::hookCreation},
    {Method::Put, "/cluster/hooks/{name}", op::administerCluster, changeHook, "Change a hook, or rotate its secret",
     "body: HookChange, 200: {...Ok, ...Hook}, 404 409: Refusal"},
    {Method::Delete, "/cluster/hooks/{name}", op::administerCluster, removeHook, "Remove a hook",
     "200: Ok, 404 409: Refusal"},
    {Method::Get, "/cluster/retention", op::showRetention, showRetention, "Show the rules of retention, and how much is stored",
     "200: Retention"},
    {Method::Post, "/cluster/retention", op::administerCluster, setRetention, "Set a rule of retention",
     "query: {preview?: bool}, body: RuleWish, 200: RuleSet|RetentionPreview", rules::retention},
    {Method::Delete, "/cluster/retention", op::administerCluster, clearRetention, "Remove a rule",
     "query: {recipient? filter?: text}, 200: RuleSet, 404: Refusal"},
    {Method::Get, "/cluster/retention/preview", op::showRetention, showRetention, "Show the rules of retention, and how much is stored",
     "200: Retention"},
    {Method::Post, "/cluster/retention/preview", op::previewRetention, previewRetention, "What a rule would remove",
     "body: RuleWish, 200: RetentionPreview"},
    {Method::Get, "/faults", op::listFaults, listFaults, "Injected faults",
     "200: {...Ok, faults: Fault[]}, 415: Refusal"},
    {Method::Post, "/faults", op::changeFaults, injectFault, "Inject a fault",
     "body: FaultWish, 200: {...Ok, fault: Fault}", rules::fault},
    {Method::Delete, "/faults", op::changeFaults, healFaults, "Heal faults",
     "query: {id?: int}, 200: {...Ok, healed: int}"},
    {Method::Post, "/request_vote", op::callAsPeer, requestVote, "Raft's RequestVote",
     "header: ClusterProof, body: VoteRequest, 200: Vote"},
    {Method::Post, "/append_entries", op::callAsPeer, appendEntries, "Raft's AppendEntries",
     "header: ClusterProof, body: AppendRequest, 200: Appended"},
};
// clang-format on

/// A GET changes nothing, and whatever a DELETE removes is audited.
constexpr bool fitsItsMethod(const Route& route)
{
    const front::Effect effect = route.operation.effect;
    return route.method == Method::Get ? effect == front::Effect::Reads
                                       : route.method != Method::Delete || effect == front::Effect::Changes;
}
static_assert(std::ranges::all_of(routes, fitsItsMethod));

} // namespace

std::span<const Route> allRoutes()
{
    return routes;
}

} // namespace dsmsg::api
