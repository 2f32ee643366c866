// SPDX-License-Identifier: GPL-3.0-or-later
//
// Formats a node's description of a token for people.
#pragma once

#include <QJsonObject>

#include "app/cli/Console.h"
#include "app/cli/When.h"

namespace dsmsg::cli {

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

} // namespace dsmsg::cli
