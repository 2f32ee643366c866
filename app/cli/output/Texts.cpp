// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/Texts.h"

namespace dsmsg::texts {

QString of(const QString& text)
{
    return text;
}

QString of(const char* utf8)
{
    return QString::fromUtf8(utf8);
}

QString of(const std::string& utf8)
{
    return QString::fromStdString(utf8);
}

QString fill(const char* format, std::initializer_list<Filler> values)
{
    QString text;
    const char* copied = format;
    for (const char* at = format; *at != '\0'; ++at) {
        const auto index = std::size_t(at[1] - '1');
        if (*at != '%' || index >= values.size())
            continue;
        const Filler& filler = values.begin()[index];
        text.append(QString::fromUtf8(copied, at - copied)).append(filler.text(filler.value));
        copied = at + 2;
    }
    return text.append(of(copied));
}

} // namespace dsmsg::texts
