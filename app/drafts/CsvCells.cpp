// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/CsvCells.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QTimeZone>

#include "app/drafts/SheetValue.h"
#include "app/drafts/TypedPayload.h"
#include "core/client/DraftLine.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::drafts {

namespace {

using Meaning = CsvColumn::Meaning;

class CellText
{
    Q_DECLARE_TR_FUNCTIONS(CsvCells)

public:
    static Error noJson() { return invalid(tr("the payload is not valid JSON; text must be in quotes")); }
    static Error twoPayloads() { return invalid(tr("payload and payload_json are both filled in")); }
    static Error badHeaders()
    {
        return invalid(tr("the headers are not a JSON object of strings, such as {\"trace\":\"1\"}"));
    }
    static Error badPriority() { return invalid(tr("priority must be a whole number from -9 to 9")); }
    static QString localTimes()
    {
        return tr("Times without a zone are read in this computer's zone, %1.")
            .arg(QString::fromLatin1(QTimeZone::systemTimeZoneId()));
    }

private:
    static Error invalid(const QString& text) { return Error{Error::Kind::Invalid, text.toStdString()}; }
};

Result<void> addHeadersOf(const QString& cell, client::Headers& headers)
{
    const auto read = client::readHeadersObject(cell.trimmed().toUtf8());
    if (!read)
        return CellText::badHeaders();
    headers += *read;
    return {};
}

Result<void> addToPayload(const CsvColumn& column, const QString& cell, QByteArray& payload)
{
    if (column.meaning == Meaning::Member) {
        payload += (payload.isEmpty() ? "{" : ",") + client::jsonString(column.name) + ':' +
                   client::jsonString(cell);
        return {};
    }
    const bool isEmpty = cell.trimmed().isEmpty();
    if (!isEmpty && !payload.isEmpty() && payload != "\"\"")
        return CellText::twoPayloads();
    if (!isEmpty || payload.isEmpty())
        payload = column.meaning == Meaning::Text ? client::jsonString(cell) : cell.trimmed().toUtf8();
    return {};
}

/// Gives `draft`, whose time is the corrected one, both times in the same way as an exported line of JSON.
Result<void> keepOriginalTime(double original, client::Draft& draft)
{
    const auto times = client::readDraftLine(
        "{\"payload\":0,\"original_ts\":" + QByteArray::number(original, 'f', 6) +
        (draft.ts ? ",\"corrected_ts\":" + QByteArray::number(*draft.ts, 'f', 6) : QByteArray()) + '}');
    if (!times)
        return times.error();
    draft.ts = times->ts;
    draft.clock = times->clock;
    return {};
}

} // namespace

CsvCells::CsvCells(char separator, Origin origin)
    : separator_(separator)
    , origin_(origin)
{
}

Result<client::Draft> CsvCells::read(const QList<CsvColumn>& columns, const QStringList& cells)
{
    Parts parts;
    client::Draft& draft = parts.draft;
    for (qsizetype i = 0; i < columns.size(); ++i)
        if (const auto read = readCell(columns[i], cells[i], parts); !read)
            return read.error();
    if (std::ranges::find(columns, Meaning::Member, &CsvColumn::meaning) != columns.end())
        draft.payload += '}';
    if (!client::isJsonValue(draft.payload))
        return CellText::noJson();
    if (parts.originalTs)
        if (const auto kept = keepOriginalTime(*parts.originalTs, draft); !kept)
            return kept.error();
    if (!parts.contentType.isEmpty()) {
        const auto typed = typedPayload(draft.payload, parts.contentType);
        if (!typed)
            return typed.error();
        draft.payload = *typed;
    }
    return std::move(draft);
}

Result<void> CsvCells::readCell(const CsvColumn& column, const QString& cell, Parts& parts)
{
    client::Draft& draft = parts.draft;
    const bool isEmpty = cell.trimmed().isEmpty();
    const Result<void> absent;
    switch (column.meaning) {
    case Meaning::Nothing:
        return {};
    case Meaning::Sender:
        return readName(cell, draft.sender);
    case Meaning::Recipient:
        return readName(cell, draft.recipient);
    case Meaning::MsgId:
        return readName(cell, draft.msgId);
    case Meaning::IdSpace:
        return readName(cell, draft.idSpace);
    case Meaning::Key:
        return readName(cell, draft.key);
    case Meaning::Group:
        return readName(cell, draft.group);
    case Meaning::ContentType:
        return readName(cell, parts.contentType);
    case Meaning::Time:
        return isEmpty ? absent : readTime(cell, draft.ts);
    case Meaning::OriginalTime:
        return isEmpty ? absent : readTime(cell, parts.originalTs);
    case Meaning::At:
        return isEmpty ? absent : readTime(cell, draft.at);
    case Meaning::Ttl:
        return isEmpty ? absent : readSeconds(cell, draft.ttl);
    case Meaning::Delay:
        return isEmpty ? absent : readSeconds(cell, draft.delay);
    case Meaning::Priority:
        return isEmpty ? absent : readPriority(cell, draft.priority);
    case Meaning::Headers:
        return isEmpty ? absent : addHeadersOf(cell, draft.headers);
    case Meaning::Text:
    case Meaning::Json:
    case Meaning::Member:
        return addToPayload(column, cell, draft.payload);
    }
    return {};
}

Result<void> CsvCells::readName(const QString& cell, QString& name) const
{
    const auto read = sheetName(origin_ == Origin::Export ? cell : cell.trimmed());
    if (!read)
        return read.error();
    name = *read;
    return {};
}

Result<void> CsvCells::readTime(const QString& cell, std::optional<double>& time)
{
    const auto read = sheetTime(cell, separator_);
    if (!read)
        return read.error();
    time = read->seconds;
    localTimes_ = localTimes_ || read->local;
    return {};
}

Result<void> CsvCells::readSeconds(const QString& cell, std::optional<double>& seconds) const
{
    const auto read = sheetNumber(cell, separator_);
    if (!read)
        return read.error();
    seconds = *read;
    return {};
}

Result<void> CsvCells::readPriority(const QString& cell, std::optional<int>& priority)
{
    const auto read = sheetNumber(cell, separator_);
    if (!read || *read != std::floor(*read) || std::abs(*read) > client::priorityMax)
        return CellText::badPriority();
    priority = int(*read);
    return {};
}

QStringList CsvCells::notes() const
{
    QStringList notes;
    if (localTimes_)
        notes.append(CellText::localTimes());
    return notes;
}

} // namespace dsmsg::drafts
