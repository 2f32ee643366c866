// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/concerns/Concern.h"

#include <algorithm>
#include <array>

namespace dsmsg::api {

namespace {

// clang-format off
constexpr auto concernWords = std::to_array<Concern::Words>({
    {"no_quorum", "critical", "cluster", "the cluster stores no messages: it needs {more voter|more voters}",
     "bring the missing nodes back, or free their disks"},
    {"no_leader", "critical", "node", "the node {name} has no leader",
     "start the nodes that are down, and check this node's links; if a majority is gone for good, see dsmsg recover --help"},
    {"damaged_node", "critical", "node", "the node {name} is damaged",
     "keep the other nodes running; dsmsg verify DIR shows the damage"},
    {"failed_storage", "critical", "node", "the node {name} has stopped writing",
     "check its disk and the kernel's log, then restart it"},
    {"stalled_node", "critical", "node", "the node {name} has applied nothing for {time}",
     "check whether its disk answers; if it does, restart the node, and report this as a bug"},
    {"other_cluster", "critical", "node", "the node {name} and its peers belong to different clusters",
     "choose the cluster to keep (after a restore, the restored one). Back up the other cluster, stop its nodes, "
     "empty their directories, and start them with --peers or --join"},
    {"no_redundancy", "warning", "cluster", "the next failure of a node stops the cluster",
     "do not restart any node now; bring back or replace missing voters; if there are only two, add a third"},
    {"low_redundancy", "warning", "cluster", "the cluster survives only {more failure|more failures}",
     "bring back or replace the missing voters"},
    {"silent_member", "warning", "node", "the member {name} is unreachable",
     "start it, or check its links; if it is gone for good: dsmsg cluster remove NAME"},
    {"removed_node", "warning", "node", "the node {name} was removed from the cluster, and still runs",
     "stop it, or add it again with dsmsg cluster add"},
    {"differing_mode", "warning", "node", "the node {name} has a different replication mode from its peers",
     "give all nodes the same replication-mode, and restart those that you change; async may lose acknowledged messages"},
    {"differing_quorum", "warning", "node", "the node {name} has a different quorum from its peers",
     "give all nodes the same quorum, and restart this node"},
    {"filling_disk", "warning", "node", "the node {name} is running out of disk space",
     "free some space, or enlarge the disk; a node with a full disk does not count for the quorum"},
    {"small_disk", "warning", "node", "the disk of the node {name} is too small for the room", ""},
    {"stopped_backups", "warning", "cluster", "the backups have stopped: the last one was made {time} ago",
     "see why the scheduled dsmsg backup fails (journalctl -u 'dsmsg-backup@*'); if backups are meant to be this rare, "
     "add --warn-after; if they have ended for good: dsmsg backup --give-up"},
    {"full_room", "critical", "limit", "the room is full, and senders are refused", ""},
    {"held_room", "warning", "limit", "{%|%} of the room cannot be freed", ""},
    {"ids_in_room", "warning", "limit", "the ids of removed messages take {%|%} of the room", ""},
    {"full_quota", "warning", "limit", "the quota {name} is full with {message|messages}, and refuses senders", ""},
    {"near_limit", "warning", "limit", "the limit {name} is {%|%} full", ""},
    {"lost_messages", "critical", "bridge", "the bridge {name} has missed {message|messages}",
     "send them again if they are needed; then: dsmsg bridges accept-loss NAME"},
    {"stuck_bridge", "critical", "bridge", "the bridge {name} is stuck",
     "dsmsg bridges list says why; if it is gone for good: dsmsg bridges remove NAME"},
    {"refusing_hook", "warning", "hook", "the hook {name} has refused {request|requests} in a row",
     "compare its secret with the source's; dsmsg hook rotate NAME sets a new one"},
    {"forgeable_hook", "warning", "hook", "others can add unsigned jobs to the events of the hook {name}",
     "decide per hook: dsmsg hook set NAME --exclusive, or --not-exclusive"},
    {"no_deliverer", "warning", "endpoint", "no deliverer polls, and {event waits|events wait}, the oldest for {time}",
     "start a dsmsg-bridge with the engine endpoints"},
    {"disabled_endpoint", "warning", "endpoint", "the endpoint {name} is disabled, and {event waits|events wait}",
     "fix the cause, then: dsmsg endpoint resume NAME"},
    {"failing_endpoint", "warning", "endpoint", "the endpoint {name} has failed {time|times} in a row",
     "dsmsg endpoint attempts NAME shows the answers of its receiver"},
    {"failed_events", "warning", "endpoint", "the endpoint {name} has failed to deliver {event|events}",
     "dsmsg endpoint replay NAME --failed sends them again"},
    {"lost_events", "warning", "endpoint", "the endpoint {name} is stopped, and has lost {event|events} so far",
     "their ttl has ended, or they were removed; run dsmsg endpoint resume NAME, or dsmsg endpoint remove NAME"},
    {"dead_jobs", "warning", "queue", "the queue {name} has {dead job|dead jobs}",
     "dsmsg queue show NAME --dead says why; then revive or purge them"},
    {"held_jobs", "warning", "queue", "the queue {name} holds {job|jobs} whose predecessor has not succeeded",
     "dsmsg job list NAME --state blocked names the predecessor; revive or rerun it, or run or cancel the held job"},
    {"failing_jobs", "warning", "queue", "jobs of the queue {name} are failing: at least {failed attempt|failed attempts}",
     "dsmsg job list NAME shows the reasons"},
    {"no_worker", "warning", "queue", "the queue {name} has no worker, and {job waits|jobs wait}, the oldest for {time}",
     "start a worker, or pause the queue"},
    {"growing_backlog", "warning", "queue", "the backlog of {name} grows by {job|jobs} a minute",
     "start more workers"},
    {"old_jobs", "warning", "queue", "the oldest job of {name} has been due for {time}, and {job waits|jobs wait}",
     "dsmsg queue show NAME lists its workers and blocked keys"},
    {"late_schedules", "warning", "queue", "{name} has {late schedule|late schedules}",
     "the leader's log says whether a token's rate limit, a missing right or a full room delays them"},
    {"withheld_jobs", "warning", "queue", "{name} has cancelled {message|messages} of devices whose user reaches only MQTT",
     "give the user a right that names the topic's first level, such as publish:orders/#; dsmsg job list NAME --state cancelled shows the messages"},
    {"refused_devices", "warning", "device", "{MQTT client is|MQTT clients are} refused repeatedly",
     "dsmsg mqtt why shows the clients and reasons"},
    {"denied_devices", "warning", "device", "the messages or subscriptions of {MQTT client|MQTT clients} are refused",
     "dsmsg mqtt why shows the clients and reasons"},
    {"rejected_messages", "warning", "device", "the messages of {MQTT client|MQTT clients} are too large or invalid, and are not stored",
     "dsmsg mqtt why shows the clients and reasons; a client of MQTT 3.1.1 may repeat its message for ever"},
    {"withheld_messages", "warning", "device", "{MQTT client does|MQTT clients do} not get the messages that programs send",
     "give the user a right that names the topic's first level, such as subscribe:home/#, or: dsmsg mqtt user set NAME --reach all"},
    {"reconnecting_devices", "warning", "device", "{MQTT client keeps|MQTT clients keep} reconnecting",
     "dsmsg mqtt why shows the reason; often two devices have the same client id"},
    {"devices_behind", "warning", "device", "{MQTT client has|MQTT clients have} missed messages that were removed",
     "dsmsg mqtt why lists them; keep more history with dsmsg room SIZE or dsmsg retention, or raise --mqtt-max-backlog"},
    {"far_reaching_users", "warning", "device", "{MQTT user|MQTT users} can read or forge jobs and events",
     "repeat dsmsg mqtt import, or decide per user: dsmsg mqtt user set NAME --reach mqtt, or --reach all"},
    {"inbox_behind", "warning", "inbox", "the inbox {name} has {unread message|unread messages}, the oldest for {time}",
     "start its consumer; if the inbox is unused: dsmsg inbox remove NAME"},
    {"set_aside", "warning", "bridge", "the bridge {name} has set {message|messages} aside",
     "dsmsg-bridge --set-aside FILE lists them"},
    {"paused", "note", "queue", "{name} is paused, and {job waits|jobs wait}",
     "resume it when its jobs may run again"},
    {"crashed_node", "warning", "node", "the node {name} crashed or lost power during this period",
     "check its log and the kernel's log for the time and cause"},
    {"stopped_node", "note", "node", "the node {name} was stopped", "no action is needed if that was intended"},
});
// clang-format on
static_assert(concernWords.size() == Concern::kinds);

std::string roughly(Duration time)
{
    using namespace std::chrono;
    if (time < minutes(2))
        return std::to_string(time / seconds(1)) + " s";
    return time < hours(2) ? std::to_string(time / minutes(1)) + " minutes"
                           : std::to_string(time / hours(1)) + " hours";
}

} // namespace

const Concern::Words& Concern::words() const
{
    return concernWords.at(static_cast<std::size_t>(kind));
}

std::optional<Concern::Kind> Concern::kindNamed(std::string_view name)
{
    const auto* found = std::ranges::find(concernWords, name, &Words::name);
    return found != concernWords.end() ? std::optional(Kind(found - concernWords.begin())) : std::nullopt;
}

bool Concern::isAboutWork() const
{
    const std::string_view subject = words().subject;
    return subject == "queue" || subject == "endpoint" || subject == "inbox" || subject == "bridge";
}

std::string Concern::text() const
{
    std::string text;
    std::string_view rest = words().text;
    for (std::size_t open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
        const std::size_t close = rest.find('}');
        const std::string_view field = rest.substr(open + 1, close - open - 1);
        text += rest.substr(0, open);
        if (const std::size_t bar = field.find('|'); bar != std::string_view::npos)
            text.append(std::to_string(count) + ' ')
                .append(count == 1 ? field.substr(0, bar) : field.substr(bar + 1));
        else
            text += field == "name" ? '"' + name + '"' : roughly(time.value_or(Duration::zero()));
        rest.remove_prefix(close + 1);
    }
    return text.append(rest);
}

void Concerns::forEachNamed(const std::function<void(const Concern&, std::size_t)>& visit) const
{
    for (std::size_t first = 0; first < all.size();) {
        const auto ofKind =
            static_cast<std::size_t>(std::ranges::count(all, all[first].kind, &Concern::kind));
        const std::size_t named = std::min(ofKind, namedMax);
        for (std::size_t i = 0; i < named; ++i)
            visit(all[first + i], i + 1 == named ? ofKind - named : 0);
        first += ofKind;
    }
}

} // namespace dsmsg::api
