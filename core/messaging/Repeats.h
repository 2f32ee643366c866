// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells the repeat of a message from another message with the same id. Headers and times are not compared,
// because a sender's retry may have a new trace and a new timestamp.
#pragma once

#include <cstdint>
#include <string>

#include "core/messaging/Message.h"

namespace dsmsg::messaging {

/// A checksum of what decides which handler gets a job, and in which order: its name, unique name, key, group
/// and priority. A tombstone does not keep it.
std::uint32_t handlingMark(const Properties& properties);

struct Fingerprint
{
    Marks marks;
    std::uint32_t handling = 0; ///< handlingMark()
};

Fingerprint fingerprintOf(const auto& message)
{
    return {marksOf(message), handlingMark(message)};
}

/// What is known of the stored message. For what its removal has erased, it is taken to equal `repeat`.
Fingerprint fingerprintOf(const StoredMessage& first, const Fingerprint& repeat);

enum class Difference : std::uint8_t
{
    None,
    Content,   ///< a conflict, unless the sender has asked to keep the first
    Recipient, ///< always a conflict
};

Difference differenceOf(const Fingerprint& first, const Fingerprint& repeat);

/// The sentence for a conflict. It shows nothing of the first message.
std::string idBelongsToAnother(const std::string& msgId, Difference difference);

} // namespace dsmsg::messaging
