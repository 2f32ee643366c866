// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/http/access/Audit.h"

#include <QLoggingCategory>
#include <QUuid>
#include <array>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/messaging/Payload.h"

Q_LOGGING_CATEGORY(lcAudit, "dsmsg.audit")

namespace dsmsg::http {

namespace {

constexpr std::size_t notesMax = 1000;
constexpr std::size_t notedBytesMax = 64 * 1024;
constexpr std::uint32_t notedDepthMax = 64;
constexpr std::chrono::milliseconds writeInterval{1000};

/// A token that its holder has chosen is nobody else's business.
std::string withoutSecret(std::string_view body)
{
    constexpr std::array<std::string_view, 1> names{"token"};
    std::array<JsonValue, 1> values;
    std::string text(body);
    if (readMembers(body, notedDepthMax, names, values) && !values[0].missing())
        text.replace(static_cast<std::size_t>(values[0].raw.data() - body.data()), values[0].raw.size(),
                     "\"...\"");
    return text;
}

} // namespace

Audit::Audit(SubmissionQueue& submissions, const std::string& nodeId, AddressOf addressOf)
    : submissions_(submissions)
    , nodeId_(nodeId)
    , addressOf_(std::move(addressOf))
{
    again_.setSingleShot(true);
    QObject::connect(&again_, &QTimer::timeout, [this] { writeAgain(); });
}

void Audit::expect(const Request& request, const Visitor& by, ReplyTo to)
{
    Note note{by.name(), request.method == Method::Delete ? "DELETE " : "POST ", addressOf_(to), "null"};
    note.did += request.query.empty() ? request.path : request.path + '?' + request.query;
    if (!request.body.empty() && request.body.size() <= notedBytesMax) {
        const messaging::Body body = messaging::storedFormOf("application/json", withoutSecret(request.body));
        note.body = messaging::jsonFormOf(body.contentType, body.bytes);
    }
    expected_.insert_or_assign({to.connection, to.request}, std::move(note));
}

void Audit::answered(ReplyTo to, int status)
{
    const auto found = expected_.find({to.connection, to.request});
    if (found == expected_.end())
        return;
    const Note note = std::move(found->second);
    expected_.erase(found);
    qCInfo(lcAudit, "%s at %s: %s, answered with %d.", note.by.c_str(), note.address.c_str(),
           note.did.c_str(), status);
    replica::Draft draft;
    draft.msgId = "audit-" + QUuid::createUuid().toString(QUuid::WithoutBraces).toStdString();
    draft.sender = note.by;
    draft.recipient = messaging::auditRecipient;
    JsonWriter json(draft.payload);
    json.beginObject()
        .field("did", note.did)
        .key("body")
        .raw(note.body)
        .field("status", status)
        .field("address", note.address)
        .field("node", nodeId_)
        .endObject();
    write(std::move(draft));
}

void Audit::write(replica::Draft draft)
{
    const std::uint64_t place = underWay_.add(draft);
    submissions_.submitOwn(std::move(draft), *this, {place, 0});
}

void Audit::settled(const Settled& one)
{
    auto draft = underWay_.take(one.ticket.owner);
    if (!draft || std::holds_alternative<replica::Accepted>(one.result))
        return;
    if (unwritten_.size() >= notesMax) {
        qCWarning(lcAudit, "Too much waits to be written to %s: this log alone has what %s did.",
                  draft->recipient.c_str(), draft->sender.c_str());
        return;
    }
    unwritten_.push_back(std::move(*draft));
    if (!again_.isActive())
        again_.start(writeInterval);
}

/// Under the same ids: what was written all the same stays one message.
void Audit::writeAgain()
{
    for (replica::Draft& draft : std::exchange(unwritten_, {}))
        write(std::move(draft));
}

} // namespace dsmsg::http
