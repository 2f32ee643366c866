// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/MessageText.h"

#include <QDateTime>

#include "app/cli/Console.h"

namespace dsmsg::cli {

QString headersInWords(const client::Headers& headers)
{
    QStringList words;
    for (const auto& [name, text] : headers)
        words.append(name + QLatin1String(": ") + text);
    return printable(words.join(QLatin1String(", ")));
}

QString messageInWords(const client::Message& message, client::Order order)
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(qint64(message.correctedTs * 1000));
    const QString headers =
        message.headers.isEmpty() ? QString() : QStringLiteral("  [%1]").arg(headersInWords(message.headers));
    const QString space = message.idSpace.isEmpty()
                              ? QString()
                              : QStringLiteral("  (id space %1)").arg(printable(message.idSpace));
    return QStringLiteral("%1  %2  %3 -> %4  %5%6")
        .arg(message.number(order), 6)
        .arg(time.toString(QStringLiteral("yyyy-MM-dd HH:mm:ss.zzz")), printable(message.sender),
             printable(message.recipient), printable(message.payloadText()), headers + space);
}

QByteArray messageJson(const client::Message& message)
{
    return QByteArray(message.json).replace('\n', ' ').replace('\r', ' ');
}

} // namespace dsmsg::cli
