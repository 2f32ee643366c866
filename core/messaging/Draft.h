// SPDX-License-Identifier: GPL-3.0-or-later
//
// A message as a client has sent it.
#pragma once

#include <optional>
#include <string>

#include "core/messaging/Message.h"
#include "core/timesync/Correction.h"

namespace dsmsg::messaging {

/// A message before the leader fixed its times. Every field is valid: the front has checked sizes and types.
struct Draft : Properties
{
    std::string msgId;
    std::string sender;
    std::string recipient;
    std::string payload;                          ///< in the form of Message
    std::optional<UnixTime> ts;                   ///< the client's timestamp; none: the leader's time
    std::optional<timesync::StatedClock> clock{}; ///< what the client knows of its clock; checked
    std::optional<Duration> delay{};              ///< like `at`, but counted from the arrival
    /// A worker sends it inside a job, so it passes a full room and may use a part of the disk's reserve.
    /// The audit sets it, too. It is not stored.
    bool fromJob = false;
    /// A known id with other content is a duplicate, and no conflict (Repeats.h). It is not stored.
    bool keepFirst = false;
};

/// Why the draft's times are invalid, regardless of when it arrives; empty: they are valid.
std::string flawOf(const Draft& draft);
/// Like flawOf(draft), but also checks the times against an arrival at `now`.
std::string flawOf(const Draft& draft, UnixTime now);

/// The key that the message will have. Jobs of one unique name share one, so that a job that replaces a
/// running one waits for its end.
std::string keyOf(const Draft& draft);
Message messageOf(Draft&& draft, UnixTime receiveTs, const Correction& correction);

} // namespace dsmsg::messaging
