// SPDX-License-Identifier: GPL-3.0-or-later
//
// Where a subscriber goes on from, as clients write it: `s:17` is a seq, `d:17` a delivery seq, a plain
// number a seq.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/Names.h"
#include "core/front/feed/Feed.h"

namespace dsmsg::api {

/// Sets `wish.after`, by the order that `wish` has already. `name` is what the refusal calls it.
std::optional<Refusal> readFeedPosition(std::string_view text, std::string_view name, front::FeedWish& wish);
/// Which cluster a position is of, as a node tells it; empty is as good as none.
std::optional<Refusal> readClusterId(std::optional<std::string_view> text, std::optional<ClusterId>& cluster);
/// The text of a position.
std::string feedPositionText(front::FeedOrder order, std::uint64_t position);

} // namespace dsmsg::api
