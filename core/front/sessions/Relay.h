// SPDX-License-Identifier: GPL-3.0-or-later
//
// The receiving side of unstored messages (messaging/sessions/Unstored.h) on a node. It knows which topics
// are unstored, and hands out each message that arrives once, in its place among the stored ones.
#pragma once

#include <memory>

#include "core/base/LogThrottle.h"
#include "core/messaging/topics/FilterTree.h"
#include "core/node/UnstoredInbox.h"

namespace dsmsg::front {

struct UnstoredMessage
{
    std::string_view topic;
    std::string_view client;
    std::string_view properties; ///< as its protocol encodes them
    std::string_view payload;
    Seq after{};              ///< the stored message that it follows
    std::uint64_t number = 0; ///< differs for each one that this node offers
};

class Relay
{
public:
    /// `clock` outlives it. `wake`: see node::UnstoredInbox.
    Relay(std::shared_ptr<node::UnstoredInbox> inbox, const Clock& clock, std::function<void()> wake);
    ~Relay() { inbox_->setWake({}); }
    Relay(const Relay&) = delete;
    Relay& operator=(const Relay&) = delete;

    void setTopics(const messaging::UnstoredTopics& topics);
    bool isUnstored(std::string_view topic) const;
    static void write(CborWriter& writer, const UnstoredMessage& message);
    /// The next message that follows `tail` or an earlier one. It is valid until the next call.
    std::optional<UnstoredMessage> next(Seq tail);

private:
    /// Moves on to the next batch. False: none has arrived.
    bool takeBatch();

    const std::shared_ptr<node::UnstoredInbox> inbox_;
    const Clock& clock_;
    messaging::FilterTree<bool> topics_;          ///< true: the filter is that of a queue
    std::map<std::uint64_t, std::uint64_t> last_; ///< the number of each run's last batch
    messaging::UnstoredBatch batch_;
    CborReader reader_{std::string_view()}; ///< of `batch_`
    std::uint64_t offered_ = 0;
    LogThrottle losses_;
};

} // namespace dsmsg::front
