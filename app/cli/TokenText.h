// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats a node's description of a token for people.
#pragma once

#include <array>

#include <QJsonObject>

#include "app/cli/Console.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

/// The members of a token's `limits`, which are also the names of their options.
inline constexpr std::array tokenLimits{"rate", "connections", "subscriptions", "queues"};

inline QString rightsOf(const QJsonObject& token)
{
    return printable(
        token.value(QLatin1String("allow")).toVariant().toStringList().join(QLatin1String(", ")));
}

inline QString endOf(const QJsonObject& token)
{
    const QJsonValue end = token.value(QLatin1String("expires"));
    return end.isDouble() ? localTime(end.toDouble()) : QStringLiteral("never");
}

/// "rate 100, queues 20"; empty: it has none.
inline QString limitsOf(const QJsonObject& token)
{
    QStringList limits;
    for (const char* name : tokenLimits) {
        if (const QJsonValue limit = token[u"limits"][QLatin1String(name)]; limit.isDouble())
            limits.append(QStringLiteral("%1 %2").arg(QLatin1String(name)).arg(limit.toInteger()));
    }
    return limits.join(QLatin1String(", "));
}

/// When the previous secret ends; empty: the token has one secret.
inline QString overlapOf(const QJsonObject& token)
{
    const QJsonValue end = token[u"overlap_ends"];
    return end.isDouble() ? localTime(end.toDouble()) : QString();
}

/// The name, and a line for each field that has a value.
inline QString tokenInWords(const QJsonObject& token)
{
    QString words = printable(token[u"name"].toString());
    const auto add = [&words](const char* label, const QString& text) {
        if (!text.isEmpty())
            words += u'\n' + QLatin1String(label) + text;
    };
    add("allow    ", rightsOf(token));
    add("expires  ", endOf(token));
    add("id space ", printable(token[u"id_space"].toString()));
    add("limits   ", limitsOf(token));
    add("overlap  the previous secret ends ", overlapOf(token));
    return words;
}

} // namespace dsmsg::cli
