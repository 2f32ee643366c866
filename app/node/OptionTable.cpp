// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/node/OptionTable.h"

#include <algorithm>
#include <cctype>
#include <limits>

#include "app/node/OptionValues.h"

namespace dsmsg::app {

namespace {

using namespace values;

void addOption(std::vector<OptionSpec>& all, const char* name, const char* placeholder,
               const char* defaultText, const char* meaning, Store store, const char* advised = "")
{
    all.push_back({name, placeholder, defaultText, meaning, std::move(store), advised});
}

void addMqtt(std::vector<OptionSpec>& all)
{
    constexpr std::uint64_t tenYears = 10ULL * 365 * 24 * 3600;
    addOption(all, "mqtt-port", "PORT,...", "",
              "extra ports for MQTT only, such as 1883,8883; --port also accepts MQTT", list(storeMqttPorts));
    addOption(all, "mqtt-keep", "SECONDS", "604800",
              "how long MQTT messages and disconnected sessions are kept",
              whole(1, tenYears, [](NodeSettings& s, std::uint64_t v) {
                  s.server.node.mqttKeep = std::chrono::seconds(v);
              }));
    addOption(all, "mqtt-keep-alive", "SECONDS", "0", "maximum keep-alive of an MQTT 5 client; 0: no limit",
              whole(0, UINT16_MAX, [](NodeSettings& s, std::uint64_t v) {
                  s.server.mqtt.keepAliveMax = static_cast<std::uint16_t>(v);
              }));
    addOption(all, "mqtt-in-flight", "N", "64",
              "maximum unacknowledged messages to an MQTT client; an MQTT 5 client may ask for fewer",
              whole(1, UINT16_MAX, [](NodeSettings& s, std::uint64_t v) {
                  s.server.mqtt.inFlightMax = static_cast<std::uint16_t>(v);
              }));
    addOption(all, "mqtt-max-backlog", "N", "0",
              "maximum messages waiting for an MQTT session; the oldest are dropped. 0: no limit",
              whole(0, UINT32_MAX, [](NodeSettings& s, std::uint64_t v) {
                  s.server.mqtt.backlogMax = v;
                  s.server.node.sessionsHold = v == 0;
              }));
    addOption(all, "mqtt-urgent", "FILTER,...", "",
              "topics that overtake the backlog of an MQTT client, such as alarm/#", list(storeUrgent));
    addOption(all, "mqtt-copy-per-id", "", "off",
              "send a message once for each subscription id that matches, as Node-RED needs",
              {storeCopyPerId, Store::Type::Switch});
}

void addIdentity(std::vector<OptionSpec>& all)
{
    addOption(all, "host", "ADDRESS", "127.0.0.1",
              "address to bind; localhost is both 127.0.0.1 and ::1, and :: is every address, IPv4 too",
              text([](NodeSettings& s, const std::string& v) { s.server.node.host = v; }));
    addOption(all, "port", "PORT", "", "port to bind (required; 0 picks a free one)",
              whole(0, 65535, [](NodeSettings& s, std::uint64_t v) {
                  s.server.node.port = static_cast<std::uint16_t>(v);
                  s.portGiven = true;
              }));
    addOption(all, "id", "ID", "", "node id, unique in the cluster (required)", storeId);
    addOption(all, "join", "URL,...", "",
              "instead of --peers: a member of the cluster to join; or all nodes, which form a new cluster "
              "only if all of them answer and are empty",
              list(text([](NodeSettings& s, const std::string& v) { s.join = v; })));
    addOption(all, "peers", "URL,...", "", "base URLs of the other nodes, comma-separated",
              list(text([](NodeSettings& s, const std::string& v) { s.peers = v; })));
    addOption(all, "advertise", "URL", "http://HOST:PORT",
              "base URL at which other nodes and clients reach this node",
              text([](NodeSettings& s, const std::string& v) { s.advertise = v; }));
    addOption(all, "data-dir", "DIRECTORY", "under $XDG_STATE_HOME/dsmsg",
              "where this node keeps its databases", text([](NodeSettings& s, const std::string& v) {
                  s.server.node.dataDirectory = QString::fromStdString(v);
              }));
    addOption(all, "cluster-secret-file", "FILE", "",
              "file whose first line is the secret that all nodes of the cluster share",
              text([](NodeSettings& s, const std::string& v) { s.secretFile = v; }));
    addOption(all, "old-cluster-secret-file", "FILE", "",
              "file with the previous secret, which stays valid while you change the secret node by node",
              text([](NodeSettings& s, const std::string& v) { s.oldSecretFile = v; }));
    addOption(all, "admin-token-file", "FILE", "",
              "file whose first line is a token that may do everything on this node, regardless of the "
              "cluster's tokens",
              text([](NodeSettings& s, const std::string& v) { s.adminTokenFile = v; }));
    addOption(
        all, "first-tokens", "NAME:RIGHT:HASH,...", "",
        "tokens for a cluster that has none, as dsmsg init writes them; the node then always requires a token",
        list(storeFirstTokens));
    addOption(all, "allow-anonymous", "", "off",
              "serve other machines and proxies while the cluster has no tokens, and accept their nodes "
              "without a secret",
              {storeAllowAnonymous, Store::Type::Switch});
}

void addReplication(std::vector<OptionSpec>& all)
{
    addOption(all, "replication-mode", "MODE", "sync_quorum",
              "sync_quorum: acknowledge a message when a majority has it; async: sooner, so that a crash of "
              "the leader can lose it",
              storeMode);
    addOption(all, "on-follower", "WHAT", "redirect",
              "what a follower does with a write: redirect the client to the leader, or "
              "forward the write and return the leader's answer",
              storeOnFollower, "forward");
    addOption(all, "quorum", "N", "2", "replicas that a quorum needs: min(max(majority, N), voters)",
              whole(1, 1000, [](NodeSettings& s, std::uint64_t v) {
                  s.server.node.quorum = static_cast<std::uint32_t>(v);
              }));
    addOption(all, "write-timeout", "MS", "5000",
              "how long a write may wait for its quorum; keep it below the clients' timeout of 6 s",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.node.writeTimeout = v; }));
    addOption(
        all, "election-timeout-min", "MS", "300",
        "shortest time without a leader before a node starts an election",
        milliseconds(10, [](NodeSettings& s, Milliseconds v) { s.server.node.raft.electionTimeoutMin = v; }));
    addOption(
        all, "election-timeout-max", "MS", "600",
        "longest time without a leader; each timeout is drawn at random",
        milliseconds(11, [](NodeSettings& s, Milliseconds v) { s.server.node.raft.electionTimeoutMax = v; }));
    addOption(
        all, "heartbeat-interval", "MS", "200",
        "time between two heartbeats of the leader; less than --election-timeout-min",
        milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.node.raft.heartbeatInterval = v; }));
    addOption(all, "peer-check-interval", "MS", "1000", "time between two pings on a peer link",
              milliseconds(10, [](NodeSettings& s, Milliseconds v) { s.server.node.peers.ping = v; }));
    addOption(all, "peer-down-after", "MS", "8000",
              "/status shows a silent peer as down after this long; elections do not depend on it",
              milliseconds(10, [](NodeSettings& s, Milliseconds v) { s.server.node.peers.aliveFor = v; }));
}

