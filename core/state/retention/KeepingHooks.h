// SPDX-License-Identifier: GPL-3.0-or-later
//
// The hooks whose unprocessed events general rules spare: those that were made by release 1.2 or later. The
// state stores each as a part with the keepingHookMark.
#pragma once

#include <set>

#include "core/messaging/Access.h"
#include "core/messaging/Store.h"

namespace dsmsg::messaging {

class KeepingHooks
{
public:
    void load(const std::vector<StatePart>& parts)
    {
        tokens_.clear();
        for (const StatePart& part : parts) {
            if (part.key.starts_with(keepingHookMark))
                tokens_.insert(part.key.substr(keepingHookMark.size()));
        }
    }
    bool contains(const std::string& token) const { return tokens_.contains(token); }

    /// Marks the hook that `order` makes, if `marks`, and unmarks the one that it removes.
    Result<void> follow(const SetToken& order, const Access& before, bool marks, Store& store)
    {
        const bool isMarked =
            marks && order.token && order.token->hook && !before.hooks().contains(order.name);
        const bool changes =
            order.token ? isMarked && tokens_.insert(order.name).second : tokens_.erase(order.name) > 0;
        return changes ? store.setPart({std::string(keepingHookMark) + order.name, isMarked ? "1" : ""})
                       : Result<void>();
    }

private:
    std::set<std::string> tokens_;
};

} // namespace dsmsg::messaging
