// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps one Item of a large message in memory, however many clients read it from the disk: a retained
// firmware image goes to a whole fleet.
#pragma once

#include <map>
#include <memory>

#include "core/front/Limits.h"
#include "core/mqtt/Item.h"

namespace dsmsg::mqtt {

class LargeItems
{
public:
    ItemPtr of(const messaging::StoredMessage& stored)
    {
        if (stored.message.payload.size() <= front::smallBufferBytesMax)
            return std::make_shared<const Item>(stored);
        std::erase_if(items_, [](const auto& entry) { return entry.second.expired(); });
        std::weak_ptr<const Item>& known = items_[stored.seq];
        ItemPtr item = known.lock();
        if (!item)
            known = item = std::make_shared<const Item>(stored);
        return item;
    }

private:
    std::map<Seq, std::weak_ptr<const Item>> items_;
};

} // namespace dsmsg::mqtt