void addTime(std::vector<OptionSpec>& all)
{
    addOption(
        all, "time-sync-interval", "MS", "30000",
        "length of the rounds that /time/stats counts; clocks are compared every second",
        milliseconds(1000, [](NodeSettings& s, Milliseconds v) { s.server.node.time.roundInterval = v; }));
    addOption(all, "clock-drift-max", "PPM", "500",
              "maximum clock drift between two nodes that the error bounds assume, in parts per million",
              whole(1, 100'000, [](NodeSettings& s, std::uint64_t v) {
                  s.server.node.time.driftMaxPpm = static_cast<double>(v);
              }));
    addOption(
        all, "time-correction", "METHOD", "hybrid",
        "how timestamps are corrected: by the node's current clock offset (offset), by its offset at the "
        "time of the timestamp (drift_compensated), or by both (hybrid)",
        storeCorrection);
}

void addLimits(std::vector<OptionSpec>& all)
{
    constexpr std::uint64_t gigabyte = 1u << 30;
    const auto size = [&all](const char* name, const char* defaultText, const char* meaning,
                             void (*assign)(NodeSettings&, std::uint64_t)) {
        all.push_back({name, "N", defaultText, meaning, whole(1, gigabyte, assign)});
    };
    size("max-payload-bytes", "33554432", "largest payload of a message, up to 64 MiB",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.payloadBytesMax = v; });
    size("max-body-bytes", "1.5 times the largest payload, at least 8 MiB", "largest body of a request",
         [](NodeSettings& s, std::uint64_t v) { s.bodyBytesGiven = v; });
    size("max-header-bytes", "16384", "largest request line and headers of a request",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.headerBytesMax = v; });
    size("max-connections", "from the limit on open files", "maximum open connections",
         [](NodeSettings& s, std::uint64_t v) { s.server.acceptor.connectionsMax = v; });
    addOption(
        all, "socket-threads", "THREADS", "from the number of cores",
        "threads that read, write and encrypt client connections, up to 64; 0: the HTTP thread does it",
        whole(0, 64, [](NodeSettings& s, std::uint64_t v) { s.server.socketThreads = static_cast<int>(v); }));
    size("max-pending", "65536", "maximum messages waiting for their acknowledgement",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.pendingSubmissionsMax = v; });
    size("max-subscribers", "4096", "maximum concurrent subscribers and long polls, of all kinds",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.subscribersMax = v; });
    size("max-long-polls", "2048", "maximum concurrent long polls",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.waitersMax = v; });
    addOption(all, "stream-heartbeat", "MS", "15000",
              "an event stream without messages gets a heartbeat after this long",
              milliseconds(8, [](NodeSettings& s, Milliseconds v) { s.server.http.heartbeatTime = v; }));
    addOption(all, "stream-stall-timeout", "MS", "30000",
              "a stream whose client reads nothing for this long is closed",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.http.stallTimeMax = v; }));
    size("max-batch", "10000", "maximum messages in one /send/batch request or one WebSocket frame",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.batchMessagesMax = v; });
    size("ws-window", "8192", "maximum unanswered messages on one WebSocket",
         [](NodeSettings& s, std::uint64_t v) { s.server.http.wsWindow = v; });
    addOption(all, "idle-timeout", "MS", "60000", "a connection without traffic is closed after this long",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.http.idleTimeMax = v; }));
    addOption(all, "header-timeout", "MS", "10000", "time for a client to send the request line and headers",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) {
                  s.server.http.headerTimeMax = v;
                  s.server.acceptor.headerTimeMax = v;
              }));
    constexpr std::uint64_t any = std::numeric_limits<std::int64_t>::max();
    addOption(all, "log-keep-bytes", "N", "1073741824",
              "compaction keeps this many bytes of the log, or --log-keep-messages, whichever is less",
              whole(1, any, [](NodeSettings& s, std::uint64_t v) { s.server.node.logKept.bytes = v; }));
    addOption(all, "log-keep-messages", "N", "1000000",
              "compaction keeps this many messages of the log, or --log-keep-bytes, whichever is less",
              whole(1, any, [](NodeSettings& s, std::uint64_t v) { s.server.node.logKept.messages = v; }));
    addOption(all, "scrub-interval", "MS", "1000",
              "time between two checks of stored data; each reads about a megabyte of each database",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.node.scrubInterval = v; }));
    addOption(
        all, "ordering-window", "MS", "5000",
        "how long a message waits for messages that were sent earlier; keep it above the network delay plus "
        "the clients' clock error",
        milliseconds(0, [](NodeSettings& s, Milliseconds v) { s.server.node.orderingWindow = v; }));
    addOption(
        all, "max-ordering-buffer", "N", "1000000",
        "maximum messages waiting for send-time ordering; beyond that, the leader orders them early",
        whole(1, 100'000'000, [](NodeSettings& s, std::uint64_t v) { s.server.node.orderingBufferMax = v; }));
    addOption(all, "retention-interval", "MS", "1000",
              "time between two removals of messages by retention or ttl",
              milliseconds(1, [](NodeSettings& s, Milliseconds v) { s.server.node.retentionInterval = v; }));
    addOption(all, "room", "SIZE", "auto",
              "the room (storage quota) of a new cluster: a size such as 20G, auto (a quarter of the free "
              "disk space), auto/N if N nodes share the disk, or none; dsmsg room changes it later",
              storeRoom, "auto");
    addOption(all, "disk-reserve-bytes", "N", "67108864",
              "free disk space below which the node accepts no messages",
              whole(0, std::numeric_limits<std::int64_t>::max(),
                    [](NodeSettings& s, std::uint64_t v) { s.server.node.diskReserveBytes = v; }));
}

