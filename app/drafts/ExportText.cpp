// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/ExportText.h"

#include <array>

#include <simdjson.h>

#include "app/drafts/SheetValue.h"
#include "core/client/JsonText.h"

namespace dsmsg::drafts {

namespace {

namespace json = simdjson::ondemand;

constexpr std::array<const char*, 13> columns{
    "seq",        "delivery_seq", "msg_id",  "sender", "recipient", "corrected_ts", "original_ts",
    "receive_ts", "late",         "clamped", "term",   "index",     "payload"};

QByteArray quoted(QByteArray field)
{
    const bool plain = std::none_of(field.begin(), field.end(), [](char c) {
        return c == ',' || c == '"' || c == '\t' || c == '\n' || c == '\r';
    });
    return plain ? field : '"' + field.replace('"', "\"\"") + '"';
}

/// A number or a truth value as it stands in the message; empty for null and for what is not there.
QByteArray token(json::object& object, const char* name)
{
    json::value value;
    if (object.find_field_unordered(name).get(value) != simdjson::SUCCESS)
        return {};
    const std::string_view raw = value.raw_json_token();
    const QByteArray text = QByteArray(raw.data(), qsizetype(raw.size())).trimmed();
    return text == "null" ? QByteArray() : text;
}

QByteArray quotedName(const QString& name)
{
    return quoted(sheetCell(name).toUtf8());
}

} // namespace

CsvColumns columnsFor(const client::Message& message)
{
    const client::JsonObject object(message.json);
    if (!message.key.isEmpty() || !message.group.isEmpty() || message.priority != 0 ||
        !object["ttl"].missing() || !object["at"].missing())
        return CsvColumns::WithAll;
    if (!message.idSpace.isEmpty())
        return CsvColumns::WithIdSpaces;
    return message.headers.isEmpty() ? CsvColumns::Plain : CsvColumns::WithHeaders;
}

QStringList exportedColumns()
{
    QStringList names;
    for (const char* column : columns)
        names.append(QLatin1String(column));
    return names;
}

QByteArray csvHeader(CsvColumns which)
{
    return "\xEF\xBB\xBF" + exportedColumns().join(QLatin1Char(',')).toUtf8() +
           (which >= CsvColumns::WithHeaders ? ",headers" : "") +
           (which >= CsvColumns::WithIdSpaces ? ",id_space" : "") +
           (which >= CsvColumns::WithAll ? ",ttl,key,group,priority,at" : "") + "\r\n";
}

QByteArray csvLine(const client::Message& message, CsvColumns which)
{
    const simdjson::padded_string padded(message.json.constData(), std::size_t(message.json.size()));
    json::parser parser;
    json::document document;
    json::object object;
    const bool readable = parser.iterate(padded).get(document) == simdjson::SUCCESS &&
                          document.get_object().get(object) == simdjson::SUCCESS;
    QByteArray line;
    for (const char* column : columns) {
        const QByteArray name(column);
        if (!line.isEmpty())
            line += ',';
        if (name == "msg_id")
            line += quotedName(message.msgId);
        else if (name == "sender")
            line += quotedName(message.sender);
        else if (name == "recipient")
            line += quotedName(message.recipient);
        else if (name == "payload")
            line += quoted(message.payload);
        else if (readable)
            line += token(object, column);
    }
    if (which == CsvColumns::Plain)
        return line + "\r\n";
    const client::JsonObject members(message.json);
    line += ',' + quoted(client::bytesOf(members["headers"].raw));
    if (which >= CsvColumns::WithIdSpaces)
        line += ',' + quotedName(message.idSpace);
    if (which >= CsvColumns::WithAll) {
        for (const QByteArray& cell :
             {client::bytesOf(members["ttl"].raw), quotedName(message.key), quotedName(message.group),
              client::bytesOf(members["priority"].raw), client::bytesOf(members["at"].raw)})
            line.append(',').append(cell);
    }
    return line + "\r\n";
}

QByteArray jsonLine(const client::Message& message)
{
    // Line ends stand between tokens only, where a blank says the same.
    return QByteArray(message.json).replace('\n', ' ').replace('\r', ' ') + '\n';
}

} // namespace dsmsg::drafts
