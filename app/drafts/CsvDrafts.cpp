// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CsvDrafts.h"

#include <algorithm>

#include <QCoreApplication>
#include <QTimeZone>

#include "app/drafts/ExportText.h"
#include "app/drafts/SheetValue.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::drafts {

namespace {

// Limits for the column names that a sentence quotes.
constexpr qsizetype namesMax = 8;
constexpr qsizetype nameMax = 40;
constexpr qsizetype tableRowsMin = 3; ///< with fewer rows, no row differs from all others

class CsvText
{
    Q_DECLARE_TR_FUNCTIONS(CsvDrafts)

public:
    static Error invalid(const QString& text) { return Error{Error::Kind::Invalid, text.toStdString()}; }
    static Error noNames()
    {
        return invalid(
            tr("The first line must name the columns: payload or payload_json, and optionally sender, "
               "recipient, msg_id, ts, ttl. Without a payload column, the other columns become the "
               "payload."));
    }
    static Error fieldCount(qsizetype has, qsizetype wanted)
    {
        return invalid(tr("%1 fields, but %2 columns").arg(has).arg(wanted));
    }
    static Error noJson() { return invalid(tr("the payload is not valid JSON; text must be in quotes")); }
    static Error twoPayloads() { return invalid(tr("payload and payload_json are both filled in")); }
    static Error badHeaders()
    {
        return invalid(tr("the headers are not a JSON object of texts, such as {\"trace\":\"1\"}"));
    }
    static QString noHeaders(int line)
    {
        return tr("The column headers gives headers only if each filled cell is a JSON object of texts, such as "
                  "{\"trace\":\"1\"}. That of line %1 is not.")
            .arg(line);
    }
    static QString leftOut(const QString& names)
    {
        return tr("Left out, because a message has no such field: %1.").arg(names);
    }
    static QString members(const QString& names)
    {
        return tr("Columns that make the payload: %1.").arg(names);
    }
    static QString gaps(int line, const QString& names)
    {
        return tr("Line %1 leaves columns empty that the other lines fill in: %2. If it is a total or names units, delete it, "
                  "and import the file again.")
            .arg(line)
            .arg(names);
    }
    static QString localTimes()
    {
        return tr("Times without a zone are read in this computer's, %1.")
            .arg(QString::fromLatin1(QTimeZone::systemTimeZoneId()));
    }
};

/// Whether this column marks an export of the Messages page, in which the payload is JSON.
bool isOfStored(const QString& name)
{
    static const QStringList stored{QStringLiteral("delivery_seq"), QStringLiteral("corrected_ts"),
                                    QStringLiteral("original_ts"), QStringLiteral("receive_ts")};
    return stored.contains(name.toLower());
}

QString shown(QStringList names)
{
    for (QString& name : names)
        name = name.left(nameMax);
    if (names.size() > namesMax)
        names = names.mid(0, namesMax) << QStringLiteral("…");
    return names.join(QLatin1String(", "));
}

bool isExported(const QStringList& names)
{
    return names.contains(QLatin1String("payload")) && std::any_of(names.begin(), names.end(), isOfStored);
}

} // namespace

Result<CsvDrafts> CsvDrafts::of(const QStringList& names, const CsvReader& rows)
{
    QHash<QString, Meaning> meanings{
        {QStringLiteral("sender"), Meaning::Sender},    {QStringLiteral("recipient"), Meaning::Recipient},
        {QStringLiteral("msg_id"), Meaning::MsgId},     {QStringLiteral("ts"), Meaning::Time},
        {QStringLiteral("ttl"), Meaning::Ttl},          {QStringLiteral("payload"), Meaning::Text},
        {QStringLiteral("payload_json"), Meaning::Json}};
    CsvDrafts drafts;
    drafts.separator_ = rows.separator();
    drafts.exported_ = isExported(names);
    if (drafts.exported_)
        meanings[QStringLiteral("payload")] = Meaning::Json;
    if (drafts.exported_ && !names.contains(QLatin1String("ts")))
        meanings[QStringLiteral("corrected_ts")] = Meaning::Time;
    const bool hasPayload =
        names.contains(QLatin1String("payload")) || names.contains(QLatin1String("payload_json"));
    const Meaning other = hasPayload ? Meaning::Nothing : Meaning::Member;
    for (const QString& written : names) {
        const QString name = drafts.exported_ ? written.toLower() : written;
        if (hasPayload && name.toLower() == QLatin1String("headers"))
            meanings[name] = drafts.meaningOfHeaders(rows, drafts.columns_.size());
        drafts.columns_.append({name, name.isEmpty() ? Meaning::Nothing : meanings.value(name, other)});
    }
    const auto isPayload = [](const Column& column) { return column.meaning >= Meaning::Text; };
    if (std::none_of(drafts.columns_.cbegin(), drafts.columns_.cend(), isPayload))
        return CsvText::noNames();
    return drafts;
}

/// The whole column decides, so that all rows are read alike. In an export one good cell is enough: the
/// others are damaged, as by a spreadsheet that cuts long cells, and their lines are refused.
CsvDrafts::Meaning CsvDrafts::meaningOfHeaders(CsvReader rows, qsizetype column)
{
    int firstBad = 0;
    while (const auto row = rows.next()) {
        const QString cell = row->fields.value(column).trimmed();
        if (!row->problem.isEmpty() || cell.isEmpty())
            continue;
        const bool isGood = client::readHeadersObject(cell.toUtf8()).has_value();
        if (isGood && exported_)
            return Meaning::Headers;
        if (!isGood && firstBad == 0)
            firstBad = row->line;
    }
    noHeadersLine_ = firstBad;
    return firstBad == 0 ? Meaning::Headers : Meaning::Nothing;
}

