// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/mqtt/Text.h"

#include <QUrl>

#include "app/cli/output/Console.h"

namespace dsmsg::cli::mqttParts {

QString phrase(const char* format, QStringView first, QStringView second, QStringView third)
{
    const QStringView values[] = {first, second, third};
    QString text;
    for (const char* at = format; *at != '\0'; ++at) {
        if (at[0] == '%' && at[1] >= '1' && at[1] <= '3')
            text += printable(values[*++at - '1'].toString());
        else
            text += QLatin1Char(*at);
    }
    return text;
}

QString parameter(const char* key, const QString& value)
{
    return phrase(key) + u'=' + QLatin1String(QUrl::toPercentEncoding(value));
}

bool isAmong(const QString& word, const char* list)
{
    for (const QString& listed : QString::fromLatin1(list).split(u' ')) {
        if (listed.endsWith(u'*') ? word.startsWith(listed.chopped(1)) : word == listed)
            return true;
    }
    return false;
}

} // namespace dsmsg::cli::mqttParts
