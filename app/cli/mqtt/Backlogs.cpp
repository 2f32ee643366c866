// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/mqtt/Backlogs.h"

#include <QJsonArray>
#include <QSet>

#include "app/cli/calls/Members.h"
#include "app/cli/mqtt/Text.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli::mqttParts {

namespace {

/// `query` lists at least the sessions that end: those whose member `key` is among `names`.
bool mayEndSessions(const CommandLine& line, const QString& query, const char* key, const QStringList& names,
                    Remote& remote)
{
    const auto ended = withoutConsent(line, [&] {
        const QSet<QString> ending(names.begin(), names.end());
        quint64 sessions = 0;
        quint64 messages = 0;
        bool isComplete = true;
        for (const auto& listed : remote.list(sessionsRoute, query)) {
            const QJsonObject session = listed.toObject();
            if (!ending.contains(textAt(session, key)))
                continue;
            ++sessions;
            messages += quint64(integerAt(session, "backlog"));
            isComplete = isComplete && flagAt(session, "backlog_complete");
        }
        const bool losesWork = remote.ok() && (messages > 0 || !isComplete);
        return Impact{filled("ends %1 %2, whose backlog of %3%4 messages will never be delivered",
                             grouped(sessions), sessions == 1 ? "session" : "sessions",
                             isComplete ? "" : "at least ", grouped(messages)),
                      losesWork ? Impact::Consent::Always : Impact::Consent::None};
    });
    if (ended)
        remote.fail({}, ExitCode(*ended));
    return remote.ok();
}

} // namespace

bool mayDeleteSession(const CommandLine& line, const QString& id, Remote& remote)
{
    return mayEndSessions(line, parameter("id", id), "id", {id}, remote);
}

bool mayDeleteUsers(const CommandLine& line, const QStringList& users, Remote& remote)
{
    return users.isEmpty() || mayEndSessions(line, {}, "user", users, remote);
}

} // namespace dsmsg::cli::mqttParts
