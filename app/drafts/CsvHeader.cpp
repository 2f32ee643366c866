// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CsvHeader.h"

#include <algorithm>
#include <set>

#include <QCoreApplication>
#include <QRegularExpression>

#include "core/base/Nearest.h"

namespace dsmsg::drafts {

using namespace Qt::StringLiterals;

namespace {

constexpr int titleRowsMax = 10; ///< rows searched for a header below a title

class HeaderText
{
    Q_DECLARE_TR_FUNCTIONS(CsvHeader)

public:
    static Error broken(const CsvReader::Row& row)
    {
        return invalid(tr("The columns cannot be read. Line %1: %2.").arg(row.line).arg(row.problem));
    }
    static Error titleAbove(const CsvReader::Row& row)
    {
        return invalid(tr("Line %1 names the columns. Delete the lines above it, and import the file again.")
                           .arg(row.line));
    }
    static Error titleLikely(const CsvReader::Row& row)
    {
        return invalid(
            tr("Line %1 seems to name the columns. Delete the lines above it, and import the file again. "
               "If it is a message, name each column in the first line, and put cells that contain "
               "a separator in quotes.")
                .arg(row.line));
    }
    static Error twice(const QString& name)
    {
        return invalid(tr("The column '%1' appears twice. Rename or delete one, and import the file again.")
                           .arg(name.left(40)));
    }
    static Error slip(const QString& name, const QString& meant)
    {
        return invalid(
            tr("There is no column '%1'; did you mean %2? Correct it in the first line, and import "
               "the file again.")
                .arg(name, meant));
    }

private:
    static Error invalid(const QString& text) { return Error{Error::Kind::Invalid, text.toStdString()}; }
};

const QStringList& messageColumns()
{
    static const QStringList names{u"sender"_s, u"recipient"_s, u"msg_id"_s,      u"ts"_s,
                                   u"ttl"_s,    u"payload"_s,   u"payload_json"_s};
    return names;
}

QString columnName(const QString& field)
{
    const QString name = field.trimmed();
    const QString small = name.toLower();
    return messageColumns().contains(small) ? small : name;
}

QStringList columnNames(const CsvReader::Row& row)
{
    QStringList names;
    for (const QString& field : row.fields)
        names.append(columnName(field));
    if (hasPayloadColumn(names))
        for (QString& name : names)
            if (const QString field = furtherField(name); !field.isEmpty())
                name = field;
    return names;
}

qsizetype knownIn(const QStringList& names)
{
    return std::count_if(messageColumns().cbegin(), messageColumns().cend(),
                         [&names](const QString& known) { return names.contains(known); });
}

qsizetype filledIn(const QStringList& names)
{
    return names.size() - names.count(QString());
}

/// Whether a row below the first is the header. Any cell may hold a known name such as "sender", so most
/// cells must be known names, or the row must have one and fill more cells than the title above it.
bool isHeaderBelow(const QStringList& names, const QStringList& first)
{
    const qsizetype known = knownIn(names);
    const qsizetype filled = filledIn(names);
    return 2 * known > filled || (known > 0 && filled > filledIn(first));
}

/// The first of `rows` that fills at least twice as many cells as the title, if it looks like names: it has
/// no number and no prose, and the rows below it are as wide. It finds a header without a known name.
std::optional<CsvReader::Row> widerHeader(CsvReader rows, const QStringList& title)
{
    auto header = rows.next();
    for (int i = 1; header && filledIn(columnNames(*header)) < 2 * filledIn(title); ++i)
        header = i < titleRowsMax ? rows.next() : std::nullopt;
    static const QRegularExpression noName(u"^ +\\S|^[-+]?\\d[\\d.,]*$"_s);
    if (!header || !header->problem.isEmpty() || !header->fields.filter(noName).isEmpty())
        return std::nullopt;
    for (int i = 0; i < titleRowsMax; ++i) {
        const auto row = rows.next();
        if (!row)
            return i > 0 ? header : std::nullopt;
        if (row->fields.size() != header->fields.size())
            return std::nullopt;
    }
    return header;
}

/// The known column that `name` is probably a typo of. "ts" and "ttl" are too close to many words, and
/// "gender" is not taken for "sender".
QString meantBy(const QString& name, const QStringList& all)
{
    for (const QString& known : messageColumns())
        if (known.size() > 3 && name.startsWith(known[0], Qt::CaseInsensitive) &&
            slips(name.toLower(), known, 1) == 1)
            return known;
    // In other tables "to" is part of the payload. Here it would be dropped, and the message broadcast.
    const bool isRecipient =
        name.toLower() == "to"_L1 && hasPayloadColumn(all) && !all.contains("recipient"_L1);
    return isRecipient ? u"recipient"_s : QString();
}

/// Whether a blank follows each separator, as in "recipient, payload". The rows below then have it too.
bool isSpaced(const QStringList& fields)
{
    return fields.size() > 1 && std::all_of(fields.cbegin() + 1, fields.cend(), [](const QString& field) {
               return field.startsWith(QLatin1Char(' '));
           });
}

/// The separator that a first line such as "sep=;" declares. Only spreadsheets use this convention.
std::optional<char> declaredSeparator(const QByteArray& text)
{
    static const QRegularExpression line(u"^\"?sep=([,;|\\t])\"?[\\r\\n]"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const auto match = line.match(QString::fromLatin1(text.left(16)));
    return match.hasMatch() ? std::optional(match.captured(1).front().toLatin1()) : std::nullopt;
}

Result<void> checkNames(const QStringList& names)
{
    std::set<QString> seen;
    for (const QString& name : names) {
        if (!name.isEmpty() && seen.contains(name))
            return HeaderText::twice(name);
        seen.insert(name);
        if (const QString meant = meantBy(name, names); !meant.isEmpty())
            return HeaderText::slip(name, meant);
    }
    return {};
}

} // namespace

bool hasPayloadColumn(const QStringList& names)
{
    return names.contains("payload"_L1) || names.contains("payload_json"_L1);
}

QString furtherField(const QString& name)
{
    static const QStringList fields{u"key"_s, u"group"_s,   u"priority"_s, u"delay"_s,
                                    u"at"_s,  u"headers"_s, u"id_space"_s, u"content_type"_s};
    const QString field = name.toLower().replace(u'-', u'_').replace(u' ', u'_');
    return fields.contains(field) ? field : QString();
}

[[gnu::cold]] Result<CsvHeader> readCsvHeader(const QByteArray& text)
{
    const auto declared = declaredSeparator(text);
    const QByteArray separators = declared ? QByteArray(1, *declared) : QByteArrayLiteral(",;\t|");
    CsvHeader header{CsvReader(text, separators[0]), {}};
    std::optional<CsvReader::Row> below;
    std::optional<CsvReader::Row> wider;
    std::optional<CsvReader::Row> broken;
    for (const char separator : separators) {
        CsvReader rows(text, separator);
        if (declared)
            rows.next();
        const auto first = rows.next();
        if (first && !first->problem.isEmpty())
            broken = first;
        if (!first || !first->problem.isEmpty())
            continue;
        if (isSpaced(first->fields))
            rows.passBlanks();
        const QStringList names = columnNames(*first);
        if (std::pair(knownIn(names), names.size()) > std::pair(knownIn(header.names), header.names.size()))
            header = {rows, names};
        if (!wider)
            wider = widerHeader(rows, names);
        for (int i = 0; i < titleRowsMax && !below; ++i)
            if (const auto row = rows.next(); row && isHeaderBelow(columnNames(*row), names))
                below = row;
    }
    if (header.names.isEmpty() && broken)
        return HeaderText::broken(*broken);
    if (below && !hasPayloadColumn(header.names) && knownIn(columnNames(*below)) > knownIn(header.names))
        return HeaderText::titleAbove(*below);
    if (wider && knownIn(header.names) == 0 && filledIn(columnNames(*wider)) > filledIn(header.names))
        return HeaderText::titleLikely(*wider);
    if (const auto checked = checkNames(header.names); !checked)
        return checked.error();
    return header;
}

} // namespace dsmsg::drafts
