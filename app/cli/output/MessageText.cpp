// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/MessageText.h"

#include <QDateTime>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"

namespace dsmsg::cli {

QString headersInWords(const client::Headers& headers)
{
    QStringList words;
    for (const auto& [name, text] : headers)
        words.append(filled("%1: %2", name, text));
    return printable(words.join(", "_L1));
}

QString messageInWords(const client::Message& message, client::Order order)
{
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(qint64(message.correctedTs * 1000));
    const QString headers =
        message.headers.isEmpty() ? QString() : filled("  [%1]", headersInWords(message.headers));
    const QString space =
        message.idSpace.isEmpty() ? QString() : filled("  (id space %1)", printable(message.idSpace));
    return u"%1  %2  %3 -> %4  %5%6"_s.arg(message.number(order), 6)
        .arg(time.toString(u"yyyy-MM-dd HH:mm:ss.zzz"_s), printable(message.sender),
             printable(message.recipient), printable(message.payloadText()), headers + space);
}

QByteArray messageJson(const client::Message& message)
{
    return jsonLine(message.json);
}

QByteArray jsonLine(QByteArray json)
{
    return json.replace('\n', ' ').replace('\r', ' ');
}

} // namespace dsmsg::cli
