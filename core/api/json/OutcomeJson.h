// SPDX-License-Identifier: GPL-3.0-or-later
//
// What became of a message, as clients read it: one result of a batch or of a WebSocket's acknowledgement, in
// the format of either writer, and the HTTP answer of a refused write.
#pragma once

#include "core/api/Failures.h"
#include "core/front/SubmissionQueue.h"

namespace dsmsg::api {

/// How detailed the answer for an accepted message is; Request::prefersMinimal() decides.
enum class Detail : std::uint8_t
{
    Whole,
    Minimal
};

/// The members of one result, `status` first, into an object that the caller opened and will close. `Writer`
/// is JsonWriter or CborBodyWriter.
template <class Writer>
void writeResult(Writer& json, const replica::SendResult& result, Detail detail);
/// Same, of a message that was not understood.
template <class Writer>
void writeBadRequest(Writer& json, const Refusal& refusal);

/// The answer 200 to a request whose single message was accepted.
Response acceptedResponse(const replica::Accepted& accepted);
/// The 200 for a client that prefers a minimal answer, in a fifth of the bytes.
Response minimalResponse(const replica::Accepted& accepted);
/// 503, or 507 when the disk is full.
Response unavailableResponse(const replica::Unavailable& refusal);
/// The answer to a request with messages that was not read. A 503 says that they are not stored.
Response rejectedResponse(const Refusal& refusal);

} // namespace dsmsg::api
