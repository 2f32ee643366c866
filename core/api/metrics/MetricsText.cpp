// SPDX-License-Identifier: GPL-3.0-or-later
//
// One function a subject. Every counter starts at 0 with the process.
#include "core/api/metrics/MetricsText.h"

#include <algorithm>
#include <array>

#include "core/api/concerns/ConcernOutput.h"
#include "core/api/json/RaftNames.h"
#include "core/api/metrics/PrometheusText.h"
#include "core/api/metrics/QueueMetrics.h"
#include "core/api/metrics/WorkMetrics.h"

namespace dsmsg::api {

namespace {

using Type = PrometheusText::Type;

std::uint64_t truth(bool holds)
{
    return holds ? 1 : 0;
}

void writeIdentity(PrometheusText& text, const node::NodeStatus& node)
{
    text.family(Type::Gauge, "dsmsg_build_info", "The running version; always 1.")
        .sample(std::uint64_t{1}, {{"version", node.version}});
    text.family(Type::Gauge, "dsmsg_node_info", "The identity of this node; always 1.")
        .sample(std::uint64_t{1}, {{"node_id", node.nodeId},
                                   {"incarnation", toHex(node.incarnation)},
                                   {"replication_mode", replica::toString(node.mode)}});
    text.family(Type::Gauge, "dsmsg_cluster_info", "The cluster that this node belongs to; always 1.");
    if (!node.health.cluster.isZero())
        text.sample(std::uint64_t{1}, {{"cluster_id", toHex(node.health.cluster)}});
    text.family(Type::Gauge, "dsmsg_failures_tolerated",
                "Voter failures that the cluster tolerates, as this node sees it; absent while it "
                "reaches too few.");
    if (node.health.redundancy)
        text.sample(std::uint64_t{node.health.redundancy->tolerated()});
}

void writeRaft(PrometheusText& text, const node::NodeStatus& node)
{
    text.gauge("dsmsg_raft_term", "Current term.", node.raft.term.value);
    text.family(Type::Gauge, "dsmsg_raft_role", "1 for the role that this node has.");
    for (const raft::Role role : {raft::Role::Follower, raft::Role::Candidate, raft::Role::Leader})
        text.sample(truth(std::string_view(roleName(node.raft.role)) == roleName(role)),
                    {{"role", roleName(role)}});
    text.gauge("dsmsg_raft_leader_known", "1 while this node knows the leader.",
               truth(!node.leaderId.empty()));
    text.gauge("dsmsg_raft_serving", "1 on a leader that accepts messages.", truth(node.raft.serving));
    text.gauge("dsmsg_raft_effective_quorum", "Durable copies that a quorum acknowledgement needs.",
               node.effectiveQuorum);
    text.gauge("dsmsg_raft_log_first_index", "First entry of the log.", node.raft.first.value);
    text.gauge("dsmsg_raft_log_last_index", "Last entry of the log.", node.raft.last.value);
    text.gauge("dsmsg_raft_durable_index", "Last entry on this node's disk.", node.raft.durable.value);
    text.gauge("dsmsg_raft_commit_index", "Last entry known to be committed.", node.raft.commit.value);
    text.gauge("dsmsg_raft_applied_index", "Last entry applied here.", node.raft.applied.value);
    const node::Counters& counters = node.counters;
    text.counter("dsmsg_raft_elections_started_total", "Elections that this node started.",
                 counters.elections);
    text.counter("dsmsg_raft_elections_won_total", "Elections that this node won.", counters.electionsWon);
    text.counter("dsmsg_raft_leader_changes_total",
                 "Leader changes that this node has seen, including its own election.",
                 counters.leaderChanges);
    text.counter("dsmsg_raft_stepped_down_total", "Leaderships and candidacies that this node gave up.",
                 counters.steppedDown);
    text.counter("dsmsg_raft_votes_granted_total", "Votes that this node gave to others.",
                 counters.votesGranted);
    text.counter("dsmsg_raft_entries_proposed_total",
                 "Entries with messages that this node appended as leader.", counters.proposed);
    text.counter("dsmsg_raft_snapshots_sending_total",
                 "Snapshots that this leader began to send to followers.", counters.snapshotsSending);
    text.counter("dsmsg_raft_snapshots_installed_total", "Snapshots that this node installed.",
                 counters.snapshotsInstalled);
    text.gauge("dsmsg_snapshot_failures",
               "Failed attempts to receive the snapshot that this node still needs.",
               node.catchUp.snapshot ? node.catchUp.snapshot->failures : 0);
    text.gauge("dsmsg_behind", "1 while this node has not caught up with its leader.",
               truth(node.catchUp.behind));
}

void writePeers(PrometheusText& text, const std::vector<node::PeerSample>& peers)
{
    const auto each = [&](Type type, std::string_view name, std::string_view help, auto value) {
        text.family(type, name, help);
        for (const node::PeerSample& peer : peers) {
            if (const auto known = value(peer))
                text.sample(*known, {{"peer", peer.id}});
        }
    };
    using Number = std::optional<std::uint64_t>;
    using Time = std::optional<Duration>;
    using Peer = node::PeerSample;
    each(Type::Gauge, "dsmsg_peer_alive", "1 while the peer's heartbeats arrive.",
         [](const Peer& peer) { return Number(truth(peer.alive)); });
    each(Type::Gauge, "dsmsg_peer_lag_entries", "Leader: entries that the peer lacks.",
         [](const Peer& peer) { return peer.lag; });
    each(Type::Gauge, "dsmsg_peer_snapshot_ratio",
         "Leader: the share of a snapshot sent to the peer, while it needs one.", [](const Peer& peer) {
             const bool needs = peer.progress && peer.progress->state == raft::PeerStatus::State::Snapshot;
             return needs ? std::optional(peer.progress->snapshot.ratio()) : std::nullopt;
         });
    each(Type::Gauge, "dsmsg_peer_last_ack_seconds", "Leader: time since the peer's last answer.",
         [](const Peer& peer) { return peer.progress ? Time(peer.progress->sinceContact) : Time(); });
    each(Type::Gauge, "dsmsg_peer_inflight_bytes", "Leader: bytes sent to the peer and not acknowledged.",
         [](const Peer& peer) { return peer.progress ? Number(peer.progress->inflightBytes) : Number(); });
    each(Type::Gauge, "dsmsg_peer_round_trip_seconds", "Round trip of the last ping.",
         [](const Peer& peer) { return peer.roundTrip; });
    each(Type::Gauge, "dsmsg_peer_clock_offset_seconds", "The peer's clock minus this node's.",
         [](const Peer& peer) { return peer.offset; });
    each(Type::Gauge, "dsmsg_peer_clock_offset_bound_seconds", "Largest error of the peer's clock offset.",
         [](const Peer& peer) { return peer.offsetBound; });
    each(Type::Counter, "dsmsg_peer_sent_bytes_total", "Bytes of entries and snapshots sent to the peer.",
         [](const Peer& peer) { return Number(peer.traffic.bytes); });
    each(Type::Counter, "dsmsg_peer_unsent_total", "Messages not sent to the peer because its link was down.",
         [](const Peer& peer) { return Number(peer.traffic.unsent); });
    text.family(Type::Counter, "dsmsg_peer_sent_total", "Messages sent to the peer, by kind.");
    for (const Peer& peer : peers) {
        const node::PeerTraffic& sent = peer.traffic;
        const std::pair<const char*, std::uint64_t> kinds[] = {
            {"append", sent.append},   {"heartbeat", sent.heartbeat}, {"vote", sent.vote},
            {"prevote", sent.prevote}, {"snapshot", sent.snapshot},   {"other", sent.other}};
        for (const auto& [kind, count] : kinds)
            text.sample(count, {{"peer", peer.id}, {"kind", kind}});
    }
    text.family(Type::Counter, "dsmsg_peer_answers_total",
                "The peer's answers to entries and vote requests.");
    for (const Peer& peer : peers) {
        text.sample(peer.traffic.ok, {{"peer", peer.id}, {"result", "ok"}});
        text.sample(peer.traffic.rejected, {{"peer", peer.id}, {"result", "rejected"}});
    }
}

void writeMessages(PrometheusText& text, const node::NodeStatus& node)
{
    const replica::SubmissionCounts& counts = node.counters.submissions;
    text.family(Type::Counter, "dsmsg_submissions_total",
                "Messages answered by this node as leader, by outcome; duplicates count as accepted.");
    text.sample(counts.accepted, {{"outcome", "accepted"}});
    text.sample(counts.rejected, {{"outcome", "rejected"}});
    text.sample(counts.unknown, {{"outcome", "unknown"}});
    text.sample(counts.committed, {{"outcome", "committed"}});
    text.counter("dsmsg_submissions_duplicate_total", "Accepted messages that were duplicates.",
                 counts.duplicates);
    text.counter("dsmsg_submissions_turned_away_total",
                 "Messages that were redirected or refused because this node does not lead or serve.",
                 node.counters.turnedAway);
    text.counter("dsmsg_entries_applied_total", "Entries applied here.", node.counters.entriesApplied);
    text.counter("dsmsg_messages_applied_total", "Messages applied here.", node.counters.messagesApplied);
    text.counter("dsmsg_messages_delivered_total", "Messages placed in send-time order here.",
                 node.counters.messagesDelivered);
    text.gauge("dsmsg_committed_seq", "Last seq applied here.", node.committedSeq.value);
    text.gauge("dsmsg_delivered_seq", "Last delivery seq assigned here.", node.deliveredSeq.value);
    text.histogram("dsmsg_send_latency_seconds",
                   "Time from a message's submission to its acknowledgement, on the leader.",
                   node.latencies->send);
    text.histogram("dsmsg_fsync_seconds", "Group commits of the log, fsync included.", node.latencies->fsync);
    text.histogram("dsmsg_apply_seconds", "Transactions of the applied state.", node.latencies->apply);
}

/// What retention has left, and how far consumers are.
void writeKept(PrometheusText& text, const StateFigures& figures)
{
    if (figures.state) {
        const messaging::KeptMessages& kept = figures.state->kept;
        text.gauge("dsmsg_kept_messages", "Stored messages.", kept.messages);
        text.gauge("dsmsg_kept_bytes", "Bytes of ids, names and payloads of the stored messages.",
                   kept.bytes);
        text.gauge("dsmsg_first_seq", "Seq of the oldest stored message.", kept.first.value);
    }
    if (!figures.inboxes)
        return;
    text.gauge("dsmsg_inboxes", "Inboxes with a cursor.", std::uint64_t{figures.inboxes->count});
    text.gauge("dsmsg_inboxes_limit", "Limit on inboxes with a cursor.",
               std::uint64_t{messaging::cursorsMax});
    text.family(Type::Gauge, "dsmsg_inbox_lag_seqs",
                "Unacknowledged messages of the ten inboxes that have the most.");
    for (const front::InboxLag& inbox : figures.inboxes->behind)
        text.sample(inbox.waiting, {{"recipient", inbox.recipient}});
}

void writeBridges(PrometheusText& text, const node::NodeStatus& node)
{
    const auto each = [&](std::string_view name, std::string_view help, auto value) {
        text.family(Type::Gauge, name, help);
        for (const auto& [bridge, known] : *node.bridges)
            text.sample(std::uint64_t{value(known)}, {{"bridge", bridge}});
    };
    using messaging::Bridge;
    each("dsmsg_bridge_works", "1 while the bridge reports that it works.",
         [&](const Bridge& bridge) { return truth(bridge.works(node.clusterTime)); });
    each("dsmsg_bridge_lag_messages",
         "Messages that wait for the bridge. An outgoing bridge counts all messages after its position.",
         [&](const Bridge& bridge) { return bridge.lag(node.committedSeq); });
    each("dsmsg_bridge_set_aside_messages",
         "Refused messages that the bridge has set aside. For Kafka it never decreases.",
         [](const Bridge& bridge) { return bridge.setAside; });
}

/// A crash loses the latest counts of a hook. Prometheus would take that fall for a reset, and count all the
/// restored requests again, so they are left out.
void writeHooks(PrometheusText& text, const StateFigures& state)
{
    text.family(Type::Counter, "dsmsg_hook_requests_total", "Requests to a hook on this node, by outcome.");
    for (const auto& [hook, count] : state.hooks) {
        text.sample(count.stored - count.earlier.stored, {{"hook", hook}, {"outcome", "stored"}})
            .sample(count.repeated - count.earlier.repeated, {{"hook", hook}, {"outcome", "repeated"}})
            .sample(count.refused - count.earlier.refused, {{"hook", hook}, {"outcome", "refused"}});
    }
}

void writeMqtt(PrometheusText& text, const mqtt::BrokerCounts& broker,
               const messaging::SessionCounts& sessions)
{
    text.gauge("dsmsg_mqtt_clients", "MQTT clients of this node.", broker.clients);
    text.counter("dsmsg_mqtt_refused_clients_total",
                 "MQTT clients that this node has refused or disconnected.", broker.refusedClients);
    text.family(Type::Counter, "dsmsg_mqtt_messages_total",
                "Messages from and to the MQTT clients of this node.");
    text.sample(broker.published, {{"outcome", "published"}})
        .sample(broker.refusedMessages, {{"outcome", "refused"}})
        .sample(broker.delivered, {{"outcome", "delivered"}})
        .sample(broker.skipped, {{"outcome", "skipped"}})
        .sample(broker.overflow, {{"outcome", "overflow"}});

    text.gauge("dsmsg_mqtt_sessions", "MQTT sessions of the cluster, with or without a connection.",
               sessions.sessions);
    text.gauge("dsmsg_mqtt_stored_filters", "Filters of persistent sessions and shared subscriptions.",
               sessions.filters);
    text.gauge("dsmsg_mqtt_retained_messages", "Topics with a retained message.", sessions.retained);
}

/// The limits that answer somebody with a refusal, or hold something up.
void writeBounds(PrometheusText& text, const node::Queues& queues, const std::vector<Bound>& bounds)
{
    text.family(Type::Gauge, "dsmsg_usage", "How much of a limit is in use.");
    for (const Bound& bound : bounds)
        text.sample(bound.used, {{"limit", bound.name}});
    text.family(Type::Gauge, "dsmsg_limit", "The size of a limit.");
    for (const Bound& bound : bounds)
        text.sample(bound.limit, {{"limit", bound.name}});
    text.family(Type::Counter, "dsmsg_rejections_total", "Refusals because of a limit.");
    for (const Bound& bound : bounds) {
        if (bound.refused)
            text.sample(*bound.refused, {{"limit", bound.name}});
    }
    text.gauge("dsmsg_pending_submissions", "Messages in the Raft thread that wait for an answer.",
               std::uint64_t{queues.submissions});
    text.gauge("dsmsg_oldest_submission_seconds", "How long the oldest message without an answer has waited.",
               queues.oldest);
    text.gauge("dsmsg_pending_log_writes", "Writes handed to the disk and not yet durable.",
               std::uint64_t{queues.logWrites});
    text.gauge("dsmsg_apply_backlog_entries", "Entries committed and durable here, but not yet applied.",
               queues.apply);
}

void writeTime(PrometheusText& text, const node::NodeStatus& node)
{
    text.gauge("dsmsg_time_synchronized",
               "1 while this node has recent clock readings from a majority of the voters.",
               truth(node.time.synchronized));
    text.gauge("dsmsg_clock_offset_seconds", "Cluster time minus this node's clock.", node.time.clockOffset);
    text.family(Type::Gauge, "dsmsg_clock_bound_seconds", "Largest error of cluster time, on either side.");
    if (node.bound)
        text.sample(*node.bound);
    text.counter("dsmsg_clock_jumps_total", "Jumps of this node's wall clock.", node.time.jumps);
    text.gauge("dsmsg_removal_late_seconds",
               "Delay of removal by age or ttl, because the clocks jumped and are not confirmed.",
               node.removalLate);
}

void writeDisk(PrometheusText& text, const node::NodeStatus& node)
{
    text.gauge("dsmsg_disk_free_bytes", "Free space on the file system of the data directory.",
               node.disk.freeBytes);
    text.gauge("dsmsg_disk_reserve_bytes", "Below this much free space, the node refuses messages.",
               node.disk.reserveBytes);
    text.gauge("dsmsg_disk_sufficient", "1 while there is more space than the reserve.",
               truth(node.disk.sufficient));
    const node::DiskOutlook& outlook = node.disk.outlook;
    text.family(Type::Gauge, "dsmsg_disk_used_bytes", "Disk space of this node, by use.")
        .sample(outlook.messages, {{"by", "messages"}})
        .sample(outlook.removedIds, {{"by", "removed_ids"}})
        .sample(outlook.log, {{"by", "log"}})
        .sample(outlook.reusable, {{"by", "reusable"}})
        .sample(outlook.extras, {{"by", "extras"}});
    text.gauge("dsmsg_disk_other_bytes", "Other files on the file system of the data.", outlook.others);
    text.family(
        Type::Gauge, "dsmsg_disk_full_in_seconds",
        "Time until the reserve is reached at the current rate; absent while the disk is not filling.");
    if (outlook.fullIn)
        text.sample(*outlook.fullIn);
    text.family(
        Type::Gauge, "dsmsg_backup_timestamp_seconds",
        "When this node last served a whole backup, Unix time; absent if it has served none since its start.");
    if (node.disk.lastBackup)
        text.sample(toSeconds(*node.disk.lastBackup));
    text.gauge("dsmsg_storage_failed", "1 once this node has stopped writing until a restart.",
               truth(!node.disk.failure.empty()));
    text.counter("dsmsg_disk_stalls_total", "Writes that took longer than an election timeout, as leader.",
                 node.counters.diskStalls);
    text.gauge("dsmsg_faults_active", "Injected faults that are active.", std::uint64_t{node.faults.size()});
}

/// The families have samples only on the leader of a cluster with a room.
void writeRoom(PrometheusText& text, const messaging::RoomReport* report)
{
    using messaging::RoomReport;
    const auto gauge = [&](const char* name, const char* help, std::uint64_t RoomReport::*figure) {
        text.family(Type::Gauge, name, help);
        if (report != nullptr)
            text.sample(report->*figure);
    };
    gauge("dsmsg_room_bytes", "The room (storage quota). Only a leader with a room reports it and its use.",
          &RoomReport::room);
    gauge("dsmsg_room_used_bytes",
          "Bytes of messages, results and ids. History keeps this near 90 % of the room.", &RoomReport::used);
    gauge("dsmsg_room_ids_bytes", "The part of the room that the ids of removed messages use.",
          &RoomReport::ids);
    gauge("dsmsg_room_held_bytes", "What the largest holder needs; estimated once half of the room is used.",
          &RoomReport::mainHeld);
    gauge("dsmsg_room_refused_accounts", "Accounts whose senders get no_room.", &RoomReport::refusedAccounts);
}

void writeHttp(PrometheusText& text, const http::HttpCounters& http)
{
    text.counter("dsmsg_http_connections_total", "Client connections.", http.connections);
    text.counter("dsmsg_http_requests_total", "Complete, well-formed requests.", http.requests);
    text.counter("dsmsg_http_refused_total", "Requests that were malformed, too large or too slow.",
                 http.refused);
    text.counter("dsmsg_http_answers_dropped_total", "Answers whose client had disconnected.",
                 http.answersDropped);
    text.counter("dsmsg_http_unauthorized_total", "Requests with a token or a ticket that is not valid.",
                 http.unauthorized);
}

void writeExpiries(PrometheusText& text, const std::vector<net::Expiry>& expiries)
{
    text.family(Type::Gauge, "dsmsg_expiry_timestamp_seconds",
                "When a certificate, its CA or the next token expires, Unix time.");
    for (const net::Expiry& expiry : expiries)
        text.sample(toSeconds(expiry.ends), {{"kind", expiry.kind}});
    text.family(Type::Gauge, "dsmsg_expiry_warning",
                "1 if that expiry is near, or if the certificate or its renewal has a problem.");
    for (const net::Expiry& expiry : expiries)
        text.sample(expiry.warning.empty() ? 0.0 : 1.0, {{"kind", expiry.kind}});
}

/// The names that every Prometheus client library uses.
void writeProcess(PrometheusText& text, const ProcessFigures& process)
{
    if (process.cpuSeconds)
        text.family(Type::Counter, "process_cpu_seconds_total", "User and system CPU time of the process.")
            .sample(*process.cpuSeconds);
    if (process.startTime)
        text.gauge("process_start_time_seconds", "When the process started, Unix time.", *process.startTime);
    if (process.residentBytes)
        text.gauge("process_resident_memory_bytes", "Resident memory.", *process.residentBytes);
    if (process.virtualBytes)
        text.gauge("process_virtual_memory_bytes", "Virtual memory.", *process.virtualBytes);
    if (process.threads)
        text.gauge("process_threads", "Threads.", *process.threads);
    if (process.openFiles)
        text.gauge("process_open_fds", "Open file descriptors.", *process.openFiles);
    if (process.openFilesMax)
        text.gauge("process_max_fds", "Limit on open file descriptors.", *process.openFilesMax);
}

} // namespace

void writeMetrics(std::string& out, const node::NodeStatus& node, const FrontFigures& front,
                  const ProcessFigures& process, const StateFigures& state)
{
    out.reserve(out.size() + 24 * 1024);
    PrometheusText text(out);
    writeIdentity(text, node);
    writeRaft(text, node);
    writePeers(text, node.peers);
    writeMessages(text, node);
    writeKept(text, state);
    if (state.queues)
        writeQueues(text, *state.queues);
    if (state.work)
        writeWork(text, *state.work);
    writeBridges(text, node);
    writeHooks(text, state);
    writeMqtt(text, state.broker, node.sessions);
    writeConcerns(text, state.concerns);
    writeBounds(text, node.queues, state.bounds);
    writeTime(text, node);
    writeDisk(text, node);
    text.family(Type::Counter, "dsmsg_state_rows_read_total",
                "Rows read from the state, without the scrub and merges. The ledger has jobs and sessions.")
        .sample(front.databaseRows, {{"of", "database"}})
        .sample(front.ledgerRows, {{"of", "ledger"}});
    writeRoom(text, node.room.get());
    writeHttp(text, front.http);
    writeExpiries(text, state.expiries);
    writeProcess(text, process);
}

} // namespace dsmsg::api
