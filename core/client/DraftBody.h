// SPDX-License-Identifier: MIT
//
// Encodes a message as the JSON object that POST /send and the other sending routes take.
#pragma once

#include <QByteArray>

#include "core/client/Types.h"

namespace dsmsg::client {

/// Encodes `draft`. `clock`: the offset of the clock that `now` and the draft's time are from; none: unknown.
QByteArray draftBody(const Draft& draft, UnixTime now, const std::optional<ClockOffset>& clock);
/// The members of draftBody() except `msg_id`, each preceded by a comma.
QByteArray draftMembers(const Draft& draft, UnixTime now, const std::optional<ClockOffset>& clock);

/// Why the draft cannot be sent as it is written, with the name of the member. Empty: it can.
QString flawOfDraft(const Draft& draft);

/// Whether the draft has a field that only queues use. POST /in does not take those.
bool isForQueue(const Draft& draft);
/// Whether the draft has JobOptions::after or JobOptions::flow. Its request is then one graph.
bool namesJobs(const Draft& draft);
/// Converts a draft with a content type into a JSON draft, with the payload that a node would store for it.
/// At least a majority acknowledges it, as for POST /in.
Draft inJson(Draft draft);

} // namespace dsmsg::client
