// SPDX-License-Identifier: GPL-3.0-or-later
#include <array>

#include "core/api/AckLevels.h"
#include "core/api/BatchWrites.h"
#include "core/api/SingleWrites.h"
#include "core/api/json/ArgumentReader.h"
#include "core/api/json/DraftReader.h"
#include "core/api/json/OutcomeJson.h"
#include "core/api/routes/Handlers.h"
#include "core/base/HeaderText.h"
#include "core/base/Json.h"
#include "core/base/JsonWriter.h"

namespace dsmsg::api {

namespace {

Response replicated(const replica::Accepted& accepted)
{
    Response response;
    JsonWriter json(response.body);
    json.beginObject()
        .field("status", "ok")
        .field("seq", accepted.seq)
        .field("msg_id", accepted.message.msgId);
    if (accepted.differs)
        json.field("content_differs", true);
    json.endObject();
    return response;
}

std::optional<Refusal> readWrapped(std::string_view body, const HttpLimits& limits, replica::Draft& draft)
{
    constexpr std::array<std::string_view, 1> names{"msg"};
    std::array<JsonValue, 1> values;
    if (auto refusal = readArguments(body, limits, names, values))
        return refusal;
    if (values[0].kind != JsonKind::Object)
        return Refusal{400, "msg must be an object with the message"};
    auto refusal = readDraft(values[0].raw, DraftForm::Replicated, limits, draft);
    draft.keepFirst = true;
    return refusal;
}

} // namespace

void sendMessage(const Request& request, const Caller& caller)
{
    static constexpr WriteForm whole{"/send", acceptedResponse};
    static constexpr WriteForm minimal{"/send", minimalResponse};
    const WriteForm& form = request.prefersMinimal() ? minimal : whole;
    replica::Draft draft;
    auto ack = replica::AckLevel::Default;
    std::optional<Refusal> refusal = readAckParameter(request.query, caller.limits(), ack);
    if (!refusal)
        refusal = readDraft(request.body, DraftForm::Sent, caller.limits(), draft);
    if (refusal)
        return caller.refuse(*refusal);
    if (draft.msgId.empty()) {
        draft.msgId = request.idempotencyKey();
        if (!isUtf8(draft.msgId))
            return caller.refuse({400, "Idempotency-Key must be UTF-8, because it becomes the msg_id"});
    }
    caller.services.singleWrites.submit(std::move(draft), ack, form, request, caller);
}

void sendBatch(const Request& request, const Caller& caller)
{
    caller.services.batchWrites.submit(request, caller, false);
}

void sendGraph(const Request& request, const Caller& caller)
{
    caller.services.batchWrites.submit(request, caller, true);
}

/// POST /replicate, kept for existing peers. Its message goes through Raft like any other; the seq and
/// corrected time it claims are ignored.
void replicateMessage(const Request& request, const Caller& caller)
{
    static constexpr WriteForm form{"/replicate", replicated};
    replica::Draft draft;
    if (const auto refusal = readWrapped(request.body, caller.limits(), draft))
        return caller.refuse(*refusal);
    caller.services.singleWrites.submit(std::move(draft), replica::AckLevel::Default, form, request, caller);
}

} // namespace dsmsg::api
