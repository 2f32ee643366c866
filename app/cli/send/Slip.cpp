// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/send/Slip.h"

#include <QRegularExpression>

#include "app/cli/output/Console.h"
#include "app/cli/output/Texts.h"
#include "core/client/Types.h"

namespace dsmsg::cli {

namespace {

/// A word for the shell, or `otherwise` if it cannot be shown as it is.
QString shellWord(QString word, const QString& otherwise)
{
    constexpr qsizetype shownMax = 200;
    static const QRegularExpression plain(uR"(\A[\w@%+=:,./-]+\z)"_s);
    if (word.size() > shownMax || printable(word) != word)
        return otherwise;
    return plain.match(word).hasMatch() ? word : filled("'%1'", word.replace(u'\'', uR"('\'')"_s));
}

} // namespace

void refuseWithoutRecipient(const CommandLine& line)
{
    QStringList words = line.positional();
    const bool namesOne = words.size() > 1 || (words.size() == 1 && line.isSet("file"));
    QStringList typed{u"dsmsg send --to"_s, namesOne ? shellWord(words.takeFirst(), u"NAME"_s) : u"NAME"_s};
    for (const CommandLine::Described& option : line.options()) {
        if (option.value.isEmpty() && line.isSet(qPrintable(option.name)))
            typed << CommandLine::dashed(option.name);
        for (const QString& value : line.texts(qPrintable(option.name)))
            typed << CommandLine::dashed(option.name) << shellWord(value, option.value);
    }
    const QString text = words.join(u' ');
    const bool isStructure =
        (text.startsWith(u'{') || text.startsWith(u'[')) && client::isJsonValue(text.toUtf8());
    if (isStructure && !line.isSet("value") && !line.isSet("type"))
        typed << u"--value"_s;
    if (text.startsWith(u'-'))
        typed << u"--"_s;
    if (!words.isEmpty())
        typed << shellWord(text, u"TEXT"_s);
    complain(filled("send: a message needs --to with its recipient, or --to all for everybody. Nothing was "
                    "sent. Type: %1",
                    typed.join(u' ')));
}

QString ignoredOption(const CommandLine& line)
{
    static const QStringList repeatable{u"file"_s, u"header"_s, u"after"_s};
    for (const CommandLine::Described& option : line.options()) {
        QStringList values = option.isShared ? QStringList() : line.texts(qPrintable(option.name));
        values.removeDuplicates();
        if (values.contains(QString()))
            return filled("--%1 takes a %2, and it is empty", option.name, option.value);
        if (values.size() > 1 && !repeatable.contains(option.name))
            return filled("--%1 takes one %2, and is given %3 times", option.name, option.value,
                          values.size());
    }
    return {};
}

} // namespace dsmsg::cli
