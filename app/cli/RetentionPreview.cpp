// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/RetentionPreview.h"

#include <algorithm>
#include <set>

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/Confirm.h"
#include "app/cli/Console.h"
#include "app/cli/ExitCode.h"
#include "app/cli/OneRequest.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

namespace {

/// The lines of text that describe a preview.
QStringList effectOf(const QJsonObject& preview)
{
    constexpr qsizetype recipientsShown = 10;
    const QJsonObject removes = preview.value(QLatin1String("removes")).toObject();
    QStringList lines;
    const bool complete = removes.value(QLatin1String("complete")).toBool();
    const auto messages = quint64(removes.value(QLatin1String("messages")).toDouble());
    if (messages == 0) {
        lines << (complete
                      ? QStringLiteral(
                            "this rule removes nothing now; open jobs and undelivered messages always stay")
                      : QStringLiteral(
                            "the cluster keeps too many messages to count in time what this rule removes"));
    } else {
        lines << QStringLiteral("this rule removes %1%2 messages now, %3 bytes, received from %4 to %5")
                     .arg(complete ? QString() : QStringLiteral("at least "), grouped(messages),
                          grouped(quint64(removes.value(QLatin1String("bytes")).toDouble())),
                          localTime(removes.value(QLatin1String("oldest")).toDouble()),
                          localTime(removes.value(QLatin1String("newest")).toDouble()));
        const QJsonObject recipients = removes.value(QLatin1String("recipients")).toObject();
        std::set<std::pair<double, QString>> most;
        for (auto each = recipients.begin(); each != recipients.end(); ++each)
            most.emplace(-each.value().toDouble(), each.key());
        qsizetype shown = 0;
        for (auto each = most.begin(); each != most.end() && shown < recipientsShown; ++each, ++shown)
            lines
                << QStringLiteral("  to %1: %2").arg(printable(each->second), grouped(quint64(-each->first)));
        if (std::ssize(most) > recipientsShown)
            lines << QStringLiteral("  and to others");
    }
    if (const QString waits = preview.value(QLatin1String("waits")).toString(); !waits.isEmpty())
        lines << printable(waits);
    return lines;
}

/// The preview has its own path, because a node of an older version would ignore a parameter and set the
/// rule.
client::Call::Request previewOf(client::Call::Request request)
{
    request.path += QStringLiteral("/preview");
    return request;
}

} // namespace

int showEffect(client::Client& client, const client::Call::Request& rule, bool asJson)
{
    return runOneRequest(
        client, previewOf(rule), client::Client::To::Leader, [asJson](const QByteArray& answer) {
            asJson ? print(answer)
                   : print(effectOf(QJsonDocument::fromJson(answer).object()).join(QLatin1Char('\n')));
        });
}

std::optional<int> confirmRule(client::Client& client, const client::Call::Request& rule)
{
    QStringList effect;
    const int asked =
        runOneRequest(client, previewOf(rule), client::Client::To::Leader, [&](const QByteArray& answer) {
            effect = effectOf(QJsonDocument::fromJson(answer).object());
        });
    if (asked == ExitCode::Unreachable)
        return asked;
    if (asked != ExitCode::Ok)
        effect = {QStringLiteral("the leader cannot tell what this rule removes")};
    if (confirm(effect.join(QLatin1Char('\n')), QStringLiteral("set it?")))
        return std::nullopt;
    return ExitCode::Refused;
}

} // namespace dsmsg::cli
