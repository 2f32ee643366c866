// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/node/NodeStatus.h"
#include "core/storage/directory/DataDirectory.h"

namespace dsmsg::node {

/// What the apply thread tells the reporter about once a second.
struct StateLook
{
    std::uint64_t reusableBytes = 0;
    std::uint64_t spooledBytes = 0;
    Keeping keeping{};
    Stocks stocks{};
    storage::DataDirectory::Extras extras{};
};

} // namespace dsmsg::node
