// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/api/json/OutcomeJson.h"

#include "core/api/json/MessageJson.h"
#include "core/base/CborBodyWriter.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

std::string_view toString(replica::Unavailable::Fate fate)
{
    using enum replica::Unavailable::Fate;
    return fate == Rejected ? "rejected" : fate == Committed ? "committed" : "unknown";
}

template <class Writer>
void writeSurprises(Writer& json, const replica::Accepted& accepted)
{
    if (accepted.expired)
        json.field("expired", true);
    if (accepted.differs)
        json.field("content_differs", true);
    if (accepted.yielded)
        json.field("already_open", true);
}

template <class Writer>
void writeMinimal(Writer& json, const replica::Accepted& accepted)
{
    json.field("status", "ok")
        .field("seq", accepted.seq)
        .field("committed", accepted.committed)
        .field("duplicate", accepted.duplicate);
    if (accepted.yielded)
        json.field("msg_id", accepted.message.msgId);
    writeSurprises(json, accepted);
}

template <class Writer>
void writeSendResult(Writer& json, const replica::Accepted& accepted)
{
    json.field("status", "ok")
        .field("seq", accepted.seq)
        .field("msg_id", accepted.message.msgId)
        .field("corrected_ts", accepted.message.correctedTs())
        .field("committed", accepted.committed)
        .field("duplicate", accepted.duplicate)
        .key("receipt");
    writeReceipt(json, accepted.receipt);
    writeSurprises(json, accepted);
}

template <class Writer>
void writeSendResult(Writer& json, const replica::Redirected& redirected)
{
    json.field("status", "error")
        .field("reason_code", nameOf(Code::NotLeader))
        .field("reason", "node_is_not_leader")
        .field("outcome", "rejected")
        .field("leader_url", redirected.leaderUrl);
}

template <class Writer>
void writeSendResult(Writer& json, const replica::Unavailable& refusal,
                     std::string_view codeMember = "reason_code")
{
    const bool quorumMissed = refusal.fate != replica::Unavailable::Fate::Rejected || refusal.reason.empty();
    const Code code = refusal.diskFull ? Code::DiskFull : quorumMissed ? Code::NoQuorum : refusal.code;
    const std::string_view missed = "replication quorum not achieved";
    const std::string_view reason = quorumMissed ? missed : std::string_view(refusal.reason);
    json.field("status", "error").field(codeMember, nameOf(code));
    json.field("reason", reason).field("outcome", toString(refusal.fate));
    if (!refusal.reason.empty() && refusal.reason != reason)
        json.field("detail", refusal.reason);
    if (refusal.seq)
        json.field("seq", *refusal.seq);
    if (refusal.receipt) {
        json.key("receipt");
        writeReceipt(json, *refusal.receipt);
    }
}

template <class Writer>
void writeSendResult(Writer& json, const replica::Denied& denied)
{
    writeBadRequest(json, refusalOf(front::failureOf(denied)));
}

} // namespace

template <class Writer>
void writeResult(Writer& json, const replica::SendResult& result, Detail detail)
{
    if (const auto* accepted = std::get_if<replica::Accepted>(&result);
        accepted != nullptr && detail == Detail::Minimal)
        return writeMinimal(json, *accepted);
    std::visit([&json](const auto& one) { writeSendResult(json, one); }, result);
}

template <class Writer>
void writeBadRequest(Writer& json, const Refusal& refusal)
{
    json.field("status", "bad_request")
        .field("reason_code", nameOf(refusal.code()))
        .field("reason", refusal.reason);
    if (refusal.status != 400)
        json.field("code", static_cast<unsigned>(refusal.status));
}

template void writeResult(JsonWriter&, const replica::SendResult&, Detail);
template void writeResult(CborBodyWriter&, const replica::SendResult&, Detail);
template void writeBadRequest(JsonWriter&, const Refusal&);
template void writeBadRequest(CborBodyWriter&, const Refusal&);

Response minimalResponse(const replica::Accepted& accepted)
{
    Response response{.minimal = true};
    response.body.reserve(128);
    JsonWriter json(response.body);
    writeMinimal(json.beginObject(), accepted);
    json.endObject();
    return response;
}

Response acceptedResponse(const replica::Accepted& accepted)
{
    const replica::Echo& message = accepted.message;
    Response response;
    response.body.reserve(512 + message.msgId.size());
    JsonWriter json(response.body);
    json.beginObject()
        .field("status", "ok")
        .field("seq", accepted.seq)
        .field("msg_id", message.msgId)
        .field("corrected_ts", message.correctedTs())
        .field("original_ts", message.originalTs)
        .key("correction");
    writeCorrection(json, message.correction, message.correctedTs());
    if (!accepted.leaderUrl->empty())
        json.field("leader_url", *accepted.leaderUrl);
    json.field("committed", accepted.committed).field("duplicate", accepted.duplicate).key("receipt");
    writeReceipt(json, accepted.receipt);
    writeSurprises(json, accepted);
    json.endObject();
    return response;
}

Response rejectedResponse(const Refusal& refusal)
{
    if (refusal.status != 503)
        return refusalResponse(refusal);
    Response response = unavailableResponse(
        {replica::Unavailable::Fate::Rejected, refusal.reason, false, {}, {}, false, refusal.code()});
    response.endsConnection = refusal.endsConnection;
    return response;
}

Response unavailableResponse(const replica::Unavailable& refusal)
{
    Response response{.status =
                          statusOf(refusal.diskFull ? front::Code::DiskFull : front::Code::Unavailable)};
    response.retryAfter = http::retryAfterSeconds;
    JsonWriter json(response.body);
    json.beginObject();
    writeSendResult(json, refusal, "code");
    json.endObject();
    return response;
}

} // namespace dsmsg::api
