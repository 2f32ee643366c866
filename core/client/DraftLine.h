// SPDX-License-Identifier: MIT
//
// A message to send as one line of NDJSON: with the members that POST /send takes, or as a node shows one
// that is stored, so that what was read from one cluster can be sent to another.
#pragma once

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// {payload, sender?, recipient?, msg_id?, ts?, ttl?, headers?, key?, delay?, at?}; null is as good as
/// absent. A number may stand for the name or id of the same digits, and a string for the number in it. A
/// stored message keeps its time, by the clock of whom sent it and by the cluster's. Refused, in words: what
/// is no such object, a time that is not in seconds, and a member of another name, because a slip in
/// "recipient" would send to everybody.
Result<Draft> readDraftLine(const QByteArray& line);

} // namespace dsmsg::client
