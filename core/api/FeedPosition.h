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

/// Sets `wish.after`. The position must fit `wish.order`. `name`: the parameter's name, for the refusal.
std::optional<Refusal> readFeedPosition(std::string_view text, std::string_view name, front::FeedWish& wish);
/// Reads the hexadecimal id of the cluster that a position belongs to. An empty text counts as absent.
std::optional<Refusal> readClusterId(std::optional<std::string_view> text, std::optional<ClusterId>& cluster);
/// A position as clients write it: "s:SEQ" or "d:DELIVERY_SEQ".
std::string feedPositionText(front::FeedOrder order, std::uint64_t position);

} // namespace dsmsg::api
