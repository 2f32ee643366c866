// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/sim/checkers/GroupModel.h"

namespace dsmsg::sim {

/// The key of a long name is its beginning and a hash. The long names of a simulation begin differently.
bool isKeyOf(const std::string& key, const std::string& group)
{
    constexpr std::size_t hashBytes = 8;
    return key == group || (key.size() > hashBytes && group.size() >= key.size() &&
                            group.starts_with(key.substr(0, key.size() - hashBytes)));
}

void GroupModel::set(const messaging::Group& group)
{
    byKey_[group.key] = std::make_shared<const messaging::Group>(group);
}

void GroupModel::dropExceptions()
{
    std::erase_if(byKey_, [](const auto& known) { return !known.second->name.empty(); });
}

const messaging::Group& GroupModel::find(const std::string& group) const
{
    static const messaging::Group none;
    for (const auto& [key, known] : byKey_) {
        if (isKeyOf(key, group))
            return *known;
    }
    return none;
}

GroupRule GroupModel::ruleOf(const std::string& group, const messaging::QueueRule& ofQueue) const
{
    if (group.empty())
        return {};
    const messaging::Group& own = find(group);
    return {own.concurrency.value_or(ofQueue.groupConcurrency), own.rate.value_or(ofQueue.groupRate),
            own.ratePeriod.value_or(ofQueue.groupRatePeriod), own.paused};
}

} // namespace dsmsg::sim
