// SPDX-License-Identifier: GPL-3.0-or-later
//
// The replicated command: a batch of messages, maybe none, the watermark of delivery, and orders, maybe none;
// versioned. Each message is a byte string of its own inside the batch, so that a reader skips what it does
// not want without decoding it.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/Result.h"
#include "core/messaging/MessageCodec.h"
#include "core/messaging/Orders.h"

namespace dsmsg::messaging {

/// The newest command version that this node reads. A command is written in the first version that knows its
/// orders and the properties of its messages, so that earlier nodes refuse only what they cannot carry out.
/// Another version is refused on decode, never guessed.
inline constexpr std::uint64_t commandVersion = 18;
/// From this one on the hash of the state takes in the checksum of a command instead of all of it: for a
/// message of 4 KB that was a third of the work of applying it.
inline constexpr std::uint64_t summedVersion = 8;
/// From the first removal in a command of this version on, remnants have the Marks of their messages.
inline constexpr std::uint64_t markingVersion = 9;
/// An order in a command of this version moves its queue from LegacyQueues into the database.
inline constexpr std::uint64_t jobsVersion = 12;
/// A command of this version ends with the leader's time.
inline constexpr std::uint64_t stampedVersion = 14;

/// `watermark`: what is older counts as delivered (DeliveryOrder.h). The default moves nothing.
/// `leastVersion`: a higher one than needed, for what follows from it.
std::string encodeBatch(std::span<const Message> messages, UnixTime watermark = {},
                        std::span<const Order> orders = {}, std::uint64_t leastVersion = 0,
                        UnixTime stamp = {});
/// A batch of messages that are encoded already, and no orders.
std::string joinBatch(std::span<const std::string_view> messages, UnixTime watermark);

struct Batch
{
    std::vector<std::string_view> messages; ///< encoded; views into the command
    std::vector<Order> orders;
    UnixTime stamp{}; ///< when the leader proposed it; 0 before the stampedVersion
};
Result<Batch> readBatch(std::string_view command);
/// The encoded messages of a command.
Result<std::vector<std::string_view>> splitBatch(std::string_view command);
/// The watermark of a command that readBatch() has accepted.
UnixTime watermarkOf(std::string_view command);
/// Whether it has no messages, and begins with a Removal. Reads only its beginning.
bool beginsWithRemoval(std::string_view command);
/// Whether it has the summedVersion or a later one.
bool isSummed(std::string_view command);
/// Whether it has the markingVersion or a later one.
bool isMarking(std::string_view command);
/// Whether it has the jobsVersion or a later one.
bool pagesJobs(std::string_view command);
/// Whether it has the topicsVersion or a later one.
bool indexesTopics(std::string_view command);
/// Decodes a command as the state machine will. Invalid: it must not enter the log, because a node of this or
/// an earlier version could not apply it.
Result<void> checkCommand(std::string_view command);
} // namespace dsmsg::messaging
