// SPDX-License-Identifier: GPL-3.0-or-later
//
// The limits of the groups of one queue, as the committed log has set them. A part of ModelQueue.
#pragma once

#include <map>
#include <memory>

#include "core/messaging/jobs/Jobs.h"

namespace dsmsg::sim {

/// The limits that hold for one group; 0: none.
struct GroupRule
{
    std::uint32_t concurrency = 0;
    std::uint32_t rate = 0;
    Duration ratePeriod{};
    bool paused = false;
};

/// Whether `key` is the Group::key of that group.
bool isKeyOf(const std::string& key, const std::string& group);

class GroupModel
{
public:
    void set(const messaging::Group& group);
    /// The queue is forgotten.
    void dropExceptions();

    /// The last value in the log, or the defaults.
    const messaging::Group& find(const std::string& group) const;
    /// Jobs without a group have no limits.
    GroupRule ruleOf(const std::string& group, const messaging::QueueRule& ofQueue) const;

private:
    std::map<std::string, std::shared_ptr<const messaging::Group>> byKey_;
};

} // namespace dsmsg::sim
