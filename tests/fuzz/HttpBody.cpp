// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bodies as every route reads them. What is accepted is within the limits, and a payload is a slice of what
// the client sent, valid JSON by itself: it is stored and given back as it is, so nothing checks it again.
#include <array>

#include "core/api/json/BatchReader.h"
#include "core/api/json/DraftReader.h"
#include "core/api/json/MemberChanges.h"
#include "core/api/routes/FaultOrder.h"
#include "core/api/ws/ClientFrame.h"
#include "core/base/Assert.h"
#include "core/base/Json.h"
#include "core/front/Drafts.h"
#include "core/http/BodyCoding.h"
#include "tests/fuzz/Targets.h"

namespace dsmsg::fuzz {

namespace {

http::HttpLimits smallLimits()
{
    http::HttpLimits limits;
    limits.payloadBytesMax = 256;
    limits.nameBytesMax = 16;
    limits.jsonDepthMax = 32;
    limits.batchMessagesMax = 4;
    return limits;
}

void readsDraft(std::string_view body, api::DraftForm form, const http::HttpLimits& limits)
{
    replica::Draft draft;
    if (const auto fault = api::readDraft(body, form, limits, draft)) {
        DSMSG_ASSERT(fault->status >= 400 && !fault->reason.empty(), "a refusal gives no reason");
        return;
    }
    if (front::completeDraft(limits, draft))
        return;
    constexpr std::size_t generatedIdBytes = 36;
    DSMSG_ASSERT(
        !draft.msgId.empty() && draft.msgId.size() <= std::max(limits.nameBytesMax, generatedIdBytes) &&
            draft.sender.size() <= limits.nameBytesMax && draft.recipient.size() <= limits.nameBytesMax,
        "a name is longer than allowed");
    DSMSG_ASSERT(draft.payload.size() <= limits.payloadBytesMax, "a payload is larger than allowed");
    draft.payload = messaging::jsonFormOf(draft.contentType, draft.payload);
    DSMSG_ASSERT(draft.payload == "\"\"" || body.find(draft.payload) != std::string_view::npos,
                 "a payload is not what the client sent");
    constexpr std::array<std::string_view, 1> name{"payload"};
    std::array<JsonValue, 1> again;
    const std::string wrapped = "{\"payload\":" + draft.payload + "}";
    DSMSG_ASSERT(readMembers(wrapped, limits.jsonDepthMax, name, again).ok() && again[0].raw == draft.payload,
                 "a payload is not one JSON value");
}

void checkMessages(const std::vector<api::DraftOrRefusal>& messages, const http::HttpLimits& limits)
{
    DSMSG_ASSERT(!messages.empty() && messages.size() <= limits.batchMessagesMax, "not as many as allowed");
    for (const api::DraftOrRefusal& one : messages) {
        if (const auto* draft = std::get_if<replica::Draft>(&one)) {
            DSMSG_ASSERT(isUtf8(draft->msgId) && isUtf8(draft->sender), "a name is not UTF-8");
            for (const auto& [name, text] : draft->headers)
                DSMSG_ASSERT(isUtf8(name) && isUtf8(text), "a header is not UTF-8");
            DSMSG_ASSERT(
                readValue(messaging::jsonFormOf(draft->contentType, draft->payload), limits.jsonDepthMax)
                    .ok(),
                "a payload is not one JSON value");
        }
    }
}

void readsMany(std::string_view body, const http::HttpLimits& limits)
{
    for (const std::string_view type : {"", "application/x-ndjson"}) {
        const auto batch = api::readBatch(type, body, limits);
        if (const auto* messages = std::get_if<std::vector<api::DraftOrRefusal>>(&batch))
            checkMessages(*messages, limits);
    }
    const auto checkFrame = [&limits](const api::ClientFrame& frame) {
        if (const auto* pub = std::get_if<api::PubFrame>(&frame))
            checkMessages(pub->messages, limits);
    };
    checkFrame(api::readCborFrame(body, limits));
    if (isUtf8(body)) // Qt closes the connection otherwise
        checkFrame(api::readJsonFrame(body, limits));
}

void readsChanges(std::string_view body, const http::HttpLimits& limits)
{
    raft::Configuration members;
    members.cluster.bytes[0] = 1;
    members.members = {{ServerId(1), "n1", "http://127.0.0.1:8000", raft::MemberRole::Voter, {}},
                       {ServerId(2), "n2", "http://127.0.0.1:8001", raft::MemberRole::Voter, {}}};
    replica::ChangeMembers request;
    if (const auto fault = api::readMemberChanges(body, limits, request)) {
        DSMSG_ASSERT(fault->status >= 400 && !fault->reason.empty(), "a refusal gives no reason");
        return;
    }
    const std::vector<raft::MemberChange>& changes = request.changes;
    DSMSG_ASSERT(!changes.empty(), "an accepted change changes nothing");
    for (const raft::MemberChange& change : changes) {
        const bool adds = change.kind == raft::MemberChange::Kind::Add;
        DSMSG_ASSERT(!change.member.id.empty() && (!adds || change.member.url.starts_with("http://")),
                     "a change was accepted that names no member");
    }
    // An error is an answer; only its reasons are of interest here, and that there is no crash.
    static_cast<void>(raft::withChanges(members, changes));
}

void readsFaultOrder(std::string_view body, const http::HttpLimits& limits)
{
    node::FaultOrder order;
    if (const auto refusal = api::readFaultOrder(body, limits, order)) {
        DSMSG_ASSERT(refusal->status == 400 && !refusal->reason.empty(), "a refusal gives no reason");
        return;
    }
    DSMSG_ASSERT(node::checkFault(order).ok(), "an order was accepted that is out of range");
    DSMSG_ASSERT(order.lasts.count() > 0 && order.lasts <= node::faultLastsMax, "a fault has no end");
    static_cast<void>(node::linkRules({node::ActiveFault{1, order, order.lasts}}));
}

/// Compressed or saved by an editor.
void decodes(std::string_view input)
{
    constexpr std::size_t bytesMax = 100'000;
    for (const char* const encoding : {"", "gzip"}) {
        std::string_view body = input;
        std::string room;
        auto fault = http::decodeBody(encoding, bytesMax, body, room);
        if (!fault)
            fault = http::decodeText(body, room);
        if (fault)
            DSMSG_ASSERT(fault->status >= 400 && !fault->reason.empty(), "a refusal gives no reason");
        else
            DSMSG_ASSERT(body.size() <= 3 * std::max(bytesMax, input.size()) / 2,
                         "a body is larger than allowed");
    }
}

} // namespace

void httpBody(std::string_view input)
{
    const http::HttpLimits limits = smallLimits();
    decodes(input);
    readsDraft(input, api::DraftForm::Sent, limits);
    readsDraft(input, api::DraftForm::Replicated, limits);
    readsMany(input, limits);
    readsChanges(input, limits);
    readsFaultOrder(input, limits);
}

} // namespace dsmsg::fuzz
