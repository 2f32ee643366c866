// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/Routes.h"

#include "core/api/routes/Handlers.h"

namespace dsmsg::api {

namespace {

namespace op = front::operations;

// What is asked most stands first. Of one path: GET, POST, DELETE.
// clang-format off
constexpr Route routes[] = {
    {Method::Post, "/send", op::publish, sendMessage, "Send a message", "?ack payload sender recipient msg_id ts ttl key delay at clock", "Sent"},
    {Method::Post, "/send/batch", op::publish, sendBatch, "Send many messages", "?ack messages"},
    {Method::Get, "/messages", op::read, readMessages, "Read messages in their order", "?after ?before ?limit ?sender ?recipient ?from_ts ?to_ts ?order ?msg_id ?wait ?consistency ?min_seq ?cluster_id", "Messages"},
    {Method::Delete, "/messages/{seq}", op::administerCluster, removeMessage, "Remove a message"},
    {Method::Get, "/messages/{seq}/body", op::read, readBody, "What a message carries, as it was sent", "", "*/*"},
    {Method::Post, "/in/{recipient}", op::publish, takeIn, "Send a body of any type, as webhooks do", "?sender ?msg_id ?ttl ?key", "Sent", true},
    {Method::Get, "/inbox/{recipient}", op::readInbox, readInbox, "What is new for a recipient", "?limit ?wait ?consistency ?min_seq", "Inbox"},
    {Method::Delete, "/inbox/{recipient}", op::consume, removeInboxCursor, "Remove the cursor of an inbox"},
    {Method::Post, "/inbox/{recipient}/ack", op::consume, acknowledgeInbox, "Done with everything up to a message", "seq cluster_id"},
    {Method::Post, "/inbox/{recipient}/cursor", op::consume, setInboxCursor, "Set the cursor of an inbox", "seq"},
    {Method::Get, "/inboxes", op::readInbox, listInboxes, "Inboxes with a cursor, the furthest behind first", "?limit"},
    {Method::Get, "/queue/{name}", op::inspectQueue, showQueue, "What waits in a queue, and who works on what"},
    {Method::Put, "/queue/{name}", op::consume, changeQueue, "How a queue hands out its messages", "lease attempts backoff on_dead"},
    {Method::Delete, "/queue/{name}", op::consume, purgeQueue, "Settle all messages of a queue, or the dead", "?only ?forget"},
    {Method::Post, "/queue/{name}/take", op::consume, takeJobs, "The next messages of a queue, for a while", "?waited max wait lease take_id worker", "Jobs"},
    {Method::Post, "/queue/{name}/settle", op::consume, settleJobs, "What has become of them, and the next ones", "results send take"},
    {Method::Get, "/queue/{name}/dead", op::inspectQueue, showDead, "The dead messages of a queue", "?limit ?after", "Messages"},
    {Method::Post, "/queue/{name}/revive", op::consume, reviveJobs, "Give dead messages all their attempts again", "seqs"},
    {Method::Get, "/queues", op::inspectQueue, listQueues, "Queues, with what waits in them", "?limit ?after"},
    {Method::Get, "/bridges", op::observeCluster, listBridges, "Bridges to other engines, and how far they are"},
    {Method::Put, "/bridges/{name}", op::consume, noteBridge, "What a bridge says of itself", "engine direction needed seq waiting per_minute moved failures set_aside trouble"},
    {Method::Delete, "/bridges/{name}", op::consume, forgetBridge, "Forget a bridge"},
    {Method::Get, "/events", op::read, streamEvents, "Messages as server-sent events", "?after ?sender ?recipient ?order ?cluster_id", "text/event-stream"},
    {Method::Get, "/ws", op::identify, openWebSocket, "Send and subscribe over a WebSocket"},
    {Method::Post, "/replicate", op::publish, replicateMessage, "Send a stored message again", "msg"},
    {Method::Post, "/sync", op::read, syncMessages, "Messages after a seq", "since"},
    {Method::Get, "/status", op::observeNode, showStatus, "What the node knows of itself"},
    {Method::Get, "/heartbeat", op::ping, heartbeat, "Whether the node answers, and its clock"},
    {Method::Get, "/openapi.json", op::probe, describe, "This description"},
    {Method::Get, "/livez", op::probe, sayAlive, "Whether the program answers"},
    {Method::Get, "/readyz", op::probe, sayReady, "Whether the node can serve"},
    {Method::Get, "/readyz/leader", op::probe, sayLeading, "Whether the node can serve and leads"},
    {Method::Get, "/metrics", op::observeNode, showMetrics, "Figures for Prometheus", "", "text/plain"},
    {Method::Get, "/observe", op::observeNode, observe, "State and events as server-sent events", "?every_ms ?after", "text/event-stream"},
    {Method::Get, "/observe/history", op::observeNode, showHistory, "Figures of the last weeks", "?from ?to ?step"},
    {Method::Get, "/trace", op::observeCluster, traceMessage, "The life of one message", "?msg_id ?seq"},
    {Method::Get, "/time", op::ping, tellTime, "Four timestamps, to compare clocks"},
    {Method::Get, "/clock", op::observeNode, showClock, "Time and delivery in full"},
    {Method::Get, "/time/stats", op::observeNode, showTimeStatistics, "Figures of time and delivery"},
    {Method::Post, "/time/sync", op::observeNode, syncTime, "Compare clocks with the peers now"},
    {Method::Post, "/time/correct", op::observeNode, correctTime, "A timestamp as cluster time", "timestamp sender"},
    {Method::Post, "/time/reset", op::administerNode, resetTime, "Start the figures of time anew"},
    {Method::Get, "/ordering/status", op::observeNode, showOrdering, "What waits for its delivery"},
    {Method::Post, "/ordering/force_delivery", op::administerCluster, forceDelivery, "Deliver everything that waits"},
    {Method::Get, "/cluster/members", op::listMembers, listMembers, "The members"},
    {Method::Post, "/cluster/members", op::addMember, changeMembers, "Add or change members", "changes action id url role incarnation replaces"},
    {Method::Delete, "/cluster/members", op::administerCluster, removeMember, "Remove a member", "?id"},
    {Method::Post, "/cluster/transfer", op::administerCluster, transferLeadership, "Hand over leadership", "to"},
    {Method::Post, "/cluster/snapshot", op::administerNode, compactLog, "Shorten the log of this node"},
    {Method::Get, "/cluster/state", op::backUp, readState, "A piece of the state, for a backup", "?after"},
    {Method::Get, "/whoami", op::identify, tellWho, "Whose token this is, and what it may do"},
    {Method::Post, "/ticket", op::identify, giveTicket, "A ticket for a browser's streams"},
    {Method::Get, "/tokens", op::listTokens, listTokens, "The tokens, without their secrets"},
    {Method::Post, "/tokens", op::createToken, createToken, "Give out a token", "name allow expires_in token"},
    {Method::Delete, "/tokens/{name}", op::administerCluster, revokeToken, "Revoke a token", "?open"},
    {Method::Get, "/cluster/retention", op::showRetention, showRetention, "What is kept"},
    {Method::Post, "/cluster/retention", op::administerCluster, setRetention, "Set what is kept", "?preview recipient max_age max_messages max_bytes"},
    {Method::Delete, "/cluster/retention", op::administerCluster, clearRetention, "Remove a rule", "?recipient"},
    {Method::Get, "/cluster/retention/preview", op::showRetention, showRetention, "What is kept"},
    {Method::Post, "/cluster/retention/preview", op::previewRetention, previewRetention, "What a rule would remove", "recipient max_age max_messages max_bytes"},
    {Method::Get, "/faults", op::listFaults, listFaults, "Injected faults"},
    {Method::Post, "/faults", op::changeFaults, injectFault, "Inject a fault", "kind peers direction value for_s"},
    {Method::Delete, "/faults", op::changeFaults, healFaults, "Heal faults", "?id"},
    {Method::Post, "/request_vote", op::callAsPeer, requestVote, "Raft's RequestVote", "term candidate_id last_log_index last_log_term"},
    {Method::Post, "/append_entries", op::callAsPeer, appendEntries, "Raft's AppendEntries", "term leader_id prev_log_index prev_log_term leader_commit entries"},
};
// clang-format on

} // namespace

std::span<const Route> allRoutes()
{
    return routes;
}

} // namespace dsmsg::api
