// SPDX-License-Identifier: MIT
//
// The calls of the HTTP API by name, so that their methods and paths stand in one place.
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "core/base/Assert.h"
#include "core/client/Call.h"

namespace dsmsg::client {

inline QString inUrl(const QString& text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

/// A further query parameter, "&name=text"; empty for an empty text.
inline QString andParameter(const char* name, const QString& text)
{
    return text.isEmpty() ? QString() : QStringLiteral("&%1=%2").arg(QLatin1String(name), inUrl(text));
}

class Route
{
public:
    /// Looks the route up at compile time, so an unknown name does not compile.
    consteval Route(const char* name) // NOLINT(google-explicit-constructor)
        : Route(indexOf(name))
    {
    }
    /// Looks the route up at run time, for QML. An unknown name asserts.
    static Route named(const QString& name) { return Route(indexOf(name.toStdString())); }

    /// `subject` is the queue, inbox or token that the route is about, if any.
    Call::Request request(const QString& subject = {}, QString query = {}, QByteArray body = {}) const
    {
        QString path = QLatin1String(rows.at(index_).path);
        path.replace(QLatin1String("%1"), QLatin1String(QUrl::toPercentEncoding(subject)));
        return {rows.at(index_).method, std::move(path), std::move(query), std::move(body)};
    }
    /// The URL of a route without a subject.
    QUrl at(const QUrl& node) const { return node.resolved(QUrl(request().path)); }

private:
    using enum HttpRequest::Method;
    struct Row
    {
        std::string_view name;
        HttpRequest::Method method;
        const char* path;
    };
    static constexpr std::array rows{
        Row{"sendMessage", Post, "/send"},
        Row{"sendBatch", Post, "/send/batch"},
        Row{"sendGraph", Post, "/send/graph"},
        Row{"takeSigned", Post, "/hooks/%1"},
        Row{"readMessages", Get, "/messages"},
        Row{"findMessages", Get, "/find"},
        Row{"readInbox", Get, "/inbox/%1"},
        Row{"removeInboxCursor", Delete, "/inbox/%1"},
        Row{"acknowledgeInbox", Post, "/inbox/%1/ack"},
        Row{"setInboxCursor", Post, "/inbox/%1/cursor"},
        Row{"listInboxes", Get, "/inboxes"},
        Row{"showQueue", Get, "/queue/%1"},
        Row{"changeQueue", Put, "/queue/%1"},
        Row{"purgeQueue", Delete, "/queue/%1"},
        Row{"takeJobs", Post, "/queue/%1/take"},
        Row{"settleJobs", Post, "/queue/%1/settle"},
        Row{"showDead", Get, "/queue/%1/dead"},
        Row{"reviveJobs", Post, "/queue/%1/revive"},
        Row{"listJobs", Get, "/queue/%1/jobs"},
        Row{"changeJobs", Post, "/queue/%1/jobs"},
        Row{"listJobNames", Get, "/queue/%1/names"},
        Row{"showJob", Get, "/queue/%1/job"},
        Row{"changeJob", Post, "/queue/%1/job"},
        Row{"listGroups", Get, "/queue/%1/groups"},
        Row{"changeGroup", Post, "/queue/%1/groups"},
        Row{"listSchedules", Get, "/queue/%1/schedules"},
        Row{"setSchedule", Put, "/queue/%1/schedules"},
        Row{"removeSchedule", Delete, "/queue/%1/schedules"},
        Row{"listFlows", Get, "/flows"},
        Row{"showFlow", Get, "/flow"},
        Row{"changeFlow", Post, "/flow"},
        Row{"listConcerns", Get, "/concerns"},
        Row{"listEpisodes", Get, "/history/concerns"},
        Row{"showFigures", Get, "/history/figures"},
        Row{"showQueueFigures", Get, "/history/queues/%1"},
        Row{"showEndpointFigures", Get, "/history/endpoints/%1"},
        Row{"showHookFigures", Get, "/history/hooks/%1"},
        Row{"listQueues", Get, "/queues"},
        Row{"listWorkers", Get, "/workers"},
        Row{"listBridges", Get, "/bridges"},
        Row{"streamEvents", Get, "/events"},
        Row{"listRetained", Get, "/retained"},
        Row{"setRetained", Post, "/retained"},
        Row{"publishMqtt", Post, "/mqtt/publish"},
        Row{"listSessions", Get, "/mqtt/sessions"},
        Row{"deleteSession", Delete, "/mqtt/sessions"},
        Row{"closeMqttClient", Post, "/mqtt/close"},
        Row{"listUsers", Get, "/mqtt/users"},
        Row{"changeUsers", Post, "/mqtt/users"},
        Row{"listClosedClients", Get, "/mqtt/closed"},
        Row{"listClients", Get, "/clients"},
        Row{"showStatus", Get, "/status"},
        Row{"sayReady", Get, "/readyz"},
        Row{"observe", Get, "/observe"},
        Row{"showHistory", Get, "/observe/history"},
        Row{"traceMessage", Get, "/trace"},
        Row{"showClock", Get, "/clock"},
        Row{"showTimeStatistics", Get, "/time/stats"},
        Row{"syncTime", Post, "/time/sync"},
        Row{"correctTime", Post, "/time/correct"},
        Row{"resetTime", Post, "/time/reset"},
        Row{"showOrdering", Get, "/ordering/status"},
        Row{"forceDelivery", Post, "/ordering/force_delivery"},
        Row{"changeMembers", Post, "/cluster/members"},
        Row{"removeMember", Delete, "/cluster/members"},
        Row{"transferLeadership", Post, "/cluster/transfer"},
        Row{"compactLog", Post, "/cluster/snapshot"},
        Row{"tellWho", Get, "/whoami"},
        Row{"listTokens", Get, "/tokens"},
        Row{"createToken", Post, "/tokens"},
        Row{"showToken", Get, "/tokens/%1"},
        Row{"changeToken", Put, "/tokens/%1"},
        Row{"revokeToken", Delete, "/tokens/%1"},
        Row{"rotateToken", Post, "/tokens/%1/rotate"},
        Row{"listOrphans", Get, "/orphans"},
        Row{"showOrphans", Get, "/orphans/%1"},
        Row{"removeOrphans", Delete, "/orphans/%1"},
        Row{"listHooks", Get, "/cluster/hooks"},
        Row{"createHook", Post, "/cluster/hooks"},
        Row{"changeHook", Put, "/cluster/hooks/%1"},
        Row{"removeHook", Delete, "/cluster/hooks/%1"},
        Row{"listEndpoints", Get, "/endpoints"},
        Row{"createEndpoint", Post, "/endpoints"},
        Row{"showEndpoint", Get, "/endpoints/%1"},
        Row{"changeEndpoint", Put, "/endpoints/%1"},
        Row{"removeEndpoint", Delete, "/endpoints/%1"},
        Row{"showEndpointSecret", Get, "/endpoints/%1/secret"},
        Row{"rotateEndpoint", Post, "/endpoints/%1/rotate"},
        Row{"testEndpoint", Post, "/endpoints/%1/test"},
        Row{"listAttempts", Get, "/endpoints/%1/attempts"},
        Row{"replayEvents", Post, "/endpoints/%1/replay"},
        Row{"showRetention", Get, "/cluster/retention"},
        Row{"setRetention", Post, "/cluster/retention"},
        Row{"clearRetention", Delete, "/cluster/retention"},
        Row{"previewRetention", Post, "/cluster/retention/preview"},
        Row{"noteBackup", Post, "/cluster/backup"},
        Row{"giveUpBackups", Delete, "/cluster/backup"},
        Row{"showRoom", Get, "/cluster/room"},
        Row{"setRoom", Post, "/cluster/room"},
        Row{"clearRoom", Delete, "/cluster/room"},
        Row{"previewRoom", Post, "/cluster/room/preview"},
        Row{"listFaults", Get, "/faults"},
        Row{"injectFault", Post, "/faults"},
    };

    explicit constexpr Route(std::size_t index)
        : index_(index)
    {
        DSMSG_ASSERT(index < rows.size(), "there is no route of this name");
    }
    static constexpr std::size_t indexOf(std::string_view name)
    {
        return static_cast<std::size_t>(std::ranges::find(rows, name, &Row::name) - rows.begin());
    }

    std::size_t index_;
};

} // namespace dsmsg::client
