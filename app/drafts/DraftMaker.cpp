// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/drafts/DraftMaker.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>

#include "app/drafts/JsonCheck.h"
#include "app/drafts/TypedPayload.h"
#include "core/client/HeadersJson.h"

namespace dsmsg::drafts {

namespace {

using Part = MessageProblem::Part;

class DraftText
{
    Q_DECLARE_TR_FUNCTIONS(DraftMaker)

public:
    static QString sender() { return tr("The sender"); }
    static QString recipient() { return tr("The recipient"); }
    static QString msgId() { return tr("The message id"); }
    static QString key() { return tr("The key"); }
    static QString group() { return tr("The group"); }
    static QString idSpace() { return tr("The id space"); }
    static QString headers() { return tr("The headers"); }

    static MessageProblem inName(const QString& what, const QString& problem)
    {
        return {Part::Names, tr("%1: %2.").arg(what, problem)};
    }

    static MessageProblem longName(const QString& what)
    {
        return {Part::Names, tr("%1 is longer than %2 bytes.").arg(what).arg(DraftMaker::nameBytesMax)};
    }

    static MessageProblem inPayload(const QString& payload, qsizetype position, const QString& problem)
    {
        const TextPlace place = placeOf(payload, position);
        return {Part::Payload, tr("Line %1, column %2: %3.").arg(place.line).arg(place.column).arg(problem),
                int(position)};
    }

    static MessageProblem largePayload(qsizetype bytes)
    {
        return {Part::Payload, tr("The payload has %1 bytes; a typed one may have %2.")
                                   .arg(bytes)
                                   .arg(DraftMaker::payloadBytesMax)};
    }

    static MessageProblem badTs()
    {
        return {Part::Options, tr("The timestamp must be a number of seconds since 1970, or nothing.")};
    }

    static MessageProblem badTtl()
    {
        return {Part::Options, tr("The time to live must be a number of seconds over 0, or nothing.")};
    }

    static MessageProblem badDue()
    {
        return {Part::Options,
                tr("Give a delay in seconds, or a due time in seconds since 1970, or neither.")};
    }

    static MessageProblem badPriority()
    {
        return {Part::Options, tr("The priority must be a whole number from -9 to 9, or nothing.")};
    }

