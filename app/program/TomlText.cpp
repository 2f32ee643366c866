// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/program/TomlText.h"

#include <QRegularExpression>

#include "core/base/PlainText.h"

namespace dsmsg::app {

Result<std::string> tomlText(std::string_view content)
{
    auto text = plainText(content);
    if (!text)
        return text.error();
    // A key begins a line, or follows [, { or a comma.
    static const QRegularExpression deepKey(QStringLiteral(
        R"re((?m)(?:^|[[{,])(?:[ \t]*+(?:[\w-]++|"(?:[^"\\\n]|\\.)*+"|'[^'\n]*+')[ \t]*+\.){32})re"));
    const QString all = QString::fromStdString(*text);
    if (const QRegularExpressionMatch found = deepKey.match(all); found.hasMatch())
        return Error{Error::Kind::Invalid,
                     "line " + std::to_string(all.first(found.capturedStart()).count(u'\n') + 1) +
                         " has a key with more than 32 parts; put a name with dots in quotes"};
    return text;
}

} // namespace dsmsg::app
