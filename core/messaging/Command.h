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

#include "core/base/Releases.h"
#include "core/base/Result.h"
#include "core/messaging/MessageCodec.h"
#include "core/messaging/Orders.h"

namespace dsmsg::messaging {

/// `watermark`: what is older counts as delivered (DeliveryOrder.h). The default moves nothing.
/// Encodes a command. `version` is a release's Formats::command; a node refuses one that it does not know.
std::string encodeBatch(std::span<const Message> messages, UnixTime watermark = {},
                        std::span<const Order> orders = {},
                        std::uint64_t version = formatsOf(Release::V1_0).command, UnixTime stamp = {});
/// A batch of messages that are encoded already, and no orders.
std::string joinBatch(std::span<const std::string_view> messages, UnixTime watermark);
/// The bytes of such a batch that follow its last message.
inline constexpr std::size_t joinedTrailerBytes = 2;

/// How a command is applied, which follows from its version (compat/CommandVersions.h).
struct CommandRules
{
    bool isSummed = true;
    bool marksTombstones = true;
    bool pagesJobs = true;
    bool indexesTopics = true;
    /// A token needs the right and the allowance for the queue of a shared subscription.
    bool checksShares = true;
    bool keepsHistories = true; ///< see QueueHead::historiesAfter
    /// The will of a client that moves to another node is not published.
    bool sparesWills = true;
    bool marksHooks = true;  ///< a new hook gets the keepingHookMark
    bool keepsOwners = true; ///< what a token makes is noted in the OwnerLedger, and charged by it
    bool talliesJobs = true; ///< see queues::JobTallies
    bool keepsPurges = true; ///< see queues::PurgeTable
    bool fixesPurges = true; ///< an owner's Owner::through is set when it leaves
    /// Former consumers are listed (queues::FormerConsumers), a session that is owed messages does not give
    /// way, and a bridge stays needed when its token is revoked.
    bool keepsOwed = true;
    /// The successors of a job that runs again wait for it, and Job::regardless forgives only the failures
    /// so far.
    bool followsReruns = true;
};

struct Batch
{
    CommandRules rules;
    std::vector<std::string_view> messages; ///< encoded; views into the command
    std::vector<Order> orders;
    UnixTime stamp{}; ///< when the leader proposed it; 0 in old versions
};
Result<Batch> readBatch(std::string_view command);
/// The encoded messages of a command.
Result<std::vector<std::string_view>> splitBatch(std::string_view command);
/// The watermark of a command that readBatch() has accepted.
UnixTime watermarkOf(std::string_view command);
/// Whether the command has no messages, and begins with a Removal. Reads only its beginning.
bool beginsWithRemoval(std::string_view command);
/// The rules of a command that readBatch() has accepted.
CommandRules rulesOf(std::string_view command);
/// Decodes a command as the state machine will. Invalid: it must not enter the log, because a node of this or
/// an earlier version could not apply it.
Result<void> checkCommand(std::string_view command);
} // namespace dsmsg::messaging
