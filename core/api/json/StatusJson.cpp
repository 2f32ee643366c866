// SPDX-License-Identifier: GPL-3.0-or-later
//
// One function a part of the answer; the contract's fields come first in each, the added ones after them.
#include "core/api/json/StatusJson.h"

#include "core/api/json/BridgeJson.h"

#include "core/api/json/RaftNames.h"
#include "core/api/json/TimeJson.h"
#include "core/api/metrics/ProcessFigures.h"
#include "core/base/JsonWriter.h"
#include "core/net/Urls.h"

namespace dsmsg::api {

namespace {

std::optional<std::string> ifKnown(const std::string& text)
{
    return text.empty() ? std::nullopt : std::optional(text);
}

std::optional<std::string> votedFor(const raft::Status& raft)
{
    if (!raft.votedFor)
        return std::nullopt;
    const raft::Member* member = raft.configuration.find(raft.votedFor);
    return member ? member->id : toHex(raft.votedFor);
}

void writePeers(JsonWriter& json, const node::NodeStatus& status)
{
    json.key("peers").beginArray();
    for (const node::PeerSample& peer : status.peers)
        json.value(peer.url);
    json.endArray().key("peer_status").beginObject();
    for (const node::PeerSample& peer : status.peers) {
        json.key(peer.url)
            .beginObject()
            .field("alive", peer.alive)
            .field("last_ok", peer.lastOk)
            .field("id", peer.id != peer.url ? ifKnown(peer.id) : std::nullopt)
            .field("problem", peer.problem)
            .endObject();
    }
    json.endObject();
}

void writeMetrics(JsonWriter& json, const node::NodeStatus& status)
{
    json.key("metrics")
        .beginObject()
        .field("average_store_latency", status.averageStoreLatency)
        .field("average_correction_magnitude", status.time.corrections.averageMagnitude)
        .field("last_recovery_time", status.lastRecoveryTime)
        .endObject();
}

void writeDeliveries(JsonWriter& json, const node::NodeStatus& status)
{
    json.key("recent_deliveries").beginArray();
    for (const node::RecentDelivery& delivery : status.recentDeliveries)
        json.beginObject()
            .field("msg_id", delivery.msgId)
            .field("corrected_timestamp", delivery.correctedTs)
            .field("sender", delivery.sender)
            .endObject();
    json.endArray();
}

void writeConsensus(JsonWriter& json, const node::NodeStatus& status)
{
    const raft::Status& raft = status.raft;
    json.key("consensus")
        .beginObject()
        .field("role", roleName(raft.role))
        .field("current_term", raft.term)
        .field("voted_for", votedFor(raft))
        .field("leader_id", ifKnown(status.leaderId))
        .field("leader_url", ifKnown(status.leaderUrl))
        .field("cluster_id",
               raft.configuration.formed() ? std::optional(toHex(raft.configuration.cluster)) : std::nullopt)
        .field("serving", raft.serving)
        .field("waiting_to_form", raft.waitingToForm)
        .field("election_timeout", raft.electionTimeout)
        .field("election_remaining", raft.electionRemaining)
        .field("since_leader_contact", raft.sinceLeaderContact)
        .field("pending_writes", raft.pendingWrites)
        .endObject();
}

void writeLog(JsonWriter& json, const raft::Status& raft)
{
    json.field("applied_index", raft.applied)
        .field("last_log_index", raft.last)
        .field("first_log_index", raft.first)
        .field("durable_index", raft.durable);
}

/// Leader only: how far each follower is. Keyed by URL like peer_status.
void writeProgress(JsonWriter& json, const raft::Status& raft)
{
    json.key("progress").beginObject();
    for (const raft::PeerStatus& peer : raft.peers) {
        const raft::Member* member = raft.configuration.find(peer.server);
        json.key(member ? member->url : toHex(peer.server))
            .beginObject()
            .field("id", member ? ifKnown(member->id) : std::nullopt)
            .field("state", stateName(peer.state))
            .field("next", peer.next)
            .field("match", peer.match)
            .field("lag", peer.lag(raft.last))
            .field("inflight_messages", peer.inflightMessages)
            .field("inflight_bytes", peer.inflightBytes)
            .field("since_contact", peer.sinceContact)
            .field("no_space", peer.noSpace)
            .field("snapshot_ratio", peer.state == raft::PeerStatus::State::Snapshot
                                         ? std::optional(peer.snapshot.ratio())
                                         : std::nullopt)
            .endObject();
    }
    json.endObject();
}

void writeRedundancy(JsonWriter& json, const std::optional<replica::Redundancy>& redundancy)
{
    json.key("redundancy");
    if (!redundancy) {
        json.null();
        return;
    }
    json.beginObject()
        .field("voters", redundancy->voters)
        .field("working", redundancy->working())
        .field("needed", redundancy->needed)
        .field("failures_tolerated", redundancy->tolerated())
        .endObject();
}

void writeCatchUp(JsonWriter& json, const replica::CatchUpStatus& status)
{
    json.field("behind", status.behind).key("snapshot");
    if (!status.snapshot) {
        json.null();
        return;
    }
    json.beginObject()
        .field("seq", status.snapshot->through)
        .field("failures", status.snapshot->failures)
        .field("problem", ifKnown(status.snapshot->problem))
        .endObject();
}

void writeDisk(JsonWriter& json, const node::DiskStatus& disk)
{
    const node::DiskOutlook& outlook = disk.outlook;
    json.key("disk")
        .beginObject()
        .field("free_bytes", disk.freeBytes)
        .field("reserve_bytes", disk.reserveBytes)
        .field("sufficient", disk.sufficient)
        .field("last_sync", disk.lastSync)
        .field("failure", ifKnown(disk.failure))
        .key("used")
        .beginObject()
        .field("messages", outlook.messages)
        .field("removed_ids", outlook.removedIds)
        .field("log", outlook.log)
        .field("reusable", outlook.reusable)
        .endObject()
        .field("extra_bytes", outlook.extras)
        .field("other_bytes", outlook.others)
        .field("growth", outlook.growth)
        .field("full_in", outlook.fullIn)
        .field("advice", ifKnown(outlook.advice))
        .field("command", ifKnown(outlook.command))
        .field("warning", ifKnown(outlook.warning))
        .endObject();
}

/// The figures of the whole process: nodes that share a process show the same.
void writeProcess(JsonWriter& json, const ProcessFigures& process)
{
    const double now = toSeconds(SystemClock().wall());
    json.key("process")
        .beginObject()
        .field("uptime",
               process.startTime ? std::optional(std::max(0.0, now - *process.startTime)) : std::nullopt)
        .field("cpu_seconds", process.cpuSeconds)
        .field("memory_bytes", process.residentBytes)
        .field("threads", process.threads)
        .field("open_files", process.openFiles)
        .field("open_files_max", process.openFilesMax)
        .endObject();
}

void writeInboxes(JsonWriter& json, const std::optional<front::InboxLagSummary>& inboxes)
{
    json.key("inboxes");
    if (!inboxes) {
        json.null();
        return;
    }
    json.beginObject()
        .field("count", inboxes->count)
        .field("greatest_lag", inboxes->greatest)
        .key("behind")
        .beginArray();
    for (const front::InboxLag& inbox : inboxes->behind)
        json.beginObject()
            .field("recipient", inbox.recipient)
            .field("cursor", inbox.cursor)
            .field("lag", inbox.waiting)
            .endObject();
    json.endArray().endObject();
}

/// Injected on purpose (GET /faults says more); empty on a node that nobody breaks.
void writeFaults(JsonWriter& json, const std::vector<node::ActiveFault>& faults)
{
    json.key("faults").beginArray();
    for (const node::ActiveFault& fault : faults)
        json.beginObject()
            .field("id", fault.id)
            .field("kind", node::toString(fault.order.kind))
            .field("text", node::describe(fault.order))
            .endObject();
    json.endArray();
}

void writeExpiries(JsonWriter& json, const std::vector<net::Expiry>& expiries)
{
    json.key("expiries").beginArray();
    for (const net::Expiry& expiry : expiries)
        json.beginObject()
            .field("kind", expiry.kind)
            .field("expires", expiry.ends)
            .field("warning", ifKnown(expiry.warning))
            .endObject();
    json.endArray();
}

} // namespace

void writeStatus(std::string& out, const node::NodeStatus& status,
                 const std::optional<front::InboxLagSummary>& inboxes,
                 const front::Authenticator& authenticator, const std::vector<net::Expiry>& expiries)
{
    out.reserve(out.size() + 4096);
    JsonWriter json(out);
    json.beginObject().field("node_id", status.nodeId).field("host", status.host).field("port", status.port);
    writePeers(json, status);
    json.field("replication_mode", replica::toString(status.mode))
        .field("quorum", status.quorum)
        .field("committed_seq", status.committedSeq)
        .field("commit_index", status.raft.commit);
    writeMetrics(json, status);
    writeDeliveries(json, status);
    writeConsensus(json, status);
    json.key("time_sync");
    writeTimeSync(json, status.time);
    json.field("state", roleName(status.raft.role))
        .field("version", status.version)
        .field("incarnation", toHex(status.incarnation))
        .field("membership", node::toString(status.membership))
        .field("effective_quorum", status.effectiveQuorum)
        .field("effective_replication_mode", replica::toString(replica::modeOf(status.health.syncs)))
        .field("delivered_seq", status.deliveredSeq)
        .field("state_hash", toHex(status.stateHash))
        .field("first_seq", status.kept.first)
        .key("kept")
        .beginObject()
        .field("messages", status.kept.messages)
        .field("bytes", status.kept.bytes)
        .endObject();
    writeInboxes(json, inboxes);
    writeBridges(json.key("bridges"), *status.bridges, status.committedSeq, status.time.clusterTime);
    writeLog(json, status.raft);
    writeProgress(json, status.raft);
    writeRedundancy(json, status.health.redundancy);
    writeCatchUp(json, status.catchUp);
    writeDisk(json, status.disk);
    writeProcess(json, readProcessFigures());
    writeFaults(json, status.faults);
    writeExpiries(json, expiries);
    json.key("pending")
        .beginObject()
        .field("submissions", status.queues.submissions)
        .field("oldest", status.queues.oldest)
        .endObject()
        .field("explain", status.explain)
        .key("access")
        .beginObject()
        .field("open", authenticator.isOpen())
        .field("tokens", std::uint64_t{authenticator.access().size()})
        .field("exposed", authenticator.isOpenToAll() && !net::isLoopback(status.host))
        .endObject()
        .endObject();
}

} // namespace dsmsg::api