    static MessageProblem badContentType()
    {
        return {Part::Options, tr("The content type must be a type such as text/csv, or nothing.")};
    }
};

/// A number of seconds, none for an empty text. False: it is neither.
bool readSeconds(const QString& text, std::optional<double>& out)
{
    if (text.trimmed().isEmpty())
        return true;
    bool ok = false;
    out = text.trimmed().toDouble(&ok);
    return ok && std::isfinite(*out);
}

/// Where in the template a place of the expanded text comes from.
qsizetype inTemplate(qsizetype position, const std::vector<PayloadTemplate::Source>& sources)
{
    qsizetype best = 0;
    for (const auto& source : sources)
        if (source.inResult <= position)
            best = source.inTemplate + (position - source.inResult);
    return best;
}

} // namespace

std::variant<DraftMaker, MessageProblem> DraftMaker::of(const MessageText& text)
{
    DraftMaker maker;
    maker.text_ = text;
    if (const auto problem = maker.readTemplates())
        return *problem;
    if (const auto problem = maker.readOptions())
        return *problem;
    return maker;
}

std::optional<MessageProblem> DraftMaker::readTemplates()
{
    using Format = PayloadTemplate::Format;
    const auto parse = [this](const QString& written, Format format) {
        return text_.literal ? PayloadTemplate::literal(written)
                             : PayloadTemplate::parse(written, format, text_.variables);
    };
    const std::tuple<QString, PayloadTemplate*, QString> names[] = {
        {text_.sender, &sender_, DraftText::sender()}, {text_.recipient, &recipient_, DraftText::recipient()},
        {text_.msgId, &msgId_, DraftText::msgId()},    {text_.key, &key_, DraftText::key()},
        {text_.group, &group_, DraftText::group()},
    };
    for (const auto& [name, out, what] : names) {
        auto parsed = parse(text_.literal ? name : name.trimmed(), Format::Text);
        if (const auto* problem = std::get_if<PayloadTemplate::Problem>(&parsed))
            return DraftText::inName(what, problem->text);
        *out = std::get<PayloadTemplate>(std::move(parsed));
    }
    for (const auto& [name, written] : text_.headers) {
        auto parsed = parse(written, Format::Text);
        if (const auto* problem = std::get_if<PayloadTemplate::Problem>(&parsed))
            return DraftText::inName(DraftText::headers(), problem->text);
        headers_.emplace_back(name, std::get<PayloadTemplate>(std::move(parsed)));
    }
    auto payload = parse(text_.payload, text_.json ? Format::Json : Format::Text);
    if (const auto* problem = std::get_if<PayloadTemplate::Problem>(&payload))
        return DraftText::inPayload(text_.payload, problem->position, problem->text);
    payload_ = std::get<PayloadTemplate>(std::move(payload));
    return std::nullopt;
}

std::optional<MessageProblem> DraftMaker::readOptions()
{
    if (!readSeconds(text_.ts, ts_))
        return DraftText::badTs();
    if (!readSeconds(text_.ttl, ttl_) || (ttl_ && *ttl_ <= 0))
        return DraftText::badTtl();
    if (!readSeconds(text_.delay, delay_) || !readSeconds(text_.at, at_) || delay_.value_or(0) < 0 ||
        (delay_ && at_))
        return DraftText::badDue();
    if (!text_.priority.trimmed().isEmpty()) {
        bool isNumber = false;
        priority_ = text_.priority.toInt(&isNumber);
        if (!isNumber || *priority_ < -client::priorityMax || *priority_ > client::priorityMax)
            return DraftText::badPriority();
    }
    if (!text_.contentType.isEmpty() && !typedPayload("0", text_.contentType))
        return DraftText::badContentType();
    return std::nullopt;
}

client::Draft DraftMaker::make(const PayloadTemplate::Context& context,
                               std::vector<PayloadTemplate::Source>& sources, QString& payload) const
{
    client::Draft draft;
    draft.sender = sender_.expand(context);
    draft.recipient = recipient_.expand(context);
    draft.msgId = msgId_.expand(context);
    draft.key = key_.expand(context);
    draft.group = group_.expand(context);
    for (const auto& [name, text] : headers_)
        draft.headers.append({name, text.expand(context)});
    payload = payload_.expand(context, sources);
    draft.payload = text_.json ? payload.trimmed().toUtf8() : client::jsonString(payload);
    if (!text_.contentType.isEmpty())
        draft.payload = *typedPayload(draft.payload, text_.contentType);
    draft.idSpace = text_.idSpace;
    draft.priority = priority_;
    draft.delay = delay_;
    draft.at = at_;
    draft.ts = ts_;
    draft.ttl = ttl_;
    draft.ack = text_.ack;
    return draft;
}

client::Draft DraftMaker::make(const PayloadTemplate::Context& context) const
{
    std::vector<PayloadTemplate::Source> sources;
    QString payload;
    return make(context, sources, payload);
}

std::variant<client::Draft, MessageProblem>
DraftMaker::makeChecked(const PayloadTemplate::Context& context) const
{
    std::vector<PayloadTemplate::Source> sources;
    QString payload;
    client::Draft draft = make(context, sources, payload);
    const std::pair<QString, QString> names[] = {
        {draft.sender, DraftText::sender()}, {draft.recipient, DraftText::recipient()},
        {draft.msgId, DraftText::msgId()},   {draft.key, DraftText::key()},
        {draft.group, DraftText::group()},   {draft.idSpace, DraftText::idSpace()}};
    for (const auto& [name, what] : names)
        if (name.toUtf8().size() > nameBytesMax)
            return DraftText::longName(what);
    if (const auto checked = client::checkHeaders(draft.headers); !checked)
        return DraftText::inName(DraftText::headers(), QString::fromStdString(checked.error().text));
    // Qt's parser, which finds the place, refuses numbers beyond a double. Nodes keep them.
    if (text_.json && !client::isJsonValue(payload.toUtf8())) {
        if (const auto problem = checkJson(payload))
            return DraftText::inPayload(
                text_.payload, std::min(inTemplate(problem->position, sources), text_.payload.size()),
                problem->text);
    }
    if (!text_.literal && draft.payload.size() > payloadBytesMax &&
        storedBytes(draft.payload) > payloadBytesMax)
        return DraftText::largePayload(draft.payload.size());
    return draft;
}

bool DraftMaker::hasVariables() const
{
    return sender_.hasVariables() || recipient_.hasVariables() || msgId_.hasVariables() ||
           key_.hasVariables() || group_.hasVariables() || payload_.hasVariables() ||
           std::ranges::any_of(headers_, [](const auto& header) { return header.second.hasVariables(); });
}

} // namespace dsmsg::drafts
