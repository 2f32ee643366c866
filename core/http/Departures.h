// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tells those who work for a client, in whatever thread, that it has left or that its token is no longer
// valid. In the HTTP thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>

#include "core/http/access/Visitor.h"

namespace dsmsg::http {

class Departures
{
public:
    using Flag = std::shared_ptr<const std::atomic<bool>>;

    /// Of a connection that is open. With a visitor, dismiss() sets the flag, too.
    Flag watch(std::uint64_t connection, const VisitorPtr& visitor = {})
    {
        auto& flag = flags_[{connection, visitor}];
        if (!flag)
            flag = std::make_shared<std::atomic<bool>>(false);
        return flag;
    }
    void left(std::uint64_t connection)
    {
        auto flag = flags_.lower_bound({connection, nullptr});
        for (; flag != flags_.end() && flag->first.first == connection; flag = flags_.erase(flag))
            flag->second->store(true);
    }
    /// Also forgets the flags that nobody looks at any more.
    template <class Condition>
    void dismiss(const Condition& isUnwelcome)
    {
        std::erase_if(flags_, [&](const auto& entry) {
            const auto& [key, flag] = entry;
            flag->store(key.second && isUnwelcome(*key.second));
            return flag->load() || flag.use_count() == 1;
        });
    }

private:
    std::map<std::pair<std::uint64_t, VisitorPtr>, std::shared_ptr<std::atomic<bool>>> flags_;
};

} // namespace dsmsg::http