Result<client::Draft> CsvDrafts::read(const CsvReader::Row& row)
{
    if (!row.problem.isEmpty())
        return CsvText::invalid(row.problem);
    const auto isFilled = [](const QString& field) { return !field.trimmed().isEmpty(); };
    if (row.fields.size() < columns_.size() ||
        std::any_of(row.fields.cbegin() + columns_.size(), row.fields.cend(), isFilled))
        return CsvText::fieldCount(row.fields.size(), columns_.size());
    noteGaps(row);
    client::Draft draft;
    for (qsizetype i = 0; i < columns_.size(); ++i)
        if (const auto read = readField(columns_[i], row.fields[i], draft); !read)
            return read.error();
    if (std::any_of(columns_.cbegin(), columns_.cend(),
                    [](const Column& column) { return column.meaning == Meaning::Member; }))
        draft.payload += '}';
    if (!client::isJsonValue(draft.payload))
        return CsvText::noJson();
    return draft;
}

Result<void> CsvDrafts::readField(const Column& column, const QString& field, client::Draft& draft)
{
    const auto takeName = [&](QString& name) -> Result<void> {
        // An export keeps the blanks around a name: they were stored with it.
        const auto read = sheetName(exported_ ? field : field.trimmed());
        if (!read)
            return read.error();
        name = *read;
        return {};
    };
    const bool isBlank = field.trimmed().isEmpty();
    switch (column.meaning) {
    case Meaning::Nothing:
        return {};
    case Meaning::Sender:
        return takeName(draft.sender);
    case Meaning::Recipient:
        return takeName(draft.recipient);
    case Meaning::MsgId:
        return takeName(draft.msgId);
    case Meaning::Time:
        if (const auto time = isBlank ? SheetTime() : sheetTime(field, separator_); !time) {
            return time.error();
        } else if (!isBlank) {
            draft.ts = time->seconds;
            localTimes_ = localTimes_ || time->local;
        }
        return {};
    case Meaning::Ttl:
        if (const auto number = isBlank ? 0 : sheetNumber(field, separator_); !number)
            return number.error();
        else if (!isBlank)
            draft.ttl = *number;
        return {};
    case Meaning::Headers:
        if (const auto headers =
                isBlank ? client::Headers() : client::readHeadersObject(field.trimmed().toUtf8())) {
            draft.headers += *headers;
            return client::checkHeaders(draft.headers);
        }
        return CsvText::badHeaders();
    case Meaning::Text:
    case Meaning::Json:
        if (!isBlank && !draft.payload.isEmpty() && draft.payload != "\"\"")
            return CsvText::twoPayloads();
        if (!isBlank || draft.payload.isEmpty())
            draft.payload =
                column.meaning == Meaning::Text ? client::jsonString(field) : field.trimmed().toUtf8();
        return {};
    case Meaning::Member:
        draft.payload += (draft.payload.isEmpty() ? "{" : ",") + client::jsonString(column.name) + ':' +
                         client::jsonString(field);
        return {};
    }
    return {};
}

void CsvDrafts::noteGaps(const CsvReader::Row& row)
{
    last_ = {row.line, {}};
    for (qsizetype i = 0; i < columns_.size(); ++i)
        if (row.fields[i].trimmed().isEmpty()) {
            ++columns_[i].gaps;
            last_.gaps.append(i);
        }
    if (++rows_ == 1)
        first_ = last_;
}

QString CsvDrafts::namesOf(Meaning meaning) const
{
    QStringList names;
    for (const Column& column : columns_)
        if (column.meaning == meaning && !column.name.isEmpty() &&
            !(exported_ && exportedColumns().contains(column.name)))
            names.append(column.name);
    return shown(names);
}

QString CsvDrafts::namesOfGaps(const EdgeRow& row, const EdgeRow& other) const
{
    QStringList names;
    for (const qsizetype i : row.gaps) {
        const Column& column = columns_[i];
        const bool isText = column.meaning == Meaning::Sender || column.meaning == Meaning::Recipient ||
                            column.meaning >= Meaning::Text;
        if (isText && column.gaps == 1 + other.gaps.count(i))
            names.append(column.name);
    }
    return shown(names);
}

QStringList CsvDrafts::notes() const
{
    QStringList notes;
    if (const QString names = namesOf(Meaning::Member); !names.isEmpty())
        notes.append(CsvText::members(names));
    if (const QString names = namesOf(Meaning::Nothing); !names.isEmpty())
        notes.append(CsvText::leftOut(names));
    if (noHeadersLine_ > 0)
        notes.append(CsvText::noHeaders(noHeadersLine_));
    if (localTimes_)
        notes.append(CsvText::localTimes());
    return notes;
}

QStringList CsvDrafts::doubts() const
{
    QStringList doubts;
    if (!exported_ && rows_ >= tableRowsMin)
        for (const auto& [row, other] : {std::pair(first_, last_), std::pair(last_, first_)})
            if (const QString names = namesOfGaps(row, other); !names.isEmpty())
                doubts.append(CsvText::gaps(row.line, names));
    return doubts;
}

} // namespace dsmsg::drafts
