// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/front/access/Audit.h"

#include <QLoggingCategory>
#include <QUuid>
#include <array>

#include "core/base/Json.h"
#include "core/base/JsonWriter.h"
#include "core/messaging/Payload.h"

Q_LOGGING_CATEGORY(lcAudit, "dsmsg.audit")

namespace dsmsg::front {

namespace {

constexpr std::size_t notesMax = 1000;
constexpr std::size_t notedBytesMax = 64 * 1024;
constexpr std::uint32_t notedDepthMax = 64;
constexpr std::chrono::milliseconds writeInterval{1000};

/// A token that the client has chosen must not appear in the audit.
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

Audit::Audit(SubmissionQueue& submissions, const std::string& nodeId)
    : submissions_(submissions)
    , nodeId_(nodeId)
{
    again_.setSingleShot(true);
    QObject::connect(&again_, &QTimer::timeout, [this] { writeAgain(); });
}

std::string Audit::bodyOf(std::string_view arguments)
{
    if (arguments.empty() || arguments.size() > notedBytesMax)
        return "null";
    const messaging::Body body = messaging::storedFormOf("application/json", withoutSecret(arguments));
    return messaging::jsonFormOf(body.contentType, body.bytes);
}

void Audit::record(const AuditEntry& entry, int status)
{
    qCInfo(lcAudit, "%s at %s: %s, answered with %d.", entry.principal.c_str(), entry.address.c_str(),
           entry.did.c_str(), status);
    replica::Draft draft;
    draft.msgId = "audit-" + QUuid::createUuid().toString(QUuid::WithoutBraces).toStdString();
    draft.sender = entry.principal;
    draft.recipient = messaging::auditRecipient;
    JsonWriter json(draft.payload);
    json.beginObject()
        .field("did", entry.did)
        .key("body")
        .raw(entry.body)
        .field("status", status)
        .field("address", entry.address)
        .field("node", nodeId_)
        .endObject();
    write(std::move(draft));
}

void Audit::write(replica::Draft draft)
{
    const std::uint64_t place = underWay_.add(draft);
    submissions_.submit(
        {0, std::move(draft), replica::AckLevel::Quorum, true, {messaging::Credential::Kind::Vouched}}, *this,
        {place, 0});
}

void Audit::settled(const Settled& one)
{
    auto draft = underWay_.take(one.tag.owner);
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

/// Retries under the same ids, so that an entry that was stored after all is not duplicated.
void Audit::writeAgain()
{
    for (replica::Draft& draft : std::exchange(unwritten_, {}))
        write(std::move(draft));
}

} // namespace dsmsg::front
