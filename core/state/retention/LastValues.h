// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the messages that a later one of the same topic supersedes, for the rule `last_value`.
#pragma once

#include <unordered_map>
#include <utility>

#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class LastValues
{
public:
    /// Call in the order of seqs. Returns the seq of the message that `stored` supersedes; 0: none.
    Seq add(const StoredMessage& stored)
    {
        constexpr std::size_t topicsMax = 1'000'000; // further topics keep all their messages
        const std::string& topic = stored.message.recipient;
        return last_.size() < topicsMax || last_.contains(topic) ? std::exchange(last_[topic], stored.seq)
                                                                 : Seq();
    }
    /// The newest message of `topic`; 0: there is none.
    Seq of(const std::string& topic) const
    {
        const auto found = last_.find(topic);
        return found != last_.end() ? found->second : Seq();
    }
    void removed(const RemovedMessage& message)
    {
        if (of(message.recipient) == message.seq)
            last_.erase(message.recipient);
    }

private:
    std::unordered_map<std::string, Seq> last_;
};

} // namespace dsmsg::messaging
