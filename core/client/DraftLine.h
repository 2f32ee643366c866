// SPDX-License-Identifier: MIT
//
// Reads a message to send from one line of NDJSON. The line has the members of POST /send or those of a
// stored message, so that messages read from one cluster can be sent to another.
#pragma once

#include "core/base/Result.h"
#include "core/client/Types.h"

namespace dsmsg::client {

/// {payload, sender?, recipient?, msg_id?, ts?, ttl?, headers?, key?, priority?, group?, delay?, at?}; null
/// counts as absent. A number is accepted as a name or id, and a string of digits as a number. A stored
/// message keeps both its original and its corrected time. Errors: a line that is no such object, a time that
/// is not in seconds, and an unknown member, because a typo in "recipient" would make the message a
/// broadcast.
Result<Draft> readDraftLine(const QByteArray& line);

} // namespace dsmsg::client
