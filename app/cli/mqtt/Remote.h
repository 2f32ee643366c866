// SPDX-License-Identifier: GPL-3.0-or-later
//
// Blocking requests to the cluster. A failure is printed and kept as the exit code, so an action needs no
// callbacks.
#pragma once

#include <QJsonArray>
#include <QJsonObject>

#include "app/cli/process/ExitCode.h"
#include "core/client/Client.h"

namespace dsmsg::cli::mqttParts {

using Method = client::HttpRequest::Method;

/// A route that answers in pages.
struct PagedRoute
{
    const char* path;
    const char* list;   ///< the member with the entries
    const char* cursor; ///< the parameter that takes `next`
};
inline constexpr PagedRoute usersRoute{"/mqtt/users", "users", "after"};
inline constexpr PagedRoute sessionsRoute{"/mqtt/sessions", "sessions", "after"};
inline constexpr PagedRoute retainedRoute{"/retained", "messages", "from"};
/// A member of each listed message: the JSON of its payload as it was sent.
inline constexpr const char* exactPayload = "exact_payload";

class Remote
{
public:
    explicit Remote(const client::Client::Options& options);

    /// Sends a request and returns its answer, which is empty after a failure.
    QJsonObject ask(Method method, const char* path, const QString& query, const QJsonObject& body = {});
    /// Posts entries to the leader. With `refusal`, a refusal is written there instead of being a failure.
    QJsonObject post(const PagedRoute& route, const QJsonArray& entries, QString* refusal = nullptr);
    /// The entries of all pages.
    QJsonArray list(const PagedRoute& route, const QString& query = {});
    /// The answers of the members, each with the member's id as `node`. A silent member is a failure.
    QJsonArray askMembers(Method method, const char* path, const QString& query,
                          const QJsonObject& body = {});

    /// An empty `why`: the caller has complained already.
    void fail(const QString& why, ExitCode code = ExitCode::Refused);
    bool ok() const { return exitCode_ == ExitCode::Ok; }
    ExitCode exitCode() const { return exitCode_; }

private:
    /// `node`: empty for whichever node can answer.
    QJsonObject await(const client::Call::Request& request, const QUrl& node, QString* refusal);

    client::Client client_;
    ExitCode exitCode_ = ExitCode::Ok;
};

/// `query` with the greatest limit that a node takes.
QString fullPage(const QString& query);
/// As many entries from `first` on as fit into one request: at least one, and at most `countMax`.
QJsonArray batchOf(const QJsonArray& entries, qsizetype first, qsizetype countMax);
inline constexpr qsizetype batchEntriesMax = 1000;

} // namespace dsmsg::cli::mqttParts