void addOutput(std::vector<OptionSpec>& all)
{
    addOption(all, "allow-origin", "ORIGIN,...", "pages of this machine",
              "web origins whose pages may use this node, * for all", list(storeOrigins));
    addOption(
        all, "trusted-proxy", "ADDRESS,...", "",
        "proxies, or their networks, that may pass on client addresses in X-Forwarded-For or the PROXY protocol",
        list(storeProxies));
    addOption(all, "tls", "USE", "optional",
              "required: refuse connections without TLS; optional, if given: also call nodes without TLS; "
              "off: use no TLS, even if files are named",
              storeTls);
    const auto file = [&all](const char* name, const char* meaning, std::string net::TlsFiles::*member) {
        all.push_back({name, "FILE", "", meaning, [member](const std::string& value, NodeSettings& settings) {
                           settings.server.tls.*member = value;
                           return Result<void>();
                       }});
    };
    file("tls-cert", "certificate for clients that use TLS on the same port; reloaded when it changes",
         &net::TlsFiles::certificate);
    file("tls-key", "key of that certificate", &net::TlsFiles::key);
    file("tls-ca",
         "certificate authority (CA) of the nodes' certificates; with it, nodes use TLS with each other",
         &net::TlsFiles::authority);
    file("tls-peer-cert", "certificate to present to other nodes, instead of --tls-cert",
         &net::TlsFiles::peerCertificate);
    file("tls-peer-key", "key of the certificate for other nodes", &net::TlsFiles::peerKey);
    file("tls-passphrase-file", "file whose first line is the passphrase of encrypted keys",
         &net::TlsFiles::passphrase);
    file("mqtt-client-ca", "CA of the client certificates that are accepted on the ports of --mqtt-port",
         &net::TlsFiles::mqttClientAuthority);
    file("mqtt-client-crl", "revocation lists of that CA; both files are reloaded when they change",
         &net::TlsFiles::mqttClientRevocations);
    addOption(all, "fault-injection", "", "off",
              "serves /faults, with which anyone who can reach the port can break this node on purpose",
              {storeFaultInjection, Store::Type::Switch});
    addOption(
        all, "fault-shared-limit", "N", "0",
        "with --fault-injection: lower the cluster's limits that tokens share (queues, sessions and so on) "
        "to N; set it alike on all nodes. 0: the real limits",
        whole(0, 100, [](NodeSettings& s, std::uint64_t v) {
            s.server.node.sharedLimits = messaging::usualSharedLimits();
            if (v != 0)
                s.server.node.sharedLimits.fill(v);
        }));
    addOption(all, "log-level", "LEVEL", "info", "debug, info, warning or error", storeLevel);
    addOption(all, "log-format", "FORMAT", "text", "text or json", storeFormat);
    addOption(
        all, "refused-exit-code", "N", "1",
        "exit code when the node cannot start and a restart would not help, for example with another node's data",
        whole(1, 125, [](NodeSettings& s, std::uint64_t v) { s.refusedExitCode = static_cast<int>(v); }));
}

std::vector<OptionSpec> makeTable()
{
    std::vector<OptionSpec> all;
    addIdentity(all);
    addReplication(all);
    addTime(all);
    addLimits(all);
    addMqtt(all);
    addOutput(all);
    return all;
}

} // namespace

const std::vector<OptionSpec>& optionTable()
{
    static const std::vector<OptionSpec> table = makeTable();
    return table;
}

const OptionSpec* findOption(const std::string& name)
{
    const auto found = std::ranges::find(optionTable(), name, &OptionSpec::name);
    return found == optionTable().end() ? nullptr : &*found;
}

std::string environmentName(const std::string& option)
{
    std::string name = "DSMSG_" + option;
    std::ranges::transform(name, name.begin(), [](char c) {
        return c == '-' ? '_' : static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    });
    return name;
}

} // namespace dsmsg::app
