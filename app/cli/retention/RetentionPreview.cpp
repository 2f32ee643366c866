// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/retention/RetentionPreview.h"

#include <algorithm>
#include <set>

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>

#include "app/cli/arguments/When.h"
#include "app/cli/calls/Members.h"
#include "app/cli/calls/OneRequest.h"
#include "app/cli/output/Confirm.h"
#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

namespace {

/// The lines of text that describe a preview.
QStringList effectOf(const QJsonObject& preview)
{
    constexpr qsizetype recipientsShown = 10;
    const QJsonObject removes = objectAt(preview, "removes");
    QStringList lines;
    const bool complete = flagAt(removes, "complete");
    const auto messages = quint64(numberAt(removes, "messages"));
    if (messages == 0) {
        lines
            << (complete
                    ? u"this rule removes nothing now"_s
                    : u"the preview timed out: there are too many messages to count what this rule removes"_s);
    } else {
        lines << filled("this rule removes %1%2 messages now, %3 bytes, received from %4 to %5",
                        complete ? QString() : u"at least "_s, grouped(messages),
                        grouped(quint64(numberAt(removes, "bytes"))), localTime(numberAt(removes, "oldest")),
                        localTime(numberAt(removes, "newest")));
        const QJsonObject recipients = objectAt(removes, "recipients");
        std::set<std::pair<double, QString>> most;
        for (auto each = recipients.begin(); each != recipients.end(); ++each)
            most.emplace(-each.value().toDouble(), each.key());
        qsizetype shown = 0;
        for (auto each = most.begin(); each != most.end() && shown < recipientsShown; ++each, ++shown)
            lines << filled("  to %1: %2", printable(each->second), grouped(quint64(-each->first)));
        if (std::ssize(most) > recipientsShown)
            lines << u"  and to others, which --dry-run --json lists"_s;
    }
    if (const QString waits = textAt(preview, "waits"); !waits.isEmpty())
        lines << printable(waits);
    if (flagAt(preview, "quota"))
        lines
            << u"at its limit it refuses new messages; done jobs and read messages count until they are removed"_s;
    return lines + warningsAbout(preview);
}

/// Turns the request that sets a rule into its preview. That has its own path, because a node of an older
/// version would ignore a parameter and set the rule.
client::Call::Request previewOf(client::Call::Request request)
{
    request.path += u"/preview"_s;
    return request;
}

} // namespace

QStringList warningsAbout(const QJsonObject& rule)
{
    const QString warning = textAt(rule, "warning");
    if (warning.isEmpty())
        return {};
    return {printable(filled("the rule for '%1' %2",
                             textAt(rule, rule.contains(u"filter") ? "filter" : "recipient"), warning))};
}

int showEffect(client::Client& client, const client::Call::Request& rule, bool asJson)
{
    return runOneRequest(
        client, previewOf(rule), client::Client::To::Leader, [asJson](const QByteArray& answer) {
            asJson ? print(answer)
                   : print(effectOf(QJsonDocument::fromJson(answer).object()).join(QLatin1Char('\n')));
        });
}

Result<Impact> impactOfRule(const CommandLine& line, const client::Call::Request& rule)
{
    const auto preview = lookAhead(line, previewOf(rule));
    if (!preview)
        return preview.error();
    // A rule does not spare unread messages, so any that it removes may be unfinished.
    const QJsonObject removes = objectAt(*preview, "removes");
    return Impact{effectOf(*preview).join(u'\n'),
                  Impact::alwaysIf(integerAt(removes, "messages") > 0 || !flagAt(removes, "complete")),
                  u"set it?"_s};
}

} // namespace dsmsg::cli
