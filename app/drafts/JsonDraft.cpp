// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/JsonDraft.h"

#include <cmath>

#include <QCoreApplication>

#include "app/drafts/TypedPayload.h"
#include "core/client/DraftLine.h"
#include "core/client/JsonText.h"

namespace dsmsg::drafts {

namespace {

Result<client::ClockOffset> statedClock(const JsonValue& value)
{
    constexpr double offsetMax = 99 * 365.25 * 86400; // nodes accept no more
    constexpr double errorMax = 3600;
    const client::JsonObject clock(value.raw);
    const auto offset = client::numberOf(clock["offset"]);
    const auto error = client::numberOf(clock["error"]);
    if (!offset || !error || std::abs(*offset) > offsetMax || *error < 0 || *error > errorMax)
        return Error{
            Error::Kind::Invalid,
            QCoreApplication::translate(
                "JsonDraft", "clock must have an offset within 99 years and an error of 0 to 3600 seconds")
                .toStdString()};
    return client::ClockOffset{Duration(std::llround(*offset * 1e6)), Duration(std::llround(*error * 1e6))};
}

/// The object without the members that readDraftLine() does not know.
QByteArray commonMembers(const client::JsonObject& object)
{
    QByteArrayList members;
    for (const auto& [name, value] : object)
        if (name != "content_type" && name != "clock")
            members.append('"' + client::bytesOf(name) + "\":" + client::bytesOf(value.raw));
    return '{' + members.join(',') + '}';
}

} // namespace

Result<client::Draft> readJsonDraft(const QByteArray& text)
{
    auto draft = client::readDraftLine(text);
    if (draft || !client::isJsonValue(text))
        return draft;
    const client::JsonObject object(text);
    if (object.isEmpty())
        return draft;
    draft = client::readDraftLine(commonMembers(object));
    if (const JsonValue type = object["content_type"]; draft && !type.missing()) {
        const auto payload = typedPayload(draft->payload, client::textOf(type));
        if (!payload)
            return payload.error();
        draft->payload = *payload;
    }
    if (const JsonValue stated = object["clock"]; draft && !stated.missing()) {
        const auto clock = statedClock(stated);
        if (!clock)
            return clock.error();
        draft->clock = *clock;
    }
    return draft;
}

} // namespace dsmsg::drafts
